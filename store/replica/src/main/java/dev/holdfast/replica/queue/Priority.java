package dev.holdfast.replica.queue;

import dev.holdfast.protocol.Command;

/// The priority of a request for the log. Repairs go first: an operator's roll-back must not wait
/// behind the plan that made it necessary. Nor does a small change wait behind all parts of a plan.
public enum Priority {
  /// Goes into the next entry before all others.
  FAST(8L << 20),
  BULK(64L << 20),
  /// Takes long to apply: goes into an entry of its own, in turns with the others.
  LARGE(64L << 20);

  /// Endpoints that are made live about as fast as an entry is committed.
  private static final int FEW_ENDPOINTS = 100;

  private final long octets;

  /// @param octets of all submissions that may wait in it
  Priority(long octets) {
    this.octets = octets;
  }

  long octets() {
    return octets;
  }

  public static Priority of(Command command) {
    if (command.isUrgent()) {
      return FAST;
    }
    return isLarge(command) ? LARGE : BULK;
  }

  /// Chunks are large, whatever their size, and so is what is sent right behind them without
  /// waiting: an import seals, uses and abandons its plan, and they must stay in their order.
  private static boolean isLarge(Command command) {
    return switch (command) {
      case Command.StageRecordSets _, Command.SealPlan _ -> true;
      case Command.ImportZone _, Command.AbandonPlan _ -> true;
      case Command.EnactPlan(_, Command.Scope.Named(var endpoints), _, _, _, _) ->
          endpoints.size() > FEW_ENDPOINTS;
      case Command.EnactPlan _ -> true;
      default -> false;
    };
  }
}
