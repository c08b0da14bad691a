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

/// Makes record sets live. Enactments, puts, deletions and rollbacks write through this class,
/// which holds the fence. A command passes its names to [#write] one by one, and then calls
/// [#conclude]. These two methods correspond to `AcceptsLifting` and `EnactLifting` in `Store.tla`.
///
/// ## State
///
/// An instance serves one command, under one generation. It checks each name against the unchanged
/// [State] of this step, and collects the accepted writes in a [Draft]. The draft becomes the next
/// state only if the command is accepted. The check and the write are thus one step, and no check
/// can be stale.
///
/// ## Rules
///
/// Each name passes these checks, in this order:
///
/// 1. The name must be in a zone.
/// 2. If the generation is already live there, nothing happens. This makes an enactment idempotent.
/// 3. The generation must be above the live one ([Fence]).
/// 4. No freeze may stop the write. A rollback or a direct write passes a freeze that stops only
///    plans.
/// 5. The contents must be valid, and not be rejected by a rollback.
/// 6. The guards must pass, or be lifted by an override.
///
/// An atomic command changes all of its names or none, so the guards judge its names together in
/// [#conclude]. An independent command skips the refused names. A guard that judges a whole zone
/// can refuse either kind.
///
/// ## Example
///
/// In the golden script `late-enactor.txt`, two enactors write one name:
///
/// | step | live generation | result |
/// |---|---|---|
/// | Enactor A takes plan 2, and is delayed. | none | |
/// | Enactor B enacts plan 3. | 3 | written |
/// | Enactor A enacts plan 2. | 3 | refused by rule 3 |
///
/// ## Why the enactor cannot check for itself
///
/// Plan 2 was the newest when enactor A took it, so any check at that time would have passed.
/// Without the fence in the write, A would replace the addresses of plan 3 with older ones.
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

  /// The format whose rules apply.
  public int format() {
    return state.rules().format();
  }

  /// Whether the command has written `owner` so far.
  public boolean hasWritten(DomainName owner) {
    return draft.has(owner);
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
            .refusal(proposal, needed)
            .or(() -> rejected.refusal(state, proposal))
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
