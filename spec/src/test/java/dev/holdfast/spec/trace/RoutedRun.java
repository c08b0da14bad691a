package dev.holdfast.spec.trace;

import dev.holdfast.access.Scope;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.Restoration;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.trace.Recorder;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Records what can change the answer of names with pools. Each failure policy has a name with the
/// weighted backends 1, 2 and 3, the backup 4 and the default answer 5. An ALIAS follows the first.
final class RoutedRun {

  private static final DomainName ZONE = DomainName.of("eu.example.");
  private static final DomainName ALIAS = DomainName.of("alias.eu.example.");
  private static final HealthCheck.Options CHECK =
      new HealthCheck.Options(HealthCheck.Protocol.TCP, 443, "", "");
  private static final List<FailurePolicy.Action> POLICIES = List.of(FailurePolicy.Action.values());

  private final Recorder recorder;
  private State state = State.EMPTY;
  private Instant now = Instant.parse("2025-10-19T22:00:00Z");
  private long index;

  private RoutedRun(Recorder recorder) {
    this.recorder = recorder;
  }

  static void record(Recorder recorder) {
    recorder.begin(0, State.EMPTY);
    new RoutedRun(recorder).run();
  }

  private void run() {
    DomainName server = DomainName.of("ns.invalid.");
    apply(
        new Command.CreateZone(
            ZONE,
            new Soa(60, server, server, 1, 1, 1, 1),
            Serial.FIRST,
            RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(server.toWire())))));
    fail();
    enact(60);
    fail(3);
    fail(1, 3);
    fail(1, 3, 4);
    fail(1, 2, 3, 4);
    apply(
        new Command.GrantOverride(
            List.of(Guards.FAIL_CLOSED), List.of(ZONE), Limits.WITHOUT_END, 1));
    fail(1, 2, 3, 4);
    fail();

    apply(
        new Command.Drain(
            List.of(Network.of("192.0.2.2/32")),
            List.of(Scope.STORE),
            Optional.of(Duration.ofSeconds(10))));
    fail();
    now = now.plusSeconds(20);
    fail();

    Command.Held zone = new Command.Held.WholeZone(ZONE);
    apply(new Command.Freeze(zone));
    fail(3);
    apply(new Command.Unfreeze(zone));
    apply(new Command.SetGuards(ZONE, Optional.empty(), RandomRun.settings(2)));
    fail(1, 3);

    state = Restoration.of(state, Restoration.MAX_LEAP, "root", "a backup");
    recorder.begin(index, state);
    fail();
    long plan = enact(90);
    fail(2);
    apply(
        new Command.RollBack(
            new Command.Selection.LiveFrom(plan),
            new Command.Destination.Previous(),
            List.of(),
            false));
    RecordSet fixed = RecordSet.of(RecordType.A, 60, address(8), address(9));
    Command.Branch put =
        new Command.Branch(List.of(new Command.Put(name(POLICIES.getFirst()), fixed)), List.of());
    apply(new Command.Transact(List.of(), put, put, List.of()));
  }

  private long enact(int minHealthy) {
    List<Command.Desired> names = new ArrayList<>();
    for (FailurePolicy.Action policy : POLICIES) {
      PooledSet set =
          new PooledSet(
              RecordSet.of(RecordType.A, 60, address(5)),
              List.of(
                  new Pool("main", List.of(member(1, 50), member(2, 30), member(3, 20))),
                  new Pool("backup", List.of(member(4, 1)))),
              new FailurePolicy(minHealthy, policy),
              List.of(),
              CHECK);
      Intent intent = Intent.of(new Definition(List.of(set), List.of()));
      names.add(new Command.Desired(name(policy), RecordSets.of(set.whole()), intent));
    }
    Alias alias = new Alias(RecordType.A, 60, name(POLICIES.getFirst()));
    names.add(
        new Command.Desired(
            ALIAS, RecordSets.NONE, Intent.of(new Definition(List.of(), List.of(alias)))));
    PlanOrigin origin =
        new PlanOrigin(PlanOrigin.Source.FILES, "planner", FilesVersion.UNKNOWN, false, true);
    apply(new Command.OpenPlan(Optional.of(origin.atomicIf(true))));
    long plan = state.lastGeneration();
    apply(new Command.StageRecordSets(plan, 0, names));
    Digest digest = state.plans().find(plan).orElseThrow().digest();
    apply(new Command.SealPlan(plan, digest, names.size(), POLICIES.size()));
    apply(new Command.EnactPlan(plan, new Command.Scope.All(), Command.Mode.ATOMIC, List.of()));
    return plan;
  }

  /// Reports these backends as down and the others as up, and refreshes all names.
  private void fail(Integer... down) {
    List<Backend> backends =
        IntStream.rangeClosed(1, 4)
            .mapToObj(it ->
                new Backend(
                    CHECK.at(address(it)).key(),
                    List.of(down).contains(it) ? "timeout" : "",
                    List.of()))
            .toList();
    apply(new Command.ReportBackends("planner", backends));
    apply(
        new Command.Refresh(
            Stream.concat(POLICIES.stream().map(RoutedRun::name), Stream.of(ALIAS)).toList()));
  }

  private static DomainName name(FailurePolicy.Action policy) {
    return DomainName.of(policy.name().toLowerCase(Locale.ROOT).replace('_', '-') + "." + ZONE);
  }

  private static Pool.Member member(int backend, int weight) {
    return new Pool.Member(address(backend), weight, Pool.Status.OBEY);
  }

  private static Rdata address(int last) {
    return Rdata.of(new byte[] {(byte) 192, 0, 2, (byte) last});
  }

  private void apply(Command command) {
    Request request = Request.of("planner", command);
    Step step = Protocol.apply(state, request, now);
    recorder.record(++index, request, state, step);
    state = step.state();
  }
}
