package dev.holdfast.protocol.core;

import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.util.List;

/// The rules that the names of one write must pass after the fence. They stand for `SelectAnswers`
/// and `KeepsAnswering` in `Holdfast.tla`, and `write.WriteRuleList` lists them in their order.
public interface WriteRules {

  /// Computes what `edit` would leave at a name that has passed the fence, and judges that.
  ///
  /// @param draft the writes that the command has made before this one
  Decision judge(NameState name, Edit edit, Draft draft);

  /// The refusals of single names of an atomic command, which are judged after all of its writes.
  List<Refusal> judgeTogether(Draft draft);

  /// The refusals of all writes in a zone together, such as a plan that changes too many names.
  List<Refusal> judgeZones(Draft draft);

  /// The state with the writes of an accepted draft, and with the budgets that they have used.
  State nextState(Draft draft);

  sealed interface Decision {}

  /// The write of one name.
  non-sealed interface Accepted extends Decision {

    /// The name before the write, and its endpoint afterwards. That endpoint has the write's
    /// generation as its fence, and its own copy of the records.
    EndpointUpdate update();

    /// Whether the name has this desired state already, so that no record changes.
    boolean holds();
  }

  record Refused(List<? extends Refusal> causes) implements Decision {}
}
