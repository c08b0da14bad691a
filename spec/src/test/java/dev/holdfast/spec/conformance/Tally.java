package dev.holdfast.spec.conformance;

import java.util.Map;
import java.util.TreeMap;

/// Counts what a comparison has compared.
public final class Tally {

  private long states;
  private long commands;
  private long flawed;
  private long leftOut;
  private final Map<String, Long> stepsByAction = new TreeMap<>();
  private final Map<String, Long> refusalsByRule = new TreeMap<>();

  void state() {
    states++;
  }

  void command() {
    commands++;
  }

  void flawed() {
    flawed++;
  }

  void leftOut() {
    leftOut++;
  }

  void step(SpecCommand command) {
    stepsByAction.merge(command.action(), 1L, Long::sum);
  }

  void refusal(Reason reason) {
    refusalsByRule.merge(reason.rule(), 1L, Long::sum);
  }

  void add(Tally other) {
    states += other.states;
    commands += other.commands;
    flawed += other.flawed;
    leftOut += other.leftOut;
    other.stepsByAction.forEach((action, steps) -> stepsByAction.merge(action, steps, Long::sum));
    other.refusalsByRule.forEach((rule, count) -> refusalsByRule.merge(rule, count, Long::sum));
  }

  /// States in which every command was compared.
  public long states() {
    return states;
  }

  /// Edges of the graph.
  public long steps() {
    return stepsByAction.values().stream().mapToLong(Long::longValue).sum();
  }

  /// Edges by action.
  public Map<String, Long> stepsByAction() {
    return Map.copyOf(stepsByAction);
  }

  /// Equal refusals by rule.
  public Map<String, Long> refusalsByRule() {
    return Map.copyOf(refusalsByRule);
  }

  @Override
  public String toString() {
    StringBuilder text =
        new StringBuilder(
            "%,d states, %,d steps, %,d commands tried, %,d with a flaw, %,d left out"
                .formatted(states, steps(), commands, flawed, leftOut));
    stepsByAction.forEach(
        (action, steps) -> text.append("%n  %-20s %,12d steps".formatted(action, steps)));
    refusalsByRule.forEach(
        (rule, count) -> text.append("%n  %-24s %,12d refusals".formatted(rule, count)));
    return text.toString();
  }
}
