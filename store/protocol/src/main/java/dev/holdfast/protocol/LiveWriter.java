package dev.holdfast.protocol;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.Guards;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Writes live contents; nothing else does. Every command that changes an answer proposes its
/// endpoints here one by one. Each is checked against the live state of this step and written to a
/// draft, which becomes the next state only if the command accepts it.
///
/// Check and write are one step, so no check can be stale. In an independent change each endpoint
/// is checked when it is proposed, and only those that pass are written. In an atomic change all
/// are written and checked at the end, so that endpoints which change together are checked
/// together.
final class LiveWriter {

  private final State state;
  private final long generation;
  private final Change change;

  /// The same for the endpoints that get new contents.
  private final Change changing;

  private final OverrideUse overrides;
  private final Command.Mode mode;
  private final List<Refusal> refusals = new ArrayList<>();

  /// The changes that passed so far, by owner.
  private final ChangesByOwner written = new ChangesByOwner();

  /// Endpoints that hold already what was proposed: only their generation moves.
  private final ChangesByOwner unchanged = new ChangesByOwner();

  private final NameLookup names;

  private final Provenances provenances;
  private Provenances.Writer writer = new Provenances.Writer.Hand();
  private Zones draft;
  private int alreadyLive;

  /// The zone that is being imported, whose signatures come with it.
  private Optional<DomainName> imported = Optional.empty();

  private boolean importsSignatures;

  /// @param generation the generation under which everything proposed here goes live
  LiveWriter(
      State state, long generation, Change change, OverrideUse overrides, Command.Mode mode) {
    this.state = state;
    this.generation = generation;
    this.change = change;
    this.changing = state.isReconciling() ? change.under(generation) : change;
    this.overrides = overrides;
    this.mode = mode;
    this.draft = state.zones();
    this.names = new NameLookup(state.zones());
    this.provenances = new Provenances(state);
  }

  /// Sets who writes, where that is not a change by hand.
  LiveWriter by(Provenances.Writer other) {
    writer = other;
    return this;
  }

  /// Permits changes of a signed zone, because its import replaces all signatures.
  LiveWriter importing(DomainName apex, boolean isSigned) {
    importsSignatures = isSigned;
    imported = Optional.of(apex);
    return this;
  }

  /// Writes `contents` at `owner`, or notes why not.
  void propose(DomainName owner, RecordSets contents) {
    propose(names.at(owner), contents);
  }

  /// Writes `proposed` where `found` stands in the state, or notes why not.
  void propose(NameState found, RecordSets proposed) {
    DomainName owner = found.owner();
    if (found.zone().isEmpty()) {
      refuse(new Refusal.InNoZone(owner));
      return;
    }
    if (written.contains(owner) || unchanged.contains(owner)) {
      // Proposed before: live by now, though not yet where it was found.
      alreadyLive++;
      return;
    }
    if (generation <= found.generation()) {
      fence(found);
      return;
    }
    DomainName apex = found.zone().get().name();
    Optional<Freeze> freeze = state.freezes().holding(apex, owner);
    if (freeze.isPresent()) {
      refuse(new Refusal.Frozen(owner, freeze.get()));
      return;
    }
    RecordSets contents = withoutWhatSigningOwns(found, proposed);
    if (contents.has(RecordType.CNAME) && owner.equals(apex)) {
      refuse(new Refusal.CnameAtApex(owner));
      return;
    }
    if (state.isBounded()) {
      if (contents.equals(found.contents())) {
        unchanged.put(withProvenance(found.keep(generation, change)));
        return;
      }
      if (voidsSignatures(found, contents)) {
        refuse(new Refusal.VoidsSignatures(owner, apex));
        return;
      }
      Optional<Refusal> tooLarge = EndpointSize.refusal(state, found, contents);
      if (tooLarge.isPresent()) {
        refuse(tooLarge.get());
        return;
      }
    }
    write(withProvenance(found.enact(new Live(generation, contents, changing))));
  }

  private EndpointUpdate withProvenance(EndpointUpdate update) {
    if (!state.isReconciling()) {
      return update;
    }
    Provenance provenance = provenances.after(update.before(), update.contents(), writer);
    return new EndpointUpdate(update.before(), update.after().with(provenance));
  }

  /// The nodes make the signatures and keys of the zones that they sign, and the DS of such a zone
  /// in its parent. Callers need not know that, and cannot change them.
  private RecordSets withoutWhatSigningOwns(NameState found, RecordSets proposed) {
    Zone zone = found.zone().orElseThrow();
    if (zone.signing().isPresent()) {
      proposed = Signatures.unsigned(proposed, found.owner().equals(zone.name()));
    } else if (found.owner().isOuterSide() && (importsSignatures || Signatures.areIn(zone))) {
      return proposed;
    }
    return found.owner().isOuterSide() ? ParentDs.kept(state.zones(), found, proposed) : proposed;
  }

  /// Signatures fit only the zone that was signed. To give them up, those at the apex are deleted.
  private boolean voidsSignatures(NameState found, RecordSets contents) {
    Zone changed = found.zone().orElseThrow();
    boolean givesUp = found.owner().equals(changed.name()) && !contents.has(RecordType.RRSIG);
    return state.hasZoneRules()
        && changed.signing().isEmpty()
        && Signatures.areIn(changed)
        && !givesUp
        && !imported.equals(Optional.of(changed.name()))
        && !overrides.lift(Guards.SIGNED_ZONE, changed.name());
  }

  /// The fence: contents that are not newer than the live generation are refused. A plan that is
  /// already live here has nothing left to do.
  private void fence(NameState found) {
    if (found.endpoint().filter(e -> e.live().generation() == generation).isPresent()) {
      alreadyLive++;
    } else {
      refuse(new Refusal.StaleGeneration(found.owner(), found.generation(), generation));
    }
  }

  private void write(EndpointUpdate enacted) {
    DomainName owner = enacted.owner();
    if (mode == Command.Mode.INDEPENDENT) {
      Zones after = draft.with(List.of(enacted));
      OverrideUse needed = overrides.fork();
      List<Refusal.GuardBroken> found =
          new GuardCheck(draft, after, needed, state.clock()).refusals(ChangesByOwner.of(enacted));
      if (!found.isEmpty()) {
        found.forEach(refusal -> refuse(refusal.reportedAt(owner)));
        return;
      }
      overrides.adopt(needed);
      draft = after;
    }
    written.put(enacted);
  }

  void refuse(Refusal refusal) {
    refusals.add(refusal);
  }

  WriteResult conclude() {
    if (mode == Command.Mode.ATOMIC) {
      draft = draft.with(written.all());
      GuardCheck judge = new GuardCheck(state.zones(), draft, overrides, state.clock());
      refusals.addAll(judge.refusals(written));
    }
    List<Refusal> whole = ChangedEndpointsCheck.refusals(state.zones(), written.all(), overrides);
    boolean refused = !whole.isEmpty() || (mode == Command.Mode.ATOMIC && !refusals.isEmpty());
    if (refused) {
      whole.addAll(refusals);
      return WriteResult.nothing(state, whole);
    }
    return new WriteResult(
        after(),
        EndpointEvents.of(written.all()),
        written.size() + unchanged.size(),
        alreadyLive,
        refusals,
        false);
  }

  /// The state with the draft in it: each changed zone at its next version, and overrides used.
  private State after() {
    if (written.isEmpty()) {
      return unchanged.isEmpty() ? state : state.with(draft.with(unchanged.all()));
    }
    Zones zones = counted().with(unchanged.all());
    Set<DomainName> apexes = new TreeSet<>();
    written.all().forEach(one -> apexes.add(one.zone().name()));
    for (DomainName apex : apexes) {
      zones = zones.with(zones.find(apex).orElseThrow().nextVersion());
    }
    return overrides.consumed(state.with(zones));
  }

  /// The draft with what endpoints lose by this change counted where `velocity` is set.
  private Zones counted() {
    List<EndpointUpdate> counted = new ArrayList<>();
    for (EndpointUpdate one : written.all()) {
      GuardCheck.counted(state.zones(), draft, one, state.clock()).ifPresent(counted::add);
    }
    counted.forEach(written::put);
    return draft.with(counted);
  }
}
