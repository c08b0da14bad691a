package dev.holdfast.spec.trace;

import dev.holdfast.access.Scope;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.Retirement;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.trace.Recorder;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.Version;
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
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;

/// Applies random commands of every kind to the state machine and records them. There are so few
/// names that the commands affect each other.
final class RandomRun {

  private static final List<DomainName> ZONES =
      List.of(DomainName.of("eu.example."), DomainName.of("us.example."));

  private static final List<DomainName> NAMES =
      List.of(
          DomainName.of("eu.example."),
          DomainName.of("api.eu.example."),
          DomainName.of("www.eu.example."),
          DomainName.of("us.example."),
          DomainName.of("api.us.example."),
          DomainName.of("no.zone.example."));

  private static final Soa SOA =
      new Soa(60, DomainName.of("ns.invalid."), DomainName.of("host.invalid."), 1, 1, 1, 1);

  private static final RecordSet NAME_SERVER =
      RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.invalid.").toWire()));

  private static final List<Rdata> BACKENDS =
      List.of(
          Rdata.of(new byte[] {(byte) 192, 0, 2, 10}), Rdata.of(new byte[] {(byte) 192, 0, 2, 11}));
  private static final HealthCheck.Options CHECK =
      new HealthCheck.Options(HealthCheck.Protocol.TCP, 443, "", "");
  private static final PlanOrigin PLANNER =
      new PlanOrigin(PlanOrigin.Source.FILES, "planner", FilesVersion.UNKNOWN, false, true);

  private final Random random;
  private State state =
      State.EMPTY.with(Rules.NEWEST.with(Limit.OPEN_PLANS, 4).with(Limit.SEALED_PLANS, 4));
  private Instant now = Instant.parse("2025-10-19T22:00:00Z");
  private long index;

  RandomRun(long seed) {
    this.random = new Random(seed);
  }

  /// Applies and records this many commands, from the last state on.
  void record(Recorder recorder, int commands) {
    recorder.begin(index, state);
    for (int i = 0; i < commands; i++) {
      now = now.plus(Duration.ofSeconds(random.nextInt(60)));
      record(recorder, next());
    }
  }

  private void record(Recorder recorder, Command command) {
    Request request = Request.of("by chance", command);
    Step step = Protocol.apply(state, request, now);
    recorder.record(++index, request, state, step);
    state = step.state();
  }

  /// Records a drain and the deletion of two names. Cleanup then forgets `www.eu.example.`, and
  /// keeps `api.eu.example.`, because an older plan has that name.
  void recordDrainAndForgetting(Recorder recorder) {
    recorder.begin(index, state);
    List<DomainName> names = NAMES.subList(1, 3);
    RecordSet address = address();
    record(
        recorder,
        new Command.CreateZone(ZONES.getFirst(), SOA, Serial.FIRST, RecordSets.of(NAME_SERVER)));
    record(
        recorder,
        new Command.Drain(
            List.of(Network.of("192.0.2.0/24")), List.of(Scope.STORE), Optional.empty()));
    record(recorder, new Command.Undrain(state.revision()));
    record(recorder, new Command.OpenPlan());
    long plan = state.lastGeneration();
    Command.Desired late = new Command.Desired(names.getFirst(), RecordSets.of(address));
    record(recorder, new Command.StageRecordSets(plan, 0, List.of(late)));
    record(
        recorder,
        new Command.SealPlan(plan, state.plans().find(plan).orElseThrow().digest(), 1, 1));
    record(
        recorder, new Command.GrantOverride(List.of("never-empty"), names, Duration.ofHours(1), 2));
    for (DomainName name : names) {
      record(
          recorder,
          new Command.PutRecordSets(List.of(new Command.Put(name, address)), List.of(), List.of()));
      record(
          recorder,
          new Command.DeleteRecordSets(
              List.of(new Command.Deletion(name, Optional.empty())),
              List.of(),
              List.of(state.lastOverride())));
    }
    record(recorder, new Command.CleanUp(1, Duration.ofHours(1), Optional.of(Duration.ZERO)));
  }

  /// Records puts at two names that a rollback has frozen. A repeat of the undone plan is refused,
  /// and goes live after a give-back. A second section begins with the freeze.
  void recordRollBack(Recorder recorder) {
    recorder.begin(index, state);
    List<DomainName> names = NAMES.subList(1, 3);
    RecordSets wrong = RecordSets.of(RecordSet.of(RecordType.A, 60, BACKENDS.getFirst()));
    Command put =
        new Command.PutRecordSets(
            names.stream().map(name -> new Command.Put(name, address())).toList(),
            List.of(),
            List.of());
    record(
        recorder,
        new Command.CreateZone(ZONES.getFirst(), SOA, Serial.FIRST, RecordSets.of(NAME_SERVER)));
    record(recorder, put);
    long plan = recordManualPlan(recorder, names, wrong);
    record(
        recorder,
        new Command.RollBack(
            new Command.Selection.LiveFrom(plan),
            new Command.Destination.Previous(),
            List.of(),
            true));
    record(recorder, put);
    recorder.begin(index, state);
    record(recorder, put);
    record(recorder, new Command.Unfreeze(new Command.Held.Endpoints(names.subList(0, 1))));
    recordManualPlan(recorder, names, wrong);
    record(recorder, new Command.GiveBack(List.of(), plan));
    recordManualPlan(recorder, names, wrong);
  }

  private long recordManualPlan(Recorder recorder, List<DomainName> names, RecordSets contents) {
    record(recorder, new Command.OpenPlan());
    long plan = state.lastGeneration();
    record(
        recorder,
        new Command.StageRecordSets(
            plan, 0, names.stream().map(it -> new Command.Desired(it, contents)).toList()));
    record(
        recorder,
        new Command.SealPlan(
            plan, state.plans().find(plan).orElseThrow().digest(), names.size(), names.size()));
    record(
        recorder,
        new Command.EnactPlan(plan, new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of()));
    return plan;
  }

  /// Records the retirement of `api.eu.example.`, and a refused deletion beyond the budget.
  void recordRetirement(Recorder recorder) {
    DomainName zone = ZONES.getFirst();
    recorder.begin(index, state);
    record(recorder, new Command.CreateZone(zone, SOA, Serial.FIRST, RecordSets.of(NAME_SERVER)));
    record(
        recorder,
        new Command.PutRecordSets(
            NAMES.subList(1, 3).stream().map(name -> new Command.Put(name, address())).toList(),
            List.of(),
            List.of()));
    record(
        recorder,
        new Command.SetRetirement(
            zone,
            Optional.of(new Retirement.Terms(Duration.ofSeconds(1), 1, Duration.ofHours(1)))));
    record(
        recorder,
        new Command.ReportPlanner(
            "planner",
            new PlannerStatus.Summary("", 0, 0),
            false,
            List.of(new Command.ReportedZone(zone, "")),
            List.of(),
            List.of(),
            List.of()));
    Command report =
        new Command.ReportOrphans("planner", Orphans.Report.of(zone, List.of(NAMES.get(1)), false));
    record(recorder, report);
    now = now.plusSeconds(2);
    record(recorder, report);
    record(
        recorder,
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(NAMES.get(2), Optional.empty())), List.of(), List.of()));
  }

  /// Records each command of sources. The files are named after a part of the zone. Version 3 lacks
  /// `api.eu.example.`, which is retired. Version 2 is refused until an operator accepts it.
  void recordSources(Recorder recorder) {
    DomainName zone = ZONES.getFirst();
    DomainName part = NAMES.get(1);
    List<DomainName> names = List.of(part, DomainName.of("a." + part), DomainName.of("b." + part));
    recorder.begin(index, state);
    record(recorder, new Command.CreateZone(zone, SOA, Serial.FIRST, RecordSets.of(NAME_SERVER)));
    for (String source : List.of("web", "mail")) {
      record(
          recorder, new Command.JoinSource(source, source, new FilesSample("", "", List.of(), 0)));
    }
    recordPlan(recorder, offer("web", 1, List.of()), names);
    recordPlan(recorder, offer("mail", 1, List.of()), names);
    record(
        recorder,
        new Command.SetRetirement(
            zone,
            Optional.of(new Retirement.Terms(Duration.ofSeconds(1), 1, Duration.ofHours(1)))));
    record(
        recorder,
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(part, Optional.empty())), List.of(), List.of()));
    record(recorder, new Command.OfferVersions(offer("web", 3, List.of(part))));
    recordPlan(recorder, offer("web", 2, List.of()), names);
    record(recorder, new Command.Retire("web", part));
    now = now.plusSeconds(2);
    record(recorder, new Command.Retire("web", part));
    Version older = new Version(2, Checkout.of(2), false);
    record(
        recorder, new Command.AcceptVersions("web", List.of(new Command.ZoneVersion(part, older))));
    recordPlan(recorder, offer("web", 2, List.of()), names);
    record(recorder, new Command.ForgetSource("web", Optional.of(part)));
    record(recorder, new Command.ForgetSource("web", Optional.empty()));
    recordPlan(recorder, offer("web", 4, List.of()), names);
  }

  /// Files with a number, which are submitted once.
  private Offer offer(String source, int number, List<DomainName> left) {
    Offer.Move move = new Offer.Move(HeadProgress.Extent.PLANNED, List.of(), left);
    Offer.OfZone zone =
        new Offer.OfZone(
            NAMES.get(1), number, false, Checkout.Ancestry.UNKNOWN, false, Optional.of(move));
    return new Offer(source, "", state.revision(), Checkout.of(number), List.of(), List.of(zone));
  }

  private void recordPlan(Recorder recorder, Offer offer, List<DomainName> names) {
    SourceFiles files = new SourceFiles(offer.source(), offer.checkout(), false);
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.OTHER, "", FilesVersion.UNKNOWN, false, true, Optional.of(files));
    record(recorder, new Command.OpenPlan(Optional.of(origin)));
    long plan = state.lastGeneration();
    record(
        recorder,
        new Command.StageRecordSets(
            plan,
            0,
            names.stream().map(it -> new Command.Desired(it, RecordSets.of(address()))).toList()));
    record(
        recorder,
        new Command.SealPlan(
            plan,
            state.plans().find(plan).orElseThrow().digest(),
            names.size(),
            names.size(),
            Optional.of(offer)));
    record(
        recorder,
        new Command.EnactPlan(plan, new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of()));
  }

  /// Records commands at names with pools and aliases, among those of [#record].
  void recordWithDefinitions(Recorder recorder, int commands) {
    recorder.begin(index, state);
    ZONES.forEach(zone ->
        record(
            recorder, new Command.CreateZone(zone, SOA, Serial.FIRST, RecordSets.of(NAME_SERVER))));
    for (int i = 0; i < commands; i++) {
      switch (random.nextInt(10)) {
        case 0, 1 -> recordPlanOfDefinitions(recorder);
        case 2, 3 -> recordFailOver(recorder);
        case 4 -> record(recorder, new Command.GiveBack(NAMES));
        case 5 -> record(recorder, rollBack());
        case 6 ->
            record(
                recorder,
                new Command.PutRecordSets(
                    List.of(new Command.Put(name(), address())), List.of(), List.of()));
        default -> record(recorder, next());
      }
    }
  }

  /// A failover comes between the plan and its enactment, which then needs a fresh generation.
  private void recordPlanOfDefinitions(Recorder recorder) {
    record(recorder, new Command.OpenPlan(Optional.of(PLANNER)));
    long plan = state.lastGeneration();
    Pool pool =
        new Pool(
            "main", BACKENDS.stream().map(it -> new Pool.Member(it, 1, Pool.Status.OBEY)).toList());
    PooledSet pooled =
        new PooledSet(address(), List.of(pool), FailurePolicy.STANDARD, List.of(), CHECK);
    Alias alias = new Alias(RecordType.A, 60 + random.nextInt(2), NAMES.get(1));
    List<Command.Desired> endpoints =
        List.of(
            new Command.Desired(
                NAMES.get(1),
                RecordSets.of(pooled.whole()),
                Intent.of(new Definition(List.of(pooled), List.of()))),
            new Command.Desired(NAMES.get(2), RecordSets.of(address())),
            new Command.Desired(
                NAMES.get(4),
                RecordSets.NONE,
                Intent.of(new Definition(List.of(), List.of(alias)))));
    record(recorder, new Command.StageRecordSets(plan, 0, endpoints));
    state
        .plans()
        .find(plan)
        .ifPresent(open -> record(recorder, new Command.SealPlan(plan, open.digest(), 3, 2)));
    recordFailOver(recorder);
    record(
        recorder,
        new Command.EnactPlan(plan, new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of()));
  }

  /// Records a name that fails closed twice under a lasting permission. A second section, which
  /// begins with that permission, has a plan of static records.
  void recordFailingClosed(Recorder recorder) {
    recorder.begin(index, state);
    DomainName zone = ZONES.getFirst();
    Rdata backend = BACKENDS.getFirst();
    PooledSet pooled =
        new PooledSet(
            address(),
            List.of(new Pool("main", List.of(new Pool.Member(backend, 1, Pool.Status.OBEY)))),
            new FailurePolicy(50, FailurePolicy.Action.FAIL_CLOSED),
            List.of(),
            CHECK);
    record(recorder, new Command.CreateZone(zone, SOA, Serial.FIRST, RecordSets.of(NAME_SERVER)));
    record(
        recorder,
        new Command.GrantOverride(
            List.of(Guards.FAIL_CLOSED), List.of(zone), Limits.WITHOUT_END, 1));
    recordResult(recorder, backend, "");
    recordEnacted(
        recorder,
        new Command.Desired(
            NAMES.get(1),
            RecordSets.of(pooled.whole()),
            Intent.of(new Definition(List.of(pooled), List.of()))));
    for (String problem : List.of("timeout", "", "timeout", "")) {
      recordResult(recorder, backend, problem);
      record(recorder, new Command.Refresh(NAMES));
    }
    record(recorder, new Command.Refresh(List.of(), List.of("an unused check")));

    recorder.begin(index, state);
    recordEnacted(recorder, new Command.Desired(NAMES.get(2), RecordSets.of(address())));
  }

  private void recordResult(Recorder recorder, Rdata backend, String problem) {
    Backend result = new Backend(CHECK.at(backend).key(), problem, List.of());
    record(recorder, new Command.ReportBackends("planner", List.of(result)));
  }

  private void recordEnacted(Recorder recorder, Command.Desired endpoint) {
    record(recorder, new Command.OpenPlan(Optional.of(PLANNER)));
    long plan = state.lastGeneration();
    record(recorder, new Command.StageRecordSets(plan, 0, List.of(endpoint)));
    record(
        recorder,
        new Command.SealPlan(plan, state.plans().find(plan).orElseThrow().digest(), 1, 1));
    record(
        recorder,
        new Command.EnactPlan(plan, new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of()));
  }

  private void recordFailOver(Recorder recorder) {
    List<Backend> backends =
        BACKENDS.stream()
            .map(it ->
                new Backend(CHECK.at(it).key(), random.nextBoolean() ? "" : "timeout", List.of()))
            .toList();
    record(recorder, new Command.ReportBackends("planner", backends, false, false, List.of()));
    record(recorder, new Command.Refresh(NAMES));
  }

  private Command next() {
    return switch (random.nextInt(23)) {
      case 0, 1 -> new Command.OpenPlan();
      case 2, 3, 4, 5 -> stage();
      case 6, 7 -> seal();
      case 8, 9, 10, 11 -> enact();
      case 12, 13 -> rollBack();
      case 14 ->
          new Command.PutRecordSets(
              List.of(new Command.Put(name(), address())), List.of(), overrides());
      case 15 ->
          new Command.DeleteRecordSets(
              List.of(new Command.Deletion(name(), Optional.empty())), List.of(), overrides());
      case 16 ->
          new Command.CleanUp(1 + random.nextInt(3), Duration.ofMinutes(20), Optional.empty());
      case 17 -> override();
      case 18, 19 -> operate();
      case 20 -> new Command.AbandonPlan(generation());
      default -> zone();
    };
  }

  private Command enact() {
    boolean all = random.nextBoolean();
    return new Command.EnactPlan(
        generation(),
        all ? new Command.Scope.All() : new Command.Scope.Named(List.of(name(), name())),
        random.nextBoolean() ? Command.Mode.ATOMIC : Command.Mode.INDEPENDENT,
        overrides(),
        Optional.empty(),
        all && random.nextBoolean());
  }

  private Command rollBack() {
    return new Command.RollBack(
        random.nextBoolean()
            ? new Command.Selection.LiveFrom(generation())
            : new Command.Selection.Endpoints(List.of(name())),
        random.nextBoolean()
            ? new Command.Destination.Previous()
            : new Command.Destination.Generation(generation()),
        overrides(),
        random.nextInt(3) == 0);
  }

  private Command override() {
    return random.nextInt(4) == 0
        ? new Command.RevokeOverride(1 + random.nextInt(5))
        : new Command.GrantOverride(
            List.of("never-empty", "min-addresses", "zone-not-empty"),
            List.of(name(), name(), name()),
            Duration.ofMinutes(10),
            1 + random.nextInt(2),
            random.nextBoolean());
  }

  private Command operate() {
    DomainName zone = ZONES.get(random.nextInt(ZONES.size()));
    return switch (random.nextInt(9)) {
      case 0 -> new Command.Freeze(held());
      case 1, 2, 3 -> new Command.Unfreeze(held());
      case 4 ->
          new Command.SetGuards(
              zone,
              random.nextBoolean() ? Optional.of(name()) : Optional.empty(),
              settings(random.nextInt(3)));
      case 5 -> new Command.SetHistoryLimit(zone, random.nextInt(4));
      case 6 -> new Command.ClaimEnactment("bind", generation(), Duration.ofMinutes(3));
      case 7 -> new Command.ReportEnactment("bind", generation(), List.of(name(), name()));
      default -> new Command.ForgetTarget("bind");
    };
  }

  static GuardSettings settings(int least) {
    GuardSettings none = GuardSettings.NONE;
    return new GuardSettings(
        least == 0 ? OptionalInt.empty() : OptionalInt.of(least),
        none.maxRemovalPercent(),
        none.velocity(),
        none.maxEndpointsChangedPercent(),
        none.ttlRange(),
        none.bothFamilies(),
        none.allowedNetworks());
  }

  private Command.Held held() {
    return switch (random.nextInt(6)) {
      case 0 -> new Command.Held.WholeStore();
      case 1 -> new Command.Held.WholeZone(ZONES.get(random.nextInt(ZONES.size())));
      default -> new Command.Held.Endpoints(List.of(name()));
    };
  }

  private Command zone() {
    DomainName zone = ZONES.get(random.nextInt(ZONES.size()));
    return switch (random.nextInt(5)) {
      case 0 -> new Command.DeleteZone(zone, overrides());
      case 1 ->
          new Command.ImportZone(
              zone, SOA, Serial.of(1 + random.nextInt(9)), generation(), overrides());
      default -> new Command.CreateZone(zone, SOA, Serial.FIRST, RecordSets.of(NAME_SERVER));
    };
  }

  private Command stage() {
    List<Plan.Open> open = state.plans().open();
    if (open.isEmpty()) {
      return new Command.StageRecordSets(generation(), 0, List.of());
    }
    Plan.Open plan = open.get(random.nextInt(open.size()));
    List<Command.Desired> endpoints = new ArrayList<>();
    for (DomainName name : NAMES) {
      if (random.nextInt(3) == 0) {
        endpoints.add(new Command.Desired(name, contents(name)));
      }
    }
    return new Command.StageRecordSets(
        plan.generation(), Math.max(0, plan.chunks() - random.nextInt(2)), endpoints);
  }

  private Command seal() {
    long generation = generation();
    return state
        .plans()
        .find(generation)
        .<Command>map(plan ->
            new Command.SealPlan(
                generation,
                plan.digest(),
                plan instanceof Plan.Open open ? open.contents().endpoints().size() : 0,
                plan instanceof Plan.Open open ? open.contents().recordSets() : 0))
        .orElseGet(Command.OpenPlan::new);
  }

  private RecordSets contents(DomainName name) {
    if (random.nextInt(8) == 0) {
      return RecordSets.NONE;
    }
    return ZONES.contains(name) ? RecordSets.of(NAME_SERVER, address()) : RecordSets.of(address());
  }

  private RecordSet address() {
    byte[] address = {(byte) 192, 0, 2, (byte) random.nextInt(4)};
    return RecordSet.of(RecordType.A, 60, Rdata.of(address));
  }

  private List<Long> overrides() {
    return state.overrides().isEmpty() || random.nextInt(3) > 0
        ? List.of()
        : List.of(state.overrides().lastKey());
  }

  private DomainName name() {
    return NAMES.get(random.nextInt(NAMES.size()));
  }

  /// Mostly recent generations, sometimes old ones, sometimes one that does not exist.
  private long generation() {
    return Math.max(1, state.lastGeneration() + 1 - random.nextInt(random.nextInt(4) + 4));
  }
}
