package dev.holdfast.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.answer.AnswerJudge;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.report.AnswerSeries;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.report.FaultBar;
import dev.holdfast.chaos.run.client.DnsAnswers;
import dev.holdfast.chaos.run.client.Samples;
import dev.holdfast.chaos.run.client.Work;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each check of a run passes for a good run, and fails for one in which a single thing is wrong.
class MeasurementChecksTest {

  private static final Duration TIME = Duration.ofSeconds(10);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Convergence.Reached REACHED =
      new Convergence.Reached(Duration.ofSeconds(1), List.of());
  private static final Convergence.Reached BEHIND =
      new Convergence.Reached(ClusterRun.BOUND, List.of("a still answers x. with plan 3"));
  private static final States.Held EQUAL = new States.Held(7, Map.of("a", "00", "b", "00"));
  private static final States.Held DIFFERENT = new States.Held(7, Map.of("a", "00", "b", "01"));
  private static final States.Held SILENT =
      new States.Held(7, Map.of("a", States.SILENT, "b", States.SILENT));
  private static final FaultBar KILL = fault("b", "");

  private DnsAnswers dns = answers(List.of(), series("a", 100), series("b", 100));
  private List<FaultBar> faults = List.of(KILL);
  private Convergence.Reached quorum = REACHED;
  private Convergence.Reached all = REACHED;
  private States.Held stopped = EQUAL;
  private States.Held restarted = EQUAL;
  private long watched = 100;
  private List<String> broken = List.of();
  private List<Work> done = List.of(Work.values());

  private static FaultBar fault(String where, String trouble) {
    return new FaultBar(1, "kill", "kills a node", where, Duration.ZERO, TIME, trouble);
  }

  private static DnsAnswers answers(List<String> breaches, AnswerSeries... series) {
    return new DnsAnswers(AnswerJudge.judge(List.of()), breaches, List.of(series));
  }

  /// A node that is asked in each second of the run.
  private static AnswerSeries series(String name, long total) {
    List<Double> none = Collections.nCopies(10, 0.0);
    return new AnswerSeries(
        name, total, Collections.nCopies(10, total / 10.0), none, Collections.nCopies(10, 1.0));
  }

  private MeasurementChecks checks() {
    Samples samples = new Samples(Stopwatch.start(), INTERVAL);
    for (Work work : done) {
      for (int i = 0; i < 10; i++) {
        samples.time(work, () -> "");
      }
    }
    return new MeasurementChecks(
        new ClusterRun.Recorded(
            new History(),
            CommittedLog.of(List.of()),
            samples,
            dns,
            faults,
            TIME,
            INTERVAL,
            quorum,
            all,
            stopped,
            Optional.of(restarted),
            watched,
            List.of(),
            broken,
            Optional.empty()));
  }

  private Check enough() {
    return checks().enough(List.of("kill"));
  }

  @Test
  void passesAGoodRun() {
    assertThat(List.of(checks().answers(), checks().states(), checks().convergence(), enough()))
        .allMatch(Check::held);
  }

  @Test
  void failsForAWrongAnswer() {
    dns = answers(List.of("a answered nothing  <- must not be"));

    assertThat(checks().answers().held()).isFalse();
  }

  @Test
  void failsForDifferentStates() {
    stopped = DIFFERENT;
    assertThat(checks().states().held()).isFalse();

    stopped = EQUAL;
    restarted = DIFFERENT;
    assertThat(checks().states().held()).isFalse();
  }

  @Test
  void failsIfNodesDidNotReportTheirStates() {
    restarted = SILENT;

    assertThat(checks().states().held()).isFalse();
  }

  @Test
  void failsIfAQuorumOrAllNodesStayBehind() {
    quorum = BEHIND;
    assertThat(checks().convergence().held()).isFalse();

    quorum = REACHED;
    all = BEHIND;
    assertThat(checks().convergence().held()).isFalse();
  }

  @Test
  void failsForAFaultThatDidNotHappen() {
    for (List<FaultBar> wrong :
        List.of(
            List.<FaultBar>of(), List.of(fault("", "")), List.of(fault("b", "no such process")))) {
      faults = wrong;
      assertThat(enough().held()).as(wrong.toString()).isFalse();
    }
  }

  @Test
  void failsIfAKindOfWorkIsMissing() {
    for (Work missing : Work.values()) {
      done = Stream.of(Work.values()).filter(work -> work != missing).toList();
      assertThat(enough().window()).containsExactly("only 0 %s in 10 s".formatted(missing));
    }
  }

  @Test
  void failsIfOneNodeHardlyAnswers() {
    dns = answers(List.of(), series("a", 1000), series("b", 20));

    assertThat(enough().window()).containsExactly("only 20 DNS answers of b in 10 s");
  }

  /// The node joins with the last fault, and is the one that the run then keeps down.
  @Test
  void theSilenceOfANodeCountsOnlyUntilTheFaultsEnd() {
    List<Double> answered = List.of(0.0, 20.0, 0.0, 0.0, 0.0, 0.0, 0.0, 0.0, 0.0, 20.0);
    List<Double> asked = Collections.nCopies(10, 1.0);
    dns = answers(List.of(), new AnswerSeries("c2", 40, answered, asked, asked));
    assertThat(enough().window()).containsExactly("only 40 DNS answers of c2 in 10 s");

    faults = List.of(new FaultBar(1, "kill", "", "b", Duration.ZERO, Duration.ofSeconds(2), ""));
    assertThat(enough().window()).isEmpty();
  }

  @Test
  void failsWithoutWatchEventsOrForABrokenClient() {
    watched = 0;
    assertThat(enough().held()).isFalse();

    watched = 100;
    broken = List.of("writer-1: NullPointerException");
    assertThat(enough().held()).isFalse();
  }
}
