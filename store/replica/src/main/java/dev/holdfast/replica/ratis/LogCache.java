package dev.holdfast.replica.ratis;

import static dev.holdfast.replica.ratis.RatisInternals.call;
import static dev.holdfast.replica.ratis.RatisInternals.field;
import static dev.holdfast.replica.ratis.RatisInternals.method;

import java.lang.reflect.Method;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AutoCloseableLock;

/// Empties Ratis' cache of closed log files. Ratis evicts entries only when the cache is over its
/// limit, so an idle node would keep the last files of a load on its heap for ever.
public final class LogCache {

  private LogCache() {}

  /// Runs Ratis' own eviction as for a server without followers. It keeps the entries that are not
  /// yet in a closed file. A follower that lags gets its entries from the disk.
  public static void evict(RaftServer.Division raft) {
    SegmentedRaftLog log = (SegmentedRaftLog) raft.getRaftLog();
    long applied = raft.getInfo().getLastAppliedIndex();
    try (AutoCloseableLock _ = log.writeLock()) {
      Object worker = field(log, "fileLogWorker");
      Object cache = field(log, "cache");
      Object closedUpTo = call(method(worker.getClass(), "getSafeCacheEvictIndex"), worker);
      Method evict = method(cache.getClass(), "evictCache", long[].class, long.class, long.class);
      call(evict, cache, new long[0], closedUpTo, applied);
    }
  }
}
