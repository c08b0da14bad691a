package dev.holdfast.protocol.zones;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.format.Feature;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.core.PlanLookup;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.WriteRuleList;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.zone.DeletedZones;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// CreateZone, ImportZone, DeleteZone.
public final class ZoneTransitions {

  private ZoneTransitions() {}

  public static Transition createZone(State state, Command.CreateZone command, Change change) {
    DomainName name = command.zone();
    if (state.zones().find(name).isPresent()) {
      return Transition.refused(state, new Refusal.ZoneExists(name));
    }
    if (!command.apex().has(RecordType.NS)) {
      return needsNameServer(state, name);
    }
    Optional<Refusal> overlap = overlap(state, name);
    if (overlap.isPresent()) {
      return Transition.refused(state, overlap.get());
    }
    State drawn = state.drawingGeneration();
    Zone zone = created(state, name, command.soa());
    State created = drawn.with(drawn.zones().with(zone));
    LiveWriter writer =
        WriteRuleList.liveWriter(
            created,
            new Writer.Direct(),
            drawn.lastGeneration(),
            Command.Mode.ATOMIC,
            OverrideUse.none(),
            change);
    writer.write(created.zones().at(name), command.apex());
    LiveWriter.Result written = writer.conclude();
    if (written.refused()) {
      return Transition.of(state, new Outcome.Refused(written.refusals()));
    }
    Transition made =
        concluded(
            withSerial(written.state(), name, created(state, name, command.serial())),
            new Outcome.ZoneCreated(name, drawn.lastGeneration()),
            name,
            written);
    return state.has(Feature.ZONE_CUTS) ? Delegations.around(name, made, change) : made;
  }

  public static Transition importZone(State state, Command.ImportZone command, Change change) {
    Optional<Refusal> problem = OverrideUse.problem(state, command.overrides());
    if (problem.isPresent()) {
      return Transition.refused(state, problem.get());
    }
    if (command.onlyNew() && state.zones().find(command.zone()).isPresent()) {
      return Transition.refused(state, new Refusal.ZoneExists(command.zone()));
    }
    Freezes freezes = state.freezes();
    Optional<Freeze> freeze = freezes.ofZone(command.zone()).or(freezes::ofStore);
    if (freeze.isPresent()) {
      return Transition.refused(state, new Refusal.Frozen(command.zone(), freeze.get()));
    }
    return switch (PlanLookup.sealed(state, command.generation())) {
      case PlanLookup.Found<Plan.Sealed>(Plan.Sealed plan) ->
          importZone(state, plan, command, change);
      case PlanLookup.Missing<Plan.Sealed>(Refusal refusal) -> Transition.refused(state, refusal);
    };
  }

  private static Transition importZone(
      State state, Plan.Sealed plan, Command.ImportZone command, Change change) {
    DomainName name = command.zone();
    Optional<Zone> existing = state.zones().find(name);
    if (existing.isEmpty()) {
      RecordSets apex = plan.contents().endpoints().getOrDefault(name, RecordSets.NONE);
      if (!apex.has(RecordType.NS)) {
        return needsNameServer(state, name);
      }
      Optional<Refusal> overlap = overlap(state, name);
      if (overlap.isPresent()) {
        return Transition.refused(state, overlap.get());
      }
    }
    Zone zone =
        existing
            .map(found -> found.withSoa(command.soa()))
            .orElseGet(() -> created(state, name, command.soa()));
    State prepared = state.with(state.zones().with(zone));
    SignedImport signing = new SignedImport(prepared, name, plan.contents());
    LiveWriter writer =
        WriteRuleList.liveWriter(
            prepared,
            new Writer.Import(signing.isSigned()),
            plan.generation(),
            Command.Mode.ATOMIC,
            OverrideUse.of(state, command.overrides()),
            change);
    Optional<Serial> last =
        existing.map(Zone::serial).or(() -> state.zones().deleted().serialAt(name));
    List<Refusal> unsigned = signing.problems(last, command.serial());
    if (!unsigned.isEmpty()) {
      return Transition.of(state, new Outcome.Refused(unsigned));
    }
    for (DomainName owner : signing.outdated()) {
      proposeWithin(prepared, name, owner, RecordSets.NONE, writer);
    }
    for (Map.Entry<DomainName, RecordSets> wanted : plan.contents().endpoints().entrySet()) {
      proposeWithin(prepared, name, wanted.getKey(), wanted.getValue(), writer);
    }
    LiveWriter.Result written = writer.conclude();
    if (written.refused()) {
      return Transition.of(state, new Outcome.Refused(written.refusals()));
    }
    Outcome imported = new Outcome.ZoneImported(name, plan.generation(), written.enacted());
    boolean changed =
        state.has(Feature.ONLY_REAL_CHANGES) ? !written.events().isEmpty() : written.enacted() > 0;
    if (!changed && existing.filter(found -> isAsIn(command, found)).isPresent()) {
      return Transition.of(written.enacted() > 0 ? written.state() : state, imported);
    }
    return concluded(
        withSerial(
            written.state(),
            name,
            signing.isSigned() ? command.serial() : serialAfter(last, command.serial())),
        imported,
        name,
        written);
  }

  /// Proposes a name for the imported zone. At a zone cut, the file describes the imported zone's
  /// own side, even if an inner zone answers for the name.
  private static void proposeWithin(
      State state, DomainName zone, DomainName owner, RecordSets contents, LiveWriter writer) {
    Zones zones = state.zones();
    boolean maybeOuter =
        state.has(Feature.ZONE_CUTS) && !owner.isOuterSide() && owner.isWithin(zone);
    NameState found = zones.at(maybeOuter ? zones.nameIn(zone, owner) : owner);
    if (found.zone().filter(there -> there.name().equals(zone)).isPresent()) {
      writer.write(found, contents);
    } else {
      writer.refuse(new Refusal.OutsideZone(owner, zone, found.zone().map(Zone::name)));
    }
  }

  /// Whether the zone has the file's SOA, and a serial that the file's is not ahead of.
  private static boolean isAsIn(Command.ImportZone file, Zone zone) {
    return zone.soa().equals(file.soa()) && !file.serial().isAfter(zone.serial());
  }

  /// A new zone starts with the serial of its file. An existing zone takes that serial only if it
  /// is ahead of its own.
  private static Serial serialAfter(Optional<Serial> last, Serial inFile) {
    return last.map(inFile::orAfter).orElse(inFile);
  }

  /// The first serial of a new zone. It must be after the serial of a deleted zone of the same
  /// name, or secondaries would keep that zone's records. If such a deletion may have been
  /// forgotten, or lost by a restore, the serial is put after the store's revision, which no serial
  /// that began with 1 can have passed.
  private static Serial created(State state, DomainName name, Serial first) {
    return state
        .zones()
        .deleted()
        .serialAt(name)
        .or(() ->
            Optional.of(Serial.of(state.revision() & 0xffff_ffffL))
                .filter(_ -> state.has(Feature.LASTING_SERIALS) && state.floor() > 0))
        .map(first::orAfter)
        .orElse(first);
  }

  public static Transition deleteZone(State state, Command.DeleteZone command, Change change) {
    DomainName name = command.zone();
    Optional<Refusal> problem = OverrideUse.problem(state, command.overrides());
    if (problem.isPresent()) {
      return Transition.refused(state, problem.get());
    }
    Optional<Zone> zone = state.zones().find(name);
    if (zone.isEmpty()) {
      return Transition.refused(state, new Refusal.NoSuchZone(name));
    }
    Optional<Freeze> freeze = held(state, name);
    if (freeze.isPresent()) {
      return Transition.refused(state, new Refusal.Frozen(name, freeze.get()));
    }
    OverrideUse overrides = OverrideUse.of(state, command.overrides());
    // A zone that has moved to another signer goes in one step, and leaves its DS at the parent.
    if (zone.get().signing().isPresent()
        && !(state.has(Feature.SIGNER_MIGRATION) && overrides.lift(Guards.SIGNED_ZONE, name))) {
      return Transition.refused(state, new Refusal.StillSigned(name));
    }
    int answering = answering(zone.get());
    if (answering > 0 && !overrides.lift(Rule.ZONE_NOT_EMPTY, name)) {
      return Transition.refused(state, new Refusal.ZoneNotEmpty(name, answering));
    }
    Transition deleted =
        Transition.of(
            overrides.consumed(without(state, name)),
            new Outcome.ZoneDeleted(name),
            new Event.ZoneRemoved(name));
    return state.has(Feature.ZONE_CUTS) ? Delegations.without(name, deleted, change) : deleted;
  }

  /// The state without the zone. Its names keep a floor, so that no earlier plan can become live at
  /// them.
  private static State without(State state, DomainName name) {
    long last = state.lastGeneration();
    State without =
        state.with(state.zones().without(name, last)).with(rejectionsOutside(state, name));
    if (!state.has(Feature.FLOORS_BY_ZONE)) {
      return without.with(state.counters().withFloor(last));
    }
    DeletedZones deleted = state.zones().deleted().with(name, last);
    if (state.has(Feature.LASTING_SERIALS)) {
      deleted = deleted.with(name, state.zones().find(name).orElseThrow().serial());
    }
    if (deleted.byApex().size() <= DeletedZones.KEPT) {
      return without.with(without.zones().with(deleted));
    }
    DomainName first = deleted.first();
    long floor = Math.max(state.floor(), deleted.at(first));
    return without
        .with(without.zones().with(deleted.without(first)))
        .with(state.counters().withFloor(floor));
  }

  private static Rejections rejectionsOutside(State state, DomainName apex) {
    Rejections left = state.rejections();
    for (DomainName owner : left.within(apex).toList()) {
      boolean isInZone =
          state.zones().at(owner).zone().filter(it -> it.name().equals(apex)).isPresent();
      left = left.without(owner, _ -> isInZone);
    }
    return left;
  }

  /// The number of endpoints that answer. The apex counts only if it has addresses, because every
  /// zone has name servers there.
  private static int answering(Zone zone) {
    RecordSets top = zone.contents(zone.name());
    boolean nameOnly = !top.isEmpty() && ReachableAddresses.direct(top).isEmpty();
    return zone.answering() - (nameOnly ? 1 : 0);
  }

  /// The freeze that keeps the zone from being deleted: of the store, of the zone, or of a name in
  /// it.
  private static Optional<Freeze> held(State state, DomainName zone) {
    return state
        .freezes()
        .ofStore()
        .or(() -> state.freezes().ofZone(zone))
        .or(() -> state.freezes().firstWithin(zone));
  }

  private static Transition needsNameServer(State state, DomainName name) {
    return Transition.refused(state, new Refusal.NoNameServer(name));
  }

  /// A zone may be created within another only where the outer zone delegates the name or answers
  /// nothing below it; otherwise names that answer now would stop answering.
  private static Optional<Refusal> overlap(State state, DomainName name) {
    Optional<Zone> parent = state.zones().enclosing(name);
    if (parent.isEmpty() || parent.get().contents(name).has(RecordType.NS)) {
      return Optional.empty();
    }
    return subtree(parent.get(), name).stream()
        .filter(entry -> !entry.getValue().isRetired())
        .filter(entry ->
            !state.has(Feature.ZONE_CUTS) || isAnsweredBy(state, parent.get(), entry.getKey()))
        .findFirst()
        .map(entry -> new Refusal.ZoneOverlap(name, parent.get().name(), entry.getKey()));
  }

  private static boolean isAnsweredBy(State state, Zone zone, DomainName owner) {
    return state.zones().enclosing(owner).filter(found -> found == zone).isPresent();
  }

  private static Zone created(State state, DomainName name, Soa soa) {
    return Zone.create(name, soa, floor(state, name), state.zones().deleted().below(name));
  }

  /// The floor of a new zone at `name`. It covers every generation that was ever live at its names,
  /// either in a deleted zone of the same name or in the outer zone.
  private static long floor(State state, DomainName name) {
    return state
        .zones()
        .enclosing(name)
        .map(parent ->
            subtree(parent, name).stream()
                .mapToLong(entry -> entry.getValue().live().generation())
                .reduce(Math.max(state.floorAt(name), parent.floor()), Math::max))
        .orElse(state.floorAt(name));
  }

  private static List<Map.Entry<DomainName, Endpoint>> subtree(Zone zone, DomainName name) {
    List<Map.Entry<DomainName, Endpoint>> within = new ArrayList<>();
    for (Map.Entry<DomainName, Endpoint> entry : zone.endpoints().tailMap(name, true).entrySet()) {
      if (!entry.getKey().isWithin(name)) {
        break;
      }
      within.add(entry);
    }
    return within;
  }

  private static State withSerial(State state, DomainName name, Serial serial) {
    Zone zone = state.zones().find(name).orElseThrow();
    return state.with(state.zones().with(zone.with(serial)));
  }

  private static Transition concluded(
      State state, Outcome outcome, DomainName zone, LiveWriter.Result written) {
    return new Transition(state, outcome, written.events().after(new Event.ZoneChanged(zone)));
  }
}
