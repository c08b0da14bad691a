package dev.holdfast.server.drift;

import static dev.holdfast.v1.PlanProgress.PLAN_PROGRESS_BLOCKED;
import static dev.holdfast.v1.PlanProgress.PLAN_PROGRESS_DUE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.PlanProgress;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: the progress of a plan whose new names wait for other names does not depend on the ranges
/// in which those names lie.
class NameOrderProgressTest {

  private static final DomainName PARENT = name("shop.apps");
  private static final DomainName SIBLING = name("a.shop.apps");
  private static final DomainName HELD = name("b.x.shop.apps");
  private static final RecordSets ALLOWED = RecordSets.of(TestStore.addresses(2));
  private static final RecordSets REFUSED = RecordSets.of(TestStore.addresses(1));
  private static final RecordSets DELEGATION =
      RecordSets.of(TestStore.to(RecordType.NS, DomainName.of("ns.invalid.")));

  private final TestStore store = new TestStore();
  private WaitingNames index = new WaitingNames(1);

  @BeforeEach
  void addWildcardAndGuard() {
    store.createZone(TestStore.ZONE);
    store.put(name("*.apps"), TestStore.addresses(2));
    store.guard(TestStore.ZONE, 2, 0, 0);
  }

  private static DomainName name(String labels) {
    return DomainName.of(labels + "." + TestStore.ZONE);
  }

  private Plan.Sealed seal(RecordSets contents, DomainName... names) {
    store.seal(false, List.of(names), _ -> contents);
    return store.state.plans().sealedNewestFirst().getFirst();
  }

  private Plan.Sealed sealWithRefusedName(DomainName... others) {
    store.seal(
        false,
        Stream.concat(Stream.of(others), Stream.of(HELD)).sorted().toList(),
        it -> it.equals(HELD) ? REFUSED : ALLOWED);
    return store.state.plans().sealedNewestFirst().getFirst();
  }

  private PlanProgress progress(Plan.Sealed plan) {
    return IndexComparison.progress(index, store.state, store.now, plan, Command.Mode.INDEPENDENT);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aRefusedNameBlocksItsSubtreeInRangesOfAnySize(int rangeSize) {
    index = new WaitingNames(rangeSize);
    assertThat(progress(sealWithRefusedName(PARENT, SIBLING))).isEqualTo(PLAN_PROGRESS_BLOCKED);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aFrozenNameBlocksItsSubtreeUntilItIsUnfrozen(int rangeSize) {
    index = new WaitingNames(rangeSize);
    Plan.Sealed plan = seal(ALLOWED, SIBLING, HELD);
    Command.Held held = new Command.Held.Endpoints(List.of(HELD));
    store.apply(new Command.Freeze(held));
    assertThat(progress(plan)).isEqualTo(PLAN_PROGRESS_BLOCKED);
    store.apply(new Command.Unfreeze(held));
    assertThat(progress(plan)).isEqualTo(PLAN_PROGRESS_DUE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"b.x.shop.apps", "x.shop.apps"})
  void aNewerPlanAtTheHeldNameOrItsParentEndsTheHold(String labels) {
    Plan.Sealed plan = sealWithRefusedName(name("0.apps"), SIBLING);
    store.apply(new Command.Freeze(new Command.Held.Endpoints(List.of(name("0.apps")))));
    assertThat(progress(plan)).isEqualTo(PLAN_PROGRESS_BLOCKED);
    seal(ALLOWED, name(labels));
    assertThat(progress(plan)).isEqualTo(PLAN_PROGRESS_DUE);
  }

  /// The first child goes on waiting, so the witness of the rule `name-order` shows no change.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aChildIsDueWhenAPlanOrAWriteReplacesTheDelegationAboveIt(boolean isByPlan) {
    seal(DELEGATION, name("one"), name("two"));
    Plan.Sealed plan = seal(ALLOWED, name("ns.one"), name("ns.two"));
    assertThat(progress(plan)).isEqualTo(PLAN_PROGRESS_BLOCKED);
    if (isByPlan) {
      seal(ALLOWED, name("two"));
    } else {
      store.put(name("two"), TestStore.addresses(2));
    }
    assertThat(progress(plan)).isEqualTo(PLAN_PROGRESS_DUE);
  }

  /// An enactor polls these names, and starts a pass whenever one of them is not refused.
  @Test
  void theNamesThatAnEnactorPollsAreRefusedWithoutTheHeldName() {
    index = new WaitingNames();
    Plan.Sealed plan = sealWithRefusedName(PARENT, SIBLING);
    List<DomainName> polled =
        new PlanObstacles(index, store.state, store.now, plan)
            .find(Command.Mode.INDEPENDENT, DomainName.ROOT)
            .waitingForBackends();
    assertThat(polled).containsExactly(SIBLING);
    assertThat(PlanPreview.ofSlice(store.state, plan, polled, store.now).refusedCount()).isOne();
  }

  @Test
  void blockedSubtreesCostTheirWitnessesAndAChangeCostsItsNeighbours() {
    index = new WaitingNames(3);
    List<DomainName> names =
        IntStream.range(100, 200)
            .boxed()
            .flatMap(it -> Stream.of(name("a.n" + it + ".apps"), name("b.n" + it + ".apps")))
            .toList();
    store.seal(false, names, it -> it.toString().startsWith("a.") ? ALLOWED : REFUSED);
    Plan.Sealed plan = store.state.plans().sealedNewestFirst().getFirst();
    assertThat(progress(plan)).isEqualTo(PLAN_PROGRESS_BLOCKED);

    long before = index.examinedNames();
    assertThat(progress(plan)).isEqualTo(PLAN_PROGRESS_BLOCKED);
    assertThat(index.examinedNames() - before).isEqualTo(4);

    before = index.examinedNames();
    store.apply(new Command.Freeze(new Command.Held.Endpoints(List.of(names.get(101)))));
    assertThat(progress(plan)).isEqualTo(PLAN_PROGRESS_BLOCKED);
    assertThat(index.examinedNames() - before).isLessThan(25);
  }
}
