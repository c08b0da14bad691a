package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.endpoint.Live;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.ReviewDigest;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.ZoneSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/// Goal: settings of operators apply from the next command on, and only to the zone or name for
/// which they were set.
class GuardingTest {

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void setsGuardsForExistingZonesAndNamesInThem() {
    assertThat(store.refusals(set("example.org.", Optional.empty(), least(1))))
        .containsExactly("no-such-zone example.org.");
    assertThat(store.refusals(set("example.", Optional.of("api.example.net."), least(1))))
        .containsExactly("outside-zone api.example.net.");
    store.apply(store.put("eu.example.", a(1)));
    assertThat(store.apply(set("example.", Optional.of("eu.example."), least(1))))
        .isEqualTo(
            new Outcome.GuardsSet(
                DomainName.of("example."), Optional.of(DomainName.of("eu.example."))));
    assertThat(store.apply(set("example.", Optional.empty(), least(1))))
        .isEqualTo(new Outcome.GuardsSet(DomainName.of("example."), Optional.empty()));
  }

  @Test
  void refusesGuardsForANameInAChildZone() {
    store.apply(
        store.put(
            "eu.example.", RecordSet.of(RecordType.NS, 60, StoreFixture.name("ns.invalid."))));
    store.zone("eu.example.");
    assertThat(store.refusals(set("example.", Optional.of("api.eu.example."), least(1))))
        .containsExactly("outside-zone api.eu.example.");
  }

  @Test
  void guardsOfAnEndpointOverrideThoseOfItsZone() {
    store.apply(store.put("api.example.", a(1, 2, 3)));
    store.apply(set("example.", Optional.empty(), least(3)));
    assertThat(store.refusals(store.put("api.example.", a(1, 2))))
        .containsExactly("min-addresses api.example.");
    store.apply(set("example.", Optional.of("api.example."), least(2)));
    assertThat(store.refusals(store.put("api.example.", a(1, 2)))).isEmpty();
    store.apply(set("example.", Optional.of("api.example."), GuardSettings.NONE));
    assertThat(zone().guardsAt()).isEmpty();
    assertThat(store.refusals(store.put("api.example.", a(1))))
        .containsExactly("min-addresses api.example.");
  }

  @Test
  void aNameThatHasTooFewAddressesMayExchangeThem() {
    store.apply(store.put("api.example.", a(1)));
    store.apply(set("example.", Optional.empty(), least(3)));

    assertThat(store.refusals(store.put("api.example.", a(2)))).isEmpty();
  }

  @Test
  void repeatedSettingsChangeNothing() {
    store.apply(set("example.", Optional.empty(), least(3)));
    long revision = store.state().revision();
    store.apply(set("example.", Optional.empty(), least(3)));
    store.apply(new Command.SetHistoryLimit(DomainName.of("example."), 10));
    assertThat(store.state().revision()).isEqualTo(revision);
    store.apply(new Command.SetHistoryLimit(DomainName.of("example."), 9));
    assertThat(store.state().revision()).isEqualTo(revision + 1);
  }

  @Test
  void refusesMaxEndpointsChangedForASingleEndpoint() {
    GuardSettings share =
        new GuardSettings(
            OptionalInt.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            OptionalInt.of(10),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    assertThatIllegalArgumentException()
        .isThrownBy(() -> set("example.", Optional.of("api.example."), share))
        .withMessageContaining("max-endpoints-changed");
    assertThat(store.refusals(set("example.", Optional.empty(), share))).isEmpty();
  }

  @Test
  void aHistoryLimitAppliesFromTheNextChangeOn() {
    for (int i = 1; i <= 5; i++) {
      store.apply(store.put("api.example.", a(i)));
    }
    assertThat(history()).containsExactly(5L, 4L, 3L, 2L);
    assertThat(store.apply(new Command.SetHistoryLimit(DomainName.of("example."), 2)))
        .isEqualTo(new Outcome.HistoryLimitSet(DomainName.of("example."), 2));
    assertThat(history()).hasSize(4);
    store.apply(store.put("api.example.", a(6)));
    assertThat(history()).containsExactly(6L, 5L);
    store.apply(new Command.SetHistoryLimit(DomainName.of("example."), 0));
    store.apply(store.put("api.example.", a(7)));
    assertThat(history()).isEmpty();
    store.apply(new Command.SetHistoryLimit(DomainName.of("example."), 1));
    store.apply(store.put("api.example.", a(8)));
    assertThat(history()).containsExactly(8L);
    assertThat(store.refusals(new Command.SetHistoryLimit(DomainName.of("no.zone."), 1)))
        .containsExactly("no-such-zone no.zone.");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Command.SetHistoryLimit(DomainName.of("example."), 101));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Command.SetHistoryLimit(DomainName.of("example."), -1));
  }

  @Test
  void velocityCountsRecentRemovalsSinceItWasSet() {
    store.apply(store.put("api.example.", a(1, 2, 3, 4, 5)));
    store.apply(store.put("api.example.", a(1, 2, 3, 4)));
    store.apply(set("example.", Optional.empty(), slow()));
    assertThat(store.refusals(store.put("api.example.", a(1, 2, 3)))).isEmpty();
    assertThat(store.refusals(store.put("api.example.", a(1, 2))))
        .containsExactly("velocity api.example.");
    long override = store.grant(1, "velocity", "api.example.");
    assertThat(store.refusals(store.put("api.example.", a(1, 2), override))).isEmpty();
    store.pass(Duration.ofHours(1));
    assertThat(store.refusals(store.put("api.example.", a(1))))
        .as("half of what is left, more than a quarter")
        .containsExactly("velocity api.example.");
    store.apply(store.put("api.example.", a(1, 2, 3, 4)));
    assertThat(store.refusals(store.put("api.example.", a(1, 2, 3)))).isEmpty();
  }

  @Test
  void theGuardsOnTheNumberOfAddressesLetARollBackPass() {
    store.apply(store.put("api.example.", a(1, 2)));
    store.apply(store.put("api.example.", a(1, 2, 8, 9)));
    store.apply(set("example.", Optional.empty(), noRemovals()));
    assertThat(store.refusals(store.put("api.example.", a(1, 2))))
        .containsExactlyInAnyOrder("max-removal api.example.", "velocity api.example.");
    assertThat(store.refusals(rollBack("api.example."))).isEmpty();
    assertThat(store.state().zones().contents(DomainName.of("api.example.")))
        .containsExactly(a(1, 2));

    store.apply(store.put("www.example.", a(1, 2)));
    store.apply(store.put("www.example.", a(1, 2, 3)));
    store.apply(set("example.", Optional.empty(), least(3)));
    assertThat(store.refusals(rollBack("www.example."))).isEmpty();
  }

  @Test
  void anOnlyAddressCanAlwaysBeReplaced() {
    store.apply(set("example.", Optional.empty(), noRemovals()));
    store.apply(store.put("ns1.example.", a(1)));
    assertThat(store.refusals(store.put("ns1.example.", a(2)))).isEmpty();
    assertThat(store.refusals(store.put("ns1.example.", a(3, 4)))).isEmpty();
    assertThat(store.refusals(store.put("ns1.example.", a(5))))
        .containsExactlyInAnyOrder("max-removal ns1.example.", "velocity ns1.example.");
  }

  private static Command rollBack(String owner) {
    return new Command.RollBack(
        new Command.Selection.Endpoints(List.of(DomainName.of(owner))),
        new Command.Destination.Previous(),
        List.of(),
        false);
  }

  @Test
  void aRefusedEndpointDoesNotUseUpAnOverride() {
    store.apply(store.put("api.example.", a(1, 2)));
    store.apply(store.put("www.example.", a(1, 2)));
    store.apply(set("example.", Optional.empty(), least(2)));
    long override = store.grant(1, "min-addresses", "api.example.");
    store.apply(new Command.Freeze(new Command.Held.Endpoints(List.of(DomainName.of("x.")))));
    long plan = store.plan("api.example.", RecordSets.NONE);
    assertThat(
            store.refusals(
                new Command.EnactPlan(
                    plan, new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of(override))))
        .containsExactly("never-empty api.example.");
    assertThat(store.state().overrides().get(override).usesLeft()).isEqualTo(1);
  }

  @Test
  void refusesToEnactAfterTheReviewedPlanOrLiveStateChanged() {
    store.apply(store.put("api.example.", a(1)));
    long plan = store.plan("api.example.", only(a(2)), "www.example.", only(a(2)));
    Digest reviewed = review(plan, new Command.Scope.All());
    Digest ofOne = review(plan, new Command.Scope.Named(List.of(DomainName.of("www.example."))));
    assertThat(ofOne).isNotEqualTo(reviewed);
    store.apply(store.put("other.example.", a(1)));
    assertThat(review(plan, new Command.Scope.All())).isEqualTo(reviewed);
    store.apply(store.put("api.example.", a(3)));
    assertThat(store.refusals(reviewed(plan, reviewed)))
        .as("the put drew a newer generation, but the review is judged first")
        .containsExactly("not-as-reviewed plan " + plan);
    long again = store.plan("api.example.", only(a(2)), "www.example.", only(a(2)));
    assertThat(store.refusals(reviewed(again, reviewed)))
        .containsExactly("not-as-reviewed plan " + again);
    assertThat(store.refusals(reviewed(again, review(again, new Command.Scope.All())))).isEmpty();
    assertThat(store.live("www.example.")).isEqualTo(again);
  }

  private Digest review(long generation, Command.Scope scope) {
    Plan.Sealed plan = (Plan.Sealed) store.state().plans().find(generation).orElseThrow();
    return ReviewDigest.digest(store.state(), plan, scope);
  }

  private static Command reviewed(long plan, Digest digest) {
    return new Command.EnactPlan(
        plan, new Command.Scope.All(), Command.Mode.ATOMIC, List.of(), Optional.of(digest));
  }

  private ZoneSettings zone() {
    return store.state().zones().find(DomainName.of("example.")).orElseThrow().settings();
  }

  private List<Long> history() {
    return store
        .state()
        .zones()
        .find(DomainName.of("example."))
        .flatMap(zone -> zone.endpoint(DomainName.of("api.example.")))
        .orElseThrow()
        .history()
        .stream()
        .map(Live::generation)
        .toList();
  }

  private static Command set(String zone, Optional<String> endpoint, GuardSettings settings) {
    return new Command.SetGuards(DomainName.of(zone), endpoint.map(DomainName::of), settings);
  }

  private static GuardSettings least(int addresses) {
    return new GuardSettings(
        OptionalInt.of(addresses),
        OptionalInt.empty(),
        Optional.empty(),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static GuardSettings slow() {
    return new GuardSettings(
        OptionalInt.empty(),
        OptionalInt.empty(),
        Optional.of(new VelocityLimit(25, Duration.ofHours(1))),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static GuardSettings noRemovals() {
    return new GuardSettings(
        OptionalInt.empty(),
        OptionalInt.of(0),
        Optional.of(new VelocityLimit(0, Duration.ofHours(1))),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void aRefusalNamesWhereItsGuardWasSet() {
    StoreFixture guarded = StoreFixture.withZone();
    DomainName www = DomainName.of("www.example.");
    guarded.apply(guarded.put("www.example.", StoreFixture.a(1, 2)));
    guarded.guards("example.", limits(OptionalInt.of(2), OptionalInt.empty()));
    guarded.apply(
        new Command.SetGuards(
            DomainName.of("example."),
            Optional.of(www),
            limits(OptionalInt.empty(), OptionalInt.of(50))));

    assertThat(guarded.apply(guarded.delete("www.example.")).refusals())
        .map(it -> it.rule() + " " + ((Refusal.GuardBroken) it).setBy())
        .containsExactlyInAnyOrder(
            "never-empty DEFAULT", "min-addresses ZONE", "max-removal ENDPOINT");
  }

  private static GuardSettings limits(OptionalInt minAddresses, OptionalInt maxRemoval) {
    return new GuardSettings(
        minAddresses,
        maxRemoval,
        Optional.empty(),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
