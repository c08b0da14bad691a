package dev.holdfast.spec.trace;

import dev.holdfast.spec.CheckException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Converts the events of a section to rows.
final class Translation {

  private static final Set<String> OF_ROLL_OUTS =
      Set.of("SetRollOutPolicy", "ReportGate", "ApproveStage", "AbortRollOut", "ResumeRollOut");

  private final Rows rows;
  private final PlanRows plans;
  private final LiveRows live;
  private final OperationRows operations;
  private final ZoneRows zones;

  private Translation(Rows rows) {
    this.rows = rows;
    this.plans = new PlanRows(rows);
    this.live = new LiveRows(rows);
    this.operations = new OperationRows(rows);
    this.zones = new ZoneRows(rows, live);
  }

  record Translated(Endpoints endpoints, List<Row> rows) {}

  static Translated of(Section section) {
    Set<String> apexes = apexes(section);
    Endpoints endpoints = new Endpoints(apexes);
    Set<String> zones = new TreeSet<>(apexes);
    zones.add(Endpoints.NOWHERE);
    Rows rows = new Rows(endpoints, new TraceContext(zones));
    Translation translation = new Translation(rows);
    new InitialRows(rows, translation.operations, section.start()).make();
    section.events().forEach(record -> translation.add(Event.of(record)));
    return new Translated(endpoints, rows.made);
  }

  /// Every zone that exists at some time or was requested. A name belongs to one zone throughout,
  /// so nested zones cannot be distinguished.
  private static Set<String> apexes(Section section) {
    TreeSet<String> apexes = new TreeSet<>();
    section.start().list("zones").forEach(zone -> apexes.add(zone.text("zone")));
    apexes.addAll(section.start().fields("frozen").texts("zones"));
    for (Fields event : section.events()) {
      Fields arguments = event.fields("arguments");
      if (arguments.has("zone")) {
        apexes.add(arguments.text("zone"));
      }
    }
    for (String one : apexes) {
      for (String other : apexes) {
        if (!one.equals(other) && Endpoints.isWithin(one, other)) {
          throw new CheckException(
              "this trace cannot be checked: zone %s lies within zone %s, and the specification has no zones within each other"
                  .formatted(one, other));
        }
      }
    }
    return apexes;
  }

  static String refusedBy(String rule) {
    return Rules.isSpecified(rule)
        ? "refused by %s, where the specification does not have it".formatted(rule)
        : "refused by %s, which the specification does not have".formatted(rule);
  }

  private void add(Event event) {
    rows.expire(event);
    if (event.repeat()) {
      rows.addNothing(event, "a repeated request, answered again");
    } else {
      addFirst(event);
      // The store forgets deleted names, and ends the freezes of a rollback, within other
      // commands.
      addByZone(event, "forgotten", "ForgetDeleted");
      addByZone(event, "unfrozen", "EndFreezeOfRollBack");
    }
    rows.known.lastGeneration = event.lastGeneration();
  }

  /// Adds an action for the endpoints that the event lists under `member`, if it has any.
  private void addByZone(Event event, String member, String action) {
    if (!event.after().has(member)) {
      return;
    }
    List<Integer> listed = rows.numbers(event.after().texts(member));
    for (String zone : rows.zonesOf(listed)) {
      rows.focusOnZones(event, Set.of(zone));
      rows.made.add(
          Rows.step(event, action)
              .with("last", event.lastGeneration())
              .withSet(
                  "es", listed.stream().filter(e -> rows.endpoints.zone(e).equals(zone)).toList()));
    }
  }

  /// The record has the effects of a transaction, but not its comparisons and requested writes.
  private void transact(Event event) {
    if (event.accepted()) {
      rows.addAsLogged(event, "a transaction, followed as it was recorded");
    } else {
      rows.addNothing(event, refusedBy(event.refusals().getFirst().rule()));
    }
  }

  /// The first keys of a zone delete its old signatures.
  private void changeKeys(Event event) {
    if (event.lastGeneration() > rows.known.lastGeneration) {
      rows.addAsLogged(event, "a change of keys and records, followed as it was recorded");
    } else if (!event.usesLeft().isEmpty()) {
      rows.made.add(
          new Row(event.number(), "UsedAsLogged")
              .with("last", event.lastGeneration())
              .with("left", Rows.left(event))
              .beyond("a change of keys that used an override"));
    } else {
      rows.addNothing(event, "keys, which Signing.tla is about");
    }
  }

  /// An abort restores records under a new generation, and an approval may use an override.
  private void rollOut(Event event) {
    if (event.lastGeneration() > rows.known.lastGeneration) {
      rows.addAsLogged(event, "the abort of a rollout, followed as it was recorded");
    } else if (!event.usesLeft().isEmpty()) {
      rows.made.add(
          new Row(event.number(), "UsedAsLogged")
              .with("last", event.lastGeneration())
              .with("left", Rows.left(event))
              .beyond("an approval that used an override"));
    } else {
      rows.addNothing(event, "rollouts, which RollOut.tla is about");
    }
  }

  private void drain(Event event) {
    if (event.lastGeneration() > rows.known.lastGeneration) {
      rows.addAsLogged(event, "a drain that removed addresses, followed as it was recorded");
    } else {
      rows.addNothing(event, "drains, which Drains.tla is about");
    }
  }

  private void addFirst(Event event) {
    if (event.action().equals("Refresh") || event.action().equals("GiveBack")) {
      rows.addDerived(event, 0, "refreshes and marks, which Wanted.tla is about");
      return;
    }
    if (event.after().flag("derived", false)) {
      long fence = event.arguments().number("generation", rows.known.lastGeneration + 1);
      rows.addDerived(
          event,
          event.accepted() ? fence : 0,
          "selected or merged records, which Wanted.tla is about");
      return;
    }
    if (event.action().equals("SetRetirement") || event.action().equals("ReportOrphans")) {
      rows.addNothing(event, "permissions and orphans, which Retirement.tla is about");
      return;
    }
    // This comes first, because OperationRows takes every command whose name begins with "Set".
    if (OF_ROLL_OUTS.contains(event.action())) {
      rollOut(event);
      return;
    }
    if (plans.add(event) || live.add(event) || operations.add(event) || zones.add(event)) {
      return;
    }
    switch (event.action()) {
      case "Transact" -> transact(event);
      case "EnableAccess", "DisableAccess", "GrantRole", "RevokeRole", "AddToken", "RevokeToken" ->
          rows.addNothing(event, "access, which Access.tla is about");
      case "Drain", "Undrain" -> drain(event);
      case "JoinSource",
          "OfferVersions",
          "AcceptVersions",
          "ForgetSource",
          "SetSourceBranch",
          "Retire" ->
          rows.addNothing(event, "sources and their heads, which Head.tla is about");
      case "ReportBackup" -> rows.addNothing(event, "the last backup, which changes no answer");
      case "NoteMembers" -> rows.addNothing(event, "a note in the audit log");
      case "ChangeKeys" -> changeKeys(event);
      case "ReportPlanner", "ForgetPlanner" ->
          rows.addNothing(event, "the reports of planners, which change no answer");
      case "ReportBackends" ->
          rows.addNothing(event, "the health of backends, which Backends.tla is about");
      default ->
          throw event
              .record()
              .problem("'%s' is no command of the specification".formatted(event.action()));
    }
  }
}
