package dev.holdfast.server.planner;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.backend.Reporter;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.delta.HealthChanged;
import dev.holdfast.protocol.delta.StateChange;
import dev.holdfast.protocol.delta.StateChange.ClockMoved;
import dev.holdfast.protocol.delta.StateChange.CommandsRecorded;
import dev.holdfast.protocol.delta.StateChange.DrainsChanged;
import dev.holdfast.protocol.delta.StateChange.FreezesChanged;
import dev.holdfast.protocol.delta.StateChange.OverridesChanged;
import dev.holdfast.protocol.delta.StateChange.PlannersChanged;
import dev.holdfast.protocol.delta.StateChange.PlansChanged;
import dev.holdfast.protocol.delta.StateChange.ProvidersChanged;
import dev.holdfast.protocol.delta.StateChange.RejectionsChanged;
import dev.holdfast.protocol.delta.StateChange.RolesChanged;
import dev.holdfast.protocol.delta.StateChange.RulesChanged;
import dev.holdfast.protocol.delta.StateChange.SourcesChanged;
import dev.holdfast.protocol.delta.StateChange.TokensChanged;
import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.LiveDefinition;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.server.drift.DrainScopes;
import dev.holdfast.v1.DefinedName;
import dev.holdfast.v1.FollowDefinitionsRequest;
import dev.holdfast.v1.FollowDefinitionsResponse;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/// Gives planners the definitions whose backends they have to check: those that are live, that wait
/// in sealed plans, or that an abort would restore.
///
/// For each planner, the node remembers the state that it has last read. States share what is
/// equal, so a call costs as much as has changed, and writes cost nothing. A planner whose state
/// the node lacks gets all names again.
public final class DefinitionFeed {
  /// A page ends after the name with which it reaches this size in wire form.
  private static final int PAGE_BYTES = 256 << 10;

  private static final int MAX_REPORTED_ZONES = 20_000;

  /// Twice the planners that may report at a time.
  private static final long MAX_CURSORS = 2 * Limit.PLANNERS.usual();

  /// @param zone the apex of the name's zone; the root if it is in none
  /// @param definitions none if the name no longer needs checks
  public record Defined(DomainName owner, DomainName zone, List<Definition> definitions) {}

  /// See `FollowDefinitionsResponse`.
  public record Page(
      List<Defined> names,
      List<DomainName> reportedZones,
      String position,
      boolean isFromStart,
      boolean hasMore) {

    /// Leaves out the record sets whose checks have options that the planner would ignore. It must
    /// not run those checks, because it would send other requests, and perhaps to other addresses.
    public FollowDefinitionsResponse.Builder message(FollowDefinitionsRequest request) {
      var message =
          FollowDefinitionsResponse.newBuilder()
              .setPosition(position)
              .setFromStart(isFromStart)
              .setMore(hasMore);
      reportedZones.forEach(zone -> message.addReportedZones(zone.toString()));
      Map<Definition, Integer> indexes = new IdentityHashMap<>();
      for (Defined name : names) {
        var one =
            DefinedName.newBuilder()
                .setName(name.owner().toString())
                .setZoneLabelCount(name.zone().labelCount());
        for (Definition definition : name.definitions()) {
          if (indexes.putIfAbsent(definition, indexes.size()) == null) {
            message.addDefinitions(DefinitionMessages.message(knownPart(definition, request)));
          }
          one.addDefinitions(indexes.get(definition));
        }
        message.addNames(one);
      }
      return message;
    }

    private static Definition knownPart(Definition definition, FollowDefinitionsRequest request) {
      return new Definition(
          definition.pooled().stream().filter(set -> isKnown(set.check(), request)).toList(),
          definition.aliases());
    }

    private static boolean isKnown(HealthCheck.Options check, FollowDefinitionsRequest request) {
      return (request.getKnowsProbeOptions() || check.probe().isEmpty())
          && (request.getKnowsHostHeader() || check.probeOptions().hostHeader().isEmpty());
    }
  }

  /// The least recently used comes first. The references are soft, because the cursor of a planner
  /// that has stopped holds an old state.
  private final SequencedMap<Reporter, SoftReference<Cursor>> cursors = new LinkedHashMap<>();

  /// @param position of the planner's previous page; empty at first
  public Page read(State state, String caller, String planner, String position) {
    Reporter reporter = new Reporter(planner, caller);
    Optional<Cursor> known =
        take(reporter).filter(it -> it.position.equals(position) && it.advance(state));
    Cursor cursor = known.orElseGet(() -> new Cursor(caller, state));
    List<Defined> names = cursor.next(state);
    Page page =
        new Page(
            names,
            known.isEmpty() ? reportedZones(state, reporter) : List.of(),
            cursor.position,
            known.isEmpty(),
            !cursor.unsent.isEmpty());
    keep(reporter, cursor);
    return page;
  }

  private synchronized Optional<Cursor> take(Reporter reporter) {
    return Optional.ofNullable(cursors.remove(reporter)).map(SoftReference::get);
  }

  private synchronized void keep(Reporter reporter, Cursor cursor) {
    cursors.put(reporter, new SoftReference<>(cursor));
    if (cursors.size() > MAX_CURSORS) {
      cursors.pollFirstEntry();
    }
  }

  private static List<DomainName> reportedZones(State state, Reporter reporter) {
    return Stream.ofNullable(state.planners().byKey().get(reporter.key()))
        .flatMap(status -> status.zones().keySet().stream())
        .limit(MAX_REPORTED_ZONES)
        .toList();
  }

  /// How far one planner has read. One call uses it at a time.
  private static final class Cursor {
    private final String caller;
    private final NavigableSet<DomainName> unsent = new TreeSet<>();
    private final ExternalAliasTargets targets = new ExternalAliasTargets();
    private State seen = State.EMPTY;
    private String position = "";

    /// Whether the planner's list cannot be corrected by changes, as when a name was left out
    /// because the caller lost its role in the middle of the list.
    private boolean hasGap;

    Cursor(String caller, State state) {
      this.caller = caller;
      moveTo(state);
      // The first list has all names, whatever the roles were before.
      hasGap = false;
    }

    /// Finds the names to send next, and returns false if the list has to start again. A list that
    /// has begun is completed first, or frequent changes would keep it from ever ending.
    boolean advance(State state) {
      if (!unsent.isEmpty()) {
        return true;
      }
      if (!hasGap) {
        moveTo(state);
      }
      return !hasGap;
    }

    List<Defined> next(State state) {
      position = UUID.randomUUID().toString();
      Function<DomainName, Defined> current = definedIn(seen);
      boolean plansEverywhere = mayPlan(seen, Area.store()) && mayPlan(state, Area.store());
      Set<Definition> counted = Collections.newSetFromMap(new IdentityHashMap<>());
      List<Defined> names = new ArrayList<>();
      long bytes = 0;
      while (bytes < PAGE_BYTES && !unsent.isEmpty()) {
        DomainName owner = unsent.removeFirst();
        if (plansEverywhere || maySend(state, new Area.Name(owner))) {
          Defined name = current.apply(owner);
          names.add(name);
          bytes += owner.wireLength();
          for (Definition definition : name.definitions()) {
            bytes += counted.add(definition) ? definition.octets() : 0;
          }
        }
      }
      return names;
    }

    private boolean maySend(State newest, Area name) {
      if (!mayPlan(seen, name)) {
        return false;
      }
      boolean isStillAllowed = newest == seen || mayPlan(newest, name);
      hasGap |= !isStillAllowed;
      return isStillAllowed;
    }

    private boolean mayPlan(State state, Area area) {
      return Permissions.judge(state, caller, Role.PLANNER, area).isEmpty();
    }

    private Function<DomainName, Defined> definedIn(State state) {
      List<Plan.Sealed> plans =
          state.plans().sealedNewestFirst().stream()
              .filter(plan -> !plan.contents().intents().isEmpty())
              .toList();
      LiveDefinition inherited = new LiveDefinition(state);
      return owner -> defined(owner, state.zones().at(owner), plans, inherited);
    }

    private Defined defined(
        DomainName owner, NameState name, List<Plan.Sealed> plans, LiveDefinition inherited) {
      List<Definition> all = new ArrayList<>(List.of(name.definition(), inherited.onTrial(name)));
      Optional.ofNullable(copies(name.zone()).get(owner))
          .ifPresent(copy -> all.add(copy.definition()));
      for (Plan.Sealed plan : plans) {
        if (Fence.passes(plan.generation(), name)) {
          all.add(plan.contents().intent(owner).definition());
        }
      }
      all.replaceAll(it -> withoutInnerAliases(owner, it));
      all.removeIf(Definition::isEmpty);
      return new Defined(
          owner,
          name.zone().map(Zone::name).orElse(DomainName.ROOT),
          all.size() < 2 ? all : all.stream().distinct().toList());
    }

    private Definition withoutInnerAliases(DomainName owner, Definition definition) {
      Definition rest = definition;
      for (Alias alias : definition.aliases()) {
        if (!targets.isOutside(alias.target(), owner)) {
          rest = rest.only(type -> !type.equals(alias.type()));
        }
      }
      return rest;
    }

    private void moveTo(State state) {
      StateDelta delta = StateDelta.between(seen, state);
      seen = state;
      delta.changes().forEach(change -> follow(change, delta.before()));
      if (!unsent.isEmpty() && !delta.before().plans().sealedNewestFirst().isEmpty()) {
        dropKnown(delta.before());
      }
      unsent.addAll(targets.moveTo(delta.zones()));
    }

    /// The planner has got a definition while its plan waited, and does not need it again when the
    /// plan goes live. A name with targets is always sent, because its list depends on other names.
    private void dropKnown(State before) {
      Function<DomainName, Defined> known = definedIn(before);
      Function<DomainName, Defined> current = definedIn(seen);
      unsent.removeIf(owner -> {
        Defined sent = known.apply(owner);
        return sent.definitions().size() == 1
            && !sent.definitions().getFirst().hasTargets()
            && sent.equals(current.apply(owner));
      });
    }

    private void follow(StateChange change, State before) {
      switch (change) {
        case ZoneCreated(Zone zone) -> addZone(before, zone);
        case ZoneDeleted(Zone zone) -> addZone(before, zone);
        case NamesWritten it -> {
          List<Plan.Sealed> plans = before.plans().sealedNewestFirst();
          it.forEach((owner, was, is) -> addIfRedefined(owner, was, is, plans));
        }
        case FloorsChanged it -> addMovedWaiting(before, it.apex());
        case RollOutChanged it ->
            it.forEachCopy((owner, was, is) -> {
              if (Stream.concat(was.stream(), is.stream())
                  .anyMatch(copy -> !copy.definition().isEmpty())) {
                unsent.add(owner);
              }
            });
        case PlansChanged it -> {
          it.unsealed().forEach(plan -> addWaiting(plan, before, seen));
          it.sealed().forEach(plan -> addWaiting(plan, seen, before));
        }
        case RolesChanged _ ->
            hasGap |=
                !DrainScopes.scopesOf(before, caller, Role.PLANNER)
                    .equals(DrainScopes.scopesOf(seen, caller, Role.PLANNER));
        // The format decides which checks are on trial.
        case RulesChanged it -> hasGap |= it.changesFormat();
        case SoaChanged _,
            GuardsChanged _,
            SigningChanged _,
            OptionsChanged _,
            UsageCounted _,
            HealthChanged _,
            FreezesChanged _,
            OverridesChanged _,
            DrainsChanged _,
            TokensChanged _,
            PlannersChanged _,
            SourcesChanged _,
            RejectionsChanged _,
            ProvidersChanged _,
            CommandsRecorded _,
            ClockMoved _ -> {
          // They decide when a definition becomes live, but its backends are checked already.
        }
      }
    }

    /// Adds the names of a zone that was created or deleted, and those that it hides. The caller
    /// may lose them all to the other zone.
    private void addZone(State before, Zone zone) {
      DomainName apex = zone.name();
      hasGap |= mayPlan(before, new Area.Name(apex)) && !mayPlan(seen, new Area.Name(apex));
      List<Plan.Sealed> plans = before.plans().sealedNewestFirst();
      zone.endpoints()
          .forEach((owner, it) -> addIfRedefined(owner, Optional.empty(), Optional.of(it), plans));
      defining(copies(Optional.of(zone)), apex, RollOut.Copy::definition).forEach(unsent::add);
      addOfOuterZone(before, apex);
      addOfOuterZone(seen, apex);
      addMovedWaiting(before, apex);
    }

    /// Adds the names of the zone around `apex` that a zone at `apex` hides.
    private void addOfOuterZone(State state, DomainName apex) {
      Optional<Zone> outer = state.zones().zoneAbove(apex);
      defining(endpoints(outer), apex, it -> it.live().definition()).forEach(unsent::add);
      defining(copies(outer), apex, RollOut.Copy::definition).forEach(unsent::add);
    }

    /// Adds the names within `apex` that wait for a plan in another zone than before, or no longer
    /// wait.
    private void addMovedWaiting(State before, DomainName apex) {
      for (Plan.Sealed plan : before.plans().sealedNewestFirst()) {
        defining(plan.contents().intents(), apex, Intent::definition)
            .filter(owner ->
                !waitsIn(plan, before.zones().at(owner))
                    .equals(waitsIn(plan, seen.zones().at(owner))))
            .forEach(unsent::add);
      }
    }

    private static Optional<DomainName> waitsIn(Plan.Sealed plan, NameState name) {
      return Optional.of(name.zone().map(Zone::name).orElse(DomainName.ROOT))
          .filter(_ -> Fence.passes(plan.generation(), name));
    }

    /// The names at and below `apex` whose values have a definition.
    private static <V> Stream<DomainName> defining(
        SortedTable<DomainName, V> table, DomainName apex, Function<V, Definition> definition) {
      return table.tailMap(apex, true).entrySet().stream()
          .takeWhile(it -> it.getKey().isWithin(apex))
          .filter(it -> !definition.apply(it.getValue()).isEmpty())
          .map(Map.Entry::getKey);
    }

    /// Adds the names that wait for `plan` in `one`, unless `other` has sealed that plan too.
    private void addWaiting(Plan.Sealed plan, State one, State other) {
      if (other.plans().find(plan.generation()).filter(Plan.Sealed.class::isInstance).isEmpty()) {
        plan.contents()
            .intents()
            .forEach((owner, intent) -> {
              if (!intent.definition().isEmpty()
                  && Fence.passes(plan.generation(), one.zones().at(owner))) {
                unsent.add(owner);
              }
            });
      }
    }

    private void addIfRedefined(
        DomainName owner, Optional<Endpoint> was, Optional<Endpoint> is, List<Plan.Sealed> plans) {
      // A higher fence ends the wait for older plans, even if the definition stays.
      if (!definition(was).equals(definition(is))
          || (fence(was) != fence(is)
              && plans.stream().anyMatch(plan -> plan.contents().intents().containsKey(owner)))) {
        unsent.add(owner);
      }
    }

    private static Definition definition(Optional<Endpoint> endpoint) {
      return endpoint.isPresent() ? endpoint.get().live().definition() : Definition.NONE;
    }

    private static long fence(Optional<Endpoint> endpoint) {
      return endpoint.isPresent() ? endpoint.get().live().fence() : 0;
    }

    private static SortedTable<DomainName, Endpoint> endpoints(Optional<Zone> zone) {
      return zone.map(Zone::endpoints).orElse(SortedTable.empty());
    }

    private static SortedTable<DomainName, RollOut.Copy> copies(Optional<Zone> zone) {
      return zone.flatMap(Zone::rollOut).map(RollOut::copies).orElse(SortedTable.empty());
    }
  }
}
