package dev.holdfast.protocol.write;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.Guard;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Checks the writes of one command against the stages of their zones, and records them in the
/// zones' rollouts. This is the action `EnactPlan` of `RollOut.tla`.
///
/// Only plans and imports are staged. A direct write and a change that an override permits pass at
/// once, and an abort does not undo them.
///
/// A stage takes a new subtree whole, even if it then changes more names than it has room for. The
/// first name of a subtree hides the wildcard from all others, which would have no address until
/// the next stage. `NameOrder.tla` specifies this.
final class StageLimit {

  /// The writes of the command in one zone.
  private static final class Writes {
    private final List<EndpointUpdate> staged = new ArrayList<>();

    /// The copies that the command replaces or, where there is no value, removes.
    private final Map<DomainName, Optional<RollOut.Copy>> copies = new TreeMap<>();

    private boolean addsNames;
    private boolean repairs;
  }

  private final State state;
  private final long generation;
  private final Writer writer;
  private final SortedMap<DomainName, Writes> byZone = new TreeMap<>();

  /// The tops of the subtrees from which the command's writes hide a wildcard.
  private final Set<DomainName> begun = new HashSet<>();

  /// The names that pass a full stage, because they have lost their wildcard.
  private final Set<DomainName> beyondRoom = new HashSet<>();

  StageLimit(State state, long generation, Writer writer) {
    this.state = state;
    this.generation = generation;
    this.writer = writer;
  }

  /// The plan and the version of the files by which a rollout recognises its own changes.
  private RollOut.Source source() {
    return new RollOut.Source(
        generation, writer instanceof Writer.OfPlan it ? it.origin().files().digest() : 0);
  }

  /// The refusal of one more write, unless an override lifts it.
  Optional<Refusal.GuardBroken> refusal(
      EndpointUpdate update, ChangeKind kind, OverrideUse overrides) {
    Zone zone = update.zone();
    if (!isLimited(zone, kind) || overrides.lift(RollOutPolicy.RULE, zone.name())) {
      return Optional.empty();
    }
    Writes before = byZone.get(zone.name());
    Optional<Refusal.GuardBroken> full =
        refusal(zone, before == null ? 0 : before.staged.size(), 1);
    if (full.isPresent() && !isAborted(zone) && hasLostWildcard(update)) {
      beyondRoom.add(update.owner());
      return Optional.empty();
    }
    return full;
  }

  /// A delegation or a DNAME over older names changes their answers, so it waits for its stage.
  private boolean hasLostWildcard(EndpointUpdate update) {
    NameState name = update.before();
    if (!state.has(Feature.WHOLE_SUBTREES) || !isNew(name)) {
      return false;
    }
    return NewNames.subtreeOf(name)
        .map(begun::contains)
        .orElseGet(() ->
            NewNames.wildcardOver(name, generation).filter(it -> !it.isEmpty()).isPresent()
                && !NewNames.hidesOlderNames(name, update.after().live().wanted(), generation));
  }

  private static boolean isNew(NameState name) {
    return name.wanted().isEmpty() && !name.owner().isOuterSide();
  }

  /// Whether a write of this kind may have to wait, as one of so many changes that count.
  boolean holdsSome(Zone zone, ChangeKind kind, int changes) {
    return isLimited(zone, kind) && refusal(zone, 0, changes).isPresent();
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
    if (zone.isStaged() && isNew(update.before()) && !update.contents().isEmpty()) {
      NewNames.subtreeOf(update.before()).ifPresent(begun::add);
    }
    if (zone.rollOut().isPresent() && !proposal.holds() && outlastsAbort()) {
      List<RecordType> types = update.before().wanted().differing(update.after().live().wanted());
      revise(
          update,
          copy ->
              copy.taking(types, update.after().live().wanted())
                  .filter(_ -> state.has(Feature.DEFINITIONS)));
      if (state.has(Feature.ONE_UNDO) && replacesStaged(update.before(), types)) {
        writesIn(zone).repairs = true;
      }
    } else if (kind == ChangeKind.RETURN) {
      revise(update, Optional::of);
    }
    if (!isLimited(zone, kind)) {
      return;
    }
    if (overrides.lift(RollOutPolicy.RULE, zone.name())) {
      revise(update, _ -> Optional.empty());
    } else if (kind == ChangeKind.COUNTED) {
      writesIn(zone).staged.add(update);
    } else {
      writesIn(zone).addsNames = true;
    }
  }

  private static boolean replacesStaged(NameState name, List<RecordType> types) {
    return name.zone()
        .flatMap(Zone::rollOut)
        .filter(RollOut::isRunning)
        .map(it -> it.copies().get(name.owner().plain()))
        .filter(copy -> !Collections.disjoint(copy.wanted().differing(name.wanted()), types))
        .isPresent();
  }

  /// An operator who repairs a name during a rollout must not lose that repair to the abort.
  private boolean outlastsAbort() {
    Writer.Row rules = writer.rules();
    return rules.staged() == Writer.Staged.NO && rules.byHand() != Writer.ByHand.NO;
  }

  /// Changes what an abort restores at an endpoint. A copy that would change nothing is removed.
  private void revise(EndpointUpdate update, Function<Wanted, Optional<Wanted>> revision) {
    DomainName owner = update.owner().plain();
    update
        .zone()
        .rollOut()
        .map(it -> it.copies().get(owner))
        .ifPresent(copy ->
            writesIn(update.zone())
                .copies
                .put(
                    owner,
                    revision
                        .apply(copy.wanted())
                        .filter(it -> !it.isSameAs(update.after().live().wanted()))
                        .map(
                            it -> new RollOut.Copy(it.contents(), copy.pools(), it.definition()))));
  }

  private Writes writesIn(Zone zone) {
    return byZone.computeIfAbsent(zone.name(), _ -> new Writes());
  }

  /// The refusals of all recorded writes together, one for each zone.
  List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    byZone.forEach((apex, writes) -> {
      int counted =
          (int) writes.staged.stream().filter(it -> !beyondRoom.contains(it.owner())).count();
      if (writes.addsNames || counted > 0) {
        refusal(state.zones().find(apex).orElseThrow(), 0, counted).ifPresent(refusals::add);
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

  /// `zones` with the recorded writes in their rollouts.
  Zones recorded(Zones zones, Change change) {
    Zones after = zones;
    for (Map.Entry<DomainName, Writes> entry : byZone.entrySet()) {
      Zone before = state.zones().find(entry.getKey()).orElseThrow();
      Writes writes = entry.getValue();
      RollOut next =
          writes.staged.isEmpty()
              ? before.rollOut().orElseThrow()
              : withStaged(before, writes.staged, change);
      if (writes.repairs) {
        next = next.repaired(change);
      }
      for (var copy : writes.copies.entrySet()) {
        next =
            next.with(
                copy.getValue().isPresent()
                    ? next.copies().plus(copy.getKey(), copy.getValue().get())
                    : next.copies().minus(copy.getKey()));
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
                before.owner().plain(),
                new RollOut.Copy(before.contents(), before.pools(), before.definition()));
      }
      RecordSets cached =
          before.contents().isEmpty()
              ? NewNames.wildcardOver(before, generation).orElse(RecordSets.NONE)
              : before.contents();
      for (RecordSet replaced : cached) {
        if (!update.contents().asList().contains(replaced)) {
          ttlSeconds = Math.max(ttlSeconds, replaced.ttlSeconds());
        }
      }
    }
    return running.changed(source(), staged.size(), ttlSeconds, change).with(copies);
  }
}
