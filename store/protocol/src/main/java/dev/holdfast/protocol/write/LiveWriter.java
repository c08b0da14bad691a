package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Change;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  private final ContentRules contentRules;
  private final WriteGuards guards;
  private final RejectedValues rejected;
  private final Proposals proposals;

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

    this.contentRules = new ContentRules(state, writer, overrides);
    this.guards = new WriteGuards(state, generation, writer, overrides);
    this.proposals = new Proposals(state, writer, generation, change);
    this.rejected = new RejectedValues(state.rejections(), writer, generation);
    this.draft = new Draft(state.zones());
  }

  /// Makes `edit` live at `name`, or records why not. The comments quote `Store.tla`, where `g` is
  /// the generation and `e` is the name.
  public void write(NameState name, Edit edit) {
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
    DomainName apex = name.zone().get().name();
    Optional<Freeze> freeze =
        writer.repairs()
            ? state.freezes().stoppingAll(apex, name.owner())
            : state.freezes().holding(apex, name.owner());
    if (freeze.isPresent()) {
      refuse(new Refusal.Frozen(name.owner(), freeze.get()));
      return;
    }
    // e \in lifted \/ GuardsPass(e, content)
    Proposal proposal = proposals.of(name, edit);
    if (!guardsPass(proposal)) {
      return;
    }
    // MakeLive({e}, g, content)
    draft.makeLive(proposal);
    guards.count(proposal);
  }

  /// Writes record sets for a writer that knows nothing else of a name.
  public void write(NameState name, RecordSets contents) {
    write(name, Edit.of(name, name.wanted().overwrittenBy(contents)));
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

  /// Records the refusals of a proposal, and returns whether there are none. The guards judge an
  /// atomic command only in [#conclude], because its endpoints change together.
  private boolean guardsPass(Proposal proposal) {
    OverrideUse needed = overrides.fork();
    Optional<Refusal> invalid =
        contentRules
            .refusal(proposal)
            .or(() -> rejected.refusal(proposal))
            .or(() -> proposals.unchecked(proposal))
            .or(() ->
                proposals
                    .dead(proposal)
                    .filter(_ -> !needed.lift(Guards.DEAD_ANSWER, proposal.update().owner())));
    if (invalid.isPresent()) {
      refuse(invalid.get());
      return false;
    }
    List<? extends Refusal> broken =
        mode == Command.Mode.ATOMIC ? List.of() : guards.judgeAlone(proposal, draft);
    refusals.addAll(broken);
    if (broken.isEmpty()) {
      overrides.adopt(needed);
    }
    return broken.isEmpty();
  }

  /// The state with the draft, the next serial of each changed zone, and one use less of each
  /// override that was needed.
  private State nextState() {
    State next = state.with(draft.withNextSerials(state, guards.recordedIn(draft, change)));
    for (EndpointUpdate update : draft.changed().all()) {
      if (update.after().live().generation() > next.lastGeneration()) {
        next = next.drawingGeneration();
      }
    }
    return overrides.consumed(next.with(rejected.after(draft)));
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
