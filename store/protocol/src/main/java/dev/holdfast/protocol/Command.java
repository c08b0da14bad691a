package dev.holdfast.protocol;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Token;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Stored;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.ZoneSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All commands of the store, in the order of the actions of `spec/tla/Store.tla` and
/// `spec/tla/Access.tla`.
///
/// Caller and reason are in the [Request] around the command. Lists keep the caller's order, so
/// that outcomes can be matched with them.
public sealed interface Command {

  /// Whether it goes into the log before all that waits there, such as the plan that it undoes.
  default boolean isUrgent() {
    return this instanceof Urgent;
  }

  /// Whether it adds data. Other commands are accepted while disk, memory or quota are short.
  default boolean addsData() {
    return !(this instanceof AddsNothing);
  }

  /// Changes settings or removes data.
  interface AddsNothing {}

  /// For an operator who stops or repairs harm.
  interface Urgent extends AddsNothing {}

  /// Draws a generation before the planner reads its sources: a slow plan has an old number.
  @Stored(1)
  record OpenPlan(Optional<PlanOrigin> stated) implements Command {

    /// Opens a plan that states no origin.
    public OpenPlan() {
      this(Optional.empty());
    }

    /// The origin that the command states. See [PlanOrigin#of] for planners that state none.
    public PlanOrigin origin() {
      return stated.orElse(PlanOrigin.OTHER);
    }
  }

  /// Adds a chunk to an open plan. A chunk below the plan's next index was staged before and
  /// changes nothing; one above it is refused.
  ///
  /// @param chunk index of the chunk, from 0
  /// @param endpoints each named once in the whole plan
  @Stored(2)
  record StageRecordSets(long generation, int chunk, List<Desired> endpoints) implements Command {}

  /// Makes an open plan immutable, if its contents are those that the planner staged.
  ///
  /// @param digest of what was staged, as returned for the last chunk
  /// @param endpoints how many endpoints the planner counted
  /// @param recordSets how many record sets it counted
  @Stored(3)
  record SealPlan(long generation, Digest digest, long endpoints, long recordSets)
      implements Command {}

  /// Makes a sealed plan's contents live.
  ///
  /// @param overrides ids of the overrides this change uses
  /// @param reviewed digest of what a person reviewed, see [ReviewDigest]; the change is refused if
  ///   the plan or the live state has changed since
  /// @param wantedOnly whether to leave out the endpoints at which something newer is live, and
  ///   those that a newer sealed plan names
  @Stored(4)
  record EnactPlan(
      long generation,
      Scope scope,
      Mode mode,
      List<Long> overrides,
      Optional<Digest> reviewed,
      boolean wantedOnly)
      implements Command {

    /// Enacts the plan at all endpoints of `scope`.
    public EnactPlan(
        long generation, Scope scope, Mode mode, List<Long> overrides, Optional<Digest> reviewed) {
      this(generation, scope, mode, overrides, reviewed, false);
    }

    /// Enacts what nobody reviewed.
    public EnactPlan(long generation, Scope scope, Mode mode, List<Long> overrides) {
      this(generation, scope, mode, overrides, Optional.empty());
    }
  }

  /// Makes contents from the endpoints' histories live again, as a new generation. Whole or not at
  /// all; needs neither a plan nor an enactor.
  ///
  /// @param freeze whether to freeze what it touches, so that the next plan does not undo it unseen
  @Stored(5)
  record RollBack(
      Selection selection, Destination destination, List<Long> overrides, boolean freeze)
      implements Command, Urgent {}

  /// Opens, seals and enacts in one step: replaces the given record sets and leaves the endpoints'
  /// others as they are.
  @Stored(6)
  record PutRecordSets(List<Put> puts, List<Expectation> expectations, List<Long> overrides)
      implements Command {}

  /// As [PutRecordSets], but takes record sets away.
  @Stored(7)
  record DeleteRecordSets(
      List<Deletion> deletions, List<Expectation> expectations, List<Long> overrides)
      implements Command, AddsNothing {}

  /// Compares, then carries out one of two branches, as one revision that is judged as a whole.
  @Stored(value = 27, since = 2)
  record Transact(List<Comparison> comparisons, Branch then, Branch otherwise, List<Long> overrides)
      implements Command {
    @Override
    public boolean addsData() {
      return !then.puts().isEmpty() || !otherwise.puts().isEmpty();
    }
  }

  /// Deletes sealed plans that nothing needs any more, and open plans nobody finished.
  ///
  /// @param keepNewest how many of the newest sealed plans to keep whatever their use, at least 1
  /// @param openOlderThan open plans are deleted when opened at least this long ago
  @Stored(8)
  record CleanUp(int keepNewest, Duration openOlderThan) implements Command, AddsNothing {
    public CleanUp {
      if (keepNewest < 1) {
        throw new IllegalArgumentException("clean-up keeps at least 1 sealed plan");
      }
      Limits.checkDuration("the age of open plans to clean up", openOlderThan);
    }
  }

  /// Gives up one plan, open or sealed: as clean-up would, but by name, and though it is wanted.
  @Stored(value = 28, since = 3)
  record AbandonPlan(long generation) implements Command, AddsNothing {}

  /// Keeps a plan from clean-up while an enactor pushes it to an outside target.
  ///
  /// @param validFor how long, 1 second to [Limits#LONGEST_CLAIM]; claiming again renews it
  @Stored(14)
  record ClaimEnactment(String target, long generation, Duration validFor) implements Command {
    public ClaimEnactment {
      TargetName.check(target);
      Limits.checkClaim(validFor);
    }
  }

  /// Records that an outside target holds a plan's contents at some endpoints.
  @Stored(15)
  record ReportEnactment(String target, long generation, List<DomainName> endpoints)
      implements Command {
    public ReportEnactment {
      TargetName.check(target);
    }
  }

  /// Removes an outside target that no longer exists.
  @Stored(16)
  record ForgetTarget(String target) implements Command, AddsNothing {
    public ForgetTarget {
      TargetName.check(target);
    }
  }

  /// Reports the health of all backends that a planner checks, in place of its last report.
  ///
  /// @param planner its name, which differs from those of other planners
  /// @param unchanged whether the last report is still true; `backends` are ignored then
  /// @param isPart whether `backends` are added to the last report, instead of replacing it
  /// @param removed checks that leave the last report
  @Stored(value = 29, since = 3)
  record ReportBackends(
      String planner,
      List<Backend> backends,
      boolean unchanged,
      boolean isPart,
      List<String> removed)
      implements Command, AddsNothing {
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

  /// Reports a planner's zones, and the names that it leaves as they are although they differ from
  /// what it wants. A part without entries only shows that the planner is at work.
  ///
  /// @param isPart whether it changes the last report, instead of replacing it
  @Stored(value = 31, since = 6)
  record ReportPlanner(
      String planner,
      PlannerStatus.Summary summary,
      boolean isPart,
      List<ReportedZone> zones,
      List<DomainName> zonesGone,
      List<ReportedDrift> drifts,
      List<DomainName> resolved)
      implements Command, AddsNothing {

    public ReportPlanner {
      Limits.checkText("the name of a planner", planner, 1, Limits.PLANNER_NAME);
    }
  }

  /// Removes the report of a planner that has stopped for good.
  @Stored(value = 32, since = 6)
  record ForgetPlanner(String planner) implements Command, AddsNothing {

    public ForgetPlanner {
      Limits.checkText("the name of a planner", planner, 1, Limits.PLANNER_NAME);
    }
  }

  /// Stops changes to the store, a zone or endpoints until they are unfrozen. They need not exist.
  @Stored(17)
  record Freeze(Held held) implements Command, Urgent {}

  @Stored(18)
  record Unfreeze(Held held) implements Command, Urgent {}

  /// Replaces the guards set at a zone or at one of its endpoints.
  ///
  /// @param endpoint absent to set those of the zone
  @Stored(19)
  record SetGuards(DomainName zone, Optional<DomainName> endpoint, GuardSettings settings)
      implements Command, AddsNothing {
    public SetGuards {
      endpoint.ifPresent(_ -> settings.checkForEndpoint());
    }
  }

  /// Sets how many earlier contents the endpoints of a zone keep from their next changes on.
  @Stored(20)
  record SetHistoryLimit(DomainName zone, int contents) implements Command, AddsNothing {
    public SetHistoryLimit {
      ZoneSettings.checkHistory(contents);
    }
  }

  /// Permits named guards to be broken at named endpoints.
  ///
  /// @param validFor [Limits#WITHOUT_END] to let DHCP leases end for good
  /// @param forEnactors whether enactments use it without naming it
  @Stored(9)
  record GrantOverride(
      List<String> rules,
      List<DomainName> endpoints,
      Duration validFor,
      int uses,
      boolean forEnactors)
      implements Command, Urgent {

    /// An override that only a change that names it can use.
    public GrantOverride(
        List<String> rules, List<DomainName> endpoints, Duration validFor, int uses) {
      this(rules, endpoints, validFor, uses, false);
    }

    public GrantOverride {
      Limits.checkOverride(rules, endpoints, validFor, uses);
    }
  }

  @Stored(10)
  record RevokeOverride(long override) implements Command, Urgent {}

  /// Creates a zone that holds its apex only.
  ///
  /// @param serial the serial it starts with
  /// @param apex the apex's record sets; they include at least one NS
  @Stored(11)
  record CreateZone(DomainName zone, Soa soa, Serial serial, RecordSets apex) implements Command {}

  /// Makes a whole sealed plan live in one zone, which is created where it does not exist.
  ///
  /// @param serial the zone's serial in its file: a new zone starts with it, an existing one takes
  ///   it if it is ahead
  @Stored(12)
  record ImportZone(DomainName zone, Soa soa, Serial serial, long generation, List<Long> overrides)
      implements Command {}

  /// Deletes a zone and all it holds. A zone that holds more than its apex is protected like an
  /// endpoint that answers: see [Rule#ZONE_NOT_EMPTY].
  @Stored(13)
  record DeleteZone(DomainName zone, List<Long> overrides) implements Command, AddsNothing {}

  /// Changes the DNSSEC keys of a zone, or how a key is encrypted.
  @Stored(value = 30, since = 5)
  record ChangeKeys(KeyChange change) implements Command, AddsNothing {}

  /// Requires a role for every action from here on. Refused unless the caller has the role that can
  /// disable access again.
  @Stored(value = 21, since = 2)
  record EnableAccess() implements Command, Urgent {}

  /// Permits everything to everybody. Roles and tokens stay.
  @Stored(value = 22, since = 2)
  record DisableAccess() implements Command, Urgent {}

  @Stored(value = 23, since = 2)
  record GrantRole(Grant grant) implements Command, Urgent {}

  /// Takes exactly this role over exactly this scope away.
  @Stored(value = 24, since = 2)
  record RevokeRole(Grant grant) implements Command, Urgent {}

  /// Adds a bearer token or a TSIG key; see [Token] for `hash`, `tsig` and `key`.
  ///
  /// @param validFor absent if it does not expire
  @Stored(value = 25, since = 2)
  record AddToken(
      String token,
      Principal principal,
      Digest hash,
      @Stored(5) Optional<TsigAlgorithm> tsig,
      @Stored(4) Optional<Duration> validFor,
      Optional<Encrypted> key)
      implements Command, Urgent {
    public AddToken {
      Token.checkId(token);
      validFor.ifPresent(time -> Limits.checkValidity("a token", time));
    }
  }

  @Stored(value = 26, since = 2)
  record RevokeToken(String token) implements Command, Urgent {
    public RevokeToken {
      Token.checkId(token);
    }
  }

  /// The whole contents an endpoint is to have; none at all retires it.
  record Desired(DomainName owner, RecordSets contents) {}

  /// @param problem why the zone's newest plan files are not in force; empty if they are
  record ReportedZone(DomainName zone, String problem) {

    public ReportedZone {
      problem = Drift.line(problem);
    }
  }

  record ReportedDrift(DomainName owner, Drift drift) {}

  record Put(DomainName owner, RecordSet recordSet) {
    DomainName endpoint(State state) {
      return state.endpointOf(owner, recordSet.type());
    }
  }

  /// @param type the record set to delete; all of the owner's where absent
  record Deletion(DomainName owner, Optional<RecordType> type) {
    DomainName endpoint(State state) {
      return type.map(one -> state.endpointOf(owner, one)).orElse(owner);
    }
  }

  /// What a transaction changes: deletions first, so that both at one owner replace all it holds.
  record Branch(List<Put> puts, List<Deletion> deletions) {

    /// The owners it names, with repetitions.
    Stream<DomainName> owners() {
      return Stream.concat(deletions.stream().map(Deletion::owner), puts.stream().map(Put::owner));
    }

    /// The endpoints it changes, with repetitions.
    Stream<DomainName> endpoints(State state) {
      return Stream.concat(
          deletions.stream().map(deletion -> deletion.endpoint(state)),
          puts.stream().map(put -> put.endpoint(state)));
    }
  }

  /// Something a transaction asks about the endpoint at `owner`.
  ///
  /// @param type the record set that [Condition.Exists] and [Condition.Contents] are about; all of
  ///   the owner's where absent
  record Comparison(DomainName owner, Optional<RecordType> type, Condition condition) {}

  /// What a comparison asks. Revision and generation are those of the endpoint, and never hold
  /// where it holds nothing.
  sealed interface Condition {
    /// Whether there is something, or is not.
    record Exists(boolean whether) implements Condition {}

    /// It became what it is at this revision.
    record AtRevision(long revision) implements Condition {}

    /// Its live generation is this one.
    record AtGeneration(long generation) implements Condition {}

    /// It has this digest: that of a plan with these contents of this endpoint and nothing else,
    /// see [dev.holdfast.plan.PlanDigest].
    record Contents(Digest digest) implements Condition {}
  }

  /// What must be true of `owner` for the command to be accepted.
  record Expectation(DomainName owner, Precondition precondition) {}

  /// A condition on an endpoint as it is when the command is applied.
  sealed interface Precondition {
    /// It holds no record set.
    record Absent() implements Precondition {}

    /// It holds some record set.
    record Present() implements Precondition {}

    /// Its live generation is this one.
    record AtGeneration(long generation) implements Precondition {}
  }

  /// Which of a plan's endpoints to enact.
  sealed interface Scope {
    record All() implements Scope {}

    record Named(List<DomainName> endpoints) implements Scope {}
  }

  /// Whether endpoints stand or fall together.
  enum Mode {
    /// All endpoints change in this step, or none.
    ATOMIC,
    /// Each endpoint has its own verdict.
    INDEPENDENT
  }

  /// What a freeze holds.
  sealed interface Held {
    record WholeStore() implements Held {}

    record WholeZone(DomainName zone) implements Held {}

    record Endpoints(List<DomainName> endpoints) implements Held {
      public Endpoints {
        endpoints = endpoints.stream().distinct().toList();
        if (endpoints.isEmpty()) {
          throw new IllegalArgumentException("a freeze names at least 1 endpoint");
        }
      }
    }
  }

  /// Which endpoints to roll back.
  sealed interface Selection {
    record Endpoints(List<DomainName> endpoints) implements Selection {}

    /// Every endpoint at which this plan is live.
    record LiveFrom(long generation) implements Selection {}
  }

  /// What to roll back to.
  sealed interface Destination {
    /// What was live before.
    record Previous() implements Destination {}

    /// What was live as this generation.
    record Generation(long generation) implements Destination {}
  }
}
