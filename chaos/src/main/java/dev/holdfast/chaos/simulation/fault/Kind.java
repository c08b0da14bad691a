package dev.holdfast.chaos.simulation.fault;

/// The kinds of faults.
public enum Kind {
  KILL_NODE("kill -9 of %1$s, down for %2$s"),
  CUT_POWER("a power cut at %1$s, for %2$s"),
  KILL_ALL("kill -9 of all nodes, down for %2$s"),
  CUT_ALL_POWER("a power cut at all nodes, for %2$s"),
  WIPE_NODE("%1$s loses its disk, and is back after %2$s"),
  PAUSE_NODE("%1$s is paused for %2$s"),
  PAUSE_LEADER("the leader is paused for %2$s"),
  KILL_LEADER("kill -9 of the leader, down for %2$s"),
  CHANGE_LEADER("the leader steps down"),
  PARTITION_NODE("%1$s is cut off from the others and from all clients, for %2$s"),
  PARTITION_ONE_WAY("%1$s receives messages but cannot send any, for %2$s"),
  PARTITION_RING("%1$s and the next node are cut off from each other, for %2$s"),
  LEADER_WITH_CALLERS("the leader is cut off from the others and not from its clients, for %2$s"),
  LOSE_MESSAGES("%3$d %% of all messages are lost, for %2$s"),
  REPEAT_MESSAGES("%3$d %% of all messages come twice, for %2$s"),
  SLOW_NETWORK("messages take up to %3$d ms longer, for %2$s"),
  SLOW_DISK("the disk of %1$s takes up to %3$d ms longer, for %2$s"),
  SLOW_APPLY("%1$s takes up to %3$d ms longer for each entry, for %2$s"),
  JUMP_CLOCK("the clock of %1$s jumps by %3$d s, and is set right after %2$s"),
  FILL_DISK("other files leave %3$d bytes on the disk of %1$s, for %2$s"),
  RESTORE_COPY("the directory of %1$s is copied, and put back after %2$s"),
  MISTUNE_CLOCK("the clock of %1$s is %3$d s off, for good"),
  LET_TIME_PASS("nothing happens anywhere for %3$d s"),
  TAKE_SNAPSHOT("%1$s takes a snapshot"),
  HOLD_BEFORE_WRITE("%1$s is paused before its next write, for %2$s"),
  HOLD_BEFORE_CLEAN_UP("%1$s is paused before its next cleanup, for %2$s"),
  HOLD_PROCESS("%1$s is paused, for %2$s"),
  STARVE_ENACTOR("%1$s is delayed before every step, for %2$s"),
  CRASH_PROCESS("%1$s is killed, and starts again after %2$s"),
  CUT_OFF_PROCESS("%1$s reaches nobody, for %2$s");

  private final String pattern;

  Kind(String pattern) {
    this.pattern = pattern;
  }

  String words(String where, String howLong, long strength) {
    return pattern.formatted(where, howLong, strength);
  }

  /// Whether it affects a process, and not a node or the network.
  boolean isOfProcess() {
    return ordinal() >= HOLD_PROCESS.ordinal() || isOfEnactor();
  }

  boolean isOfClock() {
    return this == JUMP_CLOCK || this == MISTUNE_CLOCK;
  }

  /// Whether it affects an enactor.
  boolean isOfEnactor() {
    return this == HOLD_BEFORE_WRITE || this == HOLD_BEFORE_CLEAN_UP || this == STARVE_ENACTOR;
  }
}
