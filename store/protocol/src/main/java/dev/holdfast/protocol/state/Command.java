package dev.holdfast.protocol.state;

import dev.holdfast.access.Grant;
import dev.holdfast.access.KeyLimit;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Token;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.access.TsigSecret;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Retirement;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Stored;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.Version;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.ZoneSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Everything that can change the store. The commands stand in the order of the actions of
/// `Store.tla` and `Access.tla`. `CommandTable` names the method that carries each of them out,
/// `Traits` has their roles and priorities, and [Outcome] has their results.
///
/// The caller and the reason are in the [Request] around the command. Lists keep the order that the
/// caller gave them, so that the caller can match the outcome with its request.
public sealed interface Command {

  /// The generation of the plan that this command makes live, or 0 if it enacts no plan.
  default long enactedPlan() {
    return 0;
  }

  /// Opens an empty plan and draws its generation. A planner does this before it reads its sources,
  /// so a plan that takes long has an old generation and cannot overwrite a newer one.
  @Stored(1)
  record OpenPlan(
      @Since(value = Feature.PROVENANCE, dispensable = true) Optional<PlanOrigin> stated)
      implements Command {

    /// Opens a plan that states no origin.
    public OpenPlan() {
      this(Optional.empty());
    }
  }

  /// Adds a chunk of endpoints to an open plan. A chunk that was staged before changes nothing, so
  /// it is safe to send one again. A chunk that skips an index is refused.
  ///
  /// @param chunk index of the chunk, from 0
  /// @param endpoints the endpoints of this chunk. A plan may name each endpoint only once
  @Stored(2)
  record StageRecordSets(long generation, int chunk, List<Desired> endpoints) implements Command {}

  /// Makes an open plan immutable, if its contents are those that the planner staged.
  ///
  /// @param digest the digest of everything staged, as the store returned it for the last chunk
  /// @param endpoints how many endpoints the planner counted
  /// @param recordSets how many record sets it counted
  /// @param offer present for the plan of a source, whose heads move in the same step
  /// @param forImport whether only [ImportZone] may make the plan live
  @Stored(3)
  record SealPlan(
      long generation,
      Digest digest,
      long endpoints,
      long recordSets,
      @Since(Feature.SOURCES) Optional<Offer> offer,
      @Since(value = Feature.ATOMIC_PLANS, dispensable = true) boolean forImport)
      implements Command {
    public SealPlan(
        long generation, Digest digest, long endpoints, long recordSets, Optional<Offer> offer) {
      this(generation, digest, endpoints, recordSets, offer, false);
    }

    public SealPlan(long generation, Digest digest, long endpoints, long recordSets) {
      this(generation, digest, endpoints, recordSets, Optional.empty());
    }
  }

  /// Makes a sealed plan's contents live.
  ///
  /// @param overrides ids of the overrides this change uses
  /// @param reviewed the `ReviewDigest` of what a person reviewed. The change is refused if the
  ///   plan or the live state has changed since the review
  /// @param wantedOnly whether to leave out the endpoints at which something newer is live, and
  ///   those that a newer sealed plan names
  @Stored(4)
  record EnactPlan(
      long generation,
      Scope scope,
      Mode mode,
      List<Long> overrides,
      Optional<Digest> reviewed,
      @Since(Feature.ENACTING_THE_REST) boolean wantedOnly)
      implements Command {

    /// Enacts the plan at all endpoints of `scope`.
    public EnactPlan(
        long generation, Scope scope, Mode mode, List<Long> overrides, Optional<Digest> reviewed) {
      this(generation, scope, mode, overrides, reviewed, false);
    }

    /// Enacts the plan without the check against a review.
    public EnactPlan(long generation, Scope scope, Mode mode, List<Long> overrides) {
      this(generation, scope, mode, overrides, Optional.empty());
    }

    @Override
    public long enactedPlan() {
      return generation;
    }
  }

  /// Makes contents from the endpoints' histories live again, under a new generation. Either all
  /// endpoints change or none does. A rollback needs neither a plan nor an enactor.
  ///
  /// @param freeze whether to freeze the endpoints afterwards, so that the next plan cannot undo
  ///   the rollback unnoticed
  /// @param type the only record set to roll back at each endpoint; absent for all
  @Stored(5)
  record RollBack(
      Selection selection,
      Destination destination,
      List<Long> overrides,
      boolean freeze,
      @Since(Feature.ONE_UNDO) Optional<RecordType> type)
      implements Command {

    public RollBack(
        Selection selection, Destination destination, List<Long> overrides, boolean freeze) {
      this(selection, destination, overrides, freeze, Optional.empty());
    }

    public boolean covers(RecordType other) {
      return type.isEmpty() || type.get().equals(other);
    }
  }

  /// Writes record sets without a plan, under a new generation. Each one replaces the record set of
  /// its type, and the other record sets of its endpoint stay as they are.
  @Stored(6)
  record PutRecordSets(List<Put> puts, List<Expectation> expectations, List<Long> overrides)
      implements Command {}

  /// Deletes record sets without a plan, under a new generation.
  @Stored(7)
  record DeleteRecordSets(
      List<Deletion> deletions, List<Expectation> expectations, List<Long> overrides)
      implements Command {}

  /// Carries out the branch `then` if all comparisons hold, and the branch `otherwise` if not. The
  /// branch makes one revision, and the guards check its changes together.
  @Stored(27)
  @Since(Feature.TRANSACTIONS)
  record Transact(List<Comparison> comparisons, Branch then, Branch otherwise, List<Long> overrides)
      implements Command {}

  /// Deletes sealed plans that are no longer needed, and open plans that were never finished.
  ///
  /// @param keepNewest how many of the newest sealed plans are kept even if they are not needed; at
  ///   least 1
  /// @param openOlderThan open plans are deleted when opened at least this long ago
  /// @param deletedOlderThan names that were deleted at least this long ago are forgotten; see
  ///   `DeletedNames` for what happens without it
  @Stored(8)
  record CleanUp(
      int keepNewest,
      Duration openOlderThan,
      @Since(Feature.FORGETTING_DELETED_NAMES) Optional<Duration> deletedOlderThan)
      implements Command {

    public CleanUp {
      if (keepNewest < 1) {
        throw new IllegalArgumentException("cleanup keeps at least 1 sealed plan");
      }
      Limits.checkDuration("the age of open plans to clean up", openOlderThan);
      deletedOlderThan.ifPresent(
          age -> Limits.checkDuration("the age of deleted names to forget", age));
    }
  }

  /// Deletes the contents of one open or sealed plan. Unlike [CleanUp], it also deletes a plan that
  /// enactors have not made live yet.
  @Stored(28)
  @Since(Feature.ABANDONING_PLANS)
  record AbandonPlan(long generation) implements Command {}

  /// Keeps a plan from cleanup while an enactor pushes it to an external provider.
  ///
  /// @param validFor how long the claim lasts, from 1 second to [Limits#MAX_CLAIM]. A second claim
  ///   of the same plan renews it
  @Stored(14)
  record ClaimEnactment(String target, long generation, Duration validFor) implements Command {
    public ClaimEnactment {
      Limits.checkTargetName(target);
      Limits.checkClaim(validFor);
    }
  }

  /// Records that an external provider holds a plan's contents at some endpoints.
  @Stored(15)
  record ReportEnactment(String target, long generation, List<DomainName> endpoints)
      implements Command {
    public ReportEnactment {
      Limits.checkTargetName(target);
    }
  }

  /// Removes an external provider that no longer exists.
  @Stored(16)
  record ForgetTarget(String target) implements Command {
    public ForgetTarget {
      Limits.checkTargetName(target);
    }
  }

  /// Reports the health of all backends that a planner checks, in place of its last report.
  ///
  /// @param planner the name of the planner, which no other planner may have
  /// @param unchanged whether the last report is still true; `backends` are ignored then
  /// @param isPart whether `backends` are added to the last report, instead of replacing it
  /// @param removed the checks to remove from the last report
  @Stored(29)
  @Since(Feature.BACKEND_REPORTS)
  record ReportBackends(
      String planner,
      List<Backend> backends,
      boolean unchanged,
      @Since(Feature.BACKEND_REPORTS_IN_PARTS) boolean isPart,
      @Since(Feature.BACKEND_REPORTS_IN_PARTS) List<String> removed)
      implements Command {
    public ReportBackends(String planner, List<Backend> backends) {
      this(planner, backends, false);
    }

    public ReportBackends(String planner, List<Backend> backends, boolean unchanged) {
      this(planner, backends, unchanged, false, List.of());
    }

    public ReportBackends {
      Limits.checkReport(planner, backends);
      Limits.checkRemoved(backends, removed);
      backends = unchanged ? List.of() : List.copyOf(backends);
      removed = List.copyOf(removed);
    }
  }

  /// Reports the zones of a planner, and its drift: the names that differ from its plan files and
  /// that it leaves as they are. A part without entries only shows that the planner is still
  /// running.
  ///
  /// @param isPart whether it changes the last report, instead of replacing it
  @Stored(31)
  @Since(Feature.PLANNER_REPORTS)
  record ReportPlanner(
      String planner,
      PlannerStatus.Summary summary,
      boolean isPart,
      List<ReportedZone> zones,
      List<DomainName> zonesGone,
      List<ReportedDrift> drifts,
      List<DomainName> resolved)
      implements Command {

    public ReportPlanner {
      Limits.checkText("the name of a planner", planner, 1, Limits.PLANNER_NAME);
    }
  }

  /// Removes the report of a planner that has stopped for good.
  @Stored(32)
  @Since(Feature.PLANNER_REPORTS)
  record ForgetPlanner(String planner) implements Command {

    public ForgetPlanner {
      Limits.checkText("the name of a planner", planner, 1, Limits.PLANNER_NAME);
    }
  }

  /// Makes a planner a member of a source, and begins that source if it is new.
  ///
  /// @param planner empty for files that are submitted once
  /// @param source empty to let the store find it
  @Stored(44)
  @Since(Feature.SOURCES)
  record JoinSource(String planner, String source, FilesSample files) implements Command {
    public JoinSource {
      Limits.checkText("the name of a planner", planner, 0, Limits.PLANNER_NAME);
      if (!source.isEmpty()) {
        Source.checkName(source);
      }
    }
  }

  /// Moves the heads of zones that need no plan, and reports the versions that cannot become heads.
  @Stored(45)
  @Since(Feature.SOURCES)
  record OfferVersions(Offer offer) implements Command {}

  /// Lets versions become the next heads although they are not newer.
  @Stored(46)
  @Since(Feature.SOURCES)
  record AcceptVersions(String source, List<ZoneVersion> versions) implements Command {}

  /// Removes a source, or one of its heads. No record changes, and its names belong to no source
  /// afterwards.
  @Stored(47)
  @Since(Feature.SOURCES)
  record ForgetSource(String source, Optional<DomainName> zone) implements Command {}

  /// Names the production branch of a source. No head moves.
  @Stored(53)
  @Since(Feature.BRANCHES)
  record SetSourceBranch(String source, String branch) implements Command {
    public SetSourceBranch {
      Source.checkName(source);
      dev.holdfast.source.Branch.checkName(branch);
    }
  }

  /// If a head is fully applied, starts the delay of its marked names, and deletes those that are
  /// due. Only the leader proposes it.
  @Stored(48)
  @Since(Feature.SOURCES)
  record Retire(String source, DomainName zone) implements Command {}

  /// Replaces a planner's list of the names that have left its files of one zone, and retires those
  /// that are due. Only planners of release 0.3.0 send it.
  @Stored(42)
  @Since(Feature.RETIREMENT)
  record ReportOrphans(String planner, Orphans.Report report) implements Command {}

  /// Gives the standing permission to delete the names of one zone at and below `suffix`.
  ///
  /// @param terms absent to take the permission back
  @Stored(43)
  @Since(Feature.RETIREMENT)
  record SetRetirement(DomainName suffix, Optional<Retirement.Terms> terms) implements Command {}

  /// Refuses all changes to the store, a zone or endpoints until they are unfrozen. A zone or an
  /// endpoint can be frozen before it exists.
  ///
  /// @param purpose is kept only with the freeze of a zone
  @Stored(17)
  record Freeze(
      Held held,
      @Since(value = Feature.FREEZE_PURPOSES, dispensable = true)
          Optional<ZoneFreeze.Purpose> purpose)
      implements Command {
    public Freeze(Held held) {
      this(held, Optional.empty());
    }
  }

  @Stored(18)
  record Unfreeze(Held held) implements Command {}

  /// Takes the addresses of networks out of the pools of the names in `scopes`.
  ///
  /// @param validFor absent if the drain lasts until it is ended
  @Stored(33)
  @Since(Feature.DRAINS)
  record Drain(
      List<Network> networks,
      List<dev.holdfast.access.Scope> scopes,
      Optional<Duration> validFor,
      @Since(Feature.DEFINITIONS) boolean isForced)
      implements Command {
    public Drain(
        List<Network> networks,
        List<dev.holdfast.access.Scope> scopes,
        Optional<Duration> validFor) {
      this(networks, scopes, validFor, false);
    }

    public Drain {
      dev.holdfast.drain.Drain.check(networks, scopes, validFor);
    }
  }

  /// Ends a drain.
  @Stored(34)
  @Since(Feature.DRAINS)
  record Undrain(long drain) implements Command {}

  /// Selects the answers of names anew, from the facts of this step. Only the leader proposes it.
  ///
  /// @param names none to remove the drains that have expired
  /// @param unusedChecks checks that no name uses. If there are any, the command only forgets their
  ///   verdicts
  @Stored(40)
  @Since(Feature.DEFINITIONS)
  record Refresh(List<DomainName> names, @Since(Feature.VERDICTS) List<String> unusedChecks)
      implements Command {
    public Refresh(List<DomainName> names) {
      this(names, List.of());
    }
  }

  /// Ends the manual changes and the rejections at names. Their planner then plans them as it would
  /// any edit.
  ///
  /// @param plan whose rollback ends at all names, with its freezes; 0 for none
  @Stored(41)
  @Since(Feature.DEFINITIONS)
  record GiveBack(List<DomainName> names, @Since(Feature.ONE_UNDO) long plan) implements Command {

    public GiveBack(List<DomainName> names) {
      this(names, 0);
    }
  }

  /// Sets how plans may change a zone. A running rollout goes on at its first stage.
  ///
  /// @param policy absent to switch the stages off, which also ends a running rollout
  @Stored(35)
  @Since(Feature.ROLL_OUTS)
  record SetRollOutPolicy(DomainName zone, Optional<RollOutPolicy> policy) implements Command {}

  /// Reports what the gate of a running rollout has answered. A pass after the waiting time opens
  /// the next stage, and a failure aborts the rollout.
  ///
  /// @param step that the enactor read before it asked the gate; 0 for a trial before the first
  ///   rollout
  @Stored(36)
  @Since(Feature.ROLL_OUTS)
  record ReportGate(DomainName zone, long step, GateAnswer answer) implements Command {}

  /// Passes the stage of a rollout whose gate is an operator's approval. With an override, it
  /// passes any stage at once.
  ///
  /// @param step that the operator has seen
  @Stored(37)
  @Since(Feature.ROLL_OUTS)
  record ApproveStage(DomainName zone, long step, List<Long> overrides) implements Command {}

  /// Restores what a rollout has changed, and holds the zone's plans.
  @Stored(38)
  @Since(Feature.ROLL_OUTS)
  record AbortRollOut(DomainName zone, long rollOut) implements Command {}

  /// Lets plans change the zone again after an abort, beginning with the first stage.
  @Stored(39)
  @Since(Feature.ROLL_OUTS)
  record ResumeRollOut(DomainName zone, long rollOut) implements Command {}

  /// Replaces the guards set at a zone or at one of its endpoints.
  ///
  /// @param endpoint the endpoint whose guards are set; absent for the guards of the whole zone
  @Stored(19)
  record SetGuards(DomainName zone, Optional<DomainName> endpoint, GuardSettings settings)
      implements Command {
    public SetGuards {
      endpoint.ifPresent(_ -> settings.checkForEndpoint());
    }
  }

  /// Sets how many earlier contents each endpoint of a zone keeps. A history is cut to the new
  /// length when its endpoint changes next.
  @Stored(20)
  record SetHistoryLimit(DomainName zone, int contents) implements Command {
    public SetHistoryLimit {
      ZoneSettings.checkHistory(contents);
    }
  }

  /// Permits named guards to be broken at named endpoints.
  ///
  /// @param validFor how long the override lasts. An override that only lets DHCP leases end or
  ///   names fail closed may have the value [Limits#WITHOUT_END]
  /// @param forEnactors whether enactments use it without naming it
  /// @param plan if not 0, the override serves only this sealed plan, and other plans from the same
  ///   version of the files. These plans together are its one use
  @Stored(9)
  record GrantOverride(
      List<String> rules,
      List<DomainName> endpoints,
      Duration validFor,
      int uses,
      @Since(Feature.OVERRIDES_FOR_ENACTORS) boolean forEnactors,
      @Since(Feature.OVERRIDES_FOR_PLANS) long plan)
      implements Command {

    /// An override that is not tied to one plan.
    public GrantOverride(
        List<String> rules,
        List<DomainName> endpoints,
        Duration validFor,
        int uses,
        boolean forEnactors) {
      this(rules, endpoints, validFor, uses, forEnactors, 0);
    }

    /// An override that only a change that names it can use.
    public GrantOverride(
        List<String> rules, List<DomainName> endpoints, Duration validFor, int uses) {
      this(rules, endpoints, validFor, uses, false);
    }

    public GrantOverride {
      Limits.checkOverride(rules, endpoints, validFor, uses);
      if (plan != 0 && (!forEnactors || uses != 1 || validFor.equals(Limits.WITHOUT_END))) {
        throw new IllegalArgumentException(
            "an override for one plan is for enactors, has 1 use, and expires");
      }
    }
  }

  @Stored(10)
  record RevokeOverride(long override) implements Command {}

  /// Creates a zone that holds its apex only.
  ///
  /// @param serial the serial it starts with
  /// @param apex the apex's record sets; they include at least one NS
  @Stored(11)
  record CreateZone(DomainName zone, Soa soa, Serial serial, RecordSets apex) implements Command {}

  /// Makes a whole sealed plan live in one zone, and creates that zone if it does not exist.
  ///
  /// @param serial the serial in the zone's file. A new zone starts with it, and an existing zone
  ///   takes it only if it is ahead of the zone's own
  /// @param onlyNew whether the command is refused if the zone exists
  @Stored(12)
  record ImportZone(
      DomainName zone,
      Soa soa,
      Serial serial,
      long generation,
      List<Long> overrides,
      @Since(Feature.NEW_ZONE_IMPORTS) boolean onlyNew)
      implements Command {

    public ImportZone(
        DomainName zone, Soa soa, Serial serial, long generation, List<Long> overrides) {
      this(zone, soa, serial, generation, overrides, false);
    }

    @Override
    public long enactedPlan() {
      return generation;
    }
  }

  /// Deletes a zone with all its endpoints. If any of them still answers, the command needs an
  /// override of [Rule#ZONE_NOT_EMPTY].
  @Stored(13)
  record DeleteZone(DomainName zone, List<Long> overrides) implements Command {}

  /// Changes the DNSSEC keys of a zone, or how a key is encrypted.
  @Stored(30)
  @Since(Feature.SIGNING)
  record ChangeKeys(KeyChange change) implements Command {}

  /// Switches access control on, so that every later command needs a role. It is refused unless the
  /// caller has the role that is needed to switch access control off again.
  @Stored(21)
  @Since(Feature.ACCESS_CONTROL)
  record EnableAccess() implements Command {}

  /// Switches access control off, so that every caller may do everything. Roles and tokens are
  /// kept.
  @Stored(22)
  @Since(Feature.ACCESS_CONTROL)
  record DisableAccess() implements Command {}

  @Stored(23)
  @Since(Feature.ACCESS_CONTROL)
  record GrantRole(Grant grant) implements Command {}

  /// Revokes one grant. Other roles of the principal stay, even if their scopes overlap this one.
  @Stored(24)
  @Since(Feature.ACCESS_CONTROL)
  record RevokeRole(Grant grant) implements Command {}

  /// Adds a bearer token or a TSIG key; see [Token] for `hash`, `tsig`, `key` and `secret`.
  ///
  /// @param validFor absent if it does not expire
  @Stored(25)
  @Since(Feature.ACCESS_CONTROL)
  record AddToken(
      String token,
      Principal principal,
      Digest hash,
      @Stored(5) @Since(Feature.TSIG_KEYS) Optional<TsigAlgorithm> tsig,
      @Stored(4) Optional<Duration> validFor,
      @Since(Feature.ENCRYPTED_TSIG_KEYS) Optional<Encrypted> key,
      @Since(Feature.IMPORTED_KEYS) Optional<TsigSecret> secret,
      @Since(Feature.LIMITED_KEYS) Optional<KeyLimit> limit)
      implements Command {
    public AddToken {
      Token.checkId(token, tsig.isPresent());
      validFor.ifPresent(time -> Limits.checkValidity("a token", time));
      if (tsig.isEmpty() && (secret.isPresent() || limit.isPresent())) {
        throw new IllegalArgumentException("only a TSIG key has a stored secret or a limit");
      }
    }

    /// The secret of a TSIG key that is not encrypted.
    public byte[] keyBytes() {
      return TsigSecret.bytesOf(hash, secret);
    }

    /// Leaves out `hash`, which may be a key.
    @Override
    public String toString() {
      return "AddToken[token=%s, principal=%s]".formatted(token, principal);
    }
  }

  @Stored(26)
  @Since(Feature.ACCESS_CONTROL)
  record RevokeToken(String token) implements Command {
    public RevokeToken {
      Token.checkId(token, true);
    }
  }

  /// Records that a backup has been saved.
  @Stored(52)
  @Since(Feature.BACKUPS)
  record ReportBackup(SavedBackup backup) implements Command {}

  /// Adds a request to change the members, or its result, to the audit log. Raft changes the
  /// members with entries of its own, which have no caller. Only the leader proposes this command.
  @Stored(49)
  @Since(Feature.ONE_UNDO)
  record NoteMembers(String change, String result) implements Command {}

  /// The complete contents that a plan gives an endpoint. Empty contents retire the endpoint.
  ///
  /// @param pools the values among which failovers may move the endpoint, if it has any
  record Desired(
      DomainName owner,
      RecordSets contents,
      @Since(value = Feature.POOLS, dispensable = true) Optional<Pools> pools,
      @Since(Feature.DEFINITIONS) Optional<Intent> intent) {
    public Desired {
      pools = pools.filter(it -> !it.isEmpty());
      intent = intent.filter(it -> !it.equals(Intent.NONE));
      if (intent.isPresent() && !new Wanted(contents, intent.get().definition()).isValid()) {
        throw new InvalidRecordException(
            "a CNAME stands beside other record sets; it must be alone");
      }
    }

    public Desired(DomainName owner, RecordSets contents, Optional<Pools> pools) {
      this(owner, contents, pools, Optional.empty());
    }

    public Desired(DomainName owner, RecordSets contents, Intent intent) {
      this(owner, contents, Optional.empty(), Optional.of(intent));
    }

    public Desired(DomainName owner, RecordSets contents) {
      this(owner, contents, Optional.empty());
    }

    public Desired(DomainName owner, RecordSets contents, Pools pools) {
      this(owner, contents, Optional.of(pools));
    }
  }

  /// @param problem why the zone's newest plan files are not in force; empty if they are
  record ReportedZone(DomainName zone, String problem) {

    public ReportedZone {
      problem = Drift.line(problem);
    }
  }

  record ZoneVersion(DomainName zone, Version version) {}

  record ReportedDrift(DomainName owner, Drift drift) {}

  /// @param isStatic whether the record set replaces pools or an ALIAS even if it repeats their
  ///   answer
  record Put(DomainName owner, RecordSet recordSet, @Since(Feature.ONE_UNDO) boolean isStatic) {

    public Put(DomainName owner, RecordSet recordSet) {
      this(owner, recordSet, false);
    }

    public DomainName endpoint(State state) {
      return state.endpointOf(owner, recordSet.type());
    }
  }

  /// @param type the type of the record set to delete; if it is absent, all record sets of the
  ///   owner are deleted
  record Deletion(DomainName owner, Optional<RecordType> type) {
    /// Before format 4, the DS of a zone within another one was stored at the inner zone's apex.
    /// From format 6 on, it is deleted there unless the outer zone has a DS, which goes first.
    public DomainName endpoint(State state) {
      DomainName usual = type.map(one -> state.endpointOf(owner, one)).orElse(owner);
      boolean isOnlyAtApex =
          state.has(Feature.DELETING_DS_AT_APEX)
              && !usual.equals(owner)
              && !state.zones().contents(usual).has(RecordType.DS)
              && state.zones().contents(owner).has(RecordType.DS);
      return isOnlyAtApex ? owner : usual;
    }
  }

  /// The changes of one branch of a transaction. Deletions are applied before puts, so a deletion
  /// of a whole owner and a put at that owner replace everything it holds.
  record Branch(List<Put> puts, List<Deletion> deletions) {

    /// The owners it names, with repetitions.
    public Stream<DomainName> owners() {
      return Stream.concat(deletions.stream().map(Deletion::owner), puts.stream().map(Put::owner));
    }

    /// The endpoints it changes, with repetitions.
    public Stream<DomainName> endpoints(State state) {
      return Stream.concat(
          deletions.stream().map(deletion -> deletion.endpoint(state)),
          puts.stream().map(put -> put.endpoint(state)));
    }
  }

  /// A condition that a transaction checks at the endpoint `owner`.
  ///
  /// @param type the record set that [Condition.Exists] and [Condition.Contents] check; if it is
  ///   absent, they check all record sets of the owner
  record Comparison(DomainName owner, Optional<RecordType> type, Condition condition) {}

  /// The condition of a comparison. Revisions and generations belong to the whole endpoint, and a
  /// condition on them is false if the endpoint holds nothing.
  sealed interface Condition {
    /// True if the presence of the record sets equals `whether`.
    record Exists(boolean whether) implements Condition {}

    /// True if the contents of the endpoint last changed at this revision.
    record AtRevision(long revision) implements Condition {}

    /// True if this generation is live at the endpoint.
    record AtGeneration(long generation) implements Condition {}

    /// True if the record sets have this digest. It is the [dev.holdfast.plan.PlanDigest] of a plan
    /// that has only this endpoint with these record sets.
    record Contents(Digest digest) implements Condition {}

    /// True if [dev.holdfast.zone.NameState#isInUse] equals `whether`.
    @Since(Feature.IN_USE_COMPARISONS)
    record InUse(boolean whether) implements Condition {}
  }

  /// What must be true of `owner` for the command to be accepted.
  record Expectation(DomainName owner, Precondition precondition) {}

  /// A condition on an endpoint as it is when the command is applied.
  sealed interface Precondition {
    /// True if the endpoint holds no record set.
    record Absent() implements Precondition {}

    /// True if the endpoint holds at least one record set.
    record Present() implements Precondition {}

    /// True if this generation is live at the endpoint.
    record AtGeneration(long generation) implements Precondition {}
  }

  /// Which of a plan's endpoints to enact.
  sealed interface Scope {
    record All() implements Scope {}

    record Named(List<DomainName> endpoints) implements Scope {}
  }

  /// Whether the refusal of one endpoint stops the others.
  enum Mode {
    /// All endpoints change in this step, or none.
    ATOMIC,
    /// Each endpoint is accepted or refused by itself.
    INDEPENDENT
  }

  /// The part of the store to freeze or unfreeze.
  sealed interface Held {
    record WholeStore() implements Held {}

    record WholeZone(DomainName zone) implements Held {}

    record Endpoints(List<DomainName> endpoints) implements Held {
      public Endpoints {
        endpoints = endpoints.stream().distinct().toList();
        if (endpoints.isEmpty()) {
          throw new IllegalArgumentException("a freeze needs at least 1 name");
        }
      }
    }
  }

  /// Which endpoints to roll back.
  sealed interface Selection {
    record Endpoints(List<DomainName> endpoints) implements Selection {}

    /// The endpoints that this plan changed, and that nothing has changed since. Before format 6,
    /// all endpoints at which the plan is live.
    record LiveFrom(long generation) implements Selection {}
  }

  /// What to roll back to.
  sealed interface Destination {
    /// The contents that each endpoint had before its present ones.
    record Previous() implements Destination {}

    /// The contents that each endpoint had under this generation.
    record Generation(long generation) implements Destination {}
  }
}
