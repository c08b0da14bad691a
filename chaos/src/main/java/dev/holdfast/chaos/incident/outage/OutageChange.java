package dev.holdfast.chaos.incident.outage;

/// One change of a batch.
sealed interface OutageChange {

  String name();

  /// Refused unless the name holds exactly this.
  record Delete(String name, OutageEntry exactly) implements OutageChange {}

  /// Refused if the name holds anything.
  record Create(String name, OutageEntry entry) implements OutageChange {}

  /// Replaces any contents of the name.
  record Upsert(String name, OutageEntry entry) implements OutageChange {}
}
