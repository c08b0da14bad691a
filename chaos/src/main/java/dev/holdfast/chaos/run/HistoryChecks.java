package dev.holdfast.chaos.run;

import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.judge.JudgeResult;
import dev.holdfast.chaos.judge.LogJudge;
import dev.holdfast.chaos.judge.SessionJudge;
import dev.holdfast.chaos.judge.SumJudge;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.order.LinearizabilityJudge;
import dev.holdfast.chaos.judge.watch.WatchJudge;
import dev.holdfast.chaos.report.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// The checks of the judges, in the form of the report.
final class HistoryChecks {

  private static final Duration SEARCHING = Duration.ofMinutes(2);

  private HistoryChecks() {}

  static List<Check> judge(History history, CommittedLog log) {
    return List.of(
        check(
            "log witness",
            "The committed log, replayed through the pure protocol, gives every response that"
                + " clients got; nothing acknowledged is missing from it, and real time agrees with"
                + " its order.",
            LogJudge.judge(history, log),
            LogJudge.COMPARED),
        check(
            "search",
            "Some order of the operations at each name explains all that clients saw, whatever the"
                + " log says.",
            LinearizabilityJudge.judge(history, SEARCHING),
            List.of(LinearizabilityJudge.OPERATIONS)),
        check(
            "watches",
            "Watches are ordered, unique, reliable, atomic and resumable.",
            WatchJudge.judge(history, log),
            List.of(WatchJudge.CHANGES)),
        check(
            "sessions",
            "No session reads older data than it received before, or than it requests.",
            SessionJudge.judge(history),
            List.of(SessionJudge.READS)),
        check(
            "state sums",
            "State checksums of all nodes during the run are equal at equal log index, and equal to"
                + " those of the log.",
            SumJudge.judge(history, log),
            SumJudge.COMPARED));
  }

  /// @param compared the counts that show that the judge had something to judge
  static Check check(String name, String words, JudgeResult judgeResult, List<String> compared) {
    List<String> against = new ArrayList<>();
    compared.stream()
        .filter(count -> judgeResult.count(count) == 0)
        .forEach(count -> against.add("nothing was checked: there are no " + count));
    judgeResult
        .violations()
        .forEach(violation -> {
          against.add("%s: %s".formatted(violation.rule(), violation.what()));
          violation.window().forEach(line -> against.add("    " + line));
        });
    return Check.of(name, words, new LinkedHashMap<>(judgeResult.counts()), against);
  }
}
