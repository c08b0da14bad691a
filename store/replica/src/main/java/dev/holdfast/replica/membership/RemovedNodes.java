package dev.holdfast.replica.membership;

import dev.holdfast.contract.LogLimit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The ids that all ports of this node refuse, because their removal from the cluster is committed.
///
/// The certificate of a removed node stays valid, and would otherwise still read the whole store
/// and act for any principal. The set only grows: an id is never used again, and a node that
/// replays its log passes through older configurations, which must not let a node back in.
///
/// Any thread may use this class. A check is one lookup without a lock.
public final class RemovedNodes {

  private static final Logger LOG = LoggerFactory.getLogger(RemovedNodes.class);

  private final LongAdder refusals = new LongAdder();

  /// Each id has its own limit, so that a learner that nobody has stopped cannot hide a thief.
  private volatile Map<String, LogLimit> logLimits = Map.of();

  /// Locks out the nodes that `committed` lists as removed.
  public synchronized void add(Configuration committed) {
    Map<String, LogLimit> more = new HashMap<>(logLimits);
    committed.removed().forEach(id -> more.putIfAbsent(id, LogLimit.oncePerMinute()));
    logLimits = Map.copyOf(more);
  }

  public boolean contains(String id) {
    return logLimits.containsKey(id);
  }

  /// Counts and logs a refusal, and returns its reason for the caller.
  ///
  /// @param id a node that this set [#contains]
  /// @param request what was refused, such as "a call to the Raft port"
  /// @param from the address of the caller
  public String refuse(String id, String request, String from) {
    refusals.increment();
    logLimits
        .get(id)
        .log(suppressed ->
            LOG.warn(
                "Refused {} from {} with the certificate of node {}, which was removed from the"
                    + " cluster. Stop that node if it still runs, or else find out who has its"
                    + " key{}",
                request,
                from,
                id,
                suppressed));
    return "Node %s was removed from the cluster, so its certificate is no longer accepted"
        .formatted(id);
  }

  /// How many requests were refused since this node started.
  public long refusals() {
    return refusals.sum();
  }
}
