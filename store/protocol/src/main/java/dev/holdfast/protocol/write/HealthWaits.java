package dev.holdfast.protocol.write;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.selection.Answer;
import dev.holdfast.protocol.selection.Answers;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Holds a write back while the health of its backends is unknown or bad.
///
/// @param endpoints has selected the answers of the proposals, with the facts that are read here
record HealthWaits(State state, Writer writer, long generation, NextEndpoint endpoints) {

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

  /// The answer of a wildcard after its next refresh. An operator's freeze stops that refresh.
  private Answer comingAnswer(NameState wildcard) {
    Answer refreshed = answers().refreshed(wildcard);
    DomainName apex = wildcard.zone().orElseThrow().name();
    return state.has(Feature.FROZEN_WILDCARDS)
            && state.freezes().stoppingAll(apex, wildcard.owner()).isPresent()
        ? new Answer(
            wildcard.contents(), refreshed.facts(), refreshed.working(), refreshed.condition())
        : refreshed;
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
              DeadAnswers.refusal(state.zones(), answers(), name, it.wanted(), comingAnswer(it)));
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
            answers()
                .edited(
                    name, next, isCautiousAbort ? endpoints.trusted(name, next, true) : _ -> true))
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
                && isReporting(it.getKey(), it.getValue()));
  }

  /// After a pause, a planner renews its status and its results in separate steps. The status of an
  /// earlier release does not show that its planner runs checks.
  private boolean isReporting(String planner, PlannerStatus status) {
    return status.summary().gitClone().isPresent() && !status.isSilent(state.clock())
        || state.backends().find(planner).filter(it -> !it.isExpired(state.clock())).isPresent();
  }

  /// The values in the answer that a planner reports as healthy.
  private Set<Rdata> healthyValues(NameState name) {
    return answers().refreshed(name).condition().values().stream()
        .filter(it -> it.isAnswered() && it.fact().health() == Fact.Health.UP && !it.fact().isOld())
        .map(NameCondition.Value::value)
        .collect(Collectors.toSet());
  }

  private Answers answers() {
    return endpoints.answers();
  }
}
