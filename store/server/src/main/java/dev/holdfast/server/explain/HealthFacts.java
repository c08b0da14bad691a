package dev.holdfast.server.explain;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.Verdict;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.server.explain.FactCollector.Kind;
import dev.holdfast.server.reason.Reason;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.server.translation.Phrases;
import dev.holdfast.server.translation.health.BackendVerdicts;
import dev.holdfast.server.translation.health.ConditionMessages;
import dev.holdfast.v1.ValueState;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.SelectionStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The present facts about a record set with pools or an ALIAS: its step of selection, its checks
/// and its drains.
record HealthFacts(State state, Query query, Route.Hop hop, FactCollector findings) {

  void add() {
    if (hop.owner().definition().has(hop.type())
        || hop.owner().pools().types().contains(hop.type())) {
      Conditions.of(state, owner(), state.clock()).ifPresent(this::add);
    } else if (hop.type().isAddress()) {
      addDrains(hop.answered(query), " A drain does not change static records.");
    }
  }

  private DomainName owner() {
    return hop.owner().owner();
  }

  private void add(NameCondition condition) {
    var message = ConditionMessages.condition(owner(), condition);
    findings.message().setCondition(message.getKind());
    findings.next(Phrases.advice(message.getNextStep(), hop.owner()));
    for (int i = 0; i < condition.choices().size(); i++) {
      addStep(condition.choices().get(i), message.getChoices(i).getExplanation());
    }
    addObstacle(condition);
    addValues(condition, message.getValuesList());
    hop.alias().filter(this::leavesStore).ifPresent(this::addLookup);
  }

  private void addStep(NameCondition.Choice choice, String explanation) {
    boolean isOfClient =
        choice.variant() == hop.variant(query) || choice.step() == SelectionStep.NO_VERDICT;
    if (choice.type().equals(hop.type()) && isOfClient && hop.pooled().isPresent()) {
      findings.add(
          Kind.STEP,
          choice.step().text()
              + ": "
              + explanation
              + (choice.sparesDrained()
                  ? " A drain is ignored, because no other value works."
                  : ""),
          choice.step() != SelectionStep.FIRST_POOL || choice.sparesDrained());
    }
  }

  private void addObstacle(NameCondition condition) {
    switch (condition.obstacle()) {
      case FROZEN ->
          findings.trouble(Kind.FREEZE, ReasonText.sentence(new Reason.HeldAnswer(condition)));
      case GUARD ->
          findings.trouble(Kind.GUARD, ReasonText.sentence(new Reason.HeldAnswer(condition)));
      case REFRESH_DUE ->
          findings.fact(Kind.WAITS, "The answer is about to follow the health checks and drains");
      case NO_DEFINITION ->
          findings.trouble(
              Kind.POOL,
              "The pools are from a planner of release 0.2.0, so the store cannot select the answer");
      case NONE, POLICY, LAST_VALUE -> {
        // The step of selection explains these.
      }
    }
  }

  /// Values in the same state share one fact, so that a dead site takes one line.
  ///
  /// @param messages one for each value of `condition`
  private void addValues(NameCondition condition, List<ValueState> messages) {
    Set<Rdata> answered = Set.copyOf(hop.answered(query));
    Map<Rdata, String> pools = new HashMap<>();
    hop.pools(query)
        .forEach(pool -> pool.values().forEach(it -> pools.putIfAbsent(it, pool.name())));
    Map<String, List<Rdata>> byProblem = new LinkedHashMap<>();
    List<Rdata> drained = new ArrayList<>();
    List<String> downElsewhere = new ArrayList<>();
    for (int i = 0; i < messages.size(); i++) {
      NameCondition.Value it = condition.values().get(i);
      if (!it.type().equals(hop.type())
          || !(hop.alias().isPresent()
              || pools.containsKey(it.value())
              || answered.contains(it.value()))) {
        if (it.fact().isDown()) {
          downElsewhere.add(messages.get(i).getValue());
        }
        continue;
      }
      Optional<Verdict> failure =
          hop.pooled()
              .filter(_ -> it.fact().isDown())
              .flatMap(set -> verdict(set.checkOf(it.value())));
      findings
          .message()
          .addValuesBuilder()
          .setState(messages.get(i).toBuilder().setAnswered(answered.contains(it.value())))
          .setPool(pools.getOrDefault(it.value(), ""))
          .setCause(failure.map(Verdict::problem).orElse(""));
      problem(it.fact(), failure)
          .ifPresent(
              text -> byProblem.computeIfAbsent(text, _ -> new ArrayList<>()).add(it.value()));
      if (it.fact().isDrained()) {
        drained.add(it.value());
      }
    }
    byProblem.forEach((problem, values) -> findings.trouble(Kind.CHECK, subject(values) + problem));
    if (!downElsewhere.isEmpty()) {
      findings.trouble(
          Kind.CHECK, "Checks of other rules or types fail at " + Phrases.list(downElsewhere));
    }
    if (hop.type().isAddress()) {
      addDrains(drained, "");
    } else if (!drained.isEmpty()) {
      findings.trouble(
          Kind.DRAIN, "Drains cover all addresses of " + Phrases.values(hop.type(), drained));
    }
  }

  private String subject(List<Rdata> values) {
    return Phrases.values(hop.type(), values) + (values.size() == 1 ? " is " : " are ");
  }

  private Optional<String> problem(Fact fact, Optional<Verdict> failure) {
    String old =
        fact.isOld() ? " This health state is stale, because no planner reports the check." : "";
    return switch (fact.health()) {
      case NO_CHECK -> Optional.empty();
      case UNCHECKED -> Optional.of("unchecked: no planner has reported a result");
      case UP -> Optional.of("up." + old).filter(_ -> fact.isOld());
      case DOWN ->
          Optional.of(Phrases.sentence("down" + failure.map(this::cause).orElse("")) + old);
    };
  }

  private String cause(Verdict failure) {
    HealthCheck.Options check = hop.pooled().orElseThrow().check();
    return " since %s (%s port %d): %s"
        .formatted(
            Phrases.time(failure.since()), check.protocol(), check.port(), failure.problem());
  }

  /// The planners' lookups count only for such an ALIAS.
  private boolean leavesStore(Alias alias) {
    return AliasResolver.answering(state.zones(), alias.target())
        .map(it -> AliasResolver.of(state.zones(), it.contents()).outside())
        .orElse(true);
  }

  private void addLookup(Alias alias) {
    verdict(alias.lookup())
        .filter(Verdict::isDown)
        .ifPresent(it ->
            findings.trouble(
                Kind.CHECK,
                "The planners' lookup of %s has failed since %s: %s"
                    .formatted(alias.target(), Phrases.time(it.since()), it.problem())));
  }

  /// A check whose schedule was edited keeps the health state of its earlier schedule at first.
  private Optional<Verdict> verdict(HealthCheck check) {
    BackendVerdicts verdicts = new BackendVerdicts(state, state.clock());
    return Stream.concat(Stream.of(check.key()), state.verdicts().siblings(check.key()).stream())
        .flatMap(key -> verdicts.ballotOfPools(key, List.of(owner().toString())).stream())
        .findFirst()
        .map(Ballot::verdict);
  }

  private void addDrains(List<Rdata> addresses, String remark) {
    addresses.stream()
        .flatMap(it -> state.drains().holding(it).stream())
        .distinct()
        .filter(it -> !it.isExpired(state.clock()) && it.covers(owner(), state.zones()))
        .forEach(drain ->
            findings.trouble(
                Kind.DRAIN,
                Phrases.sentence(
                        "%sin drain %d%s, begun %s"
                            .formatted(
                                subject(addresses.stream().filter(drain::holds).toList()),
                                drain.id(),
                                drain.until().map(it -> " until " + Phrases.time(it)).orElse(""),
                                Phrases.by(drain.by())))
                    + remark));
  }
}
