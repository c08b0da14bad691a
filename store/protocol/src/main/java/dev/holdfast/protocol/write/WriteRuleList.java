package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Change;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.core.Draft;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.core.WriteRules;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Optional;

/// The rules for the names of one write, in their order. [LiveWriter] asks them after the fence.
///
/// | | rule | why it has this place |
/// |---|---|---|
/// | 1 | freezes | They need no contents, so a frozen name costs no selection of an answer. |
/// | 2 | [NextEndpoint] | All later rules judge what would be stored, and not what was asked for. |
/// | 3 | [ContentRules] | Waiting cannot make invalid contents valid, so that is reported first. |
/// | 4 | [RejectedValues] | A rejected value stays refused whatever its backends do. |
/// | 5 | [HealthWaits] | Guards must not judge an answer that rests on missing health checks. |
/// | 6 | [WriteGuards] | They count removals and budgets, which only a valid write may use. |
/// | 7 | overrides | A name uses an override up only if all rules have let the name pass. |
///
/// A name is refused by the first rule that it breaks, and replies and the audit log store that
/// refusal. So another order is a change of the stored format.
public final class WriteRuleList implements WriteRules {

  private final State state;
  private final Writer writer;
  private final Command.Mode mode;
  private final OverrideUse overrides;
  private final Change change;

  private final NextEndpoint next;
  private final ContentRules contentRules;
  private final RejectedValues rejected;
  private final HealthWaits health;
  private final WriteGuards guards;

  /// @param generation the generation under which the writes go live
  public WriteRuleList(
      State state,
      Writer writer,
      long generation,
      Command.Mode mode,
      OverrideUse overrides,
      Change change) {
    this.state = state;
    this.writer = writer;
    this.mode = mode;
    this.overrides = overrides;
    this.change = change;

    this.next = new NextEndpoint(state, writer, generation, change);
    this.contentRules = new ContentRules(state, writer, overrides);
    this.rejected = next.rejected();
    this.health = new HealthWaits(state, writer, generation, next);
    this.guards = new WriteGuards(state, generation, writer, overrides);
  }

  /// A writer with these rules, for a feature that writes names by itself, such as an import.
  public static LiveWriter liveWriter(
      State state,
      Writer writer,
      long generation,
      Command.Mode mode,
      OverrideUse overrides,
      Change change) {
    return new LiveWriter(
        state,
        generation,
        mode,
        new WriteRuleList(state, writer, generation, mode, overrides, change));
  }

  @Override
  public Decision judge(NameState name, Edit edit, Draft draft) {
    Optional<Freeze> freeze = freezeOf(name);
    if (freeze.isPresent()) {
      return new Refused(List.of(new Refusal.Frozen(name.owner(), freeze.get())));
    }
    Proposal proposal = next.propose(name, edit);
    OverrideUse needed = overrides.fork();
    Optional<Refusal> invalid =
        contentRules
            .refusal(proposal, needed)
            .or(() -> rejected.refusal(state, proposal))
            .or(() -> health.unchecked(proposal))
            .or(() -> deadAnswer(proposal, needed));
    if (invalid.isPresent()) {
      return new Refused(List.of(invalid.get()));
    }
    // The names of an atomic command change together, so its guards wait for judgeTogether.
    List<? extends Refusal> broken =
        mode == Command.Mode.ATOMIC ? List.of() : guards.judgeAlone(proposal, draft);
    if (!broken.isEmpty()) {
      return new Refused(broken);
    }
    overrides.adopt(needed);
    guards.count(proposal);
    return proposal;
  }

  /// A rollback or a direct write passes a freeze that stops only plans.
  private Optional<Freeze> freezeOf(NameState name) {
    DomainName apex = name.zone().orElseThrow().name();
    return writer.repairs()
        ? state.freezes().stoppingAll(apex, name.owner())
        : state.freezes().holding(apex, name.owner());
  }

  private Optional<Refusal> deadAnswer(Proposal proposal, OverrideUse needed) {
    Optional<Refusal> dead = health.dead(proposal);
    return dead.isPresent() && needed.lift(Guards.DEAD_ANSWER, proposal.update().owner())
        ? Optional.empty()
        : dead;
  }

  @Override
  public List<Refusal> judgeTogether(Draft draft) {
    return guards.judgeTogether(draft);
  }

  @Override
  public List<Refusal> judgeZones(Draft draft) {
    return guards.judgeZones(draft);
  }

  /// Also raises the serial of each changed zone, ends the rejections that the writes settle, and
  /// takes one use from each override that was needed.
  @Override
  public State nextState(Draft draft) {
    State written = state.with(NextSerials.of(state, draft, guards.recordedIn(draft, change)));
    for (EndpointUpdate update : draft.changed().all()) {
      // NextEndpoint takes one more generation for an answer that must be newer than a failover.
      if (update.after().live().generation() > written.lastGeneration()) {
        written = written.drawingGeneration();
      }
    }
    return overrides.consumed(written.with(rejected.after(draft)));
  }
}
