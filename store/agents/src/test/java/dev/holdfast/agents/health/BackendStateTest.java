package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.health.BackendState.Health;
import org.junit.jupiter.api.Test;

class BackendStateTest {

  private final BackendState state = new BackendState(5, 3);

  /// Each check has its number as its revision.
  private long revision;

  @Test
  void isUnknownUntilOneSuccessOrThreeFailures() {
    assertThat(state.health()).isEqualTo(Health.UNKNOWN);
    assertThat(add(false, false)).isEqualTo(Health.UNKNOWN);
    assertThat(add(false)).isEqualTo(Health.DOWN);
    assertThat(new BackendState(5, 3).add(true, ++revision)).isTrue();
  }

  @Test
  void goesDownAfterThreeFailuresInARow() {
    assertThat(add(true, false, false, true, false, false)).isEqualTo(Health.UP);
    assertThat(state.add(false, ++revision)).isTrue();
    assertThat(state.health()).isEqualTo(Health.DOWN);
    assertThat(state.add(false, ++revision)).isFalse();
  }

  @Test
  void comesUpAfterFiveSuccessesInARow() {
    add(false, false, false);
    assertThat(add(true, true, true, true, false, true, true, true, true)).isEqualTo(Health.DOWN);
    assertThat(state.add(true, ++revision)).isTrue();
    assertThat(state.health()).isEqualTo(Health.UP);
  }

  @Test
  void isTentativeUntilFiveSuccessesInARow() {
    add(true, true, false, true, true, true, true);
    assertThat(state.isTentative()).isTrue();
    add(true);
    assertThat(state.isTentative()).isFalse();
    assertThat(state.checkedAfter()).isEqualTo(4);
  }

  @Test
  void repeatsAWholeSeriesAndNoMore() {
    add(false, false, false, false);
    state.repeatAfter(5);
    add(false, false);
    assertThat(state.checkedAfter()).isEqualTo(1);
    add(false);
    assertThat(state.checkedAfter()).isEqualTo(5);
  }

  @Test
  void aRepetitionDelaysNoFailure() {
    add(true, false, false);
    state.repeatAfter(4);
    assertThat(add(false)).isEqualTo(Health.DOWN);
    assertThat(state.checkedAfter()).isEqualTo(2);
  }

  private Health add(boolean... results) {
    for (boolean succeeded : results) {
      state.add(succeeded, ++revision);
    }
    return state.health();
  }
}
