package dev.holdfast.replica.consistency;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.write.OldPlanners;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides which commands an alarm refuses.
///
/// Only the alarms of voters count, because the cluster commits entries without its learners. An
/// alarm refuses the commands that add data, except those of a failover and the reports of outside
/// targets. Any planner can call its plan a failover, so these exceptions share a reserve: the
/// store may grow by a tenth while alarms last, and at least by [#MIN_RESERVE].
public final class AlarmGate {

  /// Bytes: enough to fail over about 50 000 pools at once.
  static final long MIN_RESERVE = 16L << 20;

  private static final Logger LOG = LoggerFactory.getLogger(AlarmGate.class);
  private static final int RESERVE_PART = 10;

  private Optional<Alarm> alarm = Optional.empty();

  /// The first size of the store that was measured during the alarms; 0 before that.
  private long firstOctets;

  /// What the store has grown by, with the requests admitted after the last measurement.
  private long grownBytes;

  private boolean hasLogged;

  /// Takes over the result of a check.
  ///
  /// @param stateBytes 0 while the size is not known
  public synchronized void update(List<Alarm> alarms, Set<String> voters, long stateBytes) {
    alarm = alarms.stream().filter(one -> voters.contains(one.node())).findFirst();
    if (alarm.isEmpty()) {
      firstOctets = 0;
      grownBytes = 0;
      hasLogged = false;
    } else if (stateBytes > 0) {
      firstOctets = firstOctets == 0 ? stateBytes : firstOctets;
      grownBytes = stateBytes - firstOctets;
    }
  }

  /// The alarm that refuses `request`, if there is one.
  ///
  /// @param bytes of the request in the log
  public synchronized Optional<Alarm> refusal(Request request, int bytes, State state) {
    Command command = request.command();
    if (alarm.isEmpty()) {
      return Optional.empty();
    }
    boolean isAdmitted =
        switch (Traits.of(command, state).admission()) {
          case ALWAYS, DURING_ALARMS -> true;
          case FROM_RESERVE -> takeFromReserve(bytes);
          case WITHOUT_ALARM ->
              OldPlanners.isForHealthPlan(request, state)
                  && (isStaged(command) || takeFromReserve(bytes));
        };
    return isAdmitted ? Optional.empty() : alarm;
  }

  /// Staging has counted the contents, and cleanup deletes them only once they are live.
  private static boolean isStaged(Command command) {
    return command instanceof Command.SealPlan || command instanceof Command.EnactPlan;
  }

  private boolean takeFromReserve(int bytes) {
    long reserve = Math.max(MIN_RESERVE, firstOctets / RESERVE_PART);
    if (grownBytes + bytes <= reserve) {
      grownBytes += bytes;
      return true;
    }
    if (!hasLogged) {
      hasLogged = true;
      LOG.error(
          "Failover is refused too: it has used its reserve of {} MiB during the alarm. {}",
          reserve >> 20,
          alarm.orElseThrow());
    }
    return false;
  }
}
