package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.selection.Answer;
import dev.holdfast.protocol.selection.Answers;
import dev.holdfast.protocol.selection.RemovalLimit;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.Placeholder;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Computes the endpoints that the edits of one command would leave: their answers, generations and
/// marks.
final class Proposals {
  private final State state;
  private final Writer writer;
  private final long generation;
  private final Change change;

  /// The change as the endpoints with new contents store it. They all share one of these objects.
  private final Change edit;

  private final Change undo;
  private final Provenances provenances;
  private final RejectedValues rejected;
  private final Map<Basis, Basis> bases = new HashMap<>();

  /// Empty until a name has a definition.
  private Optional<Answers> answers = Optional.empty();

  Proposals(State state, Writer writer, long generation, Change change) {
    this.state = state;
    this.writer = writer;
    this.generation = generation;
    this.change = change;
    this.edit =
        state.has(Feature.ROLL_BACK_OF_CHANGES) && !OldPlanners.isFromBeforePools(state, writer)
            ? change.under(generation)
            : change;
    this.undo = state.has(Feature.DEFINITIONS) ? edit.asUndo() : edit;
    this.provenances = new Provenances(state);
    this.rejected = new RejectedValues(state.rejections(), writer, generation);
  }

  private Answers answers() {
    if (answers.isEmpty()) {
      answers = Optional.of(new Answers(state));
    }
    return answers.get();
  }

  Edit allowed(NameState name, Edit stated) {
    return rejected.allowed(name, stated);
  }

  Proposal of(NameState name, Edit stated) {
    Edit proposed =
        writer.undoes() && state.has(Feature.WORKING_ANSWERS)
            ? new LiveDefinition(state, answers().facts()).ofUndo(name, stated)
            : allowed(name, stated);
    Edit next =
        proposed.with(
            ContentRules.asStored(state.zones(), writer, name, proposed.wanted().contents()));
    Wanted wanted = next.wanted();
    boolean isAdoption = isAdoption(name, wanted);
    boolean holds =
        isAdoption || state.has(Feature.ONLY_REAL_CHANGES) && wanted.isSameAs(name.wanted());
    holds = holds && !changesLetters(name, wanted);
    Endpoint after = holds ? restated(name, wanted.definition()) : changed(name, wanted);
    if (state.has(Feature.PROVENANCE)) {
      after = after.with(next.handEdit().orElseGet(() -> provenances.after(name, wanted, writer)));
    }
    if (state.has(Feature.POOLS)) {
      boolean keepsPools = next.handEdit().isPresent() && state.has(Feature.WORKING_ANSWERS);
      after =
          after.with(
              keepsPools ? LiveDefinition.poolsBeside(name, wanted.definition()) : next.pools());
    }
    EndpointUpdate update = new EndpointUpdate(name, after);
    return new Proposal(
        update, holds, isAdoption ? ChangeKind.RESTATED : ChangeKind.of(state, writer, update));
  }

  /// Programs read back what they have put, so a direct write can change nothing but capitals. For
  /// plans and imports, such values are the same and stay as they are.
  private boolean changesLetters(NameState name, Wanted wanted) {
    if (!(writer instanceof Writer.Direct)
        || !(wanted.contents().hasCapitals() || name.contents().hasCapitals())) {
      return false;
    }
    return wanted.contents().asList().stream()
        .filter(set -> !wanted.definition().has(set.type()))
        .anyMatch(set -> name.contents().find(set.type()).filter(set::isIdenticalTo).isEmpty());
  }

  /// Whether the name only gets a definition of what it answers already, as after an upgrade.
  private boolean isAdoption(NameState name, Wanted wanted) {
    if (!(writer instanceof Writer.OfPlan) || !ChangeKind.isFirstDefinition(name, wanted)) {
      return false;
    }
    return wanted.definition().aliases().isEmpty()
        || answers().unchecked(name, wanted.definition()).isEmpty()
            && !Collections.disjoint(
                atTypesOfAliases(name.contents(), wanted.definition()),
                Answer.valuesIn(answers().edited(name, wanted, _ -> false).contents()));
  }

  /// Static addresses of the other family show nothing about the target of an ALIAS.
  private static List<Rdata> atTypesOfAliases(RecordSets contents, Definition definition) {
    return definition.aliases().stream()
        .flatMap(alias -> contents.find(alias.type()).stream())
        .flatMap(set -> set.answered().stream())
        .toList();
  }

  private Endpoint restated(NameState name, Definition definition) {
    Endpoint kept = name.keep(generation, change).after();
    Basis basis = kept.live().basis();
    return definition.isEmpty()
        ? kept
        : kept.with(basis(definition, basis.fence(), basis.drained()));
  }

  private Endpoint changed(NameState name, Wanted wanted) {
    boolean isUndo =
        writer.undoes()
            || writer instanceof Writer.OfPlan it && ChangeKind.isReturn(it.plan(), name, wanted);
    RecordSets contents = wanted.contents();
    List<Rdata> drained = List.of();
    Definition definition = wanted.definition();
    if (definition.equals(name.definition()) && !definition.isEmpty()) {
      // Only static record sets change. The others follow the facts through refreshes.
      contents = wanted.taking(definition.types(), name.wanted()).orElseThrow().contents();
      drained = name.basis().drained();
    } else if (!definition.isEmpty()) {
      Answer answer = answers().edited(name, wanted, trusted(name, wanted, isUndo));
      // Only a refresh withdraws a record set, so that `never-empty` refuses no edit for its
      // health. A new name would withdraw that of its wildcard.
      NameState answering =
          state.has(Feature.WORKING_ANSWERS)
              ? AliasResolver.answeringUntilEdit(state.zones(), name)
              : name;
      contents =
          RemovalLimit.apply(
                  name,
                  definition,
                  answer.withdrawingNothingOf(answering.wanted(), wanted),
                  _ -> false,
                  state)
              .contents();
      drained = answer.drainedFrom(contents);
    }
    if (state.has(Feature.WORKING_ANSWERS)) {
      contents = Placeholder.ifEmpty(contents, definition);
    }
    // A plan that passes the fence may be older than a failover. The answer's generation must
    // rise.
    boolean isOlder =
        name.endpoint().isPresent() && name.endpoint().get().live().generation() >= generation;
    return name.enact(
            new Live(
                isOlder ? state.lastGeneration() + 1 : generation,
                contents,
                isUndo ? undo : edit,
                basis(definition, isOlder ? generation : 0, drained)))
        .after();
  }

  /// An undo trusts the answer that it restores. A person's plan trusts all its values, because its
  /// zone may have no planner that would ever check them.
  private Predicate<Rdata> trusted(NameState name, Wanted wanted, boolean isUndo) {
    if (!isUndo) {
      return _ -> writer instanceof Writer.ManualPlan;
    }
    RecordSets restored =
        writer.undoes()
            ? wanted.contents()
            : name.endpoint().flatMap(Endpoint::previousOther).orElseThrow().contents();
    return Answer.valuesIn(restored)::contains;
  }

  private Basis basis(Definition definition, long fence, List<Rdata> drained) {
    return definition.isEmpty() && fence == 0
        ? Basis.NONE
        : bases.computeIfAbsent(new Basis(definition, fence, drained), it -> it);
  }

  /// A plan waits at a name until its new checks have results, so that no working address is
  /// replaced by one that may be dead. Planners check the backends of waiting plans.
  Optional<Refusal> unchecked(Proposal proposal) {
    NameState name = proposal.update().before();
    Definition next = proposal.update().after().live().definition();
    if (proposal.holds() || next.isEmpty() || next.equals(name.definition()) || writer.undoes()) {
      return Optional.empty();
    }
    int checks = answers().unchecked(name, next).size();
    if (checks == 0 && state.has(Feature.VERDICTS)) {
      checks = enteringOnOldVerdicts(proposal.update(), next);
    }
    return checks > 0
            && (writer instanceof Writer.PlannerPlan
                || removesHealthyValue(proposal.update())
                || state.has(Feature.CHECKED_RULES) && movesRuleToUnchecked(proposal.update()))
        ? Optional.of(new Refusal.Unchecked(name.owner(), checks))
        : Optional.empty();
  }

  private int enteringOnOldVerdicts(EndpointUpdate update, Definition next) {
    // All checks of a name without a definition are new, and have been looked at.
    if (update.before().definition().isEmpty()) {
      return 0;
    }
    Set<Rdata> entering = Answer.valuesIn(update.contents());
    entering.removeAll(Answer.valuesIn(update.before().contents()));
    return (int)
        next.pooled().stream()
            .flatMap(set -> answers().facts().of(update.owner(), set).entrySet().stream())
            .filter(it -> it.getValue().isOld() && entering.contains(it.getKey()))
            .count();
  }

  /// A plan also waits at a name while it would turn a working answer into a dead one, and the
  /// abort by a gate leaves such a name.
  Optional<Refusal> dead(Proposal proposal) {
    NameState name = proposal.update().before();
    Wanted next = proposal.update().after().live().wanted();
    boolean isCautiousAbort = writer instanceof Writer.Abort it && it.keepsWorkingAnswers();
    if (isCautiousAbort && next.isEmpty()) {
      return NewNames.wildcard(name, generation)
          .flatMap(it ->
              DeadAnswers.refusal(
                  state.zones(), answers(), name, it.wanted(), answers().refreshed(it)));
    }
    boolean isJudged =
        (isCautiousAbort || state.has(Feature.WORKING_ANSWERS) && writer instanceof Writer.OfPlan)
            && !proposal.holds()
            && !next.definition().equals(name.definition());
    return isJudged
        ? DeadAnswers.refusal(
            state.zones(),
            answers(),
            name,
            next,
            answers().edited(name, next, isCautiousAbort ? trusted(name, next, true) : _ -> true))
        : Optional.empty();
  }

  private boolean removesHealthyValue(EndpointUpdate update) {
    Set<Rdata> next = Answer.valuesIn(update.contents());
    return !next.containsAll(healthyValues(update.before()));
  }

  /// Whether the clients of one rule would go from a healthy value to an unchecked one, while other
  /// clients keep the healthy value.
  private boolean movesRuleToUnchecked(EndpointUpdate update) {
    Set<Rdata> healthy = healthyValues(update.before());
    for (PooledSet pooled : update.after().live().definition().pooled()) {
      Optional<RecordSet> before = update.before().contents().find(pooled.type());
      Optional<RecordSet> after = update.contents().find(pooled.type());
      if (before.isEmpty() || after.isEmpty()) {
        continue;
      }
      Map<Rdata, Fact> facts = answers().facts().of(update.owner(), pooled);
      for (int variant = 0; variant <= after.get().variants().size(); variant++) {
        List<Rdata> next = after.get().variant(variant).answered();
        if (next.stream().anyMatch(it -> facts.getOrDefault(it, Fact.NONE).isUnchecked())
            && DeadAnswers.earlierParts(before.get(), after.get().conditions(), variant)
                .flatMap(part -> part.answered().stream())
                .anyMatch(it -> healthy.contains(it) && !next.contains(it))) {
          return hasCheckingPlanner(update.owner());
        }
      }
    }
    return false;
  }

  /// A healthy value does not prove this, because the planner of another zone may check the same
  /// backend. That planner would never check the new ones.
  private boolean hasCheckingPlanner(DomainName owner) {
    DomainName apex = state.zones().enclosing(owner).orElseThrow().name();
    return state.planners().byKey().entrySet().stream()
        .anyMatch(it ->
            it.getValue().zoneOf(owner.plain(), apex).isPresent()
                && PlannerScope.of(state, it.getKey()).covers(owner)
                && state
                    .backends()
                    .find(it.getKey())
                    .filter(report -> !report.isExpired(state.clock()))
                    .isPresent());
  }

  /// The values in the answer that a planner reports as healthy.
  private Set<Rdata> healthyValues(NameState name) {
    return answers().refreshed(name).condition().values().stream()
        .filter(it -> it.isAnswered() && it.fact().health() == Fact.Health.UP && !it.fact().isOld())
        .map(NameCondition.Value::value)
        .collect(Collectors.toSet());
  }
}
