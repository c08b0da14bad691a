package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/// A check runs in another process, and its failure fails the test.
class OwnJvmTest {

  @Test
  void reportsWhatTheCheckFindsInAnotherProcess() throws Exception {
    long own = ProcessHandle.current().pid();

    OwnJvm.run(() -> assertThat(ProcessHandle.current().pid()).isNotEqualTo(own));
    assertThatThrownBy(
            () -> OwnJvm.run(() -> assertThat(ProcessHandle.current().pid()).isEqualTo(own)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("expected: " + own);
  }
}
