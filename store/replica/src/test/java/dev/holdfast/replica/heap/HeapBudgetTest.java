package dev.holdfast.replica.heap;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Scope;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.testing.TestTimeouts;
import java.lang.StackWalker.StackFrame;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class HeapBudgetTest {

  private static final long MIB = 1 << 20;

  /// A state with one sealed plan of 100 000 names, which takes seconds to build.
  private static State large;

  private final Plans plans = new Plans();
  private final HeapBudget budget = new HeapBudget(plans::state);

  @BeforeAll
  static void buildLargeState() {
    Plans plans = new Plans();
    plans.seal(0, 100_000);
    large = plans.state();
  }

  @AfterAll
  static void dropLargeState() {
    large = State.EMPTY;
  }

  /// Replaces this test's state by the large one, and returns the generation of its plan.
  private long sealLargePlan() {
    plans.continueFrom(large);
    return large.lastGeneration();
  }

  private static HeapBudget.Room admit(
      HeapBudget budget, Command command, int octets, boolean inNeed) {
    return budget.admit(Request.of("test", command), octets, inNeed);
  }

  @Test
  void aRepeatedRequestNeedsNoMoreRoom() {
    long plan = sealLargePlan();
    Request.Key once = new Request.Key("once", Digest.of(new byte[Digest.OCTETS]));
    Request file = new Request(Optional.of(once), "test", "", Plans.zoneFrom(Plans.ZONE, plan));
    budget.members(Map.of("n1", 104 * MIB));

    assertThat(budget.admit(file, 100, false)).isInstanceOf(HeapBudget.Room.Taken.class);
    assertThat(budget.admit(file, 100, false))
        .isEqualTo(new HeapBudget.Room.Taken(0, Optional.empty()));
  }

  @Test
  void admitsRequestsWhileTheStateIsMeasured() throws Exception {
    Semaphore measuring = new Semaphore(0);
    Semaphore goOn = new Semaphore(0);
    HeapBudget slow =
        new HeapBudget(() -> {
          if (Thread.currentThread().getName().equals("measuring")) {
            measuring.release();
            goOn.acquireUninterruptibly();
          }
          return plans.state();
        });
    slow.members(Map.of("n1", 1024 * MIB));
    Thread thread = Thread.ofPlatform().name("measuring").start(() -> slow.refresh(true));
    measuring.acquire();
    try {
      assertThat(supplyAsync(() -> admit(slow, new Command.OpenPlan(), 100, false)))
          .succeedsWithin(TestTimeouts.WAIT)
          .isInstanceOf(HeapBudget.Room.Taken.class);
    } finally {
      goOn.release();
      thread.join();
    }
  }

  @Test
  void dropsTheStateThatWasMeasuredLast() {
    plans.seal(0, 10);
    budget.look();
    WeakReference<Object> measured = new WeakReference<>(plans.state());
    plans.seal(0, 10);

    budget.dropEarlierState();

    System.gc();
    assertThat(measured.refersTo(null)).isTrue();
  }

  @Test
  void theSmallestHeapSetsTheLimit() {
    Command chunk = Plans.chunk(plans.open(0, 0), 1, 0, 10_000);
    budget.members(Map.of("n1", 1024 * MIB, "n2", 52 * MIB, "n3", 512 * MIB));

    assertThat(admit(budget, chunk, 500_000, false))
        .isInstanceOfSatisfying(
            HeapBudget.Room.Lacking.class,
            lacking ->
                assertThat(lacking.shortage().toString())
                    .contains("memory of node n2 (memory-alarm)", "heap of 52 MiB", "-Xmx"));

    budget.members(Map.of("n1", 1024 * MIB, "n2", 100 * MIB));
    assertThat(admit(budget, chunk, 500_000, false)).isInstanceOf(HeapBudget.Room.Taken.class);
  }

  @Test
  void refusesToStageMoreThanCouldGoLive() {
    long plan = plans.open(0, 0);
    budget.members(Map.of("n1", 100 * MIB));
    int staged = 0;
    for (int chunk = 1; ; chunk++, staged += 10_000) {
      Command.StageRecordSets next = Plans.chunk(plan, chunk, staged, staged + 10_000);
      if (!(admit(budget, next, 500_000, false) instanceof HeapBudget.Room.Taken taken)) {
        break;
      }
      plans.apply(next);
      budget.applied(taken);
    }
    assertThat(staged).isBetween(50_000, 200_000);

    Plans same = new Plans();
    long sealed = same.seal(0, staged);
    HeapBudget whole = new HeapBudget(same::state);
    whole.members(Map.of("n1", 100 * MIB));
    assertThat(admit(whole, Plans.zoneFrom(Plans.ZONE, sealed), 100, false))
        .isInstanceOf(HeapBudget.Room.Taken.class);
  }

  @Test
  void simultaneousRequestsShareTheBudget() {
    long plan = sealLargePlan();
    Command file = Plans.zoneFrom(Plans.ZONE, plan);
    budget.members(Map.of("n1", 104 * MIB));

    HeapBudget.Room first = admit(budget, file, 100, false);
    assertThat(first).isInstanceOf(HeapBudget.Room.Taken.class);
    assertThat(admit(budget, file, 100, false)).isInstanceOf(HeapBudget.Room.Lacking.class);

    budget.applied((HeapBudget.Room.Taken) first);
    assertThat(admit(budget, file, 100, false)).isInstanceOf(HeapBudget.Room.Taken.class);
  }

  @Test
  void reservesRoomForARefusalOfEachEndpoint() {
    long plan = sealLargePlan();
    budget.members(Map.of("n1", 104 * MIB));

    assertThat(admit(budget, Plans.zoneFrom(DomainName.of("other."), plan), 100, false))
        .isInstanceOf(HeapBudget.Room.Lacking.class);
  }

  @Test
  void measuresInTheBackgroundBeforeReservationsFillTheHeap() {
    List<String> measuredBy = new ArrayList<>();
    HeapBudget watched =
        new HeapBudget(() -> {
          StackWalker.getInstance()
              .walk(frames ->
                  frames
                      .map(StackFrame::getMethodName)
                      .dropWhile(name -> !name.equals("look"))
                      .skip(1)
                      .findFirst())
              .ifPresent(measuredBy::add);
          return plans.state();
        });
    watched.members(Map.of("n1", 104 * MIB));

    for (int request = 0; request < 100; request++) {
      watched.refresh(true);
      watched.applied(
          (HeapBudget.Room.Taken) admit(watched, new Command.OpenPlan(), 1 << 18, false));
    }

    assertThat(measuredBy).hasSizeBetween(5, 20).containsOnly("refresh");
  }

  @Test
  void aDrainReservesRoomOnlyForZonesThatHaveAPlanner() {
    plans.importInto(Plans.ZONE, sealLargePlan());
    budget.members(Map.of("n1", 90 * MIB));
    Command drain =
        new Command.Drain(
            List.of(Network.of("10.0.0.0/8")), List.of(Scope.STORE), Optional.empty());
    assertThat(((HeapBudget.Room.Taken) admit(budget, drain, 100, true)).bytes()).isLessThan(MIB);
    plans.apply(
        new Command.ReportPlanner(
            "planner-1",
            new PlannerStatus.Summary("", 0, 0),
            false,
            List.of(new Command.ReportedZone(Plans.ZONE, "")),
            List.of(),
            List.of(),
            List.of()));
    assertThat(((HeapBudget.Room.Taken) admit(budget, drain, 100, true)).bytes())
        .isGreaterThan(10 * MIB);
  }

  @Test
  void admitsCleanUpWithoutFreeRoom() {
    sealLargePlan();
    budget.members(Map.of("n1", 67 * MIB));

    assertThat(admit(budget, new Command.OpenPlan(), 100, false))
        .isInstanceOf(HeapBudget.Room.Lacking.class);
    assertThat(admit(budget, new Command.CleanUp(1, Duration.ZERO, Optional.empty()), 100, true))
        .isInstanceOf(HeapBudget.Room.Taken.class);
  }

  @Test
  void warnsOfAHeapThatIsSmallerThanTheOthersOrTooSmallForTheStore() {
    budget.members(Map.of("n1", 512 * MIB, "n2", 256 * MIB, "n3", 500 * MIB));
    assertThat(budget.warning("n1")).isEmpty();
    assertThat(budget.warning("n3")).isEmpty();
    assertThat(budget.warning("n2").orElseThrow()).contains("256 MiB", "512 MiB", "-Xmx");

    sealLargePlan();
    budget.look();
    budget.members(Map.of("n1", 64 * MIB));
    assertThat(budget.warning("n1").orElseThrow()).startsWith("the store needs about");
  }

  @Test
  void membersThatReportNoHeapLimitNothing() {
    budget.members(Map.of());

    assertThat(admit(budget, new Command.OpenPlan(), 100, false))
        .isEqualTo(new HeapBudget.Room.Taken(0, Optional.empty()));
  }
}
