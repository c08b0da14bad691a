package dev.holdfast.protocol.traits;

/// When the leader lets a command into the log. An alarm is raised while a node is short of disk
/// space or memory, or the quota is used up. Except for [#ALWAYS], the command must also fit into
/// the heap of every voter.
public enum Admission {
  /// The command adds data.
  WITHOUT_ALARM,
  /// The command adds data that a failover needs. During an alarm, it uses a limited reserve.
  FROM_RESERVE,
  /// The command only changes settings, repairs damage or removes data.
  DURING_ALARMS,
  /// The command is part of a failover, or an operator needs it to free memory. Its heap has been
  /// set aside, or is small and limited.
  ALWAYS;

  public boolean addsData() {
    return this == WITHOUT_ALARM || this == FROM_RESERVE;
  }
}
