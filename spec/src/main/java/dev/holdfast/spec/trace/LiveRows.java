package dev.holdfast.spec.trace;

import dev.holdfast.protocol.state.Rule;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The commands that make contents live.
final class LiveRows {

  static final String SEVERAL_ZONES = "about zones with different settings";
  static final String OVERRIDES = "an override used in a way the specification does not have";

  private final Rows rows;
  private final TraceContext known;
  private final Endpoints endpoints;

  LiveRows(Rows rows) {
    this.rows = rows;
    this.known = rows.known;
    this.endpoints = rows.endpoints;
  }

  /// Adds the rows of an event.
  ///
  /// @return whether its action belongs here
  boolean add(Event event) {
    switch (event.action()) {
      case "EnactPlan" -> enactPlan(event);
      case "RollBack" -> rollBack(event);
      case "PutRecordSets" -> putRecordSets(event);
      case "DeleteRecordSets" -> deleteRecordSets(event);
      default -> {
        return false;
      }
    }
    return true;
  }

  /// Selects the zones concerned, if they can be treated as one; otherwise the state is taken from
  /// the record.
  private boolean canSee(Event event, Collection<Integer> about) {
    Set<String> zones = rows.zonesOf(about);
    if (zones.isEmpty() || known.agree(zones)) {
      rows.focusOnZones(event, zones);
      return true;
    }
    beyond(event, SEVERAL_ZONES);
    return false;
  }

  void beyond(Event event, String why) {
    if (!event.accepted() || event.after().list("endpoints").isEmpty()) {
      rows.addNothing(event, why);
    } else {
      rows.addAsLogged(event, why);
    }
  }

  /// The one override of the event, if the specification has everything that it lifts.
  private Optional<Long> exactOverride(Event event) {
    List<Long> ids = event.overrides().stream().distinct().toList();
    return ids.size() == 1
            && Optional.ofNullable(known.overrides.get(ids.getFirst()))
                .map(TraceContext.Override::exact)
                .orElse(true)
        ? Optional.of(ids.getFirst())
        : Optional.empty();
  }

  /// Whether the event would have had the same result without its overrides.
  private static boolean neededNone(Event event) {
    return event.overrides().isEmpty() || (event.accepted() && event.usesLeft().isEmpty());
  }

  private void enactPlan(Event event) {
    long generation = event.arguments().number("generation");
    boolean all = !event.arguments().has("endpoints");
    List<Integer> named =
        all ? contents(generation) : rows.numbers(event.arguments().texts("endpoints"));
    RefusalReasons refusing = RefusalReasons.of(event, endpoints, named);
    if (refusing.unspecified().isPresent()) {
      rows.addNothing(event, Translation.refusedBy(refusing.unspecified().get()));
    } else if (canSee(event, named)) {
      Optional<Long> override = exactOverride(event);
      if (!neededNone(event) && override.isEmpty() || isOfferedInexactOverride()) {
        beyond(event, OVERRIDES);
        return;
      }
      String action = neededNone(event) ? "EnactPlan" : "EnactPlanBringing";
      Row row =
          rows.add(event, action, event.changed(), refusing)
              .with("g", generation)
              .withText("mode", event.arguments().text("mode"))
              .withFlag("all", all)
              .withSet("es", all ? List.of() : named)
              .withSet("beyond", event.accepted() ? refusing.beside() : Set.of());
      if (event.arguments().has("wanted_only")) {
        row.withFlag("wanted", true);
      }
      if (event.after().has("plan")) {
        row.with("status", Tla.string(event.after().fields("plan").text("status")));
      }
      if (action.endsWith("Bringing")) {
        row.with("o", override.orElseThrow());
      }
    }
  }

  /// Whether an override for enactors may lift other guards than it does in the specification.
  private boolean isOfferedInexactOverride() {
    return known.forEnactors.stream()
        .filter(id -> known.overrides.containsKey(id) && !known.runOut.contains(id))
        .anyMatch(id -> !known.overrides.get(id).exact());
  }

  private List<Integer> contents(long generation) {
    TraceContext.Plan plan = known.plans.get(generation);
    return plan == null ? List.of() : List.copyOf(plan.contents.keySet());
  }

  private void rollBack(Event event) {
    boolean ofPlan = event.arguments().has("live_from");
    List<Integer> about =
        ofPlan
            ? contents(event.arguments().number("live_from"))
            : rows.numbers(event.arguments().texts("endpoints"));
    RefusalReasons refusing = RefusalReasons.of(event, endpoints, about);
    if (refusing.unspecified().isPresent()) {
      rows.addNothing(event, Translation.refusedBy(refusing.unspecified().get()));
    } else if (!event.rejects()) {
      beyond(event, "a rollback by the rules of an earlier format");
    } else if (canSee(event, about)) {
      boolean freeze = event.arguments().flag("freeze");
      boolean single = !ofPlan && !freeze && about.size() == 1 && event.arguments().has("to");
      Optional<Long> override = exactOverride(event);
      if (neededNone(event)) {
        String action = (ofPlan ? "RollBackPlan" : "RollBack") + (freeze ? "AndFreeze" : "");
        Row row = rollBackRow(event, action, refusing).withSet("es", ofPlan ? List.of() : about);
        if (ofPlan) {
          row.with("g", event.arguments().number("live_from"));
        }
      } else if (single && override.isPresent()) {
        rollBackRow(event, "RollBackBringing", refusing)
            .withOne("e", about.getFirst())
            .with("o", override.get());
      } else {
        beyond(event, OVERRIDES);
      }
    }
  }

  private Row rollBackRow(Event event, String action, RefusalReasons refusing) {
    Row row =
        rows.add(event, action, event.accepted() && event.changed(), refusing)
            .with("to", event.arguments().number("to", 0));
    if (event.after().has("frozen") && event.accepted()) {
      List<Integer> frozen = rows.numbers(event.after().texts("frozen"));
      List<Integer> others =
          rows.numbers(
              event.after().list("endpoints").stream().map(one -> one.text("owner")).toList());
      row.withSet("cold", frozen)
          .withSet("thawed", others.stream().filter(one -> !frozen.contains(one)).toList());
    }
    return row;
  }

  private void putRecordSets(Event event) {
    List<Integer> about = rows.numbers(event.arguments().texts("endpoints"));
    write(event, about, event.accepted() || isRefusedOnlyBefore(event));
  }

  /// The contents of a refused write are not recorded, so guards cannot be checked for it.
  private static boolean isRefusedOnlyBefore(Event event) {
    return event.refusals().stream()
        .allMatch(refused -> Set.of(Rule.NO_SUCH_ZONE, Rule.FROZEN).contains(refused.rule()));
  }

  private void write(Event event, List<Integer> about, boolean specified) {
    RefusalReasons refusing = RefusalReasons.of(event, endpoints, about);
    if (refusing.unspecified().isPresent()) {
      rows.addNothing(event, Translation.refusedBy(refusing.unspecified().get()));
    } else if (!specified || !neededNone(event)) {
      beyond(event, specified ? OVERRIDES : "what was refused is not recorded");
    } else if (canSee(event, about)) {
      putForward(event);
      rows.add(event, "PutRecordSets", event.changed(), refusing).withSet("es", about);
    }
  }

  /// The contents of a write are proposed by the write itself.
  private void putForward(Event event) {
    for (Fields endpoint : event.after().list("endpoints")) {
      endpoints.putForward(
          endpoints.number(endpoint.text("owner")),
          endpoint.number("generation"),
          endpoint.fields("content"));
    }
  }

  private void deleteRecordSets(Event event) {
    List<Fields> changed = event.after().list("endpoints");
    List<Integer> about =
        event.accepted()
            ? rows.numbers(changed.stream().map(one -> one.text("owner")).toList())
            : rows.numbers(event.arguments().texts("endpoints"));
    long left =
        changed.stream().filter(one -> one.fields("content").number("record_sets") > 0).count();
    if (event.accepted() && changed.isEmpty()) {
      rows.addNothing(event, "nothing to delete");
    } else if (left > 0) {
      write(event, about, left == changed.size());
    } else if (!event.accepted() && !event.arguments().flag("whole")) {
      beyond(event, "what was refused is not recorded");
    } else {
      retire(event, about);
    }
  }

  private void retire(Event event, List<Integer> about) {
    RefusalReasons refusing = RefusalReasons.of(event, endpoints, about);
    Optional<Long> override = exactOverride(event);
    if (refusing.unspecified().isPresent()) {
      rows.addNothing(event, Translation.refusedBy(refusing.unspecified().get()));
    } else if (!neededNone(event) && (override.isEmpty() || about.size() != 1)) {
      beyond(event, OVERRIDES);
    } else if (canSee(event, about)) {
      if (neededNone(event)) {
        rows.add(event, "DeleteRecordSets", event.changed(), refusing).withSet("es", about);
      } else {
        rows.add(event, "DeleteRecordSetsBringing", event.changed(), refusing)
            .withOne("e", about.getFirst())
            .with("o", override.orElseThrow());
      }
    }
  }
}
