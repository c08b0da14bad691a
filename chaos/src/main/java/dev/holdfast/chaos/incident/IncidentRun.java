package dev.holdfast.chaos.incident;

import dev.holdfast.chaos.answer.Answer;
import dev.holdfast.chaos.answer.AnswerJudge;
import dev.holdfast.chaos.answer.AnswerLog;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.incident.outage.OutageAttempt;
import dev.holdfast.chaos.incident.outage.OutageRules;
import dev.holdfast.chaos.incident.report.HoldfastCounts;
import dev.holdfast.chaos.incident.report.IncidentReport;
import dev.holdfast.chaos.incident.report.IncidentSummary;
import dev.holdfast.chaos.incident.report.LateWrite;
import dev.holdfast.chaos.incident.report.OutageCounts;
import dev.holdfast.chaos.incident.report.Recovery;
import dev.holdfast.chaos.incident.side.HoldfastSide;
import dev.holdfast.chaos.incident.side.OutageSide;
import dev.holdfast.chaos.incident.side.Region;
import dev.holdfast.chaos.incident.timeline.TerminalColours;
import dev.holdfast.chaos.incident.timeline.TwoColumns;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/// Runs the replay: Holdfast on the left, the old protocol on the right.
public final class IncidentRun {

  private static final List<String> INTRODUCTION =
      List.of(
          "This replays the outage of 2025 on a Holdfast cluster of three nodes, and on the old",
          "protocol. On each side, three enactors named A, B and C apply the plans of a planner.",
          "Both sides pause their enactors at the same steps, so that A is late as in the outage.",
          "There are no other faults. Each plan has its own addresses, and clients query all",
          "servers for " + Region.ENDPOINT + " every few milliseconds.",
          "Starting the cluster ...",
          "");

  private IncidentRun() {}

  /// Prints the timeline to `out` during the run, and the result at its end.
  ///
  /// @throws UnfinishedIncidentException if the run cannot be finished
  public static IncidentReport play(IncidentOptions options, PrintWriter out)
      throws InterruptedException {
    TerminalColours paint = options.colours() ? TerminalColours.COLOURS : TerminalColours.NONE;
    TwoColumns columns = new TwoColumns(out, options.width(), paint);
    INTRODUCTION.forEach(out::println);
    out.flush();
    Stopwatch stopwatch = Stopwatch.start();
    try (HoldfastSide holdfast = HoldfastSide.start(options.traces(), options.server());
        OutageSide outage = outageSide(options)) {
      columns.head("Holdfast", "the protocol of 2025");
      AnswerLog log = new IncidentSchedule(List.of(holdfast, outage), columns, stopwatch).play();
      IncidentReport report =
          new IncidentReport(
              counts(holdfast, log),
              counts(outage, log),
              holdfast.targetCounts(),
              options.answersRequired(),
              stopwatch.elapsed());
      new IncidentSummary(out, paint).print(report);
      return report;
    } catch (TimeoutException | IOException | RuntimeException problem) {
      throw UnfinishedIncidentException.because(problem);
    }
  }

  private static OutageSide outageSide(IncidentOptions options)
      throws IOException, InterruptedException {
    return options.server().isPresent()
        ? OutageSide.start(OutageRules.UNFENCED, options.server().get())
        : OutageSide.start(OutageRules.UNFENCED);
  }

  private static HoldfastCounts counts(HoldfastSide side, AnswerLog log) {
    List<LateWrite> writes = side.lateWrites();
    return new HoldfastCounts(
        AnswerJudge.judge(log.of(IncidentSchedule.nodes(side))),
        writes.size(),
        count(writes, LateWrite.Taken.class),
        count(writes, LateWrite.Stale.class),
        count(writes, LateWrite.Cleaned.class),
        side.heldPlansCleaned(),
        side.plans().lowestLive(),
        side.plans().newestSealed());
  }

  private static long count(List<LateWrite> writes, Class<? extends LateWrite> kind) {
    return writes.stream().filter(kind::isInstance).count();
  }

  private static OutageCounts counts(OutageSide side, AnswerLog log) {
    List<String> nodes = IncidentSchedule.nodes(side);
    Map<String, Answer> last = log.latest(nodes, Region.ENDPOINT);
    Recovery recovery = side.recovery();
    return new OutageCounts(
        AnswerJudge.judge(log.of(nodes)),
        side.lateWrites().size(),
        side.lateWrites().stream().filter(OutageAttempt.Installed.class::isInstance).count(),
        recovery.plans(),
        recovery.attempts(),
        recovery.rejected(),
        recovery.isImpossible() && last.containsValue(new Answer.Empty()),
        AnswerJudge.judge(log.of(List.of(OutageSide.PROVIDER))).emptyAnswers());
  }
}
