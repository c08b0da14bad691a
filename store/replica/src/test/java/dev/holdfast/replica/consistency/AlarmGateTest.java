package dev.holdfast.replica.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Story;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Calling a plan a failover is no way to fill a disk.
class AlarmGateTest {

  private static final List<Alarm> ALARMS = List.of(new Alarm("a", Alarm.Kind.DISK_SPACE, 2, 1));
  private static final long SIZE = 1 << 20;
  private static final int HALF = (int) AlarmGate.MIN_RESERVE / 2;

  /// As a planner of the last release sends it.
  private static final Request OPEN =
      new Request(
          Optional.empty(),
          "planner",
          "health checks in plans, version 0123456789abcdef",
          new Command.OpenPlan());

  private static final Request STAGE = Request.of("planner", Story.stage(1, 0, 0, 1, 1));

  private final State state = Protocol.apply(State.EMPTY, OPEN, Instant.EPOCH).state();
  private final AlarmGate gate = new AlarmGate();

  private boolean admits(Request request, int octets) {
    return gate.refusal(request, octets, state).isEmpty();
  }

  private void measure(long octets) {
    gate.update(ALARMS, Set.of("a"), octets);
  }

  @Test
  void countsRequestsBetweenTwoMeasurements() {
    measure(SIZE);

    assertThat(List.of(admits(STAGE, HALF), admits(STAGE, HALF), admits(STAGE, 1)))
        .containsExactly(true, true, false);
  }

  @Test
  void admitsOnlyWhatIsStagedOnceTheStoreHasGrownByTheReserve() {
    measure(SIZE);
    measure(SIZE + AlarmGate.MIN_RESERVE);

    assertThat(admits(OPEN, 1)).isFalse();
    assertThat(admits(Request.of("enactor", Story.enact(1)), 1)).isTrue();

    measure(SIZE);
    assertThat(admits(OPEN, 1)).as("after a cleanup").isTrue();
  }

  @Test
  void aLargeStoreMayGrowByATenth() {
    measure(1_000 * SIZE);
    measure(1_099 * SIZE);

    assertThat(List.of(admits(STAGE, 1), admits(STAGE, HALF))).containsExactly(true, false);
  }

  @Test
  void theNextAlarmHasANewReserve() {
    measure(SIZE);
    gate.update(List.of(), Set.of("a"), SIZE);
    measure(100 * SIZE);

    assertThat(admits(STAGE, HALF)).isTrue();
  }

  @Test
  void admitsClaimsOfOutsideTargetsButNoOtherPlans() {
    measure(SIZE);

    assertThat(
            admits(
                Request.of("enactor", new Command.ClaimEnactment("bind", 1, Duration.ofMinutes(1))),
                1))
        .isTrue();
    assertThat(admits(Request.of("planner", new Command.OpenPlan()), 1)).isFalse();
    assertThat(admits(Request.of("enactor", Story.enact(2)), 1)).isFalse();
  }
}
