package dev.holdfast.replica.heap;

import static dev.holdfast.replica.heap.PooledStore.EDGE;
import static dev.holdfast.replica.heap.PooledStore.FLAPPING;
import static dev.holdfast.replica.heap.PooledStore.ZONE;
import static dev.holdfast.replica.heap.PooledStore.address;
import static dev.holdfast.replica.heap.PooledStore.addresses;
import static dev.holdfast.replica.heap.PooledStore.alias;
import static dev.holdfast.replica.heap.PooledStore.drain;
import static dev.holdfast.replica.heap.PooledStore.name;
import static dev.holdfast.replica.heap.PooledStore.pooled;
import static dev.holdfast.replica.heap.PooledStore.put;
import static dev.holdfast.replica.heap.PooledStore.report;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.codec.StateSum;
import dev.holdfast.replica.heap.HeapBudget.Room;
import dev.holdfast.replica.heap.PooledStore.Names;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Goal: an edit needs the room for its failovers, and a failover needs none.
class FailoverReservationTest {
  private static final long MIB = 1 << 20;

  /// This leaves 3 MiB for the state.
  private static final long SMALL_HEAP = 60 * MIB;

  private final PooledStore store = new PooledStore();

  private HeapBudget budget(long heap) {
    HeapBudget budget = new HeapBudget(store::state);
    budget.members(Map.of("n1", heap));
    return budget;
  }

  private Room admit(long heap, Command command) {
    return budget(heap)
        .admit(
            Request.of("test", command),
            100,
            !Traits.of(command, store.state()).admission().addsData());
  }

  private static List<Command.Desired> aliasesOf(DomainName target, int count) {
    return IntStream.range(0, count).mapToObj(i -> alias(name("n" + i), target)).toList();
  }

  @Test
  void aFullStoreAdmitsFailOversAndWhatFreesMemory() {
    store.enact(Names.SAME_POOLS.desired(1));
    List<Command.Deletion> deletion = List.of(new Command.Deletion(EDGE, Optional.empty()));
    Command.Branch deleting = new Command.Branch(List.of(), deletion);

    assertThat(
            List.of(
                new Command.Refresh(List.of(EDGE)),
                report("planner", FLAPPING, "x".repeat(200)),
                report("restarted", FLAPPING, ""),
                new Command.ReportBackends("planner", List.of(), true),
                drain(FLAPPING),
                new Command.Undrain(1),
                new Command.Unfreeze(new Command.Held.WholeStore()),
                new Command.DeleteRecordSets(deletion, List.of(), List.of()),
                new Command.Transact(List.of(), deleting, deleting, List.of()),
                new Command.GrantOverride(
                    List.of("zone-not-empty"), List.of(ZONE), Duration.ofHours(1), 1),
                new Command.DeleteZone(ZONE, List.of()),
                new Command.CleanUp(1, Duration.ZERO, Optional.empty()),
                new Command.AbandonPlan(1),
                new Command.SetHistoryLimit(ZONE, 0)))
        .allMatch(it -> admit(MIB, it) instanceof Room.Taken);
    assertThat(List.of(put(EDGE, 1), new Command.OpenPlan(), report("planner", address(9), "")))
        .allMatch(it -> admit(MIB, it) instanceof Room.Lacking);
  }

  @Test
  void aFourthPlannerOfACheckNeedsRoom() {
    store.apply(report("second", FLAPPING, ""));
    store.apply(report("third", FLAPPING, ""));

    assertThat(admit(MIB, report("third", FLAPPING, "timeout"))).isInstanceOf(Room.Taken.class);
    assertThat(admit(MIB, report("fourth", FLAPPING, ""))).isInstanceOf(Room.Lacking.class);
  }

  @Test
  @Tag("thorough")
  void theReportsOfOneCallerLeaveRoomForOthers() {
    for (int planner = 0; planner < 10; planner++) {
      store.apply(report("p%d (ada)".formatted(planner), addresses(1, 10_000), ""));
    }

    assertThat(admit(120 * MIB, report("p1 (ada)", address(20_000), "")))
        .isInstanceOfSatisfying(
            Room.Lacking.class,
            it ->
                assertThat(it.shortage().toString())
                    .contains("40 MiB", "reports of one principal"));
    assertThat(admit(120 * MIB, report("p1 (ada)", address(1), "timeout")))
        .isInstanceOf(Room.Taken.class);
    assertThat(admit(120 * MIB, report("p1 (bob)", address(20_000), "")))
        .isInstanceOf(Room.Taken.class);
  }

  @ParameterizedTest
  @EnumSource
  void failOversTakeNoRoomFromEdits(Names names) {
    store.enact(names.desired(100));
    HeapBudget budget = budget(SMALL_HEAP);
    long planned = budget.look();

    store.flap(7);

    assertThat(budget.look())
        .isEqualTo(budget(SMALL_HEAP).look())
        .isBetween(planned, planned * 103 / 100);
  }

  @Test
  void aPlanIsChargedForItsLargestAnswersAndNotForItsFirst() {
    PooledSet small = pooled(EDGE, 1, 2, 0).intent().orElseThrow().definition().pooled().getFirst();
    Pool spare =
        new Pool(
            "spare",
            addresses(10, 500).stream().map(it -> new Pool.Member(it, 1, Pool.Status.UP)).toList());
    PooledSet large =
        new PooledSet(
            small.lastResort(),
            List.of(small.pools().getFirst(), spare),
            small.policy(),
            List.of(),
            small.check());

    assertThat(admit(SMALL_HEAP, store.stage(namesWith(small)))).isInstanceOf(Room.Taken.class);
    Command.SealPlan seal = store.stage(namesWith(large));
    assertThat(admit(SMALL_HEAP, seal)).isInstanceOf(Room.Lacking.class);
    store.apply(seal);
    assertThat(admit(SMALL_HEAP, Story.enact(seal.generation()))).isInstanceOf(Room.Lacking.class);
  }

  private static List<Command.Desired> namesWith(PooledSet set) {
    Intent intent = Intent.of(new Definition(List.of(set), List.of()));
    return IntStream.range(0, 150)
        .mapToObj(i -> new Command.Desired(name("n" + i), RecordSets.of(set.whole()), intent))
        .toList();
  }

  @Test
  void aSealIsChargedForTheChunksThatAreOnTheirWay() {
    Command.SealPlan seal = store.stage(aliasesOf(EDGE, 200));
    assertThat(admit(SMALL_HEAP, seal)).isInstanceOf(Room.Taken.class);
    HeapBudget budget = budget(SMALL_HEAP);
    Command target =
        new Command.StageRecordSets(seal.generation(), 1, List.of(pooled(EDGE, 1, 500, 0)));

    assertThat(budget.admit(Request.of("test", target), 100, false)).isInstanceOf(Room.Taken.class);
    assertThat(budget.admit(Request.of("test", seal), 100, false)).isInstanceOf(Room.Lacking.class);
  }

  @ParameterizedTest
  @CsvSource({"edge, edge", "cname, edge", "alias, edge", "any.wild, *.wild"})
  void anEditOfATargetIsChargedForItsAliases(String target, String edited) {
    store.apply(put(name(edited), 1));
    store.apply(
        put(name("cname"), RecordSet.of(RecordType.CNAME, 5, Rdata.of(name(edited).toWire()))));
    store.enact(List.of(alias(name("alias"), name(edited))));
    store.enact(aliasesOf(name(target), 200));
    HeapBudget running = budget(SMALL_HEAP);
    long before = running.look();

    assertThat(admit(SMALL_HEAP, put(name(edited), 2))).isInstanceOf(Room.Taken.class);
    assertThat(admit(SMALL_HEAP, put(name("other"), 500))).isInstanceOf(Room.Taken.class);
    assertThat(admit(SMALL_HEAP, put(name(edited), 500))).isInstanceOf(Room.Lacking.class);
    assertThat(admit(SMALL_HEAP, store.stage(List.of(pooled(name(edited), 10, 50, 0)))))
        .isInstanceOf(Room.Lacking.class);
    store.apply(put(name(edited), 500));
    assertThat(running.look()).isEqualTo(budget(SMALL_HEAP).look()).isGreaterThan(before + 3 * MIB);
  }

  @Test
  void aRollBackOfATargetIsChargedForItsAliases() {
    store.apply(put(EDGE, 1_000));
    store.enact(List.of(pooled(EDGE, 1, 2, 0)));
    long plan = store.state().zones().at(EDGE).generation();
    store.enact(aliasesOf(EDGE, 200));

    assertThat(admit(SMALL_HEAP, put(EDGE, 2))).isInstanceOf(Room.Taken.class);
    assertThat(
            List.of(
                new Command.Selection.Endpoints(List.of(EDGE)),
                new Command.Selection.LiveFrom(plan)))
        .map(it -> new Command.RollBack(it, new Command.Destination.Previous(), List.of(), false))
        .allMatch(it -> admit(SMALL_HEAP, it) instanceof Room.Lacking);
  }

  @Test
  void anOutsideTargetIsChargedAsIfItHadTheMostAddresses() {
    store.apply(put(EDGE, Limits.ADDRESSES_OF_OUTSIDE_TARGET));
    LargestAnswers largest = new LargestAnswers(store.state().zones(), Edits.NONE);

    assertThat(largest.behind(DomainName.of("cdn.invalid."), RecordType.A))
        .isEqualTo(largest.behind(EDGE, RecordType.A));
  }

  @ParameterizedTest
  @EnumSource(names = {"SAME_POOLS", "ALIASES"})
  void sharedAnswersCountOnceAndStaySharedAfterARestart(Names names) throws IOException {
    store.enact(names.desired(200));
    long planned = StateHeap.of(store.state());
    store.flap(3);

    State read = store.reread();

    assertThat(read.zones().contents(name("n1"))).isSameAs(read.zones().contents(name("n9")));
    // An answer of its own would take more than 600 bytes at each name.
    assertThat(StateHeap.of(store.state()) - planned).isLessThan(200 * 250);
    assertThat(StateHeap.of(read)).isLessThanOrEqualTo(StateHeap.of(store.state()));
  }

  @Test
  void theUpgradeFreesHistoriesAndKeepsTheRunningChecksumRight() throws IOException {
    PooledStore old = new PooledStore(Feature.DEFINITIONS.format());
    old.enact(Names.OWN_REGIONS.desired(10));
    old.flap(12);
    State before = old.state();

    old.upgrade();
    State upgraded = old.state();
    old.flap(3);

    assertThat(StateHeap.of(upgraded)).isLessThan(StateHeap.of(before) * 3 / 4);
    assertThat(
            StateSum.of(before)
                .plus(StateSum.difference(before, upgraded))
                .plus(StateSum.difference(upgraded, old.state())))
        .isEqualTo(StateSum.of(old.reread()));
  }
}
