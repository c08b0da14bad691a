package dev.holdfast.chaos.region;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FalseFailuresTest {
  private static final String BACKEND = RegionBackends.address(0, 0);

  private final Set<String> failed = new HashSet<>();
  private final FalseFailures failures = new FalseFailures(failed::contains);

  @BeforeEach
  void beginWithThreePlanners() {
    report(false, "one", "two", "three");
  }

  @Test
  void aRealFailureAndItsLateReportsAreNone() {
    failed.add(BACKEND);
    report(true, "one", "two", "three");
    failed.remove(BACKEND);
    report(true, "one", "two", "three");

    assertThat(failures.isAnyOf(List.of(BACKEND))).isFalse();
  }

  @Test
  void theTimeoutOfOnePlannerIsNone() {
    report(true, "three");

    assertThat(failures.isAnyOf(List.of(BACKEND))).isFalse();
  }

  /// The order of the soak run with seed 970475847.
  @Test
  void aTimeoutSoonAfterTheReturnMakesAMajorityWithALatePlanner() {
    failed.add(BACKEND);
    report(true, "one", "two", "three");
    failed.remove(BACKEND);
    report(false, "one", "two");
    report(true, "one");

    assertThat(failures.isAnyOf(List.of(BACKEND))).isTrue();
  }

  private void report(boolean isDown, String... planners) {
    List.of(planners).forEach(planner -> failures.reported(planner, BACKEND, isDown));
  }
}
