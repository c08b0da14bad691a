package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Tally;
import dev.holdfast.chaos.report.AnswerSeries;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.report.FaultBar;
import dev.holdfast.chaos.run.client.Work;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// The checks that use counts and measurements of a run.
final class MeasurementChecks {

  /// Fewer queries per second prove little. This applies to each node and transport, and to each
  /// kind of operation.
  private static final int MIN_ANSWERS_PER_SECOND = 5;

  /// Intervals in which each node that is still there answers.
  private static final int AT_THE_END = 5;

  private static final double MIN_WORK_PER_SECOND = 0.3;

  private final ClusterRun.Recorded recorded;

  MeasurementChecks(ClusterRun.Recorded recorded) {
    this.recorded = recorded;
  }

  Check answers() {
    Tally tally = recorded.dns().tally();
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("answers", tally.answers());
    counts.put("empty", tally.emptyAnswers());
    counts.put("backward", tally.backwardAnswers());
    counts.put("unexpected", tally.unexpectedAnswers());
    return Check.of(
        "DNS answers",
        "No node answers empty, and none with an older plan than it answered with before.",
        counts,
        recorded.dns().breaches());
  }

  Check states() {
    List<String> against = new ArrayList<>();
    if (!recorded.stopped().areEqual()) {
      against.add("after the run: " + recorded.stopped().hashes());
    }
    recorded
        .restarted()
        .filter(held -> !held.areEqual())
        .ifPresent(held -> against.add("after all were started again: " + held.hashes()));
    return Check.of(
        "equal states",
        "The hash of the state is equal on all nodes at equal log index, also when all have read it"
            + " from their disks.",
        Map.of(
            "states compared",
            (recorded.restarted().isPresent() ? 2L : 1L) * recorded.stopped().hashes().size()),
        against);
  }

  Check convergence() {
    List<String> against = new ArrayList<>(recorded.quorum().behind());
    against.addAll(recorded.all().behind());
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("ms with a quorum", recorded.quorum().took().toMillis());
    counts.put("ms with all", recorded.all().took().toMillis());
    counts.put("ms allowed", ClusterRun.BOUND.toMillis());
    return Check.of(
        "convergence",
        "With only a quorum healed a new plan is answered by it in time, and by all once all are"
            + " healed.",
        counts,
        against);
  }

  Check enough(List<String> faults) {
    List<String> against = new ArrayList<>(recorded.broken());
    long seconds = recorded.time().toSeconds();
    for (String fault : faults) {
      if (recorded.faults().stream().noneMatch(bar -> happened(bar, fault))) {
        against.add("fault %s never happened as it should".formatted(fault));
      }
    }
    recorded.faults().stream()
        .filter(bar -> !bar.trouble().isEmpty())
        .forEach(
            bar -> against.add("%d. %s: %s".formatted(bar.number(), bar.name(), bar.trouble())));
    for (Work work : Work.values()) {
      long done = recorded.samples().total(work);
      if (done < MIN_WORK_PER_SECOND * seconds) {
        against.add("only %d %s in %d s".formatted(done, work, seconds));
      }
    }
    if (recorded.watched() < MIN_WORK_PER_SECOND * seconds) {
      against.add("only %d watch events in %d s".formatted(recorded.watched(), seconds));
    }
    recorded.dns().series().forEach(series -> requireAnswers(series, against));
    return Check.of(
        "enough happened",
        "Each fault happened, and there was traffic of each kind.",
        counts(),
        against);
  }

  /// The time in which the node was asked counts. Of one that was replaced, only the time in which
  /// it answered: a power cut takes much of its short life. The same holds after the faults, when
  /// the run keeps a node down and [#convergence] judges its return.
  private void requireAnswers(AnswerSeries series, List<String> against) {
    List<Double> answered = series.answered();
    boolean isReplaced =
        answered.stream()
            .skip(Math.max(0, answered.size() - AT_THE_END))
            .allMatch(rate -> rate == 0);
    long untilEndOfFaults =
        recorded.faults().stream()
            .mapToLong(bar -> bar.until().dividedBy(recorded.interval()))
            .max()
            .orElse(Long.MAX_VALUE);
    long asked =
        IntStream.range(0, answered.size())
            .filter(i ->
                answered.get(i) > 0
                    || !isReplaced
                        && i < untilEndOfFaults
                        && series.notYet().get(i) + series.silent().get(i) > 0)
            .count();
    long seconds = asked * recorded.interval().toSeconds();
    if (series.total() < Math.max(1, MIN_ANSWERS_PER_SECOND * seconds)) {
      against.add(
          "only %d DNS answers of %s in %d s".formatted(series.total(), series.name(), seconds));
    }
  }

  private static boolean happened(FaultBar bar, String fault) {
    return bar.name().equals(fault) && bar.happened() && bar.trouble().isEmpty();
  }

  private Map<String, Long> counts() {
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("faults", recorded.faults().stream().filter(FaultBar::happened).count());
    for (Work work : Work.values()) {
      counts.put(work.toString(), recorded.samples().total(work));
    }
    counts.put("watch events", recorded.watched());
    return counts;
  }
}
