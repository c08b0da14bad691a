package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Scope;
import dev.holdfast.drain.Drain;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.guard.BudgetUsage;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Pools;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The commands that begin and end drains.
class DrainsTest {

  private static final DomainName APEX = DomainName.of("example.");

  private final StoreFixture store = StoreFixture.withZone();

  private static Command drain(Optional<Duration> validFor) {
    return new Command.Drain(List.of(Network.of("192.0.2.0/24")), List.of(Scope.STORE), validFor);
  }

  private List<Long> inForce() {
    return store.state().drains().inForce(store.now()).stream().map(Drain::id).toList();
  }

  @Test
  void aDrainLastsUntilItsTimeOrUntilItIsEnded() {
    long timed = ((Outcome.Drained) store.apply(drain(Optional.of(Duration.ofHours(2))))).drain();
    long open = ((Outcome.Drained) store.apply(drain(Optional.empty()))).drain();
    assertThat(inForce()).containsExactly(timed, open);

    store.pass(Duration.ofHours(2));
    assertThat(inForce()).containsExactly(open);
    assertThat(store.refusals(new Command.Undrain(timed)))
        .containsExactly("no-such-drain drain " + timed);

    assertThat(store.refusals(new Command.Undrain(open))).isEmpty();
    assertThat(store.state().drains().byId()).isEmpty();
  }

  @Test
  void removesAddressesAtOnceOnlyFromNamesThatNeedNoPlanner() {
    publish(a(1, 2), "web", "frozen", "edited", "waiting", "drifting");
    publish(a(1), "last");
    store.apply(store.put("fixed.example.", a(1, 2)));
    store.apply(store.put("edited.example.", a(1, 3)));
    store.apply(new Command.Freeze(new Command.Held.Endpoints(List.of(owner("frozen")))));
    store.plan("waiting.example.", only(a(1, 3)));
    report(
        new Command.ReportedDrift(owner("drifting"), new Drift(Drift.Cause.REMOVAL_LIMITED, "")));

    assertThat(drainFirstAddress(Scope.STORE)).isOne();

    assertThat(store.contents("web.example.")).isEqualTo(only(a(2)));
    assertThat(store.live("web.example.")).isEqualTo(store.state().lastGeneration());
    assertThat(store.state().zones().at(owner("web")).endpoint().orElseThrow().provenance())
        .isInstanceOf(Provenance.Planned.class);
  }

  @Test
  @Tag("thorough")
  void leavesTheNamesBeyondItsLimitToThePlanners() {
    for (int first = 0; first <= Drain.MAX_NAMES_AT_ONCE; first += 10_000) {
      publish(
          a(1, 2),
          IntStream.range(first, first + 10_000).mapToObj(n -> "h" + n).toArray(String[]::new));
    }
    report();

    assertThat(drainFirstAddress(Scope.STORE)).isEqualTo(Drain.MAX_NAMES_AT_ONCE);
    assertThat(drainFirstAddress(Scope.STORE)).isEqualTo(10_000);
  }

  @Test
  void changesNoNameThatNoPlannerWouldBringBack() {
    publish(a(1, 2), "web");
    assertThat(drainFirstAddress(Scope.STORE)).isZero();

    report();
    store.pass(PlannerStatus.SILENT_AFTER);
    long generation = store.state().lastGeneration();
    assertThat(drainFirstAddress(Scope.STORE)).isZero();
    assertThat(store.state().lastGeneration()).isEqualTo(generation);
  }

  @Test
  void changesOnlyTheNamesInItsScope() {
    publish(a(1, 2), "a.own", "other");
    report();

    assertThat(drainFirstAddress(new Scope.Suffix(owner("own")))).isOne();
    assertThat(store.contents("other.example.")).isEqualTo(only(a(1, 2)));
  }

  @Test
  void obeysTheGuardsOnRemovalsAndSpendsNoBudget() {
    publish(a(1, 2, 3), "first", "second");
    publish(a(1, 2), "small");
    store.guards(
        "example.",
        new GuardSettings(
            OptionalInt.of(2),
            OptionalInt.empty(),
            Optional.empty(),
            OptionalInt.of(1),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(Duration.ofHours(1))));
    report();

    assertThat(drainFirstAddress(Scope.STORE)).isEqualTo(2);

    assertThat(store.contents("small.example.")).isEqualTo(only(a(1, 2)));
    assertThat(store.state().zones().find(APEX).orElseThrow().spent()).isEqualTo(BudgetUsage.NONE);
  }

  @Test
  void keepsTheWeightsOfTheOtherAddressesAndLeavesNoneOfWeightZeroAlone() {
    publish(new RecordSet(RecordType.A, 60, a(1, 2, 3).rdata(), List.of(5, 6, 7)), "weighted");
    publish(new RecordSet(RecordType.A, 60, a(1, 2).rdata(), List.of(5, 0)), "standby");
    report();

    assertThat(drainFirstAddress(Scope.STORE)).isOne();

    assertThat(store.contents("weighted.example."))
        .isEqualTo(only(new RecordSet(RecordType.A, 60, a(2, 3).rdata(), List.of(6, 7))));
  }

  /// @return how many names have changed in the same step
  private int drainFirstAddress(Scope scope) {
    Command drain =
        new Command.Drain(List.of(Network.of("10.0.0.1/32")), List.of(scope), Optional.empty());
    return ((Outcome.Drained) store.apply(drain)).changed();
  }

  /// Makes a planner's plan live that has these names, each with a pool of three addresses.
  private void publish(RecordSet set, String... labels) {
    Pools pools = new Pools(List.of(new Pools.Pool(RecordType.A, 60, a(1, 2, 3).rdata(), 0)));
    long plan =
        store.plan(
            PlanOrigin.Source.FILES,
            Stream.of(labels)
                .map(label -> new Command.Desired(owner(label), only(set), pools))
                .toList());
    assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC))).isEmpty();
  }

  private void report(Command.ReportedDrift... drifts) {
    store.apply(
        new Command.ReportPlanner(
            "planner-1",
            new PlannerStatus.Summary("", 0, 0),
            false,
            List.of(new Command.ReportedZone(APEX, "")),
            List.of(),
            List.of(drifts),
            List.of()));
  }

  private static DomainName owner(String label) {
    return DomainName.of(label + ".example.");
  }

  @Test
  void onlyDrainsInForceCountTowardsTheLimit() {
    store.limit(Limit.DRAINS, 1);
    store.apply(drain(Optional.of(Duration.ofHours(2))));

    assertThat(store.refusals(drain(Optional.empty())))
        .containsExactly("too-many-drains the store");
    store.pass(Duration.ofHours(2));
    assertThat(store.refusals(drain(Optional.empty()))).isEmpty();
  }
}
