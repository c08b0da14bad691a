package dev.holdfast.protocol.zones;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.core.DirectRules;
import dev.holdfast.protocol.core.WriteRules;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.WriteRuleList;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Placeholder;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.List;

/// The rules that [dev.holdfast.protocol.core.DirectWrites] asks for one command, in their order.
///
/// | | rule | why it has this place |
/// |---|---|---|
/// | 1 | The overrides are in force. | Callers learn of an expired override even if no guard needs it. |
/// | 2 | [Preconditions] | They compare the names as they are before the write. |
/// | 3 | A name that has failed closed keeps its pools. | Each deletion builds on the one before it. |
/// | 4 | [KeptPools] | It needs the final record sets of the name. |
///
/// Each name then passes the fence and the [WriteRuleList].
///
/// @param overrides the ids of those that the command brings
public record DirectRuleList(State state, List<Long> overrides, Change change)
    implements DirectRules {

  private static final Writer WRITER = new Writer.Direct();

  @Override
  public List<Refusal> refusalsOfRequest(List<Command.Expectation> expectations) {
    List<Refusal> refusals = new ArrayList<>();
    OverrideUse.problem(state, overrides).ifPresent(refusals::add);
    for (Command.Expectation expectation : expectations) {
      Preconditions.unmet(state, expectation).ifPresent(refusals::add);
    }
    return refusals;
  }

  @Override
  public boolean holds(Command.Comparison comparison) {
    return Preconditions.holds(state, comparison);
  }

  /// A name that has failed closed keeps its pools when it loses its last static record set.
  @Override
  public RecordSets without(NameState name, RecordSets contents, RecordType type) {
    boolean isClosed =
        state.has(Feature.WORKING_ANSWERS)
            && !contents.isEmpty()
            && name.definition().types().stream().noneMatch(name.contents()::has);
    return isClosed
        ? Placeholder.ifEmpty(contents.without(type), name.definition())
        : contents.without(type);
  }

  @Override
  public Wanted wanted(NameState name, RecordSets contents, List<RecordType> pinned) {
    return state.has(Feature.ONE_UNDO)
        ? KeptPools.after(name, contents, pinned)
        : name.wanted().overwrittenBy(contents);
  }

  @Override
  public WriteRules ofWrite(State drawn) {
    return new WriteRuleList(
        drawn,
        WRITER,
        drawn.lastGeneration(),
        Command.Mode.ATOMIC,
        OverrideUse.of(state, overrides),
        change);
  }
}
