package dev.holdfast.cli.cluster;

import dev.holdfast.contract.Plural;
import dev.holdfast.v1.Alarm;
import dev.holdfast.v1.JournalCopyStatus;
import dev.holdfast.v1.StatusResponse;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Prints the nodes' alarms on disk, memory, clocks and diverged replicas; nothing if there are
/// none.
final class AlarmText {

  private AlarmText() {}

  static String of(List<StatusResponse> answers) {
    return alarms(answers)
        + warnings("CLOCK", answers, StatusResponse::getClockWarning)
        + warnings("MEMORY", answers, StatusResponse::getHeapWarning)
        + warnings("JOURNAL", answers, StatusResponse::getJournalWarning)
        + warnings("JOURNAL", answers, AlarmText::journalCopy)
        + diverged(answers);
  }

  private static String journalCopy(StatusResponse status) {
    JournalCopyStatus copy = status.getJournalCopy();
    String entries = Plural.format("%d {entry|entries}", copy.getMissingEntries());
    if (!copy.getProblem().isEmpty()) {
      return "it cannot copy %s from the other members: %s".formatted(entries, copy.getProblem());
    }
    return copy.getMissingEntries() == 0
        ? ""
        : "it has yet to copy up to %s from the other members".formatted(entries);
  }

  /// Each alarm once, though every node reports the alarms of all.
  private static String alarms(List<StatusResponse> answers) {
    TreeMap<String, String> messages = new TreeMap<>();
    for (StatusResponse answer : answers) {
      for (Alarm alarm : answer.getAlarmsList()) {
        messages.putIfAbsent(alarm.getRule() + " " + alarm.getNodeId(), alarm.getMessage());
      }
    }
    if (messages.isEmpty()) {
      return "";
    }
    return messages.values().stream().map("ALARM: %s%n"::formatted).collect(Collectors.joining())
        + "Until this is solved, changes that add data are refused. Deletions, rollbacks, reads and DNS work.%n%n"
            .formatted();
  }

  private static String warnings(
      String subject, List<StatusResponse> answers, Function<StatusResponse, String> warning) {
    String lines =
        answers.stream()
            .filter(status -> !warning.apply(status).isEmpty())
            .map(status ->
                "%s of %s: %s.%n".formatted(subject, status.getNodeId(), warning.apply(status)))
            .collect(Collectors.joining());
    return lines.isEmpty() ? "" : lines + "%n".formatted();
  }

  private static String diverged(List<StatusResponse> answers) {
    String nodes =
        answers.stream()
            .flatMap(status -> status.getDifferingNodeIdsList().stream())
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return nodes.isEmpty()
        ? ""
        : "REPLICAS HAVE DIVERGED at %s; see 'A diverged replica' in docs/tasks/operating.md.%n%n"
            .formatted(nodes);
  }
}
