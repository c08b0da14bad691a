package dev.holdfast.spec.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The rows of one run in `AnswerData.tla`.
///
/// Generations are numbered anew, in the order in which the run's events have drawn them.
/// `Trace.tla` judges the recorded numbers.
final class RunRows {

  private final List<ModelStep> steps;
  private final Symbols symbols = new Symbols();
  private final RoutingRows routing;
  private final Map<Long, Integer> plans = new HashMap<>();

  /// The index of the step that enacts each plan.
  private final Map<Long, Integer> enactments = new HashMap<>();

  private final List<String> rows = new ArrayList<>();
  private int newest;
  private int lastPlan;
  private long lastCommit;

  /// @param definitions see [RoutingRows]
  RunRows(ModelRuns.Run run, Map<String, Integer> definitions) {
    this.steps = run.steps();
    this.routing = new RoutingRows(symbols, definitions);
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i) instanceof ModelStep.Change change && change.by().equals("plan")) {
        enactments.putIfAbsent(change.generation(), i);
      }
    }
    for (int i = 0; i < steps.size(); i++) {
      rows.add(Tla.record(row(i)));
    }
  }

  String text() {
    return "<<\n" + String.join(",\n", rows) + "\n>>";
  }

  Symbols symbols() {
    return symbols;
  }

  int lastPlan() {
    return lastPlan;
  }

  long lastCommit() {
    return lastCommit;
  }

  /// Why a part of this change is taken from the record, if one is.
  static Optional<String> whyFollowed(ModelStep.Change change) {
    Fields values = change.values();
    return values.has("earlier_planner")
        ? Optional.of("a name whose answer a planner of release 0.2.0 selects")
        : values.members("routing").values().stream()
            .flatMap(it -> RoutingRows.obstacle(values, it).stream())
            .findFirst();
  }

  static String action(ModelStep step) {
    return step instanceof ModelStep.Change change
        ? change.action()
        : step.getClass().getSimpleName();
  }

  private Map<String, String> row(int index) {
    ModelStep step = steps.get(index);
    Map<String, String> row = new LinkedHashMap<>();
    row.put("do", Tla.string(action(step)));
    switch (step) {
      case ModelStep.OpenPlan open -> {
        lastPlan = ++newest;
        plans.put(open.generation(), newest);
        row.put("plan", plan(open));
      }
      case ModelStep.SealPlan seal -> {
        Optional<Integer> enactment = Optional.ofNullable(enactments.get(seal.generation()));
        row.put("plan", plan(seal));
        row.put("commit", commit(seal.commit()));
        row.put("wanted", enactment.map(this::wanted).orElse("{}"));
        flag(row, "atomic", enactment.filter(it -> values(it).has("whole")).isPresent());
      }
      case ModelStep.OfferCommit offer -> row.put("commit", commit(offer.commit()));
      case ModelStep.CleanUp cleanUp -> row.put("plan", plan(cleanUp));
      case ModelStep.ReportHealth report -> ballot(row, report.ballot());
      case ModelStep.Change change -> change(row, index, change);
    }
    return row;
  }

  private String plan(ModelStep step) {
    return plans.get(step.generation()).toString();
  }

  private String commit(long number) {
    lastCommit = Math.max(lastCommit, number);
    return Long.toString(number);
  }

  private Fields values(int index) {
    return ((ModelStep.Change) steps.get(index)).values();
  }

  private static void ballot(Map<String, String> row, Fields ballot) {
    Map<String, List<Fields>> byPrincipal =
        ballot.list("votes").stream().collect(Collectors.groupingBy(it -> it.text("principal")));
    row.put("isDown", Tla.bool(ballot.flag("down")));
    row.put(
        "votes",
        Tla.sequence(
            byPrincipal.values().stream()
                .map(votes ->
                    "[down |-> %d, all |-> %d]"
                        .formatted(
                            votes.stream().filter(it -> it.flag("down")).count(), votes.size()))
                .sorted()
                .toList()));
  }

  private void change(Map<String, String> row, int index, ModelStep.Change change) {
    Fields values = change.values();
    if (change.by().equals("plan")) {
      row.put("plan", plan(change));
      flag(row, "whole", values.flag("whole", false));
    } else if (!change.by().equals("refresh")) {
      row.put("plan", Integer.toString(++newest));
    }
    if (!change.by().equals("refresh")) {
      row.put("wanted", wanted(index));
    }
    row.put("desired", digests(values.fields("desired")));
    Map<String, String> served = new TreeMap<>();
    for (String type : values.fields("answer").names()) {
      served.put(
          symbols.type(type),
          Tla.sequence(
              values.fields("answer").list(type).stream()
                  .map(variant -> symbols.weights(variant.numbers()))
                  .toList()));
    }
    row.put("served", Tla.record(served));
    types(row, "routed", values.textsOrNone("routed"));
    if (values.has("earlier")) {
      row.put("earlier", Tla.set(values.texts("earlier").stream().map(symbols::digest).toList()));
    }
    flag(row, "mayEmpty", !values.textsOrNone("may_empty").isEmpty());
    if (values.has("earlier_planner") || change.by().equals("given")) {
      row.put("how", Tla.string("given"));
    } else {
      cause(row, change);
    }
  }

  /// Adds what decides the desired state and the answer.
  private void cause(Map<String, String> row, ModelStep.Change change) {
    Fields values = change.values();
    row.put("how", Tla.string(values.has("asked") ? "asked" : change.by()));
    if (values.has("asked")) {
      row.put("asked", digests(values.fields("asked")));
      types(row, "mayStay", values.textsOrNone("may_stay"));
    }
    Map<String, String> byType = new TreeMap<>();
    values
        .members("routing")
        .forEach((type, recorded) -> {
          if (RoutingRows.obstacle(values, recorded).isEmpty()) {
            byType.put(symbols.type(type), routing.of(recorded, change.isDown()));
          }
        });
    if (byType.isEmpty()) {
      return;
    }
    row.put("routing", Tla.record(byType));
    flag(row, "restores", values.has("restores"));
    flag(row, "manual", values.has("manual"));
    flag(row, "held", values.has("held_by"));
    flag(row, "changed", !values.has("unchanged"));
    flag(row, "limitsRemovals", values.has("limits_removals"));
    if (values.has("min_addresses")) {
      row.put("least", Long.toString(values.number("min_addresses")));
    }
  }

  /// The desired state after an edit, as the model has it: the static addresses and all values of
  /// the pools. An ALIAS has no values of its own, so it gets those that it follows until the next
  /// edit.
  private String wanted(int edit) {
    Set<String> wanted = new LinkedHashSet<>(values(edit).textsOrNone("pooled"));
    wanted.addAll(answered(values(edit)));
    for (ModelStep later : steps.subList(edit + 1, steps.size())) {
      if (later instanceof ModelStep.Change change) {
        Fields values = change.values();
        if (!change.by().equals("refresh")) {
          break;
        }
        if (values.has("earlier_planner")
            || values.members("routing").values().stream().anyMatch(it -> it.has("alias"))) {
          wanted.addAll(values.textsOrNone("pooled"));
          wanted.addAll(answered(values));
        }
      }
    }
    return symbols.values(wanted);
  }

  /// The values of all types and variants.
  static Set<String> answered(Fields values) {
    Set<String> answered = new LinkedHashSet<>();
    Fields answer = values.fields("answer");
    answer.names().forEach(type -> answer.list(type).forEach(it -> answered.addAll(it.names())));
    return answered;
  }

  private String digests(Fields byType) {
    Map<String, String> numbers = new TreeMap<>();
    for (String type : byType.names()) {
      numbers.put(symbols.type(type), Integer.toString(symbols.digest(byType.text(type))));
    }
    return Tla.record(numbers);
  }

  private void types(Map<String, String> row, String field, List<String> types) {
    if (!types.isEmpty()) {
      row.put(field, symbols.types(types));
    }
  }

  private static void flag(Map<String, String> row, String field, boolean isSet) {
    if (isSet) {
      row.put(field, Tla.bool(true));
    }
  }
}
