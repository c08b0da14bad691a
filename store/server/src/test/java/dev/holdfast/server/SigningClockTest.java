package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.SigningServiceGrpc;
import dev.holdfast.v1.SigningSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The first signatures of a zone, or of a new validity, are valid although the clocks of the nodes
/// are wrong or were so. Signatures that wrong clocks let run out cause an alert.
class SigningClockTest {

  private static final Duration VALIDITY = Duration.ofHours(2);

  /// The threshold of the alert `HoldfastSignaturesEnd`.
  private static final double PAGES_BELOW = 0.6;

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

  /// The leader renews by the time of day, so these signatures end after two hours.
  @Test
  void theGaugeOfValidityFallsWhileAllClocksAreBehind() {
    firstExpirationAfterSigning(VALIDITY);
    one.replica().setClockAhead(Duration.ofHours(-12));
    assertThat(validityLeft()).isBetween(0.7, 0.75);

    one.replica().skip(Duration.ofMinutes(20));

    assertThat(validityLeft()).isBetween(0.5, PAGES_BELOW);
  }

  @Test
  void aLeadOfTheStoreThatTheNodeHasInheritedCausesNoPage() {
    one.replica().clock().reached(Instant.now().plus(Duration.ofDays(30)));
    firstExpirationAfterSigning(Duration.ofDays(14));

    assertThat(one.replica().clock().storeAhead()).isGreaterThan(Duration.ofDays(29));
    assertThat(validityLeft()).isGreaterThan(0.7);
  }

  private double validityLeft() {
    Matcher gauge =
        Pattern.compile("(?m)^holdfast_signatures_validity_left_ratio (\\S+)")
            .matcher(one.node().currentMetrics());
    assertThat(gauge.find()).isTrue();
    return Double.parseDouble(gauge.group(1));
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
