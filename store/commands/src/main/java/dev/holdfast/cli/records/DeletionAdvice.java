package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.contract.Plural;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.traffic.TrafficLists;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.NodeTraffic;
import dev.holdfast.v1.PreviewActionResponse;
import dev.holdfast.v1.ReadTrafficRequest;
import dev.holdfast.v1.ReadTrafficResponse;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.RecordSetReference;
import dev.holdfast.v1.ReferenceKind;
import dev.holdfast.v1.ReferenceList;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.TrafficState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Words the refusal of a deletion by `never-empty`.
///
/// That guard refuses the deletion of every host, so its refusal alone does not tell an unused host
/// from the only mail server. The advice adds the records that point to the name, and the recent
/// queries for the name.
record DeletionAdvice(HoldfastClient client, RecordSetKey deleted) {

  /// Runs `deletion`, and gives its refusal the advice.
  <R> R around(Supplier<R> deletion) {
    try {
      return deletion.get();
    } catch (RefusedException refused) {
      if (!refused.names(NeverEmpty.RULE)) {
        throw refused;
      }
      int unlisted = refused.totalCount() - refused.refusals().size();
      throw new CommandException(
          ExitCode.REFUSED,
          String.join("\n", lines(refused.refusals(), unlisted))
              + (OverrideAdvice.needed(refused.refusals()).isPresent()
                  ? "\n" + OverrideAdvice.FOR_COMMAND
                  : ""),
          refused);
    }
  }

  /// Prints the result of a dry run.
  ExitCode show(Console console, PreviewActionResponse preview) {
    List<Refusal> refusals = preview.getRefusalsList();
    return refusals.stream().anyMatch(it -> it.getRule().equals(NeverEmpty.RULE))
        ? DryRun.show(console, preview, lines(refusals, 0))
        : DryRun.show(console, preview);
  }

  private List<String> lines(List<Refusal> refusals, int unlisted) {
    List<String> lines = new ArrayList<>();
    refusals.stream().map(DeletionAdvice::line).distinct().forEach(lines::add);
    if (unlisted > 0) {
      lines.add(Plural.format("and %d more {refusal|refusals}.", unlisted));
    }
    lines.addAll(orProblem("The records that point to the name", this::references));
    lines.addAll(orProblem("The traffic statistics", this::queries));
    return lines;
  }

  /// The node's message ends with a next step that is meant for clients of the API.
  private static String line(Refusal refusal) {
    return Stream.of(Guard.Essential.values())
        .filter(_ -> refusal.getCause().equals("runs-out") && refusal.containsFields("name"))
        .filter(thing -> field(thing).equals(refusal.getFieldsOrDefault("thing", "")))
        .findFirst()
        .map(thing ->
            "Refused: %s would have no %s left (%s)."
                .formatted(refusal.getFieldsOrThrow("name"), thing.words(), refusal.getRule()))
        .orElseGet(() -> ErrorReport.line(refusal));
  }

  private static String field(Guard.Essential thing) {
    return thing.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// A failure to read the facts must neither hide the refusal nor change its exit code.
  private static List<String> orProblem(String what, Supplier<List<String>> facts) {
    try {
      return facts.get();
    } catch (HoldfastException failed) {
      return List.of("%s could not be read: %s".formatted(what, failed.getMessage()));
    }
  }

  private List<String> references() {
    GetRecordSetsResponse response =
        client
            .recordSets()
            .read(
                GetRecordSetsRequest.newBuilder()
                    .addNames(deleted.getName())
                    .setWithReferences(true)
                    .build());
    if (response.getReferencesCount() == 0) {
      return List.of(
          "This node runs an older release, which does not report what points to the name. "
              + searchAdvice(deleted.getName()));
    }
    ReferenceList list = response.getReferences(0);
    if (deletesNameServersOfZone(response)) {
      return List.of(
          "Every name of the zone depends on the NS records of its apex " + list.getName());
    }
    List<String> listed =
        list.getRecordSetsList().stream()
            .filter(it -> !isDeletedToo(it, list.getName()))
            .map(it -> "  " + text(it, list.getName()))
            .toList();
    if (listed.isEmpty() && !list.getMore() && !list.getHidden()) {
      return List.of("No record in the store points to " + list.getName());
    }
    if (listed.isEmpty() && !list.getHidden()) {
      return List.of(
          "The search for records that point to the name has reached its limit without a result. "
              + searchAdvice(list.getName()));
    }
    List<String> lines =
        new ArrayList<>(List.of("These records point to %s:".formatted(list.getName())));
    lines.addAll(listed);
    if (list.getHidden()) {
      lines.add("  records that you may not read");
    }
    if (list.getMore()) {
      lines.add("  There may be more. " + searchAdvice(list.getName()));
    }
    return lines;
  }

  private boolean deletesNameServersOfZone(GetRecordSetsResponse response) {
    return response.getEndpointsList().stream().anyMatch(it -> it.getName().equals(it.getZone()))
        && (deleted.getType().isEmpty() || TypeText.parse(deleted.getType()).equals(RecordType.NS));
  }

  private static String searchAdvice(String name) {
    return Advice.command("Search with 'holdfast records list --value %s'.", name);
  }

  private boolean isDeletedToo(RecordSetReference reference, String name) {
    return reference.getName().equals(name)
        && (deleted.getType().isEmpty()
            || TypeText.parse(deleted.getType()).equals(TypeText.parse(reference.getType())));
  }

  private static String text(RecordSetReference reference, String name) {
    return "%s %s%s"
        .formatted(
            reference.getName(),
            reference.getKind() == ReferenceKind.REFERENCE_KIND_ALIAS
                ? "ALIAS"
                : reference.getType(),
            reference.getTarget().equals(name) ? "" : " to " + reference.getTarget());
  }

  /// Empty if no node counts the queries of a name.
  private List<String> queries() {
    ReadTrafficResponse traffic =
        client
            .traffic()
            .read(
                ReadTrafficRequest.newBuilder()
                    .setName(deleted.getName())
                    .setMinutes(TrafficLists.MINUTES)
                    .build());
    List<NodeTraffic> counted =
        traffic.getNodesList().stream()
            .filter(node -> node.getState() == TrafficState.TRAFFIC_STATE_COUNTED)
            .toList();
    Optional<Duration> covered =
        counted.stream()
            .map(node -> TimeMessages.duration(node.getCovered()))
            .max(Comparator.naturalOrder());
    if (!traffic.hasNameQueries() || covered.isEmpty()) {
      return List.of();
    }
    boolean isExact = !traffic.getEstimated() && counted.size() == traffic.getNodesCount();
    return List.of(
        Plural.format(
                "The nodes have counted %d {query|queries} for the name in the last %s.",
                traffic.getNameQueries(), Durations.print(covered.get()))
            + (isExact ? "" : " That count is incomplete, so there may have been more."));
  }
}
