package dev.holdfast.protocol.core;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.EndpointEvents;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// `Write` in `Holdfast.tla`: the one way to change the desired state of names. A command passes
/// its names to [#write] one by one, and then calls [#conclude].
///
/// An instance serves one command, under one generation. It checks each name against the unchanged
/// [State] of this step, and collects the accepted writes in a [Draft]. The draft becomes the next
/// state only if the command is accepted. The check and the write are thus one step, and no check
/// can be stale.
///
/// An atomic command changes all of its names or none. An independent command skips the refused
/// names. A rule that judges a whole zone can refuse either kind.
public final class LiveWriter {

  private final State state;
  private final long generation;
  private final Command.Mode mode;
  private final WriteRules rules;

  private final Draft draft;
  private final List<Refusal> refusals = new ArrayList<>();
  private int alreadyLive;

  /// @param generation the generation under which everything that is written here goes live
  /// @param rules must have been created for the same state, generation and mode
  public LiveWriter(State state, long generation, Command.Mode mode, WriteRules rules) {
    this.state = state;
    this.generation = generation;
    this.mode = mode;
    this.rules = rules;
    this.draft = new Draft(state.zones());
  }

  /// Makes `edit` live at `name`, or records why not.
  public void write(NameState name, Edit edit) {
    if (name.zone().isEmpty()) {
      refuse(new Refusal.InNoZone(name.owner()));
      return;
    }
    // A repeated enactment is a success, so that enactors can retry and run side by side.
    if (Fence.isAlreadyLive(generation, name) || draft.has(name.owner())) {
      alreadyLive++;
      return;
    }
    // The fence comes before all other rules, so that no feature and no override can lift it.
    if (!Fence.passes(generation, name)) {
      refuse(Fence.refusal(generation, name));
      return;
    }
    switch (rules.judge(name, edit, draft)) {
      case WriteRules.Accepted accepted -> draft.makeLive(accepted);
      case WriteRules.Refused(var causes) -> refusals.addAll(causes);
    }
  }

  /// Writes record sets for a writer that knows nothing else of a name.
  public void write(NameState name, RecordSets contents) {
    write(name, Edit.of(name, name.wanted().overwrittenBy(contents)));
  }

  /// Records the refusal of an endpoint, which in an atomic command refuses all others too.
  public void refuse(Refusal refusal) {
    refusals.add(refusal);
  }

  /// Whether the command has written `owner` so far.
  public boolean hasWritten(DomainName owner) {
    return draft.has(owner);
  }

  /// Accepts or discards the draft.
  public Result conclude() {
    boolean isAtomic = mode == Command.Mode.ATOMIC;
    if (isAtomic) {
      refusals.addAll(rules.judgeTogether(draft));
    }
    List<Refusal> ofZones = rules.judgeZones(draft);
    // WholePlans: an atomic command changes all of its endpoints or none.
    if (!ofZones.isEmpty() || (isAtomic && !refusals.isEmpty())) {
      return Result.nothing(state, ofZones, refusals);
    }
    State next = draft.size() == 0 ? state : rules.nextState(draft);
    return new Result(
        next,
        EndpointEvents.of(draft.changed().all()),
        draft.size(),
        alreadyLive,
        List.of(),
        refusals,
        false);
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
