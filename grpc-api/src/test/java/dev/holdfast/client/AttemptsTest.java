package dev.holdfast.client;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.holdfast.contract.Failure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AttemptsTest {

  private static final Failure MISMATCH = new Failure.TlsMismatch("no certificate");
  private static final Failure LATE = new Failure.TooLate("no chunk was accepted in time");
  private static final Failure FULL =
      new Failure.OverLimit("open plans", "1", "2", Optional.of(Duration.ofMillis(1)));

  private final AtomicLong nanos = new AtomicLong();
  private final Attempts attempts = Attempts.ofRead(ClientOptions.DEFAULT, nanos::get);

  @Test
  void endsWhenTlsFailsAtAllNodes() {
    attempts.failed("a:1", MISMATCH);
    attempts.failed("b:1", MISMATCH);

    assertThatExceptionOfType(UnreachableException.class)
        .isThrownBy(() -> attempts.failed("a:1", MISMATCH))
        .withMessageContainingAll("At a:1: no certificate", "At b:1: no certificate");
  }

  @Test
  void keepsTheReasonOfANodeWhoseLastAttemptWasCutShort() {
    Attempts change =
        Attempts.ofChange(ClientOptions.DEFAULT.withDeadline(Duration.ofSeconds(1)), nanos::get);
    change.failed("a:1", new Failure.Unavailable("no leader is known", Duration.ZERO));
    nanos.set(Duration.ofSeconds(1).toNanos());

    assertThatExceptionOfType(OutcomeUnknownException.class)
        .isThrownBy(
            () -> change.failed("a:1", new Failure.OutcomeUnknown("id", false, "no answer")))
        .withMessageContaining("At a:1: no leader is known");
  }

  @Test
  void namesTheLimitWhenTheDeadlineCutsTheAttemptAfterItShort() {
    attempts.failed("a:1", FULL);
    nanos.set(ClientOptions.DEFAULT.deadline().toNanos());

    assertThatExceptionOfType(OverLimitException.class)
        .isThrownBy(() -> attempts.failed("a:1", LATE))
        .withMessageContaining("open plans");
  }

  @Test
  void forgetsALimitOnceAnAttemptHasFailedOtherwise() {
    attempts.failed("a:1", FULL);
    attempts.failed("a:1", LATE);
    nanos.set(ClientOptions.DEFAULT.deadline().toNanos());

    assertThatExceptionOfType(UnreachableException.class)
        .isThrownBy(() -> attempts.failed("a:1", LATE));
  }

  @Test
  void startsNoAttemptOfAChangeJustBeforeTheDeadline() {
    Attempts change =
        Attempts.ofChange(ClientOptions.DEFAULT.withDeadline(Duration.ofSeconds(1)), nanos::get);
    Failure back = new Failure.Unavailable("no leader is known", Duration.ofMillis(800));

    assertThatExceptionOfType(UnreachableException.class)
        .isThrownBy(() -> change.failed("a:1", back));
  }

  @Test
  void goesOnWhileAnotherNodeMayRecover() {
    attempts.failed("a:1", MISMATCH);
    attempts.failed("b:1", new Failure.Unavailable("no leader is known", Duration.ZERO));

    assertThatNoException().isThrownBy(() -> attempts.failed("a:1", MISMATCH));
  }
}
