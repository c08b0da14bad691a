package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.SigningServiceGrpc;
import dev.holdfast.v1.SigningSettings;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The first signatures of a zone, or of a new validity, are valid although the clocks of the nodes
/// are wrong or were so.
class SigningClockTest {

  private static final Duration VALIDITY = Duration.ofHours(2);

  @RegisterExtension private final OneNode one = new OneNode(TestNodeFile::withSecret);

  @BeforeEach
  void importZone() {
    one.planner().importZone();
  }

  @Test
  void aZoneIsSignedWhileTheClocksAreBehind() {
    one.replica().setClockAhead(Duration.ofHours(-12));

    assertThat(firstExpirationAfterSigning(VALIDITY)).isInTheFuture();
  }

  @Test
  void theValidityChangesWhileTheClocksAreBehind() {
    firstExpirationAfterSigning(Duration.ofDays(14));
    one.replica().setClockAhead(Duration.ofHours(-12));

    assertThat(firstExpirationAfterSigning(VALIDITY)).isInTheFuture();
  }

  /// The inception is a day and the validity before the expiration.
  @Test
  void aZoneIsSignedWhileTheTimeOfTheStoreIsFarAhead() {
    one.replica().skip(Duration.ofDays(30));
    one.replica().setClockAhead(Duration.ofDays(-30));

    Instant expiration = firstExpirationAfterSigning(VALIDITY);

    assertThat(expiration).isInTheFuture();
    assertThat(expiration.minus(VALIDITY.plusDays(1))).isInThePast();
  }

  private Instant firstExpirationAfterSigning(Duration validity) {
    SignZoneRequest request =
        SignZoneRequest.newBuilder()
            .setZone(one.planner().zone())
            .setSettings(SigningSettings.newBuilder().setValidity(TimeMessages.message(validity)))
            .build();
    return TimeMessages.instant(
        SigningServiceGrpc.newBlockingStub(one.node().channel())
            .signZone(request)
            .getSigning()
            .getSignaturesExpireAt());
  }
}
