package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.dns.transfer.ZoneHistory;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.codec.StateSum;
import dev.holdfast.replica.heap.StateHeap;
import dev.holdfast.server.watch.RecentChanges;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zones;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A small change costs what it changes, however many endpoints its zone and the plans have.
///
/// The octets that a thread allocates stand for its work, because a visit to an endpoint takes
/// some. They depend neither on the machine nor on its load.
class SmallChangeTest {

  private static final int FEW = 1_000;
  private static final int MANY = 40_000;
  private static final DomainName ZONE = DomainName.of("big.example.");
  private static final Soa SOA = new Soa(60, ZONE, ZONE, 1, 1, 1, 1);
  private static final RecordSet SERVER =
      RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.invalid.").toWire()));
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /// The guards that look at more than the new contents.
  private static final GuardSettings GUARDS =
      new GuardSettings(
          OptionalInt.of(1),
          OptionalInt.of(90),
          Optional.of(new VelocityLimit(90, Duration.ofHours(1))),
          OptionalInt.of(10),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private final Map<String, Long> octets = new TreeMap<>();
  private State state = State.begunIn(Formats.NEWEST);
  private Step last;

  @Test
  void aSmallChangeTakesNoMoreInALargeZone() {
    Map<String, Long> few = costs(FEW);
    Map<String, Long> many = costs(MANY);

    assertThat(many)
        .allSatisfy((step, taken) -> assertThat(taken - few.get(step)).as(step).isLessThan(MANY));
  }

  /// The least octets that each step of a change took, in a zone of so many endpoints.
  private Map<String, Long> costs(int endpoints) {
    octets.clear();
    state = State.begunIn(Formats.NEWEST);
    apply(new Command.CreateZone(ZONE, SOA, Serial.FIRST, RecordSets.of(SERVER)));
    long first = seal(endpoints, 1);
    enact(first, new Command.Scope.All());
    apply(new Command.SetGuards(ZONE, Optional.empty(), GUARDS));
    SortedTable<DomainName, RecordSets> planned = contents(first);
    Grant grant = new Grant(new Principal("ada"), Role.READER, new Scope.OneZone(ZONE));
    apply(new Command.GrantRole(grant));
    // A deployment that enactors have not begun yet.
    seal(endpoints, 99);
    StateHeap heap = new StateHeap();
    ZoneHistory transfers = new ZoneHistory(MANY, _ -> true);
    RecentChanges watches = new RecentChanges(MANY, MANY);
    for (int address = 2; address < 6; address++) {
      int next = address;
      heap.moveTo(state);
      transfers.add(ZonesDelta.between(Zones.NONE, state.zones()));
      State before = state;
      measure("record set", () -> put(next));
      assertThat(changed(before)).isEqualTo(1);
      measure("checksum", () -> StateSum.difference(before, state));
      measure("estimate of the heap", () -> heap.moveTo(state));
      measure("transfers", () -> transfers.add(StateDelta.between(before, state).zones()));
      measure("watches", () -> watches.add(new Replica.Step(before, state, last.events())));
      measure("plan", () -> enact(seal(1, next + 10), new Command.Scope.All()));
      measure("cleanup", () -> apply(new Command.CleanUp(1, Duration.ofDays(1), Optional.empty())));
      measure(
          "role",
          () ->
              assertThat(
                      state
                          .access()
                          .firstWithout(grant.principal(), Role.READER, planned, state.zones()))
                  .isEmpty());
    }
    return new TreeMap<>(octets);
  }

  private void measure(String step, Runnable work) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    work.run();
    octets.merge(step, THREADS.getCurrentThreadAllocatedBytes() - before, Math::min);
  }

  private Outcome apply(Command command) {
    last = Protocol.apply(state, Request.of("root", command), Instant.EPOCH);
    state = last.state();
    assertThat(last.reply().outcome()).isNotInstanceOf(Outcome.Refused.class);
    return last.reply().outcome();
  }

  private void put(int address) {
    Command.Put put = new Command.Put(name(0), addresses(address));
    apply(new Command.PutRecordSets(List.of(put), List.of(), List.of()));
  }

  /// Seals a plan of the first `count` names.
  private long seal(int count, int address) {
    long plan = ((Outcome.PlanOpened) apply(new Command.OpenPlan())).generation();
    RecordSets contents = RecordSets.of(addresses(address));
    List<Command.Desired> endpoints =
        IntStream.range(0, count).mapToObj(i -> new Command.Desired(name(i), contents)).toList();
    apply(new Command.StageRecordSets(plan, 0, endpoints));
    apply(
        new Command.SealPlan(plan, state.plans().find(plan).orElseThrow().digest(), count, count));
    return plan;
  }

  private void enact(long plan, Command.Scope scope) {
    apply(new Command.EnactPlan(plan, scope, Command.Mode.INDEPENDENT, List.of()));
  }

  private SortedTable<DomainName, RecordSets> contents(long plan) {
    return ((Plan.Sealed) state.plans().find(plan).orElseThrow()).contents().endpoints();
  }

  /// How many endpoints differ from those in `before`.
  private int changed(State before) {
    int[] count = {0};
    endpoints(before).differences(endpoints(state), (_, _, _) -> count[0]++);
    return count[0];
  }

  private static SortedTable<DomainName, Endpoint> endpoints(State state) {
    return state.zones().find(ZONE).orElseThrow().endpoints();
  }

  private static DomainName name(int number) {
    return DomainName.of("h%d.%s".formatted(number, ZONE));
  }

  private static RecordSet addresses(int last) {
    byte[] one = {(byte) 192, 0, 2, (byte) last};
    byte[] other = {(byte) 198, 51, 100, 1};
    return RecordSet.of(RecordType.A, 60, Rdata.of(one), Rdata.of(other));
  }
}
