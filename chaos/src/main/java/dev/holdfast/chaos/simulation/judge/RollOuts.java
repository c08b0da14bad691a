package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.protocol.state.Command;

/// Recognises the commands of roll-outs.
final class RollOuts {

  private RollOuts() {}

  /// Whether whatever this command writes is restored by an abort.
  static boolean mayAbort(Command command) {
    return command instanceof Command.AbortRollOut || command instanceof Command.ReportGate;
  }
}
