package dev.holdfast.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.schedule.Faults;
import dev.holdfast.chaos.fault.schedule.Schedule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class SegmentTest {

  private static RunOptions options(Duration time) {
    return new RunOptions(
        7, time, List.of(), Path.of("run.html"), false, false, false, Optional.empty());
  }

  private static List<Segment> segments(RunOptions options, Function<Segment, Duration> takes) {
    List<Segment> segments = new ArrayList<>(List.of(Segment.first(options)));
    Duration elapsed = Duration.ZERO;
    while (!segments.getLast().isLast()) {
      elapsed = elapsed.plus(takes.apply(segments.getLast()));
      segments.add(segments.getLast().next(options, elapsed));
    }
    return segments;
  }

  @Test
  void aSoakRunOnABusyMachineHasFewerSegments() {
    assertThat(
            segments(
                options(Duration.ofHours(2)), it -> Duration.ofMinutes(it.mayEndNodes() ? 32 : 14)))
        .map(Segment::mayEndNodes)
        .containsExactly(true, true, false, false, false, false, false);
  }

  @Test
  void aSoakRunMeasuresGrowthEvenIfItsFirstSegmentUsesUpTheTime() {
    assertThat(segments(options(Duration.ofHours(2)), _ -> Duration.ofHours(3)))
        .map(Segment::mayEndNodes)
        .containsExactly(true, false, false, false);
  }

  @Test
  void aRunOfAnHourIsOneSegmentWithTheScheduleOfItsSeed() {
    RunOptions options = options(Duration.ofHours(1));

    assertThat(segments(options, _ -> options.time()))
        .singleElement()
        .matches(it -> it.mayEndNodes() && it.beginsWithStart() && it.endsWithRestart())
        .extracting(it -> it.schedule(options, Faults.all()))
        .isEqualTo(Schedule.of(7, Duration.ofHours(1), Faults.all()));
  }

  @Test
  void theSecondHalfOfASoakRunKeepsItsProcessesUntilTheEnd() {
    RunOptions options = options(Duration.ofHours(2));
    List<Segment> segments = segments(options, _ -> options.segmentTime());

    assertThat(segments)
        .filteredOn(Segment::endsWithRestart)
        .map(Segment::number)
        .containsExactly(1, 2, 3, 4, 5, 6, 12);
    assertThat(segments)
        .filteredOn(Segment::beginsWithStart)
        .map(Segment::number)
        .containsExactly(1, 2, 3, 4, 5, 6, 7);
    assertThat(segments.get(5).faults(Faults.all())).isEqualTo(Faults.all());
    assertThat(segments.get(6).faults(Faults.all()))
        .map(Fault::name)
        .contains("pause-leader", "cut-ring")
        .doesNotContain("kill-leader", "replace-node");
    assertThat(segments)
        .map(it -> it.schedule(options, Faults.all()).seed())
        .doesNotHaveDuplicates();
  }
}
