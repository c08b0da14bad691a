package dev.holdfast.replica.ratis;

import java.lang.reflect.Field;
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
      Object closedUpTo = method(worker, "getSafeCacheEvictIndex").invoke(worker);
      method(cache, "evictCache", long[].class, long.class, long.class)
          .invoke(cache, new long[0], closedUpTo, applied);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("This version of Ratis caches its log in another way", e);
    }
  }

  private static Object field(Object of, String name) throws ReflectiveOperationException {
    Field field = of.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(of);
  }

  private static Method method(Object of, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    Method method = of.getClass().getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }
}
