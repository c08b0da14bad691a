package dev.holdfast.chaos.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.answer.Answer;
import dev.holdfast.chaos.answer.AnswerJudge;
import dev.holdfast.chaos.answer.AnswerLog;
import dev.holdfast.chaos.answer.Observer;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.answer.Tally;
import dev.holdfast.chaos.incident.outage.OutageAttempt;
import dev.holdfast.chaos.incident.outage.OutageRules;
import dev.holdfast.chaos.incident.side.OutageSide;
import dev.holdfast.chaos.incident.side.Region;
import dev.holdfast.chaos.incident.timeline.Line;
import dev.holdfast.chaos.incident.timeline.Timeline;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// The stand-in must fail for the right reason: it fails with the late enactor, and not without it,
/// nor with the fence in its writes.
@Tag("thorough")
@Execution(ExecutionMode.CONCURRENT)
class OutageProtocolIT {

  private static final List<String> NODES = List.of(OutageSide.NODE);

  private final Timeline noTimeline =
      new Timeline() {
        @Override
        public void title(String title) {}

        @Override
        public void row(Duration at, List<List<Line>> columns) {}
      };

  @Test
  void theOldProtocolGoesBackAnswersEmptyAndCannotRecover() throws Exception {
    try (OutageSide side = OutageSide.start(OutageRules.UNFENCED)) {
      AnswerLog log = new IncidentSchedule(List.of(side), noTimeline, Stopwatch.start()).play();

      Tally tally = AnswerJudge.judge(log.of(NODES));
      assertThat(tally.backwardAnswers()).as("%s", tally).isPositive();
      assertThat(tally.emptyAnswers()).as("%s", tally).isPositive();
      assertThat(tally.unexpectedAnswers()).as("%s", tally).isZero();
      assertThat(side.lateWrites()).hasSize(2).hasOnlyElementsOfType(OutageAttempt.Installed.class);
      assertThat(side.recovery().isImpossible()).as("%s", side.recovery()).isTrue();
      assertThat(log.latest(NODES, Region.ENDPOINT))
          .containsEntry(OutageSide.NODE, new Answer.Empty());
    }
  }

  @Test
  void theOldProtocolWithAFenceSurvivesTheSameIncident() throws Exception {
    try (OutageSide side = OutageSide.start(OutageRules.UNFENCED.withFence())) {
      AnswerLog log = new IncidentSchedule(List.of(side), noTimeline, Stopwatch.start()).play();

      assertNothingWrong(AnswerJudge.judge(log.of(NODES)));
      assertThat(side.lateWrites()).hasSize(2).hasOnlyElementsOfType(OutageAttempt.Fenced.class);
      assertThat(side.recovery().installed()).as("%s", side.recovery()).isPositive();
    }
  }

  @Test
  void theOldProtocolWorksWithoutALateEnactor() throws Exception {
    try (OutageSide side = OutageSide.start(OutageRules.UNFENCED)) {
      side.open();
      AnswerLog log = advance(side, 25);

      assertNothingWrong(AnswerJudge.judge(log.of(NODES)));
      assertThat(side.recover()).extracting(Line::style).containsOnly(Line.Style.PLAIN);
    }
  }

  private static AnswerLog advance(OutageSide side, int plans) throws Exception {
    Observer.Pace pace = new Observer.Pace(Duration.ofMillis(4), Duration.ofSeconds(1));
    try (Observer observer =
        Observer.start(side.targets(), Region.QUESTIONS, pace, Stopwatch.start())) {
      for (int plan = 0; plan < plans; plan++) {
        side.advance();
        observer.log().awaitMore(NODES, 25);
      }
      return observer.log();
    }
  }

  private static void assertNothingWrong(Tally tally) {
    assertThat(tally.answers()).as("%s", tally).isGreaterThan(500);
    assertThat(tally.emptyAnswers()).as("%s", tally).isZero();
    assertThat(tally.backwardAnswers()).as("%s", tally).isZero();
    assertThat(tally.unexpectedAnswers()).as("%s", tally).isZero();
    assertThat(tally.timeouts()).as("%s", tally).isZero();
  }
}
