package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Which override an enactment uses. `enactor-overrides.txt` has the rule itself.
class EnactorOverridesTest {

  private final StoreFixture store = StoreFixture.withZone();

  private long grant(int uses, String... names) {
    List<DomainName> owners = Stream.of(names).map(DomainName::of).toList();
    Command grant =
        new Command.GrantOverride(List.of("never-empty"), owners, Duration.ofHours(1), uses, true);
    return ((Outcome.OverrideGranted) store.apply(grant)).override();
  }

  private long retiring(String... names) {
    Stream.of(names).forEach(name -> store.apply(store.put(name, a(1))));
    return store.plan(Stream.of(names).flatMap(name -> Stream.of(name, RecordSets.NONE)).toArray());
  }

  private List<String> enact(long plan, String name, Long... overrides) {
    return store.refusals(
        new Command.EnactPlan(
            plan,
            new Command.Scope.Named(List.of(DomainName.of(name))),
            Command.Mode.INDEPENDENT,
            List.of(overrides)));
  }

  private int usesLeft(long override) {
    return store.state().overrides().get(override).usesLeft();
  }

  @Test
  void plansWhoseSlicesAlternateTakeOneUseEach() {
    long first = retiring("a.example.", "b.example.");
    long second = retiring("c.example.", "d.example.");
    long override = grant(2, "a.example.", "b.example.", "c.example.", "d.example.");

    assertThat(enact(first, "a.example.")).isEmpty();
    assertThat(enact(second, "c.example.")).isEmpty();
    assertThat(enact(first, "b.example.")).isEmpty();
    assertThat(enact(second, "d.example.")).isEmpty();
    assertThat(usesLeft(override)).isZero();
  }

  @Test
  void prefersAnOverrideThatThePlanHasUsedAlready() {
    long plan = retiring("a.example.", "b.example.");
    long older = grant(1, "b.example.");
    grant(1, "a.example.", "b.example.");

    enact(plan, "a.example.");

    assertThat(enact(plan, "b.example.")).isEmpty();
    assertThat(usesLeft(older)).isOne();
  }

  @Test
  void usesANamedOverrideFirst() {
    long plan = retiring("a.example.");
    long offered = grant(1, "a.example.");
    long named = store.grant(1, "never-empty", "a.example.");

    assertThat(enact(plan, "a.example.", named)).isEmpty();
    assertThat(List.of(usesLeft(named), usesLeft(offered))).containsExactly(0, 1);
  }

  @Test
  void aRefusedAtomicPlanTakesNoUse() {
    long plan = retiring("a.example.", "b.example.");
    long override = grant(1, "a.example.");

    assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC)))
        .containsExactly("never-empty b.example.");
    assertThat(usesLeft(override)).isOne();
  }

  @Test
  void forgetsPlansThatCannotBeEnactedAnyMore() {
    long override = grant(2, "a.example.", "b.example.");
    long first = retiring("a.example.");
    enact(first, "a.example.");
    store.apply(new Command.AbandonPlan(first));
    long second = retiring("b.example.");
    enact(second, "b.example.");

    assertThat(store.state().overrides().get(override).plans()).containsExactly(second);
  }

  @Test
  void anOverrideWithoutEndLetsPlansEndLeasesAndNothingElse() {
    Rdata client = Rdata.of(new byte[] {0, 0, 1, 7});
    store.apply(store.put("pc.dhcp.example.", RecordSet.of(RecordType.DHCID, 60, client)));
    long plan = retiring("pc.dhcp.example.", "server.dhcp.example.");
    store.apply(
        new Command.GrantOverride(
            List.of("never-empty"),
            List.of(DomainName.of("dhcp.example.")),
            Limits.WITHOUT_END,
            1,
            true));

    assertThat(store.refusals(store.enact(plan, Command.Mode.INDEPENDENT)))
        .containsExactly("never-empty server.dhcp.example.");
  }
}
