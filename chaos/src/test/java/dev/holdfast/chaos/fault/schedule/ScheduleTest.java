package dev.holdfast.chaos.fault.schedule;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.chaos.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A seed determines the schedule: first each fault alone, then several at a time.
class ScheduleTest {

  private static final Duration LONG = Duration.ofMinutes(10);

  private static List<ScheduledFault> alone(Schedule schedule) {
    return schedule.faults().stream().filter(planned -> planned.storm() == 0).toList();
  }

  private static List<ScheduledFault> together(Schedule schedule) {
    return schedule.faults().stream().filter(planned -> planned.storm() > 0).toList();
  }

  @Test
  void theSameSeedGivesTheSameSchedule() {
    Schedule once = Schedule.of(7, LONG, Faults.all());

    assertThat(Schedule.of(7, LONG, Faults.all())).isEqualTo(once);
    assertThat(Schedule.of(8, LONG, Faults.all())).isNotEqualTo(once);
  }

  @Test
  void everyFaultOccursAloneOnce() {
    for (long seed = 1; seed <= 50; seed++) {
      List<ScheduledFault> alone = alone(Schedule.of(seed, LONG, Faults.all()));

      assertThat(alone)
          .extracting(ScheduledFault::fault)
          .containsExactlyInAnyOrderElementsOf(Faults.all());
      for (int i = 1; i < alone.size(); i++) {
        ScheduledFault before = alone.get(i - 1);
        assertThat(alone.get(i).at()).isGreaterThan(before.at().plus(before.time()));
      }
    }
  }

  @Test
  void stormsFollowAndCombineSeveralFaults() {
    for (long seed = 1; seed <= 50; seed++) {
      Schedule schedule = Schedule.of(seed, LONG, Faults.all());
      List<ScheduledFault> together = together(schedule);
      ScheduledFault last = alone(schedule).getLast();

      assertThat(together).isNotEmpty();
      assertThat(together)
          .allSatisfy(planned -> {
            assertThat(planned.at()).isGreaterThan(last.at().plus(last.time()));
            assertThat(planned.at().plus(planned.time())).isLessThan(LONG);
            assertThat(together.stream().filter(it -> it.storm() == planned.storm()).count())
                .isBetween(2L, 3L);
          });
    }
  }

  @Test
  void noStormReplacesANodeWhileAnotherFallsBehind() {
    List<Fault> faults =
        Stream.of("replace-node", "fall-behind", "kill-node")
            .map(name -> Faults.named(name).orElseThrow())
            .toList();

    Map<Integer, Set<String>> storms =
        together(Schedule.of(1, LONG, faults)).stream()
            .collect(groupingBy(ScheduledFault::storm, mapping(it -> it.fault().name(), toSet())));

    assertThat(Set.copyOf(storms.values()))
        .containsExactlyInAnyOrder(
            Set.of("replace-node", "kill-node"), Set.of("fall-behind", "kill-node"));
  }

  @Test
  void faultsLastLongerThanAnElection() {
    Schedule schedule = Schedule.of(3, LONG, Faults.all());

    assertThat(schedule.faults())
        .allSatisfy(planned -> assertThat(planned.time()).isGreaterThanOrEqualTo(Schedule.MIN));
    assertThat(schedule.faults()).extracting(ScheduledFault::number).first().isEqualTo(1);
  }

  @Test
  void aTimeTooShortForAllIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Schedule.of(1, Duration.ofSeconds(60), Faults.all()))
        .withMessageContaining("but the run has 60 s");
    List<Fault> one = Faults.all().subList(0, 1);
    assertThat(Schedule.of(1, Schedule.shortest(one), one).faults()).hasSize(1);
  }
}
