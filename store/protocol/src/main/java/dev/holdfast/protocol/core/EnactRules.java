package dev.holdfast.protocol.core;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameState;
import java.util.Optional;
import java.util.function.BiConsumer;

/// The rules for one enactment, apart from those for its single names. `Holdfast.tla` has none of
/// them, and `plans.EnactRuleList` lists them in their order.
public interface EnactRules {

  /// Refuses a command whose overrides are not in force.
  Optional<Refusal> refusalOfOverrides();

  /// Refuses the sealed plan as a whole.
  Optional<Refusal> refusalOfPlan(Plan.Sealed plan);

  /// Refuses the names that the command selects.
  Optional<Refusal> refusalOfScope(Plan.Sealed plan);

  Order order(Plan.Sealed plan);

  /// Merges the plan's contents for a name with the record sets that the plan leaves alone there.
  ///
  /// @param owner the name as the plan lists it
  /// @return empty if the result would have a CNAME beside other record sets
  Optional<Edit> edit(Plan.Sealed plan, DomainName owner, RecordSets contents, NameState name);

  /// New rules for one attempt to write the plan.
  WriteRules ofWrite(Plan.Sealed plan, Command.Mode mode);

  /// Lets some names go after the others, such as a new name after its new parent.
  interface Order {

    /// Whether the name goes later. If so, [#writePostponed] writes or refuses it.
    boolean postpones(DomainName owner, NameState name, LiveWriter writer);

    /// Ends one attempt.
    void writePostponed(LiveWriter writer, BiConsumer<DomainName, NameState> write);

    /// Whether the attempt must be discarded, and repeated without some of its names. That happens
    /// if a written name would hide a wildcard from another new name, which was refused.
    boolean needsRepeat(LiveWriter.Result attempt);
  }
}
