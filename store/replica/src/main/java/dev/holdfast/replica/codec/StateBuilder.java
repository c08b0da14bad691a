package dev.holdfast.replica.codec;

import dev.holdfast.access.Access;
import dev.holdfast.backend.BackendReports;
import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.ReporterSession;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.collection.RecentValues;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drain.Drains;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.drift.Planners;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.outside.Report;
import dev.holdfast.outside.Targets;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.Counters;
import dev.holdfast.protocol.state.ForgottenRequestIds;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.replica.codec.FieldCodecs.Fixed64;
import dev.holdfast.replica.heap.LoadingHeap;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.DeletedZones;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/// Builds a state from its records. Sorted entries are collected first and turned into tables at
/// the end, which costs a fraction of adding them one by one.
final class StateBuilder {

  private record ZoneInProgress(Zone zone, ByOwner<Endpoint> endpoints) {}

  private record PlanInProgress(
      StateRecord.PlanHead plan,
      ByOwner<RecordSets> endpoints,
      ByOwner<Pools> pools,
      ByOwner<Intent> intents) {}

  /// Values by name, in the order of the stream, which is the order of names.
  private record ByOwner<V>(List<DomainName> owners, List<V> values) {

    ByOwner() {
      this(new ArrayList<>(), new ArrayList<>());
    }

    void add(DomainName owner, V value) {
      owners.add(owner);
      values.add(value);
    }

    SortedTable<DomainName, V> table() {
      return SortedTable.ofSorted(owners, values);
    }
  }

  private record ReportInProgress(
      StateRecord.Backends head, SortedMap<String, CheckResult> results) {}

  private record PlannerInProgress(
      StateRecord.Planner head,
      ByOwner<PlannerStatus.ZoneFiles> zones,
      ByOwner<PlannerStatus.Drifting> names) {}

  private record RollOutInProgress(RollOut.Progress progress, ByOwner<RollOut.Copy> copies) {}

  private record HeadInProgress(
      StateRecord.SourceHead head,
      ByOwner<Long> names,
      ByOwner<SourceZone.Mark> marks,
      ByOwner<Long> rolledBack) {}

  private final LoadingHeap heap = new LoadingHeap();
  private Optional<StateRecord.Totals> totals = Optional.empty();
  private final SortedMap<DomainName, ZoneInProgress> zones = new TreeMap<>();
  private final SortedMap<DomainName, Long> deletedZones = new TreeMap<>();
  private final SortedMap<DomainName, Serial> lastSerials = new TreeMap<>();
  private final SortedMap<Long, PlanInProgress> plans = new TreeMap<>();
  private final SortedMap<String, PlannerInProgress> planners = new TreeMap<>();
  private Targets targets = Targets.NONE;
  private final SortedMap<String, ReportInProgress> reports = new TreeMap<>();
  private final SortedMap<String, ReporterSession> voters = new TreeMap<>();
  private final SortedMap<String, List<Ballot>> ballots = new TreeMap<>();
  private final ValueInterner interner = new ValueInterner();
  private Freezes freezes = Freezes.NONE;
  private final SortedMap<DomainName, List<Rejection>> rejections = new TreeMap<>();
  private Drains drains = Drains.NONE;
  private Sources sources = Sources.NONE;
  private final List<HeadInProgress> heads = new ArrayList<>();
  private final Map<Long, Long> sharedRevisions = new HashMap<>();
  private final SortedMap<DomainName, RollOutInProgress> rollOuts = new TreeMap<>();
  private final List<StateRecord.Effect> effects = new ArrayList<>();
  private TreePMap<Long, GuardOverride> overrides = TreePMap.empty();
  private Access access = Access.NONE;
  private final List<RequestTable.Entry> requests = new ArrayList<>();
  private ForgottenRequestIds spentIds = ForgottenRequestIds.NONE;
  private final SortedMap<Long, AuditEntry> audit = new TreeMap<>();

  /// The heap that the records read so far take.
  LoadingHeap heap() {
    return heap;
  }

  void take(StateRecord record) {
    switch (record) {
      case StateRecord.Totals it -> totals = Optional.of(it);
      case StateRecord.ZoneHead it ->
          zones.put(it.name(), new ZoneInProgress(it.zone(), new ByOwner<>()));
      case StateRecord.Floor(var apex, long floor, var serial) -> {
        deletedZones.put(apex, floor);
        serial.ifPresent(last -> lastSerials.put(apex, new Serial(last.value())));
      }
      case StateRecord.GuardsAt it -> guardsAt(it);
      case StateRecord.PlanHead it ->
          plans.put(
              it.generation(),
              new PlanInProgress(it, new ByOwner<>(), new ByOwner<>(), new ByOwner<>()));
      case StateRecord.Override(var it) -> overrides = overrides.plus(it.id(), it);
      case StateRecord.Freeze it -> freezes = with(it);
      case StateRecord.Drained(var drain) -> drains = drains.with(drain);
      case StateRecord.KnownSource(var source) -> sources = sources.with(source);
      case StateRecord.SourceMember(var planner, var member) ->
          sources = sources.withMembers(sources.members().plus(planner, member));
      case StateRecord.SourceHead it ->
          heads.add(new HeadInProgress(it, new ByOwner<>(), new ByOwner<>(), new ByOwner<>()));
      case StateRecord.SourceName it ->
          head(it.source(), it.zone())
              .names()
              .add(
                  shared(it.zone(), it.owner()),
                  sharedRevisions.computeIfAbsent(it.revision(), same -> same));
      case StateRecord.MarkedName it ->
          head(it.source(), it.zone()).marks().add(it.owner(), it.mark());
      case StateRecord.RolledBackName it ->
          head(it.source(), it.zone()).rolledBack().add(it.owner(), it.revision());
      case StateRecord.KnownReporter it -> voters.put(it.planner(), it.voter());
      case StateRecord.Ballots it -> {
        heap.ballots(it.check(), it.ballots());
        ballots.put(it.check(), interner.ballots(it.ballots()));
      }
      case StateRecord.Rejected it -> rejections.put(it.owner(), it.values());
      case StateRecord.Effect it -> effects.add(it);
      case StateRecord.RollOutHead it -> rollOut(it);
      case StateRecord.RollOutCopy it -> copy(it);
      case StateRecord.Target it -> targets = targets.with(it.target());
      case StateRecord.Report it -> targets = targets.with(with(it));
      case StateRecord.Backends it -> {
        reports.put(it.planner(), new ReportInProgress(it, new TreeMap<>()));
        it.results().forEach(result -> result(it.planner(), result));
      }
      case StateRecord.BackendResult it -> result(it.planner(), it.result());
      case StateRecord.Planner it ->
          planners.put(it.planner(), new PlannerInProgress(it, new ByOwner<>(), new ByOwner<>()));
      case StateRecord.PlannerZone it -> planner(it.planner()).zones().add(it.zone(), it.files());
      case StateRecord.PlannerDrift it ->
          planner(it.planner()).names().add(it.owner(), it.drifting());
      case StateRecord.Granted(var grant, var by) -> access = access.with(grant, by);
      case StateRecord.Credential(var token) -> access = access.with(token);
      case StateRecord.Request(var entry) -> requests.add(entry);
      case StateRecord.SpentIds(var hashes, long next) ->
          spentIds = ForgottenRequestIds.of(hashes.stream().map(Fixed64::value).toList(), next);
      case StateRecord.Audit(var entry) -> audit.put(entry.sequence(), entry);
      case StateRecord.Owner _, StateRecord.End _ ->
          throw new CodecException("a state holds a record where none of its kind can be");
    }
  }

  private HeadInProgress head(String source, DomainName zone) {
    if (heads.isEmpty()
        || !heads.getLast().head().source().equals(source)
        || !heads.getLast().head().zone().equals(zone)) {
      throw new CodecException(
          "a name of source %s does not follow its head in zone %s".formatted(source, zone));
    }
    return heads.getLast();
  }

  /// The zone's own object for a name, so that the name is in memory only once.
  private DomainName shared(DomainName zone, DomainName owner) {
    if (!zones.containsKey(zone)) {
      // Plan files may be named after a part of a zone.
      return zone.parent().map(above -> shared(above, owner)).orElse(owner);
    }
    List<DomainName> owners = zones.get(zone).endpoints().owners();
    int place = Collections.binarySearch(owners, owner);
    return place < 0 ? owner : owners.get(place);
  }

  private Sources sources() {
    Sources built = sources;
    for (HeadInProgress in : heads) {
      StateRecord.SourceHead it = in.head();
      if (!sources.byName().containsKey(it.source())) {
        throw new CodecException(
            "a head is of source %s, which is not there".formatted(it.source()));
      }
      built =
          built.with(
              new SourceZone(
                  it.source(),
                  it.zone(),
                  it.head(),
                  it.changedAt(),
                  in.names().table(),
                  in.marks().table(),
                  in.rolledBack().table()));
    }
    return built;
  }

  private void rollOut(StateRecord.RollOutHead head) {
    ZoneInProgress in = zones.get(head.zone());
    if (in == null || !in.zone().isStaged()) {
      throw new CodecException(
          "a rollout is of zone %s, which has no policy for it".formatted(head.zone()));
    }
    rollOuts.put(head.zone(), new RollOutInProgress(head.progress(), new ByOwner<>()));
  }

  private void copy(StateRecord.RollOutCopy copy) {
    RollOutInProgress in = rollOuts.get(copy.zone());
    if (in == null || !copy.owner().isWithin(copy.zone())) {
      throw new CodecException(
          "the copy of %s is of no rollout of zone %s".formatted(copy.owner(), copy.zone()));
    }
    in.copies()
        .add(
            copy.owner(),
            new RollOut.Copy(
                copy.contents(),
                copy.pools().orElse(Pools.NONE),
                copy.definition().orElse(Definition.NONE).shared()));
  }

  private Optional<RollOut> rollOutOf(DomainName zone) {
    return Optional.ofNullable(rollOuts.get(zone))
        .map(in -> new RollOut(in.progress(), in.copies().table()));
  }

  private void result(String planner, StateRecord.Result result) {
    ReportInProgress in = reports.get(planner);
    if (in == null) {
      throw new CodecException("a backend is of planner %s, which is not there".formatted(planner));
    }
    CheckResult value = result.value();
    heap.result(result.check(), value);
    in.results().put(result.check(), value);
  }

  private BackendReports backends() {
    BackendReports built = BackendReports.NONE;
    for (ReportInProgress in : reports.values()) {
      StateRecord.Backends head = in.head();
      built =
          built.with(
              head.planner(),
              new PlannerReport(
                  head.at(), SortedTable.copyOf(in.results()), head.results().isEmpty()));
    }
    return built;
  }

  private PlannerInProgress planner(String key) {
    PlannerInProgress in = planners.get(key);
    if (in == null) {
      throw new CodecException("a report is of planner %s, which is not there".formatted(key));
    }
    return in;
  }

  private void guardsAt(StateRecord.GuardsAt stored) {
    ZoneInProgress in = zones.get(stored.zone());
    if (in == null) {
      throw new CodecException(
          "guards stand in zone %s, which is not there".formatted(stored.zone()));
    }
    ZoneSettings settings = in.zone().settings().withGuardsAt(stored.owner(), stored.settings());
    zones.put(stored.zone(), new ZoneInProgress(in.zone().with(settings), in.endpoints()));
  }

  private Freezes with(StateRecord.Freeze stored) {
    if (stored.zone().isPresent()) {
      return freezes.withZone(stored.zone().get(), new ZoneFreeze(stored.by(), stored.purpose()));
    }
    return stored.endpoint().isPresent()
        ? freezes.withEndpoint(stored.endpoint().get(), stored.by())
        : freezes.withStore(Optional.of(stored.by()));
  }

  private ExternalProvider with(StateRecord.Report stored) {
    ExternalProvider target =
        targets
            .find(stored.target())
            .orElseThrow(() ->
                new CodecException(
                    "a report is of target %s, which is not there".formatted(stored.target())));
    if (stored.generation() <= target.generationAt(stored.owner())) {
      throw new CodecException("a target holds an endpoint twice");
    }
    return target.with(stored.owner(), new Report(stored.generation(), stored.by()));
  }

  void endpoint(DomainName zone, DomainName owner, Endpoint endpoint) {
    ZoneInProgress in = zones.get(zone);
    if (in == null || !owner.isWithin(zone)) {
      throw new CodecException(
          "%s stands in zone %s, which does not hold it".formatted(owner, zone));
    }
    heap.endpoint(endpoint);
    in.endpoints().add(owner, endpoint);
  }

  void wanted(long generation, DomainName owner, RecordSets contents, Pools pools, Intent intent) {
    PlanInProgress in = plans.get(generation);
    if (in == null || in.plan().stage() instanceof StateRecord.Stage.Cleaned) {
      throw new CodecException(
          "%s stands in plan %d, which holds nothing".formatted(owner, generation));
    }
    heap.planned();
    in.endpoints().add(owner, contents);
    if (!intent.equals(Intent.NONE)) {
      in.intents().add(owner, intent);
    }
    if (!pools.isEmpty()) {
      in.pools().add(owner, pools);
    }
  }

  State state() {
    StateRecord.Totals stored =
        totals.orElseThrow(() -> new CodecException("a state has no totals"));
    return new State(
        Rules.NEWEST,
        new Counters(
            stored.revision(),
            stored.clock(),
            stored.lastGeneration(),
            stored.floor(),
            stored.lastOverride(),
            stored.lastBackup(),
            stored.keepsParentRecordsHidden()),
        zones(),
        plans(),
        targets,
        backends(),
        freezes,
        overrides,
        access.enabled(stored.accessEnabled()),
        RequestTable.of(requests, stored.nextSequence(), spentIds),
        new AuditLog(RecentValues.copyOf(audit), stored.lastAudit()),
        planners(),
        drains,
        sources(),
        new Verdicts(SortedTable.copyOf(ballots), SortedTable.copyOf(voters)),
        new Rejections(SortedTable.copyOf(rejections)));
  }

  private Planners planners() {
    SortedMap<String, PlannerStatus> built = new TreeMap<>();
    planners.forEach((key, in) ->
        built.put(
            key,
            new PlannerStatus(
                in.head().reportedAt(),
                in.head().summary(),
                in.zones().table(),
                in.names().table())));
    return new Planners(TreePMap.fromSortedMap(built));
  }

  private Zones zones() {
    SortedMap<DomainName, Zone> built = new TreeMap<>();
    zones.forEach((name, in) -> {
      Zone zone = in.zone();
      built.put(
          name,
          Zone.of(
                  name,
                  zone.soa(),
                  zone.serial(),
                  zone.floor(),
                  zone.floorsBelow(),
                  zone.settings(),
                  in.endpoints().table())
              .with(zone.spent())
              .with(zone.sweep())
              .with(rollOutOf(name)));
    });
    return Zones.of(SortedTable.copyOf(built))
        .with(new DeletedZones(SortedTable.copyOf(deletedZones), SortedTable.copyOf(lastSerials)));
  }

  private Plans plans() {
    SortedMap<Long, Plan> built = new TreeMap<>();
    plans.forEach((generation, in) -> built.put(generation, plan(in)));
    Plans all = Plans.of(TreePMap.fromSortedMap(built));
    for (StateRecord.Effect it : effects) {
      if (!(built.get(it.generation()) instanceof Plan.Sealed)) {
        throw new CodecException(
            "plan %d has an effect, but is not sealed".formatted(it.generation()));
      }
      all = all.with(it.generation(), it.zone(), it.effect());
    }
    return all;
  }

  private static Plan plan(PlanInProgress in) {
    long bytes = 0;
    SortedTable<DomainName, RecordSets> endpoints = in.endpoints().table();
    for (var entry : endpoints.entrySet()) {
      bytes += PlanContents.octets(entry.getKey(), entry.getValue());
    }
    bytes += in.pools().values().stream().mapToLong(Pools::octets).sum();
    bytes += in.intents().values().stream().mapToLong(Intent::octets).sum();
    return in.plan().plan(endpoints, in.pools().table(), in.intents().table(), bytes);
  }
}
