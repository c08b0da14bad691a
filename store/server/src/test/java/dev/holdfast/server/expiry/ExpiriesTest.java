package dev.holdfast.server.expiry;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.v1.Expiry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: a warning comes early enough to act, ends when its cause does, and never comes for
/// routine.
class ExpiriesTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final Validity ENDING = valid(ofDays(365), ofDays(3));
  private static final Validity RENEWED = valid(ofDays(365), ofDays(364));

  private final RecentCallers here = new RecentCallers();
  private final RecentCallers there = new RecentCallers();
  private State state = State.EMPTY;

  private static Validity valid(Duration life, Duration left) {
    return new Validity(NOW.plus(left).minus(life), NOW.plus(left));
  }

  private void apply(Command command, Instant at) {
    var step = Protocol.apply(state, Request.of("ada", command), at);
    assertThat(step.reply().outcome().refusals()).isEmpty();
    state = step.state();
  }

  private void grant(String name, Role role) {
    apply(new Command.GrantRole(new Grant(new Principal(name), role, Scope.STORE)), NOW);
  }

  private void token(String id, String principal, Duration life, Instant at) {
    apply(
        new Command.AddToken(
            id,
            new Principal(principal),
            Digest.ofContent(new byte[1]),
            Optional.empty(),
            Optional.of(life),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        at);
  }

  private List<String> warnedAfter(Duration time) {
    return new Expiries(state, NOW.plus(time), NOW.plus(time))
            .withCertificates(Stream.concat(here.all().stream(), there.all().stream()).toList())
            .withTokens()
            .select(Expiry::getNeedsAttention)
            .stream()
            .map(Expiry::getName)
            .toList();
  }

  @Test
  void warnsFromThirtyDaysBeforeTheEndUntilAWeekAfterIt() {
    here.add("job", valid(ofDays(365), ofDays(31)), NOW);
    here.add("soon", ENDING, NOW);
    assertThat(warnedAfter(Duration.ZERO)).containsExactly("soon");
    assertThat(warnedAfter(ofDays(9))).containsExactly("soon", "job");
    assertThat(warnedAfter(ofDays(10))).containsExactly("job");
    assertThat(warnedAfter(ofDays(35))).as("no recent caller").isEmpty();
  }

  @Test
  void aRenewalAtAnyNodeEndsTheWarningUnlessTheOldCertificateStaysInUse() {
    here.add("job", ENDING, NOW);
    there.add("job", RENEWED, NOW);
    assertThat(warnedAfter(Duration.ZERO)).isEmpty();
    here.add("job", ENDING, NOW.plus(ofMinutes(5)));
    assertThat(warnedAfter(ofMinutes(6))).containsExactly("job");
    assertThat(warnedAfter(ofMinutes(15))).isEmpty();
  }

  @Test
  void shortLivedCredentialsWarnOnlyIfAnAgentDoesNotRenewThem() {
    grant("enactor", Role.ENACTOR);
    for (String name : List.of("person", "enactor")) {
      here.add(name, valid(ofHours(12), ofHours(12)), NOW);
      token("of-" + name, name, ofHours(12), NOW);
    }
    assertThat(warnedAfter(ofHours(8))).isEmpty();
    assertThat(warnedAfter(ofHours(9))).containsExactly("enactor", "of-enactor");
    token("next", "enactor", ofHours(12), NOW.plus(ofHours(9)));
    assertThat(warnedAfter(ofHours(13))).containsExactly("enactor");
  }

  @Test
  void anAgentGetsADaysNoticeUntilARenewalHasBeenSeen() {
    grant("enactor", Role.ENACTOR);
    here.add("enactor", valid(ofDays(1), ofHours(20)), NOW);
    assertThat(warnedAfter(Duration.ZERO)).containsExactly("enactor");
    here.add("enactor", valid(ofDays(1), ofHours(23)), NOW);
    assertThat(warnedAfter(ofHours(16))).isEmpty();
  }

  @Test
  void aCallerWithoutARoleNeedsNoAttention() {
    grant("ada", Role.ADMIN);
    apply(new Command.EnableAccess(), NOW);
    here.add("ada", ENDING, NOW);
    here.add("gone", ENDING, NOW);
    assertThat(warnedAfter(Duration.ZERO)).containsExactly("ada");
  }

  @Test
  void aLongLivedTokenWarnsUntilItIsRevoked() {
    token("old", "ci", ofDays(80), NOW);
    token("new", "ci", ofDays(80), NOW.plus(ofDays(50)));
    assertThat(warnedAfter(ofDays(59))).isEmpty();
    assertThat(warnedAfter(ofDays(60))).containsExactly("old");
    apply(new Command.RevokeToken("old"), NOW);
    assertThat(warnedAfter(ofDays(60))).isEmpty();
  }

  @Test
  void manyOtherCertificatesDoNotPushOutOneThatEnds() {
    here.add("job", ENDING, NOW.minusSeconds(1));
    for (int i = 0; i < RecentCallers.CERTIFICATES; i++) {
      here.add("run-" + i, valid(ofHours(1), ofHours(1)), NOW);
      here.add("same", valid(ofDays(365), ofDays(300).plusSeconds(i)), NOW);
      there.add("many-" + i, valid(ofDays(365), ofDays(4)), NOW);
    }
    assertThat(here.all()).hasSize(RecentCallers.CERTIFICATES);
    assertThat(warnedAfter(Duration.ZERO)).hasSize(Expiries.MAX_PER_KIND).startsWith("job");
  }
}
