package dev.holdfast.replica.queue;

import dev.holdfast.protocol.state.Command;

/// The priority of a request for the log. Repairs go first, because an operator's roll-back must
/// not wait behind the plan that made it necessary. A small change does not wait behind all parts
/// of a large plan either.
public enum Priority {
  /// An urgent request goes into the next entry, before all others.
  FAST(8L << 20),
  /// A refresh goes next. It has a queue of its own, which callers cannot fill.
  REFRESH(8L << 20),
  /// A report of backends goes before ordinary requests, because a fail-over may wait for it.
  REPORT(32L << 20),
  /// An ordinary request shares an entry with other requests.
  BULK(64L << 20),
  /// A request that takes long to apply gets an entry of its own, in turns with the bulk requests.
  LARGE(64L << 20);

  /// Making this many endpoints live takes about as long as committing an entry.
  private static final int FEW_ENDPOINTS = 100;

  private final long octets;

  /// @param octets the total size of the requests that may wait with this priority
  Priority(long octets) {
    this.octets = octets;
  }

  long octets() {
    return octets;
  }

  public static Priority of(Command command) {
    if (command instanceof Command.Refresh) {
      return REFRESH;
    }
    if (command instanceof Command.ReportBackends) {
      return REPORT;
    }
    if (command.isUrgent()) {
      return FAST;
    }
    return isLarge(command) ? LARGE : BULK;
  }

  /// Every chunk of a plan counts as large, whatever its size. So do the commands that seal, import
  /// or abandon a plan: a client sends them right after the chunks without waiting, and only
  /// requests in the same queue keep their order.
  private static boolean isLarge(Command command) {
    return switch (command) {
      case Command.StageRecordSets _, Command.SealPlan _ -> true;
      case Command.ImportZone _, Command.AbandonPlan _ -> true;
      case Command.EnactPlan(_, Command.Scope.Named(var endpoints), _, _, _, _) ->
          endpoints.size() > FEW_ENDPOINTS;
      case Command.EnactPlan _ -> true;
      case Command.OpenPlan _,
          Command.RollBack _,
          Command.PutRecordSets _,
          Command.DeleteRecordSets _,
          Command.Transact _,
          Command.CleanUp _,
          Command.Drain _,
          Command.Refresh _,
          Command.ReportOrphans _,
          Command.Retire _,
          Command.ReportGate _,
          Command.AbortRollOut _,
          Command.CreateZone _,
          Command.DeleteZone _,
          Command.ChangeKeys _,
          Command.Bookkeeping _ ->
          false;
    };
  }
}
