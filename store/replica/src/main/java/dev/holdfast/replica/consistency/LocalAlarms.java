package dev.holdfast.replica.consistency;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The alarms of this node. Each is raised at its limit and goes only when it is well away from it,
/// so that it does not come and go with every write.
public final class LocalAlarms {

  private static final Logger LOG = LoggerFactory.getLogger(LocalAlarms.class);

  /// The share of the heap up to which the store may grow. The rest is for enacting plans, for
  /// snapshots, and for calls.
  private static final double MAX_MEMORY_SHARE = 0.75;

  private static final double MEMORY_BACK_AT = 0.70;
  private static final double STATE_BACK_AT = 0.95;
  private static final long DISK_BACK_PART = 10;

  private final String node;
  private final long freeSpaceAlarm;
  private final long stateQuota;
  private final Map<Alarm.Kind, Alarm> raised = new EnumMap<>(Alarm.Kind.class);
  private final GcSchedule heap = new GcSchedule();
  private volatile List<Alarm> now = List.of();

  /// @param freeSpaceAlarm bytes free below which the alarm is raised
  /// @param stateQuota bytes of state above which it is
  public LocalAlarms(String node, long freeSpaceAlarm, long stateQuota) {
    this.node = node;
    this.freeSpaceAlarm = freeSpaceAlarm;
    this.stateQuota = stateQuota;
  }

  /// Updates the alarms.
  ///
  /// @return whether to collect memory before the next check, see [GcSchedule]
  public synchronized boolean update(long freeOctets, MemoryUse memory, long stateBytes) {
    judge(
        new Alarm(node, Alarm.Kind.DISK_SPACE, freeSpaceAlarm, freeOctets),
        freeOctets < freeSpaceAlarm,
        freeOctets >= freeSpaceAlarm + freeSpaceAlarm / DISK_BACK_PART);
    long most = (long) (MAX_MEMORY_SHARE * memory.maxOctets());
    boolean full = memory.usedOctets() > most;
    judge(
        new Alarm(node, Alarm.Kind.MEMORY, most, memory.usedOctets()),
        full && heap.isConfirmed(),
        memory.usedOctets() <= MEMORY_BACK_AT * memory.maxOctets());
    judge(
        new Alarm(node, Alarm.Kind.STATE_SIZE, stateQuota, stateBytes),
        stateBytes > stateQuota,
        stateBytes <= STATE_BACK_AT * stateQuota);
    now = List.copyOf(raised.values());
    return heap.isDue(full || raised.containsKey(Alarm.Kind.MEMORY), stateBytes);
  }

  /// Raises the alarm for copies that differ without a majority; clears it where `differs` is
  /// empty.
  public synchronized void undecided(Optional<Alarm> differs) {
    Alarm.Kind kind = Alarm.Kind.STATE_DIFFERS;
    differs.ifPresentOrElse(
        alarm -> judge(alarm, true, false), () -> judge(new Alarm(node, kind, 0, 0), false, true));
    now = List.copyOf(raised.values());
  }

  private void judge(Alarm alarm, boolean over, boolean wellUnder) {
    if (over || raised.containsKey(alarm.kind()) && !wellUnder) {
      if (raised.put(alarm.kind(), alarm) == null) {
        LOG.error(
            "While a voter has this alarm, changes that add data are refused, except failover: {}",
            alarm);
      }
    } else if (raised.remove(alarm.kind()) != null) {
      LOG.info("The alarm {} of this node has cleared", alarm.kind().rule());
    }
  }

  public List<Alarm> now() {
    return now;
  }
}
