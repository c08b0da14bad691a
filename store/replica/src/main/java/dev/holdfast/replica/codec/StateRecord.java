package dev.holdfast.replica.codec;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Token;
import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.ReporterSession;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drain.Drain;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.BudgetCharges;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.Removals;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.guard.BudgetUsage;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Retirement;
import dev.holdfast.outside.Claim;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanEffect;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.protocol.state.SavedBackup;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Stored;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.replica.codec.FieldCodecs.Fixed32;
import dev.holdfast.replica.codec.FieldCodecs.Fixed64;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.signing.Signing;
import dev.holdfast.source.Head;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.FloorsBelow;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Sweep;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/// A state is stored as a stream of these, in the form that [FieldCodecs] gives them. Equal states
/// give equal streams, byte for byte: maps are written in the order of their keys, and what is
/// shared is found by value.
///
/// The order is: one [Totals], the zones by name, the deleted zones by name, the guards of
/// endpoints by zone and name, the plans by generation, the owners by name, the [StateParts], the
/// request table from its oldest entry, the spent ids, the audit log from its oldest entry, one
/// [End].
sealed interface StateRecord {

  @Stored(1)
  record Totals(
      long revision,
      Instant clock,
      long lastGeneration,
      long floor,
      long lastOverride,
      long nextSequence,
      long lastAudit,
      boolean accessEnabled,
      @Since(Feature.BACKUPS) Optional<SavedBackup> lastBackup,
      @Since(Feature.HIDDEN_PARENT_RECORDS) boolean keepsParentRecordsHidden)
      implements StateRecord {

    static Totals of(State state) {
      return new Totals(
          state.revision(),
          state.clock(),
          state.lastGeneration(),
          state.floor(),
          state.lastOverride(),
          state.requests().nextSequence(),
          state.audit().last(),
          state.access().enabled(),
          state.counters().lastBackup(),
          state.counters().keepsParentRecordsHidden());
    }
  }

  /// A zone without its endpoints, and without their guards.
  ///
  /// @param historyLimit absent: the default
  @Stored(2)
  record ZoneHead(
      DomainName name,
      Soa soa,
      Serial serial,
      long floor,
      GuardSettings guards,
      OptionalInt historyLimit,
      List<Floor> floorsBelow,
      @Since(Feature.SIGNING) Optional<Signing> signing,
      @Since(Feature.CHANGE_BUDGET) List<BudgetUsage.Step> spent,
      @Since(Feature.FORGETTING_DELETED_NAMES) Optional<Sweep> sweep,
      @Since(Feature.ROLL_OUTS) Optional<RollOutPolicy> rollOutPolicy,
      @Since(Feature.GATE_CHECKS) Optional<GateAnswer> gateTrial,
      @Since(Feature.RETIREMENT) List<Retirement> retirements,
      @Since(Feature.FORMER_KEYS) Optional<Duration> formerKeyTtl)
      implements StateRecord {

    static ZoneHead of(Zone zone) {
      return new ZoneHead(
          zone.name(),
          zone.soa(),
          zone.serial(),
          zone.floor(),
          zone.settings().guards(),
          OptionalInt.of(zone.settings().historyLimit()),
          zone.floorsBelow().byApex().entrySet().stream()
              .map(it -> new Floor(it.getKey(), it.getValue(), Optional.empty()))
              .toList(),
          zone.signing(),
          zone.spent().oldestFirst(),
          Optional.of(zone.sweep()).filter(it -> !it.equals(Sweep.NEVER)),
          zone.settings().rollOutPolicy(),
          zone.settings().gateTrial(),
          zone.settings().retirements(),
          zone.settings().formerKeyTtl());
    }

    Zone zone() {
      SortedMap<DomainName, Long> floors = new TreeMap<>();
      floorsBelow.forEach(it -> floors.put(it.apex(), it.floor()));
      ZoneSettings settings =
          ZoneSettings.DEFAULT
              .withGuards(guards)
              .withSigning(signing)
              .withRollOutPolicy(rollOutPolicy)
              .withGateTrial(gateTrial)
              .withRetirements(retirements)
              .withFormerKeyTtl(formerKeyTtl);
      return Zone.of(
              name,
              soa,
              serial,
              floor,
              new FloorsBelow(SortedTable.copyOf(floors)),
              settings.withHistoryLimit(historyLimit.orElse(settings.historyLimit())),
              SortedTable.empty())
          .with(new BudgetUsage(spent))
          .with(sweep.orElse(Sweep.NEVER));
    }
  }

  /// A plan without its contents, which stand with their owners.
  ///
  /// @param sealedAt of a cleaned plan that was sealed before
  @Stored(3)
  record PlanHead(
      long generation,
      Change opened,
      Digest digest,
      long recordSets,
      Stage stage,
      Optional<Instant> sealedAt,
      @Since(Feature.PROVENANCE) Optional<PlanOrigin> origin)
      implements StateRecord {

    static PlanHead of(Plan plan) {
      return switch (plan) {
        case Plan.Open open -> {
          Optional<Instant> staged = Optional.of(open.stagedAt());
          Stage stage =
              new Stage.Open(open.chunks(), staged.filter(at -> !at.equals(plan.opened().at())));
          yield of(plan, open.contents().recordSets(), stage, Optional.empty());
        }
        case Plan.Sealed it ->
            of(plan, it.contents().recordSets(), new Stage.Sealed(it.sealed()), Optional.empty());
        case Plan.Cleaned it -> of(plan, 0, new Stage.Cleaned(it.cleaned()), it.sealedAt());
      };
    }

    private static PlanHead of(
        Plan plan, long recordSets, Stage stage, Optional<Instant> sealedAt) {
      return new PlanHead(
          plan.generation(),
          plan.opened(),
          plan.digest(),
          recordSets,
          stage,
          sealedAt,
          plan.stated());
    }

    /// The plan with these endpoints, of which it takes so many bytes.
    Plan plan(
        SortedTable<DomainName, RecordSets> endpoints,
        SortedTable<DomainName, Pools> pools,
        SortedTable<DomainName, Intent> intents,
        long bytes) {
      PlanContents contents =
          new PlanContents(endpoints, recordSets, bytes, digest, pools, intents);
      return switch (stage) {
        case Stage.Open(int chunks, var stagedAt) ->
            new Plan.Open(
                generation, opened, chunks, stagedAt.orElse(opened.at()), contents, origin);
        case Stage.Sealed(Change by) -> new Plan.Sealed(generation, opened, by, contents, origin);
        case Stage.Cleaned(Change by) ->
            new Plan.Cleaned(generation, opened, by, sealedAt, digest, origin);
      };
    }
  }

  sealed interface Stage {
    /// @param stagedAt when the last chunk was staged, where that is not the time at which the plan
    ///   was opened
    record Open(int chunks, Optional<Instant> stagedAt) implements Stage {}

    record Sealed(Change by) implements Stage {}

    record Cleaned(Change by) implements Stage {}
  }

  /// Everything the store holds about one name: what it answers, what it answered, and what plans
  /// want it to answer. [OwnerReader] reads it field by field.
  ///
  /// @param contents what occurs below, each once, in the order of first use
  /// @param endpoints by zone name; more than one where a zone is cut out of another
  /// @param wanted by generation
  @Stored(4)
  record Owner(
      DomainName name, List<RecordSets> contents, List<InZone> endpoints, List<Wanted> wanted)
      implements StateRecord {}

  /// @param lives what is live first, then the history, newest first
  /// @param files absent where the provenance is unknown
  /// @param byHand of an endpoint that was changed manually
  record InZone(
      DomainName zone,
      List<LiveAt> lives,
      List<Removals.Removal> removals,
      @Since(Feature.PROVENANCE) Optional<FilesVersion> files,
      @Since(Feature.PROVENANCE) Optional<HandEdit> byHand,
      @Since(Feature.POOLS) Optional<Pools> pools,
      @Since(Feature.ONE_UNDO) Optional<Provenance.InDoubt> doubt,
      @Since(Feature.ROUTINE_WRITES) Optional<BudgetCharges> charges) {}

  /// @param planned the place of these contents among those of the owner
  record HandEdit(
      int planned,
      List<RecordType> types,
      @Since(Feature.DEFINITIONS) Optional<Definition> definition) {}

  /// @param contents their place among those of the owner
  record LiveAt(
      long generation,
      int contents,
      Change change,
      @Since(Feature.DEFINITIONS) Optional<Basis> basis) {}

  record Wanted(
      long generation,
      int contents,
      @Since(Feature.POOLS) Optional<Pools> pools,
      @Since(Feature.DEFINITIONS) Optional<Intent> intent) {}

  @Stored(5)
  record Override(GuardOverride override) implements StateRecord {}

  @Stored(6)
  record Request(RequestTable.Entry entry) implements StateRecord {}

  /// Shows that a stream is complete.
  @Stored(7)
  record End(long records) implements StateRecord {}

  /// Guards that one endpoint has of its own.
  @Stored(8)
  record GuardsAt(DomainName zone, DomainName owner, GuardSettings settings)
      implements StateRecord {}

  /// A freeze of a zone, an endpoint, or else the store.
  @Stored(9)
  record Freeze(
      Optional<DomainName> zone,
      Optional<DomainName> endpoint,
      Change by,
      @Since(Feature.FREEZE_PURPOSES) Optional<ZoneFreeze.Purpose> purpose)
      implements StateRecord {}

  /// An external provider without what it holds.
  ///
  /// @param claims by generation
  @Stored(10)
  record Target(String name, List<Claimed> claims) implements StateRecord {

    static Target of(ExternalProvider target) {
      return new Target(
          target.name(),
          target.claims().entrySet().stream()
              .map(it -> new Claimed(it.getKey(), it.getValue().expiresAt(), it.getValue().by()))
              .toList());
    }

    ExternalProvider target() {
      ExternalProvider target = ExternalProvider.unknown(name);
      for (Claimed one : claims) {
        target = target.with(one.generation(), new Claim(one.expiresAt(), one.by()));
      }
      return target;
    }
  }

  record Claimed(long generation, Instant expiresAt, Change by) {}

  /// What an external provider holds at an endpoint.
  @Stored(11)
  record Report(String target, DomainName owner, long generation, Change by)
      implements StateRecord {}

  @Stored(12)
  record Audit(AuditEntry entry) implements StateRecord {}

  @Stored(13)
  @Since(Feature.ACCESS_CONTROL)
  record Granted(Grant grant, Change by) implements StateRecord {}

  @Stored(14)
  @Since(Feature.ACCESS_CONTROL)
  record Credential(Token token) implements StateRecord {}

  /// The floor that a zone left at its names when it was deleted.
  ///
  /// @param serial the last one of a deleted zone, from format version 4 on
  @Stored(15)
  @Since(Feature.FLOORS_BY_ZONE)
  record Floor(
      DomainName apex, long floor, @Since(Feature.LASTING_SERIALS) Optional<Fixed32> serial)
      implements StateRecord {}

  /// See [dev.holdfast.protocol.state.ForgottenRequestIds].
  @Stored(16)
  @Since(Feature.FORGOTTEN_REQUEST_IDS)
  record SpentIds(List<Fixed64> hashes, long next) implements StateRecord {}

  /// What a planner reported about the backends that it checks.
  ///
  /// @param results by check; none for a report in parts, whose results follow as [BackendResult]s
  @Stored(17)
  @Since(Feature.BACKEND_REPORTS)
  record Backends(String planner, Instant at, List<Result> results) implements StateRecord {

    static Backends of(String planner, PlannerReport report) {
      return new Backends(
          planner,
          report.at(),
          report.isInParts()
              ? List.of()
              : report.results().entrySet().stream()
                  .map(it -> Result.of(it.getKey(), it.getValue()))
                  .toList());
    }
  }

  /// The report of a planner without its zones and names, which follow it.
  @Stored(18)
  @Since(Feature.PLANNER_REPORTS)
  record Planner(String planner, Instant reportedAt, PlannerStatus.Summary summary)
      implements StateRecord {}

  @Stored(19)
  @Since(Feature.PLANNER_REPORTS)
  record PlannerZone(String planner, DomainName zone, PlannerStatus.ZoneFiles files)
      implements StateRecord {}

  @Stored(20)
  @Since(Feature.PLANNER_REPORTS)
  record PlannerDrift(String planner, DomainName owner, PlannerStatus.Drifting drifting)
      implements StateRecord {}

  @Stored(21)
  @Since(Feature.BACKEND_REPORTS_IN_PARTS)
  record BackendResult(String planner, Result result) implements StateRecord {}

  @Stored(22)
  @Since(Feature.DRAINS)
  record Drained(Drain drain) implements StateRecord {}

  /// The [PlanEffect] of a sealed plan on a zone.
  @Stored(23)
  @Since(Feature.WHOLE_PLAN_GUARD)
  record Effect(long generation, DomainName zone, PlanEffect effect) implements StateRecord {}

  /// The latest rollout of a zone without its copies, which follow it.
  @Stored(24)
  @Since(Feature.ROLL_OUTS)
  record RollOutHead(DomainName zone, RollOut.Progress progress) implements StateRecord {}

  @Stored(25)
  @Since(Feature.ROLL_OUTS)
  record RollOutCopy(
      DomainName zone,
      DomainName owner,
      RecordSets contents,
      Optional<Pools> pools,
      @Since(Feature.DEFINITIONS) Optional<Definition> definition)
      implements StateRecord {

    static RollOutCopy of(DomainName zone, DomainName owner, RollOut.Copy copy) {
      return new RollOutCopy(
          zone,
          owner,
          copy.contents(),
          Optional.of(copy.pools()).filter(it -> !it.isEmpty()),
          Optional.of(copy.definition()).filter(it -> !it.isEmpty()));
    }
  }

  @Stored(26)
  @Since(Feature.SOURCES)
  record KnownSource(Source source) implements StateRecord {}

  @Stored(27)
  @Since(Feature.SOURCES)
  record SourceMember(String planner, Sources.Member member) implements StateRecord {}

  /// A head without its names, which follow it.
  @Stored(28)
  @Since(Feature.SOURCES)
  record SourceHead(String source, DomainName zone, Head head, long changedAt)
      implements StateRecord {}

  @Stored(29)
  @Since(Feature.SOURCES)
  record SourceName(String source, DomainName zone, DomainName owner, long revision)
      implements StateRecord {}

  @Stored(30)
  @Since(Feature.SOURCES)
  record MarkedName(String source, DomainName zone, DomainName owner, SourceZone.Mark mark)
      implements StateRecord {}

  @Stored(31)
  @Since(Feature.SOURCES)
  record RolledBackName(String source, DomainName zone, DomainName owner, long revision)
      implements StateRecord {}

  @Stored(32)
  @Since(Feature.VERDICTS)
  record KnownReporter(String planner, ReporterSession voter) implements StateRecord {}

  @Stored(33)
  @Since(Feature.VERDICTS)
  record Ballots(String check, List<Ballot> ballots) implements StateRecord {}

  @Stored(34)
  @Since(Feature.ONE_UNDO)
  record Rejected(DomainName owner, List<Rejection> values) implements StateRecord {}

  /// @param problem empty while the backend is up
  record Result(
      String check,
      String problem,
      List<String> pools,
      Instant since,
      int weight,
      @Since(Feature.DEFINITIONS) Optional<List<Rdata>> found) {

    static Result of(String check, CheckResult result) {
      return new Result(
          check, result.problem(), result.pools(), result.since(), result.weight(), result.found());
    }

    CheckResult value() {
      return new CheckResult(problem, weight, pools, since, found);
    }
  }
}
