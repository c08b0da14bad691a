package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.freeze.Freezes;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Serial;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Goal: frozen endpoints do not change, and a refusal names the author and reason of the freeze.
class FreezingTest {

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void refusalsNameTheNearestFreeze() {
    store.apply("ops", "store", new Command.Freeze(new Command.Held.WholeStore()));
    assertThat(figure(store.put("api.example.", a(1)))).startsWith("the store frozen by ops");
    store.apply("ops", "zone", new Command.Freeze(zone("example.")));
    assertThat(figure(store.put("api.example.", a(1)))).startsWith("zone example. frozen by ops");
    store.apply("ops", "name", new Command.Freeze(endpoints("api.example.")));
    assertThat(figure(store.put("api.example.", a(1))))
        .isEqualTo("api.example. frozen by ops at 2025-10-19T22:00:00Z: name");
  }

  @Test
  void aFreezeAffectsOnlyItsOwnNames() {
    store.zone("example.net.");
    store.apply(new Command.Freeze(zone("example.net.")));
    store.apply(new Command.Freeze(endpoints("api.example.")));

    assertThat(store.refusals(store.put("www.example.", a(1)))).isEmpty();
    assertThat(store.refusals(store.put("below.api.example.", a(1)))).isEmpty();
    assertThat(store.refusals(store.put("api.example.", a(1))))
        .containsExactly("frozen api.example.");
    assertThat(store.refusals(store.put("www.example.net.", a(1))))
        .containsExactly("frozen www.example.net.");
  }

  @Test
  void refusesRepeatedFreezesAndUnfreezesAsAWhole() {
    store.apply(new Command.Freeze(endpoints("a.example.")));
    assertThat(store.refusals(new Command.Freeze(endpoints("b.example.", "a.example."))))
        .containsExactly("already-frozen a.example.");
    assertThat(store.refusals(new Command.Unfreeze(endpoints("a.example.", "b.example."))))
        .containsExactly("not-frozen b.example.");
    assertThat(store.state().freezes().endpoints().keySet())
        .containsExactly(DomainName.of("a.example."));
    assertThat(store.refusals(new Command.Unfreeze(new Command.Held.WholeStore())))
        .containsExactly("not-frozen the store");
    assertThat(store.refusals(new Command.Unfreeze(zone("example."))))
        .containsExactly("not-frozen zone example.");
    store.apply(new Command.Freeze(new Command.Held.WholeStore()));
    store.apply(new Command.Freeze(zone("example.")));
    assertThat(store.refusals(new Command.Freeze(new Command.Held.WholeStore())))
        .containsExactly("already-frozen the store");
    assertThat(store.refusals(new Command.Freeze(zone("example."))))
        .containsExactly("already-frozen zone example.");
  }

  @Test
  void returnsTheNumberOfFrozenAndUnfrozenSubjects() {
    assertThat(store.apply(new Command.Freeze(endpoints("a.example.", "b.example.", "a.example."))))
        .isEqualTo(new Outcome.Frozen(2));
    assertThat(store.apply(new Command.Freeze(zone("example.")))).isEqualTo(new Outcome.Frozen(1));
    assertThat(store.apply(new Command.Unfreeze(zone("example."))))
        .isEqualTo(new Outcome.Unfrozen(1));
    assertThat(store.apply(new Command.Unfreeze(endpoints("b.example.", "a.example."))))
        .isEqualTo(new Outcome.Unfrozen(2));
    store.apply(new Command.Freeze(new Command.Held.WholeStore()));
    assertThat(store.apply(new Command.Unfreeze(new Command.Held.WholeStore())))
        .isEqualTo(new Outcome.Unfrozen(1));
    assertThat(store.state().freezes()).isEqualTo(Freezes.NONE);
    assertThatIllegalArgumentException().isThrownBy(() -> new Command.Held.Endpoints(List.of()));
  }

  @Test
  void refusesToDeleteAZoneWithFrozenNames() {
    Command delete = new Command.DeleteZone(DomainName.of("example."), List.of());
    store.apply(new Command.Freeze(endpoints("any.example.")));
    assertThat(store.refusals(delete)).containsExactly("frozen example.");
    store.apply(new Command.Unfreeze(endpoints("any.example.")));
    store.apply(new Command.Freeze(endpoints("any.example.net.")));
    store.apply(new Command.Freeze(zone("example.")));
    assertThat(store.refusals(delete)).containsExactly("frozen example.");
    store.apply(new Command.Unfreeze(zone("example.")));
    store.apply(new Command.Freeze(new Command.Held.WholeStore()));
    assertThat(store.refusals(delete)).containsExactly("frozen example.");
    store.apply(new Command.Unfreeze(new Command.Held.WholeStore()));
    assertThat(store.refusals(delete)).isEmpty();
  }

  @Test
  void refusesImportsIntoAFrozenZone() {
    long plan = store.plan("api.example.", only(a(1)));
    Command load =
        new Command.ImportZone(
            DomainName.of("example."), StoreFixture.SOA, Serial.FIRST, plan, List.of());
    store.apply(new Command.Freeze(zone("example.")));
    assertThat(store.refusals(load)).containsExactly("frozen example.");
    store.apply(new Command.Unfreeze(zone("example.")));
    assertThat(store.refusals(load)).isEmpty();
  }

  @Test
  void aLiveOrStalePlanIsReportedBeforeTheFreeze() {
    long late = store.plan("api.example.", only(a(1)));
    long live = store.plan("api.example.", only(a(2)));
    store.apply(store.enact(live, Command.Mode.ATOMIC));
    store.apply(new Command.Freeze(endpoints("api.example.")));

    assertThat(store.refusals(store.enact(live, Command.Mode.ATOMIC))).isEmpty();
    assertThat(store.refusals(store.enact(late, Command.Mode.ATOMIC)))
        .containsExactly("stale-generation api.example.");
  }

  @Test
  void aRollBackCanFreezeItsEndpointsWithItsReason() {
    store.apply(store.put("api.example.", a(1)));
    store.apply(store.put("api.example.", a(2)));
    store.apply("ops", "bad plan", back(true));
    assertThat(store.state().freezes().ofEndpoint(DomainName.of("api.example.")))
        .map(freeze -> freeze.by().reason())
        .contains("rolled back: bad plan");
    store.apply(new Command.Freeze(endpoints("api.example.")));
    assertThat(store.refusals(back(true))).containsExactly("frozen api.example.");
    store.apply(new Command.Unfreeze(endpoints("api.example.")));
    store.apply("ops", "", back(true));
    assertThat(store.state().freezes().ofEndpoint(DomainName.of("api.example.")))
        .map(freeze -> freeze.by().reason())
        .contains("rolled back");
    store.apply(new Command.Unfreeze(endpoints("api.example.")));
    store.apply(back(false));
    assertThat(store.state().freezes().endpoints()).isEmpty();
  }

  @Test
  void reportsAFreezeWithoutAReason() {
    store.apply("ops", "", new Command.Freeze(zone("example.")));
    assertThat(figure(store.put("api.example.", a(1)))).endsWith("no reason given");
  }

  @Test
  void refusesToCreateAFrozenZone() {
    store.apply(new Command.Freeze(zone("example.org.")));
    RecordSets apex = store.state().zones().contents(DomainName.of("example."));
    Command create =
        new Command.CreateZone(DomainName.of("example.org."), StoreFixture.SOA, Serial.FIRST, apex);
    assertThat(store.refusals(create)).containsExactly("frozen example.org.");
  }

  private String figure(Command command) {
    return ((Outcome.Refused) store.apply(command)).refusals().getFirst().text().figure();
  }

  private static Command back(boolean freeze) {
    return new Command.RollBack(
        new Command.Selection.Endpoints(List.of(DomainName.of("api.example."))),
        new Command.Destination.Previous(),
        List.of(),
        freeze);
  }

  private static Command.Held zone(String name) {
    return new Command.Held.WholeZone(DomainName.of(name));
  }

  private static Command.Held endpoints(String... names) {
    return new Command.Held.Endpoints(Arrays.stream(names).map(DomainName::of).toList());
  }

  @Test
  void aNewStoreHasNoFreezes() {
    assertThat(
            store.state().freezes().holding(DomainName.of("example."), DomainName.of("example.")))
        .isEqualTo(Optional.empty());
  }
}
