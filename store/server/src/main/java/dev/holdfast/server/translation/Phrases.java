package dev.holdfast.server.translation;

import com.google.protobuf.Timestamp;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Change;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// The phrases that explanations and reasons share.
public final class Phrases {

  private static final int MAX_LISTED = 8;

  private Phrases() {}

  /// Adds a full stop, unless the text ends with one, as it does after a name.
  public static String sentence(String text) {
    return text.endsWith(".") ? text : text + ".";
  }

  public static String list(List<String> items) {
    return items.size() <= MAX_LISTED
        ? String.join(", ", items)
        : "%s and %d more".formatted(list(items.subList(0, MAX_LISTED)), items.size() - MAX_LISTED);
  }

  /// Long values, such as keys, are cut.
  public static String values(RecordType type, List<Rdata> values) {
    return list(values.stream().map(it -> Excerpt.of(RdataText.print(type, it))).toList());
  }

  /// The desired state of one type, such as `A 192.0.2.1 (TTL 60)`.
  public static String wanted(RecordType type, Wanted wanted) {
    String name = TypeText.print(type);
    return wanted
        .definition()
        .alias(type)
        .map(it -> "an ALIAS of " + it.target())
        .or(() ->
            wanted
                .definition()
                .pooled(type)
                .map(it ->
                    "pools of %s (TTL %d)"
                        .formatted(
                            values(type, List.copyOf(it.values())), it.lastResort().ttlSeconds())))
        .or(() ->
            wanted
                .contents()
                .find(type)
                .map(it ->
                    "%s %s (TTL %d)".formatted(name, values(type, it.answered()), it.ttlSeconds())))
        .orElse("no %s records".formatted(name));
  }

  public static String time(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  public static String time(Timestamp time) {
    return time(Instant.ofEpochSecond(time.getSeconds()));
  }

  public static String gap(JournalGap gap) {
    return "The audit log lacks the changes%s until %s%s"
        .formatted(
            gap.hasSince() ? " from " + time(gap.getSince()) : "",
            gap.hasUntil() ? time(gap.getUntil()) : "the present",
            gap.getCause() == JournalGap.Cause.CAUSE_RESTORED
                ? ", because the cluster was restored from a backup in that time"
                : "");
  }

  /// Such as `by ada at 2026-01-31T12:00:00Z: maintenance`.
  public static String by(Change change) {
    return "by %s at %s%s"
        .formatted(
            change.author(),
            time(change.at()),
            change.reason().isEmpty() ? "" : ": " + reason(change.reason()));
  }

  /// Such as `by ada: maintenance`, for a list that has the time in a column of its own.
  public static String byWhom(Change change) {
    return "by " + change.author() + (change.reason().isEmpty() ? "" : ": " + change.reason());
  }

  /// A stored reason for display. That of a restore has the time of its backup with nanoseconds.
  public static String reason(String stored) {
    return stored.replaceAll("(T\\d\\d:\\d\\d:\\d\\d)\\.\\d+Z", "$1Z");
  }

  /// Puts a name and its zone into advice that is written for lists of many names.
  public static String advice(String template, NameState name) {
    return Advice.of(template)
        .with("ZONE", name.zone().orElseThrow().name())
        .with("NAME", name.owner())
        .text();
  }
}
