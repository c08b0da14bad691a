package dev.holdfast.server.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.access.Access;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Token;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.endpoint.Change;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.replica.membership.RemovedNodes;
import dev.holdfast.server.TestClocks;
import dev.holdfast.server.expiry.RecentCallers;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Goal: a token expires by the store's time, whatever the clock of the node.
class AuthenticationTest {

  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

  private final BearerToken token = BearerToken.fresh("ci-1");
  private final Access access =
      Access.NONE.with(
          new Token(
              token.id(),
              new Principal("ci"),
              Digest.of(token.secretDigest()),
              Optional.empty(),
              Optional.of(NOW),
              new Change("ada", "a test needs it", NOW.minusSeconds(60), 1),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));

  private final StoreClock slow =
      TestClocks.alone("n1", () -> NOW.minus(Duration.ofHours(1)), System::nanoTime);
  private final Authentication authentication =
      new Authentication(
          Optional.empty(), "test", new RemovedNodes(), () -> access, slow, new RecentCallers());

  private Identity identify() {
    return authentication.identify(
        new Authentication.Shown(
            Optional.empty(),
            InetAddress.getLoopbackAddress(),
            Optional.of(CallMetadata.BEARER + token.text()),
            Optional.empty(),
            false));
  }

  @Test
  void refusesAnExpiredTokenWhereTheNodesClockIsSlow() {
    slow.reached(NOW.minusSeconds(30));
    Identity identity = identify();
    assertThat(identity).isInstanceOf(Identity.Named.class);
    assertThat(authentication.isStillValid(identity)).isTrue();

    slow.reached(NOW);

    assertThat(authentication.isStillValid(identity)).isFalse();
    assertThatThrownBy(this::identify).hasMessageContaining("has expired");
  }
}
