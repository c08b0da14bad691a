package dev.holdfast.protocol.write;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.guard.Guard;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Checks the writes of one command against the stages of their zones, and records them in the
/// zones' roll-outs. This is the action `EnactPlan` of `RollOut.tla`.
///
/// Only plans and imports are staged. A direct write and a change that an override permits pass at
/// once, and an abort does not undo them.
final class StageLimit {

  /// The writes of the command in one zone.
  private static final class Writes {
    private final List<EndpointUpdate> staged = new ArrayList<>();

    /// The endpoints that an abort must leave as this command writes them.
    private final List<DomainName> exempt = new ArrayList<>();

    private boolean addsNames;
  }

  private final State state;
  private final long generation;
  private final Writer writer;
  private final SortedMap<DomainName, Writes> byZone = new TreeMap<>();

  StageLimit(State state, long generation, Writer writer) {
    this.state = state;
    this.generation = generation;
    this.writer = writer;
  }

  /// The plan and the version of the files by which a roll-out recognises its own changes.
  private RollOut.Source source() {
    return new RollOut.Source(
        generation, writer instanceof Writer.OfPlan it ? it.origin().files().digest() : 0);
  }

  /// The refusal of one more write, unless an override lifts it.
  Optional<Refusal.GuardBroken> refusal(Zone zone, ChangeKind kind, OverrideUse overrides) {
    if (!isLimited(zone, kind) || overrides.lift(RollOutPolicy.RULE, zone.name())) {
      return Optional.empty();
    }
    Writes before = byZone.get(zone.name());
    return refusal(zone, before == null ? 0 : before.staged.size(), 1);
  }

  /// New names harm no client of the zone's other names, so only an abort holds them back.
  private boolean isLimited(Zone zone, ChangeKind kind) {
    return zone.isStaged()
        && writer.rules().staged() == Writer.Staged.YES
        && (kind == ChangeKind.COUNTED || kind == ChangeKind.ADDED && isAborted(zone));
  }

  private static boolean isAborted(Zone zone) {
    return zone.rollOut().filter(RollOut::isAborted).isPresent();
  }

  /// Records a write that has passed, or that is checked later with all others.
  void add(Proposal proposal, OverrideUse overrides) {
    EndpointUpdate update = proposal.update();
    ChangeKind kind = proposal.kind();
    Zone zone = update.zone();
    if (zone.rollOut().isPresent() && !proposal.holds() && outlastsAbort()) {
      exempt(update);
    }
    if (!isLimited(zone, kind)) {
      return;
    }
    if (overrides.lift(RollOutPolicy.RULE, zone.name())) {
      exempt(update);
    } else if (kind == ChangeKind.COUNTED) {
      writesIn(zone).staged.add(update);
    } else {
      writesIn(zone).addsNames = true;
    }
  }

  /// An operator who repairs a name during a roll-out must not lose that repair to the abort.
  private boolean outlastsAbort() {
    Writer.Row rules = writer.rules();
    return rules.staged() == Writer.Staged.NO && rules.byHand() != Writer.ByHand.NO;
  }

  /// Records a write that no abort may undo.
  private void exempt(EndpointUpdate update) {
    DomainName owner = update.owner().plain();
    if (update.zone().rollOut().filter(it -> it.copies().containsKey(owner)).isPresent()) {
      writesIn(update.zone()).exempt.add(owner);
    }
  }

  private Writes writesIn(Zone zone) {
    return byZone.computeIfAbsent(zone.name(), _ -> new Writes());
  }

  /// The refusals of all recorded writes together, one for each zone.
  List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    byZone.forEach((apex, writes) -> {
      if (writes.addsNames || !writes.staged.isEmpty()) {
        refusal(state.zones().find(apex).orElseThrow(), 0, writes.staged.size())
            .ifPresent(refusals::add);
      }
    });
    return refusals;
  }

  /// @param passed the changes that this command has made already
  private Optional<Refusal.GuardBroken> refusal(Zone zone, int passed, int more) {
    return violation(zone, passed, more)
        .map(it -> new Refusal.GuardBroken(zone.name(), it, Refusal.SetBy.ZONE, Optional.empty()));
  }

  private Optional<Guard.Violation> violation(Zone zone, int passed, int more) {
    if (isAborted(zone)) {
      return Optional.of(new Guard.Violation.RollOutAborted(zone.rollOut().orElseThrow().id()));
    }
    RollOutPolicy policy = zone.settings().rollOutPolicy().orElseThrow();
    Optional<RollOut> running = zone.rollOut().filter(RollOut::isRunning);
    int stage = running.map(it -> it.stage().indexFor(source())).orElse(0);
    int room =
        policy.room(stage, running.map(it -> it.progress().whole()).orElse(zone.answering()));
    int changed = running.map(it -> it.stage().changed()).orElse(0) + passed;
    if (more <= room - changed) {
      return Optional.empty();
    }
    return Optional.of(
        more > room
            ? new Guard.Violation.LargerThanStage(stage + 1, room, more)
            : new Guard.Violation.StageFull(stage + 1, policy.percents().size(), room, changed));
  }

  /// `zones` with the recorded writes in their roll-outs.
  Zones recorded(Zones zones, Change change) {
    Zones after = zones;
    for (Map.Entry<DomainName, Writes> entry : byZone.entrySet()) {
      Zone before = state.zones().find(entry.getKey()).orElseThrow();
      Writes writes = entry.getValue();
      RollOut next =
          writes.staged.isEmpty()
              ? before.rollOut().orElseThrow()
              : withStaged(before, writes.staged, change);
      for (DomainName owner : writes.exempt) {
        next = next.with(next.copies().minus(owner));
      }
      after = after.with(zones.find(entry.getKey()).orElseThrow().with(Optional.of(next)));
    }
    return after;
  }

  private RollOut withStaged(Zone zone, List<EndpointUpdate> staged, Change change) {
    RollOut running =
        zone.rollOut()
            .filter(RollOut::isRunning)
            .orElseGet(() -> RollOut.begin(source(), zone.answering(), change));
    SortedTable<DomainName, RollOut.Copy> copies = running.copies();
    int ttlSeconds = 0;
    for (EndpointUpdate update : staged) {
      NameState before = update.before();
      if (!copies.containsKey(before.owner().plain())) {
        copies =
            copies.plus(
                before.owner().plain(), new RollOut.Copy(before.contents(), before.pools()));
      }
      for (RecordSet replaced : before.contents()) {
        if (!update.contents().asList().contains(replaced)) {
          ttlSeconds = Math.max(ttlSeconds, replaced.ttlSeconds());
        }
      }
    }
    return running.changed(source(), staged.size(), ttlSeconds, change).with(copies);
  }
}
