package dev.holdfast.protocol.traits;

/// The priority of a request for the log. Repairs go first, because an operator's rollback must not
/// wait behind the plan that made it necessary. A small change does not wait behind all parts of a
/// large plan either.
public enum Priority {
  /// A request with which an operator stops or repairs damage goes before all others.
  FAST,
  /// A refresh goes next. It has a queue of its own, which callers cannot fill.
  REFRESH,
  /// A report of backends goes before ordinary requests, because a failover may wait for it.
  REPORT,
  /// An ordinary request shares an entry with other requests.
  BULK,
  /// A request that takes long to apply gets an entry of its own, in turns with the bulk requests.
  ///
  /// Every chunk of a plan counts as large, whatever its size. So do the commands that seal, import
  /// or abandon a plan: a client sends them right after the chunks without waiting, and only
  /// requests in the same queue keep their order.
  LARGE
}
