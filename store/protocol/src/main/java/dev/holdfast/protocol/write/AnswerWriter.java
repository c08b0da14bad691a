package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.Removals;
import dev.holdfast.endpoint.SetEdit;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.core.Draft;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.selection.Answer;
import dev.holdfast.protocol.selection.Answers;
import dev.holdfast.protocol.selection.RemovalLimit;
import dev.holdfast.protocol.selection.Shape;
import dev.holdfast.protocol.state.EndpointEvents;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.NameCondition.Obstacle;
import dev.holdfast.wanted.Placeholder;
import dev.holdfast.wanted.SelectionStep;
import dev.holdfast.zone.ChangesByOwner;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.util.Collections;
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
  ///
  /// @param contents those of `result`, with the name's own addresses if another name was judged
  ///   for it
  private record Allowed(Answer answer, RemovalLimit.Result result, RecordSets contents) {}

  private record Model(Shape shape, Judgement judgement) {}

  private record Judgement(NameCondition condition, Optional<Allowed> allowed) {}

  /// What the names that change alike share.
  private record Label(Change change, Basis basis) {}

  private record Alike(RecordSets written, long fence) {}

  private final State state;
  private final long generation;
  private final Answers answers;
  private final LiveDefinition liveDefinition;
  private final OverrideUse overrides;

  /// The rules on contents without any override, which nearly all answers pass.
  private final ContentRules strictRules;

  private final Draft draft;
  private final Change unexplained;
  private final Map<Shape, Model> models = new HashMap<>();
  private final Set<Definition> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Map<Answer, Map<Alike, Label>> labels = new IdentityHashMap<>();
  private final Map<Map.Entry<Change.Cause, String>, Change> changes = new HashMap<>();

  public AnswerWriter(State state) {
    this.state = state;
    this.generation = state.lastGeneration() + 1;
    this.answers = new Answers(state);
    this.liveDefinition = new LiveDefinition(state, answers.facts());
    this.overrides = OverrideUse.ofEnactment(state, List.of(), generation);
    this.strictRules = new ContentRules(state, WRITER, OverrideUse.none());
    this.draft = new Draft(state.zones());
    this.unexplained = change(Change.Cause.HEALTH, "the backends have changed");
  }

  /// Whether the name has a definition, or needs one to fail over.
  public boolean hasCondition(NameState name) {
    return !name.definition().isEmpty() || liveDefinition.isMissing(name) || isStaticByHand(name);
  }

  /// Pools that were rolled back are not missed, unless a put has replaced the restored ones.
  private boolean isStaticByHand(NameState name) {
    return name.provenance() instanceof Provenance.ByHand edit
        && edit.types().stream()
            .anyMatch(type ->
                lacksPools(name, edit, type)
                    && (!isRejected(name, edit, type) || hasLostPoolsToPut(name, type)));
  }

  private static boolean lacksPools(NameState name, Provenance.ByHand edit, RecordType type) {
    return edit.definition().has(type) && !name.definition().has(type) && name.contents().has(type);
  }

  private boolean isRejected(NameState name, Provenance.ByHand edit, RecordType type) {
    return state.rejections().against(name.owner(), edit.wanted()).stream()
        .anyMatch(it -> it.type().equals(type));
  }

  /// A history does not say whether an edit was a put, so each edit counts as one whose generation
  /// is not that of a known plan.
  private boolean hasLostPoolsToPut(NameState name, RecordType type) {
    return removalOfPools(name, type).filter(it -> state.plans().find(it).isEmpty()).isPresent();
  }

  /// The generation of the last edit of the pools, unless that was an undo.
  private static Optional<Long> removalOfPools(NameState name, RecordType type) {
    return SetEdit.all(name.endpoint().orElseThrow(), type).stream()
        .filter(it -> it.before().definition().has(type))
        .findFirst()
        .filter(it -> !it.after().change().isUndo())
        .map(SetEdit::generation);
  }

  /// The plans that have removed pools of the name, and that decide its condition for as long as
  /// the store knows them. The answer does not depend on these plans.
  public List<Long> plansBehindCondition(NameState name) {
    if (!(name.provenance() instanceof Provenance.ByHand edit)) {
      return List.of();
    }
    return edit.types().stream()
        .filter(type -> lacksPools(name, edit, type) && isRejected(name, edit, type))
        .flatMap(type -> removalOfPools(name, type).stream())
        .filter(it -> state.plans().find(it).isPresent())
        .toList();
  }

  /// The condition of a name that [has one][#hasCondition]. This writes nothing.
  public NameCondition condition(NameState name) {
    if (liveDefinition.isMissing(name)) {
      if (liveDefinition.next(name).isPresent()) {
        return NameCondition.unchecked(Obstacle.REFRESH_DUE);
      }
      return name.definition().isEmpty()
          ? NameCondition.unchecked(Obstacle.NO_DEFINITION)
          : judge(name, overrides.fork()).condition().lackingCheck();
    }
    if (name.definition().isEmpty()) {
      return NameCondition.STATIC;
    }
    NameCondition condition = judge(name, overrides.fork()).condition();
    return isStaticByHand(name) ? condition.partlyStatic() : condition;
  }

  public void refresh(NameState name) {
    if (!hasCondition(name) || draft.has(name.owner())) {
      return;
    }
    Optional<Definition> first = liveDefinition.next(name);
    if (first.isPresent() || name.definition().isEmpty()) {
      first.ifPresent(it -> define(name, it));
      return;
    }
    OverrideUse needed = overrides.fork();
    judge(name, needed)
        .allowed()
        .ifPresent(it -> {
          draft.makeLive(
              proposal(
                  name,
                  it.contents(),
                  it.result().removals(),
                  label(name, it.answer(), it.result().contents())));
          overrides.adopt(needed);
        });
  }

  /// The name keeps its answer and its fence, so the edit goes on waiting.
  private void define(NameState name, Definition definition) {
    Endpoint defined =
        name.endpoint()
            .orElseThrow()
            .with(new Basis(definition, name.basis().fence(), name.basis().drained()))
            .with(LiveDefinition.poolsBeside(name, definition));
    draft.makeLive(new Proposal(new EndpointUpdate(name, defined), true, ChangeKind.RESTATED));
  }

  /// The records that the name has with this answer.
  private RecordSets stored(NameState name, RecordSets answer) {
    return state.has(Feature.WORKING_ANSWERS)
        ? Placeholder.ifEmpty(answer, name.definition())
        : answer;
  }

  public LiveWriter.Result conclude() {
    State next =
        draft.size() == 0
            ? state
            : overrides.consumed(
                state
                    .drawingGeneration()
                    .with(NextSerials.of(state, draft, draft.zones().with(draft.restated()))));
    return new LiveWriter.Result(
        next,
        EndpointEvents.of(draft.changed().all()),
        draft.size(),
        0,
        List.of(),
        List.of(),
        false);
  }

  /// Takes the judgement of an earlier name of the same [Shape], if there is one. Names with the
  /// same definition share their answer instead, which saves memory too.
  private Judgement judge(NameState name, OverrideUse needed) {
    if (seen.size() == Answers.MAX_REMEMBERED) {
      seen.clear();
      models.clear();
    }
    Optional<Shape> shape =
        seen.add(name.definition()) && !isFrozen(name)
            ? Shape.of(name, answers.facts(), state)
            : Optional.empty();
    Optional<Judgement> alike =
        shape.map(models::get).flatMap(model -> like(model, name, shape.orElseThrow()));
    if (alike.isPresent()) {
      return alike.get();
    }
    Judgement own = judgeAlone(name, needed);
    if (shape.isPresent() && needed.isUnused() && isUnblocked(own)) {
      models.put(shape.get(), new Model(shape.get(), own));
    }
    return own;
  }

  /// Whether no guard had a say. Overrides and aliases differ from name to name.
  private static boolean isUnblocked(Judgement judgement) {
    return judgement
        .allowed()
        .map(it ->
            it.result().guard().isEmpty()
                && judgement.condition().choices().stream()
                    .noneMatch(choice -> choice.step() == SelectionStep.FAIL_CLOSED))
        .orElse(judgement.condition().obstacle() != Obstacle.GUARD);
  }

  /// Empty if a rule on contents objects at this name.
  private Optional<Judgement> like(Model model, NameState name, Shape shape) {
    Optional<Allowed> allowed =
        model
            .judgement()
            .allowed()
            .map(it ->
                new Allowed(
                    it.answer(),
                    it.result(),
                    shape.answerLike(model.shape(), it.contents(), name.contents())));
    return allowed.isPresent() && strictRules.refusal(name, allowed.get().contents()).isPresent()
        ? Optional.empty()
        : Optional.of(
            new Judgement(
                shape.conditionLike(model.shape(), model.judgement().condition()), allowed));
  }

  private boolean isFrozen(NameState name) {
    return state.freezes().stoppingAll(name.zone().orElseThrow().name(), name.owner()).isPresent();
  }

  private Judgement judgeAlone(NameState name, OverrideUse needed) {
    Answer answer = answers.refreshed(name);
    NameCondition condition = answer.condition();
    if (stored(name, answer.contents()).equals(name.contents())) {
      return new Judgement(condition, Optional.empty());
    }
    if (isFrozen(name)) {
      return new Judgement(condition.because(Obstacle.FROZEN), Optional.empty());
    }
    Judgement judgement = withinGuards(name, answer, needed);
    if (judgement.allowed().isPresent() || answer.contents().hasSameTypesAs(name.contents())) {
      return judgement;
    }
    // A record set that may not be withdrawn must not keep the other family from failing over.
    Judgement rest = withinGuards(name, answer.withdrawingNothingOf(name.wanted()), needed);
    return rest.allowed().isPresent() ? rest : judgement;
  }

  private Judgement withinGuards(NameState name, Answer answer, OverrideUse needed) {
    NameCondition condition = answer.condition();
    RemovalLimit.Result allowed =
        RemovalLimit.apply(
            name, name.definition(), answer, rule -> needed.lift(rule, name.owner()), state);
    if (stored(name, allowed.contents()).equals(name.contents())) {
      return new Judgement(
          allowed.guard().map(condition::heldBy).orElse(condition), Optional.empty());
    }
    return refusal(name, allowed, needed)
        .map(refusal -> new Judgement(condition.heldBy(refusal.rule()), Optional.empty()))
        .orElseGet(() ->
            new Judgement(
                condition.because(Obstacle.REFRESH_DUE),
                Optional.of(new Allowed(answer, allowed, allowed.contents()))));
  }

  private Label label(NameState name, Answer answer, RecordSets contents) {
    Label shared =
        labels
            .computeIfAbsent(answer, _ -> new HashMap<>())
            .computeIfAbsent(
                new Alike(contents, name.endpoint().orElseThrow().live().fence()),
                alike ->
                    new Label(
                        change(name, answer, contents),
                        new Basis(name.definition(), alike.fence(), answer.drainedFrom(contents))));
    Basis basis = shared.basis();
    if (basis.fence() == name.basis().fence() && basis.drained().equals(name.basis().drained())) {
      return new Label(shared.change(), name.basis());
    }
    return basis.definition() == name.definition()
        ? shared
        : new Label(shared.change(), new Basis(name.definition(), basis.fence(), basis.drained()));
  }

  private Proposal proposal(NameState name, RecordSets contents, Removals removals, Label label) {
    Endpoint before = name.endpoint().orElseThrow();
    if (state.has(Feature.FAIL_OVER_ROOM)) {
      // No plan has paid for the memory of failovers. The live answer is about to join the
      // history.
      before = before.keepingFailOvers(before.live().change().isRefresh() ? 0 : 1);
    }
    Endpoint after =
        before.enact(
            new Live(generation, stored(name, contents), label.change(), label.basis()),
            name.zone().orElseThrow().settings().historyLimit());
    return new Proposal(
        new EndpointUpdate(name, after.with(removals)), false, ChangeKind.FAIL_OVER);
  }

  /// The edit that brought the pools has had their addresses judged.
  private Optional<Refusal> refusal(
      NameState name, RemovalLimit.Result allowed, OverrideUse needed) {
    RecordSets contents = stored(name, allowed.contents());
    Optional<Refusal> invalid =
        strictRules
            .refusal(name, contents)
            .flatMap(_ -> new ContentRules(state, WRITER, needed).refusal(name, contents));
    Definition definition = name.definition();
    boolean bringsUnjudgedAddresses =
        definition.has(RecordType.CNAME)
            || !definition.aliases().isEmpty() && name.settings().allowedNetworks().isPresent();
    boolean mayBreakGuard =
        state.has(Feature.FAIL_OVER_ROOM) ? bringsUnjudgedAddresses : definition.hasTargets();
    if (invalid.isPresent() || !mayBreakGuard && contents.hasSameTypesAs(name.contents())) {
      return invalid;
    }
    // No guard reads the label, so only a write has to make the real one.
    Proposal proposal =
        proposal(
            name, allowed.contents(), allowed.removals(), new Label(unexplained, name.basis()));
    Draft.Trial trial = proposal.tryIn(draft);
    return new GuardCheck(
            state, WRITER, trial.before(), trial.after(), needed, new CountedRemovals(state))
        .refusals(ChangesByOwner.of(proposal.update())).stream()
            .findFirst()
            .map(Refusal.class::cast);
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
    return Answer.text(it.type(), it.value());
  }
}
