package dev.holdfast.replica;

import dev.holdfast.replica.consistency.Alarm;

/// A change was refused because of an alarm. Nothing was done.
public final class AlarmException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient Alarm alarm;

  public AlarmException(Alarm alarm) {
    super(alarm.toString());
    this.alarm = alarm;
  }

  public Alarm alarm() {
    return alarm;
  }
}
