package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.holdfast.endpoint.Change;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.outside.Report;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Goal: reports on external providers only move to newer generations, and protect plans from
/// cleanup.
class TargetingTest {

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void aClaimProtectsAPlanUntilItExpires() {
    long old = store.plan("api.example.", only(a(1)));
    store.apply(new Command.ClaimEnactment("bind", old, Duration.ofMinutes(10)));
    store.apply(store.enact(store.plan("api.example.", only(a(2))), Command.Mode.ATOMIC));

    assertThat(cleanUp().spared())
        .containsExactly(new Outcome.SparedPlan(old, Outcome.Spared.CLAIMED));
    store.pass(Duration.ofMinutes(10).minusNanos(1));
    assertThat(cleanUp().spared()).hasSize(1);
    store.pass(Duration.ofNanos(1));
    assertThat(cleanUp().cleaned()).containsExactly(old);
    assertThat(store.state().targets().find("bind").orElseThrow().claims()).isEmpty();
  }

  @Test
  void keepsAPlanUntilItsTargetReportsNewerOnesForAllNames() {
    long old = store.plan("api.example.", only(a(1)), "www.example.", only(a(1)));
    long next = store.plan("api.example.", only(a(2)), "www.example.", only(a(2)));
    store.apply(store.enact(next, Command.Mode.ATOMIC));
    store.apply(report("bind", old, "api.example.", "www.example."));
    assertThat(cleanUp().spared())
        .containsExactly(new Outcome.SparedPlan(old, Outcome.Spared.HELD));
    store.apply(report("bind", next, "api.example."));
    assertThat(cleanUp().spared()).hasSize(1);
    assertThat(store.state().targets().find("bind").orElseThrow().heldAt())
        .containsEntry(old, 1)
        .containsEntry(next, 1);
    store.apply(report("bind", next, "www.example."));
    assertThat(cleanUp().cleaned()).containsExactly(old);
  }

  @Test
  void countsAReportOnceAndRefusesOlderOnes() {
    long old = store.plan("api.example.", only(a(1)));
    long next = store.plan("api.example.", only(a(2)));
    assertThat(store.apply(report("bind", next, "api.example.")))
        .isEqualTo(new Outcome.EnactmentReported("bind", next, 1, 0, List.of()));
    assertThat(store.apply(report("bind", next, "api.example.")))
        .isEqualTo(new Outcome.EnactmentReported("bind", next, 0, 1, List.of()));
    assertThat(store.refusals(report("bind", old, "api.example.", "www.example.")))
        .containsExactly("stale-report api.example.", "not-in-plan www.example.");
    long revision = store.state().revision();
    store.apply(report("bind", old, "api.example."));
    assertThat(store.state().revision()).isEqualTo(revision);
    assertThat(held("bind", "api.example.")).isEqualTo(next);
    assertThat(held("bind", "www.example.")).isZero();
  }

  @Test
  void onlySealedPlansAreClaimedAndReported() {
    store.apply(new Command.OpenPlan());
    long open = store.state().lastGeneration();
    assertThat(store.refusals(new Command.ClaimEnactment("bind", open, Duration.ofMinutes(1))))
        .containsExactly("plan-not-sealed plan " + open);
    assertThat(store.refusals(report("bind", open + 1, "api.example.")))
        .containsExactly("plan-not-found plan " + (open + 1));
  }

  @Test
  void forgettingATargetRemovesItsReports() {
    long plan = store.plan("api.example.", only(a(1)));
    store.apply(report("bind", plan, "api.example."));
    assertThat(store.apply(new Command.ForgetTarget("bind")))
        .isEqualTo(new Outcome.TargetForgotten("bind"));
    assertThat(store.state().targets().all()).isEmpty();
    assertThat(store.refusals(new Command.ForgetTarget("bind")))
        .containsExactly("no-such-target target bind");
  }

  @Test
  void limitsTargetsAndClaims() {
    long plan = store.plan("api.example.", only(a(1)));
    for (long i = 0; i < Limit.TARGETS.usual(); i++) {
      assertThat(store.refusals(claim("t" + i, plan))).isEmpty();
    }
    assertThat(store.refusals(claim("one-more", plan)))
        .containsExactly("too-many-targets the store");
    assertThat(store.refusals(report("one-more", plan, "api.example.")))
        .containsExactly("too-many-targets the store");
    for (long i = Limit.TARGETS.usual(); i < Limit.CLAIMS.usual(); i++) {
      assertThat(store.refusals(claim("t0", store.plan("api.example.", only(a(1)))))).isEmpty();
    }
    assertThat(store.state().targets().claims()).isEqualTo(Limit.CLAIMS.usual());
    assertThat(store.refusals(claim("t1", store.plan("api.example.", only(a(1))))))
        .containsExactly("too-many-claims the store");
    assertThat(store.refusals(claim("t0", plan))).as("renewed").isEmpty();
    store.pass(Duration.ofMinutes(10));
    assertThat(store.refusals(claim("t1", store.plan("api.example.", only(a(1))))))
        .as("a new one, once the others have expired")
        .isEmpty();
    assertThat(store.state().targets().claims()).isEqualTo(1);
  }

  @Test
  void namesAndTimesOutOfRangeAreRefusedWithTheRange() {
    for (String name : List.of("", "-x", "UPPER", "a b", "x".repeat(64))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> new Command.ForgetTarget(name))
          .withMessageContaining("is no target's name");
    }
    assertThat(new Command.ForgetTarget("x".repeat(63)).target()).hasSize(63);
    assertThat(new Command.ForgetTarget("0a.b_c-d").target()).isEqualTo("0a.b_c-d");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Command.ClaimEnactment("bind", 1, Duration.ofMillis(999)))
        .withMessageContaining("from 1 second to 7 days");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Command.ClaimEnactment("bind", 1, Limits.MAX_CLAIM.plusNanos(1)));
    assertThat(new Command.ClaimEnactment("bind", 1, Limits.MAX_CLAIM).validFor())
        .isEqualTo(Duration.ofDays(7));
  }

  @Test
  void aTargetThrowsAtAReportThatIsNotNewer() {
    Report report = new Report(5, new Change("", "", Instant.EPOCH, 1));
    ExternalProvider target =
        ExternalProvider.unknown("bind").with(DomainName.of("api.example."), report);
    assertThatIllegalStateException()
        .isThrownBy(() -> target.with(DomainName.of("api.example."), report));
  }

  private Outcome.CleanedUp cleanUp() {
    return (Outcome.CleanedUp)
        store.apply(new Command.CleanUp(1, Duration.ofHours(1), Optional.empty()));
  }

  private long held(String target, String owner) {
    return store.state().targets().find(target).orElseThrow().generationAt(DomainName.of(owner));
  }

  private static Command claim(String target, long generation) {
    return new Command.ClaimEnactment(target, generation, Duration.ofMinutes(10));
  }

  private static Command report(String target, long generation, String... endpoints) {
    return new Command.ReportEnactment(
        target, generation, Arrays.stream(endpoints).map(DomainName::of).toList());
  }
}
