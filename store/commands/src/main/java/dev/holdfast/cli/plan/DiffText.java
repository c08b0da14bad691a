package dev.holdfast.cli.plan;

import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.WeightedValues;
import dev.holdfast.cli.plan.ReviewComment.Entry;
import dev.holdfast.cli.plan.ReviewComment.Kind;
import dev.holdfast.contract.Limits;
import dev.holdfast.guard.Guards;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.server.translation.health.DefinitionText;
import dev.holdfast.v1.Definition;
import dev.holdfast.v1.DiffPlanResponseOrBuilder;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints the differences as `-` and `+` lines below each DNS name.
public final class DiffText {

  private DiffText() {}

  /// One DNS name, followed by the lines that it would lose and gain.
  public static String of(EndpointDiff endpoint) {
    return String.join("\n", lines(endpoint, outcome(endpoint)));
  }

  static boolean isRefusedAsAWhole(DiffPlanResponseOrBuilder diff, boolean atomic) {
    return diff.getChangeRefusalsCount() > 0 || atomic && diff.getWouldRefuseCount() > 0;
  }

  static String of(long generation, DiffPlanResponseOrBuilder diff, boolean atomic) {
    return Stream.concat(
            ReviewComment.lines(details(diff)), Stream.of(summary(generation, diff, atomic)))
        .collect(Collectors.joining("\n"));
  }

  static List<Entry> details(DiffPlanResponseOrBuilder diff) {
    return Stream.concat(
            diff.getEndpointsList().stream().map(it -> entry(it, outcome(it))),
            refusalsOfWholeChange(diff).stream())
        .toList();
  }

  static List<Entry> refusalsOfWholeChange(DiffPlanResponseOrBuilder diff) {
    return diff.getChangeRefusalsList().stream()
        .map(it -> Entry.of(Kind.REFUSAL, "whole " + it.getRule(), "! " + ErrorReport.line(it)))
        .toList();
  }

  static Entry entry(EndpointDiff endpoint, String outcome) {
    List<String> lines = lines(endpoint, outcome);
    if (endpoint.getRefusalsCount() > 0) {
      return new Entry(
          Kind.REFUSAL,
          endpoint.getRefusalsList().stream()
              .map(Refusal::getRule)
              .collect(Collectors.joining(" ")),
          lines);
    }
    Map<String, Integer> planned = new HashMap<>();
    endpoint
        .getPlanned()
        .getRecordSetsList()
        .forEach(it -> planned.put(it.getType(), it.getValuesCount()));
    List<RecordSet> live = endpoint.getLive().getRecordSetsList();
    if (live.stream().anyMatch(it -> !planned.containsKey(it.getType()))) {
      return new Entry(Kind.DELETION, planned.isEmpty() ? "name" : "record set", lines);
    }
    if (live.stream().anyMatch(it -> planned.get(it.getType()) < it.getValuesCount())) {
      return new Entry(Kind.DELETION, "value", lines);
    }
    return endpoint.getRejected().isEmpty()
        ? new Entry(Kind.CHANGE, "", lines)
        : new Entry(Kind.NOTICE, "rejected", lines);
  }

  static String summary(long generation, DiffPlanResponseOrBuilder diff, boolean atomic) {
    List<String> lines = new ArrayList<>();
    if (diff.getChangeRefusalsCount() >= Limits.NAMES_PER_CALL) {
      lines.add(
          "The store lists only the first %d of these refusals. To see others, compare a part of the plan: holdfast plan diff %d NAME..."
              .formatted(Limits.NAMES_PER_CALL, generation));
    }
    if (isRefusedAsAWhole(diff, atomic)) {
      lines.add(
          "Plan %d would be refused as a whole, and nothing would change.".formatted(generation));
      return String.join("\n", lines);
    }

    lines.add(
        "Plan %d would go live at %s, is live already at %d, and would be refused at %d."
                .formatted(
                    generation,
                    Texts.counted(diff.getWouldEnactCount(), "name"),
                    diff.getAlreadyLiveCount(),
                    diff.getWouldRefuseCount())
            + waiting(diff));
    return String.join("\n", lines);
  }

  private static List<String> lines(EndpointDiff endpoint, String outcome) {
    List<String> lines = new ArrayList<>();
    lines.add("%s  %s".formatted(endpoint.getName(), outcome));
    Set<String> live =
        records(endpoint.getLive().getRecordSetsList(), endpoint.getLive().getDefinition());
    Set<String> planned =
        records(endpoint.getPlanned().getRecordSetsList(), endpoint.getPlanned().getDefinition());
    if (!endpoint.getChangesContent()
        && !endpoint.getChangesPools()
        && isSameButForCapitals(live, planned)) {
      // A plan leaves such records as they are.
      live.clear();
      planned.clear();
    }
    live.stream()
        .filter(record -> !planned.contains(record))
        .map("  - "::concat)
        .forEach(lines::add);
    planned.stream()
        .filter(record -> !live.contains(record))
        .map("  + "::concat)
        .forEach(lines::add);
    if (endpoint.getChangesPools() && endpoint.getRefusalsCount() > 0) {
      lines.add("  ~ the routing policy changes");
    }
    if (!endpoint.getRejected().isEmpty()) {
      lines.add(
          "  ~ %s was rolled back, and stays rejected until 'holdfast records give-back'"
              .formatted(endpoint.getRejected()));
    }
    endpoint.getRefusalsList().stream()
        .map(ErrorReport::line)
        .map("  ! "::concat)
        .forEach(lines::add);
    return lines;
  }

  static boolean waitsForBackend(EndpointDiff endpoint) {
    return endpoint.getRefusalsList().stream()
        .anyMatch(it -> it.getRule().equals(Guards.DEAD_ANSWER));
  }

  /// The sentence that follows the number of refused names, if some of them only wait.
  static String waiting(DiffPlanResponseOrBuilder diff) {
    long count = diff.getEndpointsList().stream().filter(DiffText::waitsForBackend).count();
    return count == 0
        ? ""
        : " At %d of these, the change waits for a working backend.".formatted(count);
  }

  static String outcome(EndpointDiff endpoint) {
    String live =
        endpoint.hasLive() ? "generation " + endpoint.getLive().getGeneration() : "nothing";
    return switch (endpoint.getOutcome()) {
      case OUTCOME_ENACTED ->
          endpoint.getChangesContent()
              ? "would change; live now: " + live
              : (endpoint.getChangesPools()
                      ? "would get another routing policy"
                      : "would only get the new generation")
                  + "; live now: "
                  + live;
      case OUTCOME_ALREADY_LIVE -> "is live already";
      case OUTCOME_REFUSED ->
          (waitsForBackend(endpoint) ? "would wait for a working backend" : "would be refused")
              + "; live now: "
              + live;
      case OUTCOME_UNSPECIFIED, UNRECOGNIZED -> "unknown to this version of the command";
    };
  }

  private static boolean isSameButForCapitals(Set<String> one, Set<String> other) {
    TreeSet<String> folded = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    folded.addAll(one);
    return one.size() == other.size() && folded.containsAll(other);
  }

  /// The records in alphabetical order, and then the routing policy in the order of a plan file.
  private static Set<String> records(List<RecordSet> sets, Definition definition) {
    Set<String> sorted = new TreeSet<>();
    for (RecordSet set : sets) {
      for (String value : WeightedValues.print(set)) {
        sorted.add("%d %s %s".formatted(set.getTtlSeconds(), set.getType(), value));
      }
    }
    Set<String> records = new LinkedHashSet<>(sorted);
    DefinitionText.lines(DefinitionMessages.definition(definition))
        .forEach(
            line -> records.add("%d %s %s".formatted(line.ttlSeconds(), line.type(), line.text())));
    return records;
  }
}
