package dev.holdfast.spec.trace;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Converts the state at the start of a section to rows, which come before all others and build it
/// step by step.
final class InitialRows {

  private final Rows rows;
  private final TraceContext known;
  private final Endpoints endpoints;
  private final OperationRows operations;
  private final Fields start;

  InitialRows(Rows rows, OperationRows operations, Fields start) {
    this.rows = rows;
    this.known = rows.known;
    this.endpoints = rows.endpoints;
    this.operations = operations;
    this.start = start;
  }

  void make() {
    known.lastGeneration = start.number("last_generation");
    floors();
    Fields frozen = start.fields("frozen");
    known.storeFrozen = frozen.flag("store");
    List<String> byUndo = frozen.has("by_roll_back") ? frozen.texts("by_roll_back") : List.of();
    rows.made.add(
        new Row(0, "KnownStore")
            .with("last", known.lastGeneration)
            .with("lastOverride", start.number("last_override"))
            .withFlag("storeFrozen", known.storeFrozen)
            .withSet("byUndo", rows.numbers(byUndo)));
    start.list("plans").forEach(this::plan);
    zones();
    start.list("overrides").forEach(this::override);
    start.list("targets").forEach(this::target);
  }

  /// The floor that a zone would begin with if it were created.
  private void floors() {
    long ofAll = start.number("floor");
    known.zones.values().forEach(zone -> zone.floor = ofAll);
    if (!start.has("deleted_zones")) {
      return;
    }
    for (Fields deleted : start.list("deleted_zones")) {
      known.zones.forEach((name, zone) -> {
        if (Endpoints.isWithin(name, deleted.text("zone"))) {
          zone.floor = Math.max(zone.floor, deleted.number("floor"));
        }
      });
    }
  }

  private void plan(Fields object) {
    long generation = object.number("generation");
    String status = object.text("status");
    Map<Integer, String> contents = new TreeMap<>();
    if (!status.equals("cleaned")) {
      TraceContext.Plan plan = new TraceContext.Plan();
      plan.sealed = status.equals("sealed");
      plan.openedAt = object.instant("opened_at");
      for (Fields one : object.list("endpoints")) {
        int number = endpoints.number(one.text("owner"));
        long name = endpoints.putForward(number, generation, one.fields("content"));
        plan.contents.put(number, name);
        contents.put(number, Long.toString(name));
      }
      known.plans.put(generation, plan);
    }
    rows.made.add(
        new Row(0, "KnownPlan")
            .with("g", generation)
            .withText("status", status)
            .withValues("content", contents));
  }

  private void zones() {
    Fields frozen = start.fields("frozen");
    Set<String> zonesFrozen = new TreeSet<>(frozen.texts("zones"));
    List<Integer> endpointsFrozen = rows.numbers(frozen.texts("endpoints"));
    Map<String, Fields> object = new TreeMap<>();
    start.list("zones").forEach(zone -> object.put(zone.text("zone"), zone));
    known.zones.forEach((name, zone) -> {
      zone.frozen = zonesFrozen.contains(name);
      List<Integer> cold =
          endpointsFrozen.stream().filter(one -> endpoints.zone(one).equals(name)).toList();
      Row row =
          new Row(0, "KnownZone")
              .withText("z", name)
              .withFlag("whole", zone.frozen)
              .withSet("cold", cold);
      if (object.containsKey(name)) {
        zone(object.get(name), zone, row);
      }
      rows.made.add(
          row.withFlag("exists", zone.exists)
              .with("floor", zone.floor)
              .with("limit", zone.limit)
              .with("least", zone.leastAddresses));
    });
  }

  private void zone(Fields object, TraceContext.Zone zone, Row row) {
    zone.exists = true;
    zone.floor = object.number("floor");
    zone.limit = object.number("history_limit");
    zone.leastAddresses = object.number("min_addresses", 0);
    Map<Integer, String> guards = new TreeMap<>();
    for (Fields at : object.list("guards_at")) {
      long least = at.number("min_addresses", 0);
      if (least > 0) {
        int number = endpoints.number(at.text("owner"));
        zone.leastAt.put(number, least);
        guards.put(number, Long.toString(least));
      }
    }
    Map<Integer, String> live = new TreeMap<>();
    for (Fields endpoint : object.list("endpoints")) {
      int number = endpoints.number(endpoint.text("owner"));
      live.put(
          number,
          "[live |-> %s, answered |-> %d, history |-> %s, changedBy |-> %d]"
              .formatted(
                  entry(number, endpoint, Rows.fence(endpoint)),
                  endpoint.number("generation"),
                  Tla.sequence(
                      endpoint.list("history").stream()
                          .map(past -> entry(number, past, past.number("generation")))
                          .toList()),
                  endpoint.number("changed_by", endpoint.number("generation"))));
    }
    row.withValues("guards", guards).withValues("endpoints", live);
  }

  private String entry(int endpoint, Fields live, long generation) {
    return "[generation |-> %d, content |-> %d]"
        .formatted(
            generation,
            endpoints.derived(endpoint, live.number("generation"), live.fields("content")));
  }

  private void override(Fields object) {
    long id = object.number("override");
    Instant expiresAt = object.instant("expires_at");
    TraceContext.Override override =
        operations.override(object.texts("rules"), object.texts("endpoints"), expiresAt);
    boolean expired = !start.instant("at").isBefore(expiresAt);
    known.overrides.put(id, override);
    if (object.has("used_by")) {
      known.forEnactors.add(id);
    }
    if (expired) {
      known.runOut.add(id);
    }
    rows.made.add(
        new Row(0, "KnownOverride")
            .with("o", id)
            .withSet("lifts", override.lifts(), OperationRows.others(override))
            .with("uses", object.number("uses_left"))
            .withFlag("expired", expired)
            .withFlag("forEnactors", object.has("used_by"))
            .with(
                "usedBy", Tla.set(object.has("used_by") ? object.numbers("used_by") : List.of())));
  }

  private void target(Fields object) {
    String name = object.text("target");
    Map<Integer, String> held = new TreeMap<>();
    for (Fields one : object.list("held")) {
      held.put(endpoints.number(one.text("owner")), Long.toString(one.number("generation")));
    }
    TreeSet<Long> claimed = new TreeSet<>();
    for (Fields claim : object.list("claims")) {
      claimed.add(claim.number("generation"));
      known.claimsOf(name).put(claim.number("generation"), claim.instant("expires_at"));
    }
    rows.made.add(
        new Row(0, "KnownTarget")
            .withText("t", name)
            .with("claimed", Tla.set(claimed))
            .withValues("holds", held));
  }
}
