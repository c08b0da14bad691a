package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.NameCondition.Obstacle;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Lets answers follow the facts. Unlike [LiveWriter], it changes nothing that is wanted, so it has
/// no fence, budget or stage. Each name is judged by itself, and all get one new generation.
public final class AnswerWriter {
  /// The author of the changes that follow facts.
  public static final String AUTHOR = "holdfast";

  private static final Writer WRITER = new Writer.Refresh();

  /// What the guards allow of an answer.
  private record Allowed(Answer answer, RemovalLimit.Result result) {}

  private record Verdict(NameCondition condition, Optional<Allowed> allowed) {}

  /// What the names that change alike share.
  private record Label(Change change, Basis basis) {}

  private record Alike(RecordSets written, long fence) {}

  private final State state;
  private final long generation;
  private final Answers answers;
  private final OverrideUse overrides;
  private final Draft draft;
  private final Change unexplained;
  private final Map<Answer, Map<Alike, Label>> labels = new IdentityHashMap<>();
  private final Map<Map.Entry<Change.Cause, String>, Change> changes = new HashMap<>();

  public AnswerWriter(State state) {
    this.state = state;
    this.generation = state.lastGeneration() + 1;
    this.answers = new Answers(state);
    this.overrides = OverrideUse.ofEnactment(state, List.of(), generation);
    this.draft = new Draft(state.zones());
    this.unexplained = change(Change.Cause.HEALTH, "the backends have changed");
  }

  /// The condition of a name that has a definition. This writes nothing.
  public NameCondition condition(NameState name) {
    return judge(name, overrides.fork()).condition();
  }

  public void refresh(NameState name) {
    if (!name.definition().isEmpty() && !draft.has(name.owner())) {
      OverrideUse needed = overrides.fork();
      judge(name, needed)
          .allowed()
          .ifPresent(it -> {
            draft.makeLive(
                proposal(name, it.result(), label(name, it.answer(), it.result().contents())));
            overrides.adopt(needed);
          });
    }
  }

  public LiveWriter.Result conclude() {
    State next =
        draft.size() == 0
            ? state
            : overrides.consumed(
                state.drawingGeneration().with(draft.withNextSerials(state, draft.zones())));
    return new LiveWriter.Result(
        next,
        EndpointEvents.of(draft.changed().all()),
        draft.size(),
        0,
        List.of(),
        List.of(),
        false);
  }

  private Verdict judge(NameState name, OverrideUse needed) {
    Answer answer = answers.refreshed(name);
    NameCondition condition = answer.condition();
    if (answer.contents().equals(name.contents())) {
      return new Verdict(condition, Optional.empty());
    }
    if (state.freezes().holding(name.zone().orElseThrow().name(), name.owner()).isPresent()) {
      return new Verdict(condition.because(Obstacle.FROZEN), Optional.empty());
    }
    Verdict verdict = withinGuards(name, answer, needed);
    if (verdict.allowed().isPresent() || answer.contents().hasSameTypesAs(name.contents())) {
      return verdict;
    }
    // A record set that may not be withdrawn must not keep the other family from failing over.
    Verdict rest = withinGuards(name, answer.withdrawingNothingOf(name.wanted()), needed);
    return rest.allowed().isPresent() ? rest : verdict;
  }

  private Verdict withinGuards(NameState name, Answer answer, OverrideUse needed) {
    NameCondition condition = answer.condition();
    RemovalLimit.Result allowed =
        RemovalLimit.apply(name, name.definition(), answer, needed, state.clock());
    if (allowed.contents().equals(name.contents())) {
      return new Verdict(
          allowed.guard().map(condition::heldBy).orElse(condition), Optional.empty());
    }
    // No guard reads the label, so only a write has to make the real one.
    Proposal proposal = proposal(name, allowed, new Label(unexplained, name.basis()));
    return refusal(proposal, needed)
        .map(refusal -> new Verdict(condition.heldBy(refusal.rule()), Optional.empty()))
        .orElseGet(() ->
            new Verdict(
                condition.because(Obstacle.REFRESH_DUE),
                Optional.of(new Allowed(answer, allowed))));
  }

  private Label label(NameState name, Answer answer, RecordSets contents) {
    return labels
        .computeIfAbsent(answer, _ -> new HashMap<>())
        .computeIfAbsent(
            new Alike(contents, name.endpoint().orElseThrow().live().fence()),
            alike ->
                new Label(
                    change(name, answer, contents),
                    new Basis(name.definition(), alike.fence(), answer.drainedFrom(contents))));
  }

  private Proposal proposal(NameState name, RemovalLimit.Result allowed, Label label) {
    Endpoint after =
        name.endpoint()
            .orElseThrow()
            .enact(
                new Live(generation, allowed.contents(), label.change(), label.basis()),
                name.zone().orElseThrow().settings().historyLimit());
    return new Proposal(
        new EndpointUpdate(name, after.with(allowed.removals())), false, ChangeKind.FAIL_OVER);
  }

  /// The edit that brought the pools has had their addresses judged.
  private Optional<Refusal> refusal(Proposal proposal, OverrideUse needed) {
    EndpointUpdate update = proposal.update();
    Optional<Refusal> invalid = new ContentRules(state, WRITER, needed).refusal(proposal);
    if (invalid.isPresent()
        || !update.before().definition().hasTargets()
            && update.contents().hasSameTypesAs(update.before().contents())) {
      return invalid;
    }
    Draft.Trial trial = draft.tryOut(proposal);
    return new GuardCheck(
            state, WRITER, trial.before(), trial.after(), needed, new CountedRemovals(state))
        .refusals(ChangesByOwner.of(update)).stream().findFirst().map(Refusal.class::cast);
  }

  /// Names the first fact that explains the new answer. The text is stored, so it must not change.
  private Change change(NameState name, Answer answer, RecordSets contents) {
    Set<Rdata> next = Answer.valuesIn(contents);
    List<NameCondition.Value> moved =
        answer.condition().values().stream()
            .filter(it -> it.isAnswered() != next.contains(it.value()))
            .toList();
    for (NameCondition.Value it : moved) {
      if (it.isAnswered() && it.fact().isOut()) {
        return it.fact().isDown()
            ? change(Change.Cause.HEALTH, text(it) + " is down")
            : change(Change.Cause.DRAIN, text(it) + " is drained");
      }
      if (!it.fact().isDrained() && name.basis().drained().contains(it.value())) {
        return it.type().isAddress() && answers.facts().hasExpiredDrain(name.owner(), it.value())
            ? change(Change.Cause.DRAIN_EXPIRY, "the drain of " + text(it) + " has expired")
            : change(Change.Cause.UNDRAIN, text(it) + " is no longer drained");
      }
    }
    for (Alias alias : name.definition().aliases()) {
      if (!contents.find(alias.type()).equals(name.contents().find(alias.type()))) {
        return change(Change.Cause.ALIAS, "the addresses of " + alias.target() + " have changed");
      }
    }
    return change(
        Change.Cause.HEALTH,
        moved.stream()
            .filter(it -> !it.isAnswered())
            .findFirst()
            .map(it -> it.fact().isOut() ? "too few backends are healthy" : text(it) + " is up")
            .orElse(unexplained.reason()));
  }

  private Change change(Change.Cause cause, String reason) {
    return changes.computeIfAbsent(
        Map.entry(cause, reason),
        _ ->
            new Change(
                AUTHOR,
                reason,
                state.clock(),
                state.revision() + 1,
                generation,
                Optional.of(cause)));
  }

  private static String text(NameCondition.Value it) {
    return it.type().isAddress()
        ? Network.addressText(it.value())
        : DomainName.fromWire(it.value().toBytes()).toString();
  }
}
