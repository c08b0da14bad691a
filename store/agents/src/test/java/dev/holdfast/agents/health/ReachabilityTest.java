package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Goal: the rules for a missing route. Nothing connects to the addresses of this test.
class ReachabilityTest {

  private static final HealthCheck SITE = check("192.0.2.1", 80);
  private static final HealthCheck OTHER = check("192.0.2.2", 80);
  private static final HealthCheck SITE_V6 = check("2001:db8::1", 80);
  private static final HealthCheck OTHER_V6 = check("2001:db8::2", 80);

  private final Set<InetAddress> routed = new HashSet<>();
  private final Reachability reachability = new Reachability(routed::contains);

  @Test
  void blamesOnlyABackendThatWasReached() throws NotCheckedException {
    reach(OTHER);
    reachability.start(SITE);
    assertThat(isBlamed(SITE)).isFalse();

    reach(SITE);
    assertThat(isBlamed(SITE)).isTrue();
  }

  @Test
  void aWitnessHasRespondedTheLastTimeAndStillHasARouteAndACheck() throws NotCheckedException {
    reach(SITE);
    assertThat(isBlamed(SITE)).as("alone").isFalse();

    reach(OTHER);
    routed.clear();
    assertThat(isBlamed(SITE)).as("without any route").isFalse();

    reach(OTHER);
    reachability.noResponse(OTHER);
    assertThat(isBlamed(SITE)).as("after a timeout").isFalse();

    reachability.stop(OTHER);
    reachability.responded(OTHER, OTHER.address());
    assertThat(isBlamed(SITE)).as("after a late result").isFalse();
  }

  @Test
  void anEditedCheckKnowsThatItsAddressWasReached() throws NotCheckedException {
    HealthCheck edited = check("192.0.2.1", 8080);
    reach(OTHER);
    reach(SITE);
    reachability.start(edited);
    reachability.stop(SITE);
    assertThat(isBlamed(edited)).isTrue();

    reachability.stop(edited);
    reachability.start(edited);
    assertThat(isBlamed(edited)).as("once no check has needed the address").isFalse();
  }

  @Test
  void aPlannerWithoutIpv6IsNotMisledByItsEarlierVotesOrByAName() throws NotCheckedException {
    HealthCheck name = SITE.options().at(DomainName.of("cdn.example."));
    reachability.rememberVote(SITE_V6.key());
    reachability.start(SITE_V6);
    reachability.start(name);
    reachability.responded(name, SITE.address());
    reach(OTHER);
    assertThat(isBlamed(SITE_V6)).isFalse();
    assertThat(reachability.blamesBackend(name, SITE_V6.address())).isFalse();
    assertThat(reachability.blamesBackend(name, SITE.address())).isTrue();

    reach(OTHER_V6);
    assertThat(isBlamed(SITE_V6)).isTrue();
  }

  private void reach(HealthCheck check) {
    routed.add(check.address());
    reachability.start(check);
    reachability.responded(check, check.address());
  }

  private boolean isBlamed(HealthCheck check) throws NotCheckedException {
    routed.remove(check.address());
    return reachability.blamesBackend(check, check.address());
  }

  private static HealthCheck check(String address, int port) {
    return new HealthCheck(InetAddress.ofLiteral(address), new Options(Protocol.TCP, port, "", ""));
  }
}
