package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.cname;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An independent slice merges most of its names into the zone together. The result must be that of
/// one atomic enactment for each name, in the same order. From format 9 on, a slice also postpones
/// and holds back new names.
class IndependentSliceTest {
  /// The last format in which no new name waits for another one.
  private static final int UNORDERED = Feature.PARENTS_FIRST.format() - 1;

  private static final List<DomainName> OWNERS =
      Stream.of("a", "b", "c", "x.a", "y.x.a", "*.a", "*", "x.b")
          .map(label -> DomainName.of(label + ".example."))
          .toList();

  private static final GuardSettings TWO_ADDRESSES =
      new GuardSettings(
          OptionalInt.of(2),
          OptionalInt.empty(),
          Optional.empty(),
          OptionalInt.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /// A zone with random records, and a random plan that waits.
  private record Case(State state, long plan, List<DomainName> order) {

    static Case of(int seed) {
      Random random = new Random(seed);
      StoreFixture store = StoreFixture.withZone();
      store.format(UNORDERED);
      store.apply(store.slice(IndependentSliceTest.plan(store, random), OWNERS));
      if (random.nextBoolean()) {
        store.guards("example.", TWO_ADDRESSES);
      }
      long plan = IndependentSliceTest.plan(store, random);
      List<DomainName> order = new ArrayList<>(OWNERS);
      Collections.shuffle(order, random);
      return new Case(store.state(), plan, order);
    }

    /// A zone with a wildcard and an alias, and a plan that only adds names. The plan has no
    /// dangling alias, because `never-empty` lets one pass only in some orders.
    static Case ofNewNames(int seed) {
      Random random = new Random(seed);
      StoreFixture store = StoreFixture.withZone();
      store.apply(store.put("*.example.", a(1, 2)));
      store.apply(
          store.put("www.example.", cname(OWNERS.get(random.nextInt(OWNERS.size())).toString())));
      if (random.nextBoolean()) {
        store.guards("example.", TWO_ADDRESSES);
      }
      List<Command.Desired> drawn =
          OWNERS.stream()
              .filter(owner -> store.state().zones().contents(owner).isEmpty())
              .map(owner -> new Command.Desired(owner, contents(random)))
              .filter(it -> !it.contents().isEmpty())
              .toList();
      List<DomainName> hosts =
          drawn.stream()
              .filter(it -> it.contents().has(RecordType.A))
              .map(Command.Desired::owner)
              .toList();
      List<Command.Desired> added =
          drawn.stream().filter(it -> hosts.containsAll(it.contents().aliasTargets())).toList();
      long plan = store.plan(PlanOrigin.Source.OTHER, added);
      return new Case(
          store.state(), plan, added.stream().map(Command.Desired::owner).sorted().toList());
    }

    StoreFixture in(int format) {
      StoreFixture store = new StoreFixture();
      store.restore(state);
      store.format(format);
      return store;
    }

    StoreFixture singly(List<DomainName> owners) {
      StoreFixture store = in(UNORDERED);
      for (DomainName owner : owners) {
        store.apply(
            new Command.EnactPlan(
                plan, new Command.Scope.Named(List.of(owner)), Command.Mode.ATOMIC, List.of()));
      }
      return store;
    }

    /// The refusals that are left when an enactor has repeated the slice.
    List<Refusal> lastingRefusals(int format) {
      StoreFixture store = in(format);
      List<Refusal> refusals;
      State before;
      do {
        before = store.state();
        refusals = store.apply(store.slice(plan, order)).refusals();
      } while (store.state().zones() != before.zones());
      return refusals;
    }
  }

  @Tag("not-for-pit")
  @Test
  void aSliceChangesTheSameNamesAsOneCommandForEach() {
    for (int seed = 0; seed < 2_000; seed++) {
      Case it = Case.of(seed);
      StoreFixture together = it.in(UNORDERED);

      together.apply(together.slice(it.plan(), it.order()));

      assertThat(contents(together)).as("seed %d", seed).isEqualTo(contents(it.singly(it.order())));
    }
  }

  @Tag("not-for-pit")
  @Test
  void theChangesOfASliceThatOrdersNewNamesAlsoPassTheGuardsOneByOne() {
    for (int seed = 0; seed < 500; seed++) {
      Case it = Case.of(seed);
      StoreFixture together = it.in(Formats.NEWEST);

      Step step =
          Protocol.apply(
              together.state(),
              Request.of("someone", together.slice(it.plan(), it.order())),
              together.state().clock());
      together.restore(step.state());

      List<DomainName> changed =
          step.events().stream().map(event -> ((Event.EndpointChanged) event).owner()).toList();
      assertThat(contents(together)).as("seed %d", seed).isEqualTo(contents(it.singly(changed)));
    }
  }

  @Tag("not-for-pit")
  @Test
  void theOrderOfNewNamesStopsNoPlanThatWouldGoLiveWithoutIt() {
    int compared = 0;
    for (int seed = 0; seed < 500; seed++) {
      Case it = Case.ofNewNames(seed);
      if (it.lastingRefusals(UNORDERED).isEmpty()) {
        assertThat(it.lastingRefusals(Formats.NEWEST)).as("seed %d", seed).isEmpty();
        compared++;
      }
    }
    assertThat(compared).isGreaterThan(20);
  }

  private static long plan(StoreFixture store, Random random) {
    return store.plan(
        PlanOrigin.Source.OTHER,
        OWNERS.stream().map(owner -> new Command.Desired(owner, contents(random))).toList());
  }

  private static RecordSets contents(Random random) {
    return switch (random.nextInt(10)) {
      case 0, 1 -> RecordSets.NONE;
      case 2 -> only(cname(OWNERS.get(random.nextInt(OWNERS.size())).toString()));
      case 3 -> only(cname(random.nextBoolean() ? "z.x.a.example." : "z.b.example."));
      case 4 -> only(RecordSet.of(RecordType.NS, 60, StoreFixture.name("ns.invalid.")));
      case 5, 6 -> only(a(1));
      default -> only(a(1, 2 + random.nextInt(2)));
    };
  }

  private static List<RecordSets> contents(StoreFixture store) {
    return OWNERS.stream().map(store.state().zones()::contents).toList();
  }
}
