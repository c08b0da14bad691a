package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.format.Feature;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Makes contents live. A command passes its endpoints to [#write] one by one, and then calls
/// [#conclude]. Lay these two methods beside `AcceptsLifting` and `EnactLifting` in `Store.tla`.
///
/// Each endpoint is checked against the live state of this step and written to a [Draft], which
/// becomes the next state only if the command is accepted. So no check can be stale.
public final class LiveWriter {

  private final State state;
  private final Writer writer;
  private final long generation;
  private final Command.Mode mode;
  private final OverrideUse overrides;
  private final Change change;

  /// The change as the endpoints with new contents store it. They all share this object.
  private final Change storedChange;

  private final ContentRules contentRules;
  private final WriteGuards guards;
  private final Provenances provenances;

  private final Draft draft;
  private final List<Refusal> refusals = new ArrayList<>();
  private int alreadyLive;

  /// @param generation the generation under which everything that is written here goes live
  public LiveWriter(
      State state,
      Writer writer,
      long generation,
      Command.Mode mode,
      OverrideUse overrides,
      Change change) {
    this.state = state;
    this.writer = writer;
    this.generation = generation;
    this.mode = mode;
    this.overrides = overrides;
    this.change = change;
    this.storedChange = state.has(Feature.ROLL_BACK_OF_CHANGES) ? change.under(generation) : change;
    this.contentRules = new ContentRules(state, writer, overrides);
    this.guards = new WriteGuards(state, generation, writer, overrides);
    this.provenances = new Provenances(state);
    this.draft = new Draft(state.zones());
  }

  /// Gives `name` these contents and pools, or records why not. The comments quote `Store.tla`,
  /// where `g` is the generation and `e` is the name.
  public void write(NameState name, RecordSets contents, Pools pools) {
    // zone.exists
    if (name.zone().isEmpty()) {
      refuse(new Refusal.InNoZone(name.owner()));
      return;
    }
    // AlreadyLive(g, e)
    if (Fence.isAlreadyLive(generation, name) || draft.has(name.owner())) {
      alreadyLive++;
      return;
    }
    // Fence: g > LiveGeneration(e)
    if (!Fence.admits(generation, name)) {
      refuse(Fence.refusal(generation, name));
      return;
    }
    // ~IsHeldUp(e)
    Optional<Freeze> freeze = state.freezes().holding(name.zone().get().name(), name.owner());
    if (freeze.isPresent()) {
      refuse(new Refusal.Frozen(name.owner(), freeze.get()));
      return;
    }
    // e \in lifted \/ GuardsPass(e, content)
    Proposal proposal = proposal(name, contents, pools);
    if (!guardsPass(proposal)) {
      return;
    }
    // MakeLive({e}, g, content)
    draft.makeLive(proposal);
    guards.count(proposal);
  }

  /// Writes contents that come without pools. The name keeps its pools unless it is deleted.
  public void write(NameState name, RecordSets contents) {
    write(name, contents, contents.isEmpty() ? Pools.NONE : name.pools());
  }

  /// Records the refusal of an endpoint, which in an atomic command refuses all others too.
  public void refuse(Refusal refusal) {
    refusals.add(refusal);
  }

  /// Accepts or discards the draft.
  public Result conclude() {
    boolean isAtomic = mode == Command.Mode.ATOMIC;
    if (isAtomic) {
      refusals.addAll(guards.judgeTogether(draft));
    }
    List<Refusal> ofZones = guards.judgeZones(draft);
    // WholePlans: an atomic command changes all of its endpoints or none.
    if (!ofZones.isEmpty() || (isAtomic && !refusals.isEmpty())) {
      return Result.nothing(state, ofZones, refusals);
    }
    State next = draft.size() == 0 ? state : nextState();
    return new Result(
        next,
        EndpointEvents.of(draft.changed().all()),
        draft.size(),
        alreadyLive,
        List.of(),
        refusals,
        false);
  }

  /// The endpoint as it would be after the write.
  private Proposal proposal(NameState name, RecordSets proposed, Pools pools) {
    RecordSets contents = ContentRules.asStored(state.zones(), writer, name, proposed);
    boolean holds = state.has(Feature.ONLY_REAL_CHANGES) && contents.equals(name.contents());
    Endpoint after =
        holds
            ? name.keep(generation, change).after()
            : name.enact(new Live(generation, contents, storedChange)).after();
    if (state.has(Feature.PROVENANCE)) {
      after = after.with(provenances.after(name, after.live().contents(), writer));
    }
    if (state.has(Feature.POOLS)) {
      after = after.with(pools);
    }
    EndpointUpdate update = new EndpointUpdate(name, after);
    return new Proposal(update, holds, ChangeKind.of(state, writer, update));
  }

  /// Records the refusals of a proposal, and returns whether there are none. The guards judge an
  /// atomic command only in [#conclude], because its endpoints change together.
  private boolean guardsPass(Proposal proposal) {
    Optional<Refusal> invalid = contentRules.refusal(proposal);
    if (invalid.isPresent()) {
      refuse(invalid.get());
      return false;
    }
    if (mode == Command.Mode.ATOMIC) {
      return true;
    }
    List<? extends Refusal> broken = guards.judgeAlone(proposal, draft);
    refusals.addAll(broken);
    return broken.isEmpty();
  }

  /// The state with the draft, the next serial of each changed zone, and one use less of each
  /// override that was needed.
  private State nextState() {
    Zones zones = guards.recordedIn(draft, change);
    Set<DomainName> apexes = new TreeSet<>();
    draft.changed().all().forEach(update -> apexes.add(update.zone().name()));
    for (DomainName apex : apexes) {
      zones =
          zones.with(DeletedNames.afterWrite(state, zones.find(apex).orElseThrow().nextVersion()));
    }
    return overrides.consumed(state.with(zones));
  }

  /// What a command has written, and what was refused.
  ///
  /// @param state the next state; the same object as the previous state if nothing was written
  /// @param events one for each endpoint whose record sets changed
  /// @param enacted endpoints at which the generation is live now and was not before
  /// @param alreadyLive endpoints at which the generation was live before
  /// @param ofZones the refusals of all writes in a zone together
  /// @param ofEndpoints the refusals of single endpoints
  /// @param refused whether the command as a whole is refused, so that nothing was written
  public record Result(
      State state,
      EndpointEvents events,
      int enacted,
      int alreadyLive,
      List<Refusal> ofZones,
      List<Refusal> ofEndpoints,
      boolean refused) {

    public static Result nothing(State state, List<Refusal> ofZones, List<Refusal> ofEndpoints) {
      return new Result(state, EndpointEvents.of(List.of()), 0, 0, ofZones, ofEndpoints, true);
    }

    public List<Refusal> refusals() {
      return ofZones.isEmpty()
          ? ofEndpoints
          : Stream.concat(ofZones.stream(), ofEndpoints.stream()).toList();
    }
  }
}
