package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Edit;
import java.util.SequencedMap;

/// The write of every undo: of the rollback of a name or of a plan, and of an abort.
public final class Undo {

  private Undo() {}

  /// Gives names what they wanted before. Their answers follow the present health and drains. An
  /// undo takes no budget, waits for no stage or check, and has `never-empty` as its only guard.
  /// Only the abort by a gate is refused where it would turn a working answer into a dead one.
  ///
  /// @param drawn a state whose last generation is new, so that the fence refuses every late
  ///   enactor
  public static LiveWriter.Result restore(
      State drawn,
      Writer writer,
      SequencedMap<DomainName, Edit> earlier,
      Command.Mode mode,
      OverrideUse overrides,
      Change change) {
    LiveWriter live =
        WriteRuleList.liveWriter(drawn, writer, drawn.lastGeneration(), mode, overrides, change);
    earlier.forEach((owner, edit) -> live.write(drawn.zones().at(owner), edit));
    return live.conclude();
  }
}
