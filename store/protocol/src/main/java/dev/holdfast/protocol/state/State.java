package dev.holdfast.protocol.state;

import dev.holdfast.access.Access;
import dev.holdfast.backend.BackendReports;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.drain.Drains;
import dev.holdfast.drift.Planners;
import dev.holdfast.format.Feature;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.outside.Targets;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.Plans;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.source.Sources;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.function.Consumer;
import org.pcollections.TreePMap;

/// The whole replicated state: an immutable value whose versions share structure.
///
/// @param rules the format version and the limits for the next step. They follow from the log, and
///   are not stored
/// @param counters the numbers that only grow
/// @param zones what endpoints answer
/// @param backends which backends planners report as down
/// @param overrides granted and not yet used up or forgotten, by id
/// @param access who may do what
/// @param requests the replies given to requests that had an id
/// @param audit the newest commands applied, refused ones included
/// @param planners what planners report about their zones and drift
/// @param drains the networks that operators have taken out of pools
/// @param sources the newest plan files that the store has accepted
/// @param verdicts what the planners have agreed about backends
/// @param rejections the values that operators have rolled back
public record State(
    Rules rules,
    Counters counters,
    Zones zones,
    Plans plans,
    Targets targets,
    BackendReports backends,
    Freezes freezes,
    TreePMap<Long, GuardOverride> overrides,
    Access access,
    RequestTable requests,
    AuditLog audit,
    Planners planners,
    Drains drains,
    Sources sources,
    Verdicts verdicts,
    Rejections rejections) {

  /// The state of a new cluster.
  public static final State EMPTY =
      new State(
          Rules.NEWEST,
          Counters.ZERO,
          Zones.NONE,
          Plans.NONE,
          Targets.NONE,
          BackendReports.NONE,
          Freezes.NONE,
          TreePMap.empty(),
          Access.NONE,
          RequestTable.EMPTY,
          AuditLog.EMPTY,
          Planners.NONE,
          Drains.NONE,
          Sources.NONE,
          Verdicts.NONE,
          Rejections.NONE);

  /// The empty state of a log that begins in a format version.
  public static State begunIn(int format) {
    return EMPTY.with(Rules.of(format));
  }

  /// Whether nothing was ever written.
  public boolean isEmpty() {
    return with(EMPTY.rules).equals(EMPTY);
  }

  /// This state once an entry of `format` is in the log.
  public State reaching(int format) {
    return format > rules.format() ? with(rules.reaching(format)) : this;
  }

  /// The most that `limit` allows.
  public long most(Limit limit) {
    return rules.most(limit);
  }

  /// Whether the format in use has `feature`.
  public boolean has(Feature feature) {
    return feature.isIn(rules.format());
  }

  /// Whether a private zone also hides the records that a parent zone has at and below its name,
  /// unless a node's configuration decides otherwise.
  ///
  /// Release 0.4.0 hides those records and release 0.5.0 publishes them, so a cluster keeps the
  /// behaviour of the format from which it upgrades. Every new cluster begins in the oldest format,
  /// which no release has as its own, and may accept writes before its leader has raised that.
  public boolean hidesParentRecords() {
    return has(Feature.PUBLIC_PARENT_RECORDS)
        ? counters.keepsParentRecordsHidden()
        : rules.format() > Formats.OLDEST;
  }

  /// The endpoint whose record set of `type` is named by `owner`: see [Zones#endpointOf].
  public DomainName endpointOf(DomainName owner, RecordType type) {
    return has(Feature.ZONE_CUTS) ? zones.endpointOf(owner, type) : owner;
  }

  /// Accepted commands that changed something, so far.
  public long revision() {
    return counters.revision();
  }

  /// The greatest stamp seen; expiry compares with it and with nothing else.
  public Instant clock() {
    return counters.clock();
  }

  /// The last generation drawn.
  public long lastGeneration() {
    return counters.lastGeneration();
  }

  /// The floor of all zones created from here on: see [dev.holdfast.zone.Zone#floor].
  public long floor() {
    return counters.floor();
  }

  /// The floor of a zone created at `apex`, where no zone was around it.
  public long floorAt(DomainName apex) {
    return Math.max(floor(), zones.deleted().at(apex));
  }

  /// The last override id drawn.
  public long lastOverride() {
    return counters.lastOverride();
  }

  /// This state with its clock at `time`. The clock never goes back.
  public State at(Instant time) {
    return with(counters.at(time));
  }

  /// This state with one more generation drawn.
  public State drawingGeneration() {
    return with(counters.drawingGeneration());
  }

  /// This state under other rules.
  public State with(Rules changed) {
    return edited(it -> it.rules = changed);
  }

  public State with(Counters changed) {
    return edited(it -> it.counters = changed);
  }

  public State with(Zones changed) {
    return edited(it -> it.zones = changed);
  }

  public State with(Plans changed) {
    return edited(it -> it.plans = changed);
  }

  public State with(Plan changed) {
    return with(plans.with(changed));
  }

  public State with(Targets changed) {
    return edited(it -> it.targets = changed);
  }

  public State with(BackendReports changed) {
    return edited(it -> it.backends = changed);
  }

  public State with(Planners changed) {
    return edited(it -> it.planners = changed);
  }

  public State with(Drains changed) {
    return edited(it -> it.drains = changed);
  }

  public State with(Sources changed) {
    return changed == sources ? this : edited(it -> it.sources = changed);
  }

  public State with(Verdicts changed) {
    return changed == verdicts ? this : edited(it -> it.verdicts = changed);
  }

  public State with(Rejections changed) {
    return changed == rejections ? this : edited(it -> it.rejections = changed);
  }

  public State with(Freezes changed) {
    return edited(it -> it.freezes = changed);
  }

  public State withOverrides(TreePMap<Long, GuardOverride> changed) {
    return edited(it -> it.overrides = changed);
  }

  /// This state with access control switched off, for trying a change regardless of its caller.
  public State withoutAccess() {
    return access.enabled() ? with(access.enabled(false)) : this;
  }

  public State with(Access changed) {
    return edited(it -> it.access = changed);
  }

  public State with(RequestTable changed) {
    return edited(it -> it.requests = changed);
  }

  public State with(AuditLog changed) {
    return edited(it -> it.audit = changed);
  }

  private State edited(Consumer<Builder> edit) {
    Builder builder = new Builder(this);
    edit.accept(builder);
    return builder.build();
  }

  /// A mutable copy, so that a method names only the component that it changes.
  private static final class Builder {
    Rules rules;
    Counters counters;
    Zones zones;
    Plans plans;
    Targets targets;
    BackendReports backends;
    Freezes freezes;
    TreePMap<Long, GuardOverride> overrides;
    Access access;
    RequestTable requests;
    AuditLog audit;
    Planners planners;
    Drains drains;
    Sources sources;
    Verdicts verdicts;
    Rejections rejections;

    Builder(State state) {
      rules = state.rules;
      counters = state.counters;
      zones = state.zones;
      plans = state.plans;
      targets = state.targets;
      backends = state.backends;
      freezes = state.freezes;
      overrides = state.overrides;
      access = state.access;
      requests = state.requests;
      audit = state.audit;
      planners = state.planners;
      drains = state.drains;
      sources = state.sources;
      verdicts = state.verdicts;
      rejections = state.rejections;
    }

    State build() {
      return new State(
          rules,
          counters,
          zones,
          plans,
          targets,
          backends,
          freezes,
          overrides,
          access,
          requests,
          audit,
          planners,
          drains,
          sources,
          verdicts,
          rejections);
    }
  }
}
