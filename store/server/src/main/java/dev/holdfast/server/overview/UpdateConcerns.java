package dev.holdfast.server.overview;

import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_UPDATES;
import static dev.holdfast.v1.Severity.SEVERITY_WARNING;

import dev.holdfast.contract.Plural;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.update.UpdateReports;
import dev.holdfast.v1.LostAddress;
import dev.holdfast.v1.RefusedUpdates;
import dev.holdfast.v1.UpdateReport;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The concerns about the DNS updates that any of the nodes has received.
record UpdateConcerns(Viewer viewer, Concerns concerns) {

  /// The alert `HoldfastUpdatesRefused` has the same threshold.
  private static final int REPEATED = 3;

  void add(MemberReports members) {
    UpdateReport.Builder all = UpdateReport.newBuilder();
    members.byId().values().stream()
        .flatMap(Optional::stream)
        .forEach(status -> all.mergeFrom(status.getUpdates()));
    UpdateReport report = UpdateReports.readable(all.build(), viewer.state(), viewer.caller());
    report.getRefusedList().stream()
        .sorted(Comparator.comparing(UpdateConcerns::time).reversed())
        .collect(
            Collectors.groupingBy(RefusedUpdates::getCaller, TreeMap::new, Collectors.toList()))
        .forEach(this::refused);
    report.getLostAddressesList().stream()
        .sorted(Comparator.comparingLong(lost -> lost.getTime().getSeconds()))
        .collect(Collectors.groupingBy(LostAddress::getCaller, TreeMap::new, Collectors.toList()))
        .forEach(this::lostAddresses);
  }

  private void lostAddresses(String caller, List<LostAddress> oldestFirst) {
    List<String> names = oldestFirst.stream().map(LostAddress::getName).distinct().toList();
    concerns
        .add(
            CONCERN_KIND_UPDATES,
            SEVERITY_WARNING,
            "DNS updates of %s have taken a wildcard's address from %s"
                .formatted(caller, Concerns.counted(names.size(), "name", "names")))
        .setSince(oldestFirst.getFirst().getTime())
        .setCause(oldestFirst.getFirst().getDescription() + ".")
        .addAllNames(names.stream().limit(Concerns.EXAMPLES).toList())
        .setNextStep("Add the address to the plan file, or with 'holdfast records put'.");
  }

  private static Instant time(RefusedUpdates refused) {
    return Instant.ofEpochSecond(refused.getTime().getSeconds());
  }

  private void refused(String caller, List<RefusedUpdates> newestFirst) {
    long count = newestFirst.stream().mapToLong(RefusedUpdates::getCount).sum();
    if (count < REPEATED) {
      return;
    }
    RefusedUpdates last = newestFirst.getFirst();
    String reason = last.getReason().isEmpty() ? last.getRule() : last.getReason();
    concerns
        .add(
            CONCERN_KIND_UPDATES,
            SEVERITY_WARNING,
            Plural.format(
                "%d DNS {update|updates} of %s {was|were} refused in the last hour", count, caller))
        .setCause(
            "The last one got %s at %s%s"
                .formatted(last.getRcode(), time(last), reason.isEmpty() ? "." : ": " + reason))
        .addAllNames(
            newestFirst.stream()
                .map(RefusedUpdates::getName)
                .distinct()
                .limit(Concerns.EXAMPLES)
                .toList())
        .setNextStep(
            "No part of these updates is live. Correct the program's settings, or permit the change. The nodes log the reasons.");
  }
}
