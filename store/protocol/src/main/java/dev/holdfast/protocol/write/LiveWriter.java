package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Makes contents live. A command that changes answers proposes its endpoints here one by one. Each
/// endpoint is checked against the live state of this step and written to a draft, which becomes
/// the next state only if the command accepts it.
///
/// Check and write are one step, so no check can be stale. In an independent change each endpoint
/// is checked when it is proposed, and only those that pass are written. In an atomic change all
/// are written and checked at the end, so that endpoints which change together are checked
/// together.
public final class LiveWriter {

  private final State state;
  private final long generation;
  private final Change change;

  /// The change as it is stored at endpoints that get new contents: from format 6 on, it also has
  /// the generation.
  private final Change changing;

  private final OverrideUse overrides;
  private final Command.Mode mode;
  private final List<Refusal> refusals = new ArrayList<>();

  /// The changes that passed so far, by owner.
  private final ChangesByOwner written = new ChangesByOwner();

  /// The endpoints that already hold the proposed contents. Only their generation changes.
  private final ChangesByOwner unchanged = new ChangesByOwner();

  /// The results of [Signatures#areOutdatedIn] by apex, so that a command searches a zone once.
  private final Map<DomainName, Boolean> outdatedSignatures = new TreeMap<>();

  /// Spares the names of a plan a lookup of their zone's apex each.
  private Optional<Zone> lastUnsigned = Optional.empty();

  private final NameLookup names;

  private final Provenances provenances;
  private Provenances.Writer writer = new Provenances.Writer.Hand();
  private Optional<Plan.Sealed> plan = Optional.empty();
  private ChangeLimit limit;
  private StageLimit stages;
  private final CountedRemovals removals;
  private Zones draft;

  /// The changes of an independent command that have passed, and are not in the draft yet. They are
  /// merged into it together, because each write of its own would copy a path of the tree.
  private final List<EndpointUpdate> unmerged = new ArrayList<>();

  private int alreadyLive;

  /// The zone that is being imported, whose signatures come with it.
  private Optional<DomainName> imported = Optional.empty();

  private boolean importsSignatures;

  /// @param generation the generation under which everything proposed here goes live
  public LiveWriter(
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
    this.limit = new ChangeLimit(state, plan);
    this.stages = new StageLimit(state, Optional.empty());
    this.removals = new CountedRemovals(state);
  }

  /// Sets the kind of writer for the provenance. Without this call, the change counts as one by
  /// hand.
  public LiveWriter by(Provenances.Writer other) {
    writer = other;
    return this;
  }

  /// Makes this a writer of a plan, which its zones judge as a whole.
  public LiveWriter enacting(Plan.Sealed enacted) {
    plan = Optional.of(enacted);
    limit = new ChangeLimit(state, plan);
    stages =
        new StageLimit(
            state, Optional.of(new RollOut.Source(generation, enacted.origin().files().digest())));
    return by(Provenances.Writer.of(enacted.origin()));
  }

  /// Permits changes of a signed zone, because its import replaces all signatures.
  public LiveWriter importing(DomainName apex, boolean isSigned) {
    importsSignatures = isSigned;
    imported = Optional.of(apex);
    stages = new StageLimit(state, Optional.of(new RollOut.Source(generation, 0)));
    return this;
  }

  /// Writes `contents` at `owner`, or records the refusal.
  public void propose(DomainName owner, RecordSets contents) {
    NameState found = names.at(owner);
    if (plan.isPresent()) {
      propose(found, contents, plan.get().poolsAfter(owner, found.pools()));
    } else {
      propose(found, contents);
    }
  }

  /// The same for a name that the caller has looked up already.
  public void propose(NameState found, RecordSets proposed) {
    propose(found, proposed, proposed.isEmpty() ? Pools.NONE : found.pools());
  }

  /// The same with the pools that the endpoint is to have.
  public void propose(NameState found, RecordSets proposed, Pools pools) {
    DomainName owner = found.owner();
    if (found.zone().isEmpty()) {
      refuse(new Refusal.InNoZone(owner));
      return;
    }
    if (written.contains(owner) || unchanged.contains(owner)) {
      // This command has proposed the name before, so it is live in the draft already.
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
        write(completed(found.keep(generation, change), pools), unchanged);
        return;
      }
      if (voidsSignatures(found, contents)) {
        refuse(new Refusal.VoidsSignatures(owner, apex));
        return;
      }
      Optional<Refusal> refusal =
          tooLarge(found, contents)
              .or(() -> VariantRules.refusal(found, contents, writer, plan, overrides));
      if (refusal.isPresent()) {
        refuse(refusal.get());
        return;
      }
    }
    write(completed(found.enact(new Live(generation, contents, changing)), pools), written);
  }

  /// Adds what format 6 stores beside the contents.
  private EndpointUpdate completed(EndpointUpdate update, Pools pools) {
    if (!state.isReconciling()) {
      return update;
    }
    Provenance provenance = provenances.after(update.before(), update.contents(), writer);
    return new EndpointUpdate(update.before(), update.after().with(provenance).with(pools));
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

  /// Signatures that were made elsewhere fit only the zone as it was signed, so any other change
  /// voids them. A caller gives the signatures up by deleting those at the apex.
  private boolean voidsSignatures(NameState found, RecordSets contents) {
    Zone changed = found.zone().orElseThrow();
    boolean givesUp = found.owner().equals(changed.name()) && !contents.has(RecordType.RRSIG);
    return state.hasZoneRules()
        && changed.signing().isEmpty()
        && isSignedElsewhere(changed)
        && !givesUp
        && !imported.equals(Optional.of(changed.name()))
        && !hasOutdatedSignatures(changed)
        && !overrides.lift(Guards.SIGNED_ZONE, changed.name());
  }

  private boolean isSignedElsewhere(Zone zone) {
    if (lastUnsigned.orElse(null) == zone) {
      return false;
    }
    boolean isSigned = Signatures.areIn(zone);
    lastUnsigned = isSigned ? lastUnsigned : Optional.of(zone);
    return isSigned;
  }

  /// A zone that already answers without its signatures has nothing left to protect. Formats 4 and
  /// 5 refuse its changes all the same.
  private boolean hasOutdatedSignatures(Zone zone) {
    return state.isReconciling()
        && outdatedSignatures.computeIfAbsent(zone.name(), _ -> Signatures.areOutdatedIn(zone));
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

  /// @param into [#written] or [#unchanged]
  private void write(EndpointUpdate update, ChangesByOwner into) {
    ChangeKind kind = kind(update);
    if (mode == Command.Mode.INDEPENDENT && (into == written || kind.isGuarded())) {
      OverrideUse needed = overrides.fork();
      boolean isIsolated = into == written && AffectedAliases.isIsolated(update, draft.aliases());
      if (!isIsolated) {
        merge();
      }
      Zones after = into == written && !isIsolated ? draft.with(List.of(update)) : draft;
      GuardCheck check = check(draft, after, needed);
      List<Refusal.GuardBroken> found =
          into == written ? check.refusals(ChangesByOwner.of(update)) : new ArrayList<>();
      limit.refusal(update.zone(), kind, needed).ifPresent(found::add);
      stages.refusal(update.zone(), kind, needed).ifPresent(found::add);
      if (!found.isEmpty()) {
        found.forEach(refusal -> refuse(refusal.reportedAt(update.owner())));
        return;
      }
      List<Refusal> bogus = KnownDs.refusals(state, draft, after, List.of(update), needed);
      if (!bogus.isEmpty()) {
        refusals.addAll(bogus);
        return;
      }
      overrides.adopt(needed);
      check.keepRemovals();
      draft = after;
      if (isIsolated) {
        unmerged.add(update);
      }
    }
    limit.add(update.zone(), kind);
    stages.add(update, kind, overrides);
    if (into == written && isByHand()) {
      stages.exempt(update);
    }
    into.put(update);
  }

  private void merge() {
    if (!unmerged.isEmpty()) {
      draft = draft.with(unmerged);
      unmerged.clear();
    }
  }

  private boolean isByHand() {
    return plan.isEmpty()
        && imported.isEmpty()
        && (writer instanceof Provenances.Writer.Hand
            || writer instanceof Provenances.Writer.RollBack);
  }

  /// Roll-backs and aborts only restore what the guards have let through, and the nodes' own writes
  /// keep signed zones valid, so `max-endpoints-changed` takes none of them for a change.
  private ChangeKind kind(EndpointUpdate update) {
    if (writer instanceof Provenances.Writer.Drain) {
      return ChangeKind.FAIL_OVER;
    }
    boolean isExempt =
        writer instanceof Provenances.Writer.RollBack
            || writer instanceof Provenances.Writer.Abort
            || writer instanceof Provenances.Writer.Nodes;
    boolean isOfHealth = plan.isPresent() && plan.get().isOfHealth();
    if (!state.isReconciling() || isExempt || !(isOfHealth || update.zone().countsPlans())) {
      return ChangeKind.RESTATED;
    }
    return ChangeKind.of(
        update.before().endpoint(), update.contents(), update.after().pools(), isOfHealth);
  }

  private GuardCheck check(Zones live, Zones after, OverrideUse use) {
    return new GuardCheck(
        live, after, use, removals, update -> kind(update) == ChangeKind.FAIL_OVER);
  }

  public void refuse(Refusal refusal) {
    refusals.add(refusal);
  }

  public Result conclude() {
    merge();
    if (mode == Command.Mode.ATOMIC) {
      draft = draft.with(written.all());
      GuardCheck check = check(state.zones(), draft, overrides);
      refusals.addAll(check.refusals(written));
      refusals.addAll(KnownDs.refusals(state, state.zones(), draft, written.all(), overrides));
      check.keepRemovals();
    }
    List<Refusal> whole =
        state.isReconciling()
            ? limit.refusals(overrides)
            : GuardCheck.ofWholeZones(state.zones(), written.all(), overrides);
    whole.addAll(stages.refusals());
    boolean refused = !whole.isEmpty() || (mode == Command.Mode.ATOMIC && !refusals.isEmpty());
    if (refused) {
      whole.addAll(refusals);
      return Result.nothing(state, whole);
    }
    return new Result(
        after(),
        EndpointEvents.of(written.all()),
        written.size() + unchanged.size(),
        alreadyLive,
        refusals,
        false);
  }

  /// The next state: it has the draft, the next serial of each changed zone, and one use less of
  /// each override that was needed.
  private State after() {
    if (written.isEmpty() && unchanged.isEmpty()) {
      return state;
    }
    Zones zones =
        state.isReconciling()
            ? stages.recorded(limit.spent(removals.writtenTo(draft.with(unchanged.all()))), change)
            : counted().with(unchanged.all());
    Set<DomainName> apexes = new TreeSet<>();
    written.all().forEach(one -> apexes.add(one.zone().name()));
    for (DomainName apex : apexes) {
      zones =
          zones.with(DeletedNames.afterWrite(state, zones.find(apex).orElseThrow().nextVersion()));
    }
    return overrides.consumed(state.with(zones));
  }

  /// The draft, with the removed addresses recorded as formats before 6 do it.
  private Zones counted() {
    List<EndpointUpdate> counted = new ArrayList<>();
    for (EndpointUpdate one : written.all()) {
      GuardCheck.counted(state.zones(), draft, one, state.clock()).ifPresent(counted::add);
    }
    counted.forEach(written::put);
    return draft.with(counted);
  }

  /// Limits the contents of one name, so that a response of the API can hold them. Contents that
  /// are above the limit already may still shrink.
  private Optional<Refusal> tooLarge(NameState before, RecordSets contents) {
    long mostSets = state.most(Limit.RECORD_SETS);
    if (contents.size() > Math.max(mostSets, before.contents().size())) {
      return Optional.of(new Refusal.TooManyRecordSets(before.owner(), mostSets, contents.size()));
    }
    long most = state.most(Limit.ENDPOINT_OCTETS);
    long octets = PlanContents.octets(before.owner(), contents);
    return octets <= most || octets <= PlanContents.octets(before.owner(), before.contents())
        ? Optional.empty()
        : Optional.of(new Refusal.EndpointTooLarge(before.owner(), most, octets));
  }

  /// What a writer has written and refused.
  ///
  /// @param state the next state; the same object as the previous state if nothing was written
  /// @param events one for each endpoint whose record sets changed
  /// @param enacted endpoints at which the generation is live now and was not before
  /// @param alreadyLive endpoints at which the generation was live before
  /// @param refusals why the other endpoints were not written
  /// @param refused whether the change as a whole is refused, so that nothing was written
  public record Result(
      State state,
      EndpointEvents events,
      int enacted,
      int alreadyLive,
      List<Refusal> refusals,
      boolean refused) {

    public static Result nothing(State state, List<Refusal> refusals) {
      return new Result(state, EndpointEvents.of(List.of()), 0, 0, refusals, true);
    }
  }
}
