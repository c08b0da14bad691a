package dev.holdfast.spec.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Converts the recorded pools and ALIAS records of a name to the terms of `Selection.tla`.
final class RoutingRows {

  private final Symbols symbols;

  /// The routing policies of all runs, each with its number in `TraceDefinitions`.
  private final Map<String, Integer> definitions;

  RoutingRows(Symbols symbols, Map<String, Integer> definitions) {
    this.symbols = symbols;
    this.definitions = definitions;
  }

  /// Why the check cannot select the answer of this record set, if it cannot.
  static Optional<String> obstacle(Fields values, Fields routing) {
    if (routing.has("alias")) {
      boolean hasTarget = routing.list("targets").getFirst().has("variants");
      return values.has("restores") && !hasTarget
          ? Optional.of("an undo to an ALIAS whose target has no addresses in the store")
          : Optional.empty();
    }
    Map<String, Fields> facts = routing.members("facts");
    Map<Set<String>, Map<String, Long>> weights = new HashMap<>();
    for (Fields pool : pools(routing).toList()) {
      Map<String, Long> members = pool.fields("members").numbers();
      boolean hasTwoStates =
          pool.textsOrNone("always_up").stream()
              .anyMatch(it -> !facts.get(it).text("health").equals("no-check"));
      if (hasTwoStates
          || !weights.computeIfAbsent(members.keySet(), _ -> members).equals(members)) {
        return Optional.of("pools that give the same members different weights or statuses");
      }
    }
    return Optional.empty();
  }

  private static Stream<Fields> pools(Fields routing) {
    return routing.list("variants").stream().flatMap(variant -> variant.list("pools").stream());
  }

  /// @param isDown the recorded health states, which replace those that the node has read
  String of(Fields routing, Map<String, Boolean> isDown) {
    return routing.has("alias") ? alias(routing) : pooled(routing, isDown);
  }

  private String pooled(Fields routing, Map<String, Boolean> isDown) {
    Map<String, String> fields = new LinkedHashMap<>();
    int number = definitions.computeIfAbsent(definition(routing), _ -> definitions.size() + 1);
    fields.put("definition", Integer.toString(number));
    fields.put("facts", facts(routing, isDown));
    fields.put("keptOut", flagged(routing, "kept_out"));
    List<Fields> variants = routing.list("variants");
    if (variants.getFirst().has("previous")) {
      fields.put(
          "previous",
          Tla.sequence(variants.stream().map(it -> addresses(it.fields("previous"))).toList()));
    }
    return Tla.record(fields);
  }

  private String definition(Fields routing) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("policy", Tla.string(routing.text("on_failure")));
    fields.put("percent", Long.toString(routing.number("min_healthy")));
    fields.put(
        "variants",
        Tla.sequence(
            routing.list("variants").stream()
                .map(variant -> members(variant.list("pools").stream()))
                .toList()));
    fields.put("pools", members(pools(routing)));
    fields.put(
        "weights",
        Tla.set(
            pools(routing)
                .map(pool -> weights(routing, pool))
                .filter(it -> !it.isEmpty())
                .map(symbols::weights)
                .distinct()
                .toList()));
    fields.put("own", addresses(routing.fields("default")));
    fields.put("ownWeights", symbols.weights(routing.fields("default").numbers()));
    fields.put("private", flagged(routing, "private"));
    return Tla.record(fields);
  }

  /// `Selection.tla` gives each client at least one pool.
  private String members(Stream<Fields> pools) {
    List<String> sets = pools.map(pool -> addresses(pool.fields("members"))).toList();
    return Tla.sequence(sets.isEmpty() ? List.of("{}") : sets);
  }

  /// A weight that a backend reports replaces that of the plan file.
  private static Map<String, Long> weights(Fields routing, Fields pool) {
    Map<String, Long> weights = pool.fields("members").numbers();
    weights.replaceAll(
        (address, stated) -> routing.fields("facts").fields(address).number("weight", stated));
    return weights;
  }

  private String addresses(Fields weights) {
    return symbols.values(weights.numbers().keySet());
  }

  private String flagged(Fields routing, String flag) {
    return symbols.values(
        routing.members("facts").entrySet().stream()
            .filter(it -> it.getValue().flag(flag, false))
            .map(Map.Entry::getKey)
            .toList());
  }

  private String facts(Fields routing, Map<String, Boolean> isDown) {
    Map<String, String> health = new LinkedHashMap<>();
    Map<String, String> drain = new LinkedHashMap<>();
    routing
        .members("facts")
        .forEach((address, fact) -> {
          health.put(symbols.value(address), Tla.string(health(fact, isDown)));
          drain.put(
              symbols.value(address),
              !fact.has("drain") ? "0" : fact.text("drain").equals("forced") ? "2" : "1");
        });
    return "[health |-> %s, drain |-> %s, old |-> %s]"
        .formatted(Tla.record(health), Tla.record(drain), flagged(routing, "old"));
  }

  static String health(Fields fact, Map<String, Boolean> isDown) {
    if (fact.has("check") && isDown.containsKey(fact.text("check"))) {
      return isDown.get(fact.text("check")) ? "down" : "up";
    }
    return fact.text("health").replace('-', ' ');
  }

  private String alias(Fields routing) {
    List<String> targets = new ArrayList<>();
    for (Fields target : routing.list("targets")) {
      if (target.has("reaches")) {
        List<String> reaches = new ArrayList<>(target.texts("reaches"));
        reaches.addAll(routing.texts("stated"));
        targets.add("[reaches |-> %s]".formatted(symbols.values(reaches)));
      } else {
        targets.add(
            "[variants |-> %s, facts |-> %s]"
                .formatted(
                    Tla.sequence(target.list("variants").stream().map(this::addresses).toList()),
                    facts(target, Map.of())));
      }
    }
    return "[targets |-> %s]".formatted(Tla.sequence(targets.stream().distinct().toList()));
  }
}
