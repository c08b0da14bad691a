package dev.holdfast.protocol.core;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.List;

/// The rules for one direct write, apart from those for its single names. `Holdfast.tla` has none
/// of them, and `zones.DirectRuleList` lists them in their order.
public interface DirectRules {

  /// The refusals of overrides that are not in force, and of expectations that are not met.
  ///
  /// @return a list to which the caller may add
  List<Refusal> refusalsOfRequest(List<Command.Expectation> expectations);

  /// Whether a comparison of a transaction is true.
  boolean holds(Command.Comparison comparison);

  /// The record sets that `name` keeps if one type is deleted from `contents`.
  RecordSets without(NameState name, RecordSets contents, RecordType type);

  /// The desired state of `name` once it has `contents`, with the routing policies that it keeps.
  ///
  /// @param pinned the types that become static even if they keep their values
  Wanted wanted(NameState name, RecordSets contents, List<RecordType> pinned);

  /// The rules for an atomic write under the last generation of `drawn`.
  WriteRules ofWrite(State drawn);
}
