package dev.holdfast.spec.trace;

import java.time.Instant;
import java.util.List;
import java.util.TreeMap;

/// One command of a trace, with its arguments, its outcome, and the state after it.
record Event(Fields record, Fields arguments, Fields outcome, Fields after) {

  /// A refusal of the command or of one endpoint.
  record Refused(String rule, String subject, String limit, String figure) {

    static Refused of(Fields refusal) {
      return new Refused(
          refusal.text("rule"),
          refusal.text("subject"),
          refusal.text("limit"),
          refusal.text("figure"));
    }
  }

  static Event of(Fields record) {
    return new Event(
        record, record.fields("arguments"), record.fields("outcome"), record.fields("after"));
  }

  int number() {
    return Math.toIntExact(record.number("number"));
  }

  String action() {
    return record.text("action");
  }

  Instant at() {
    return record.instant("at");
  }

  /// Whether this is a rollback that rejects values and freezes only against plans. Those of
  /// formats before 8 do not.
  boolean rejects() {
    return arguments().flag("rejects", false);
  }

  /// Whether the command may write a name that a rollback has frozen. A failing gate aborts.
  boolean repairs() {
    return List.of(
            "RollBack",
            "AbortRollOut",
            "ReportGate",
            "PutRecordSets",
            "DeleteRecordSets",
            "Transact")
        .contains(action());
  }

  boolean accepted() {
    return outcome.flag("accepted");
  }

  boolean changed() {
    return outcome.flag("changed");
  }

  boolean repeat() {
    return outcome.flag("repeat");
  }

  List<Refused> refusals() {
    return outcome.list("refusals").stream().map(Refused::of).toList();
  }

  /// The overrides that the command names.
  List<Long> overrides() {
    return arguments.has("overrides") ? arguments.numbers("overrides") : List.of();
  }

  /// The remaining uses by id, for overrides that are new or were used.
  TreeMap<Long, Long> usesLeft() {
    TreeMap<Long, Long> left = new TreeMap<>();
    for (Fields override : after.list("overrides")) {
      if (override.flag("in_force")) {
        left.put(override.number("override"), override.number("uses_left"));
      }
    }
    return left;
  }

  /// Overrides that no longer exist.
  List<Long> overridesGone() {
    return after.list("overrides").stream()
        .filter(override -> !override.flag("in_force"))
        .map(override -> override.number("override"))
        .toList();
  }

  long lastGeneration() {
    return after.number("last_generation");
  }
}
