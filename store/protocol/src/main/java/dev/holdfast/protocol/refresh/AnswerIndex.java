package dev.holdfast.protocol.refresh;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.drain.Drain;
import dev.holdfast.drain.Drains;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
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
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.protocol.write.LiveDefinition;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.NameCondition.Obstacle;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Follows the states of one node, and knows the condition of each name and the refreshes that are
/// due. A step costs as much as the names that its changes concern.
///
/// Nothing here is replicated: a new index finds all unfinished work in the first state that it is
/// given. It is for one thread, but [#abnormal] returns a value that any thread may read.
public final class AnswerIndex {
  /// The most names in one refresh. Other writes go between the slices.
  public static final int SLICE = 1_000;

  private final Consumer<RuntimeException> onFailure;
  private final DefinedNames defined = new DefinedNames();
  private final UnusedChecks unused = new UnusedChecks(defined);
  private final RefreshQueue due = new RefreshQueue();
  private final HeldNames held = new HeldNames();

  /// The names that may lack their [LiveDefinition], each with the checks that are on trial there.
  private final Map<DomainName, Definition> undefined = new LinkedHashMap<>();

  private final DefinedNames onTrial = new DefinedNames();

  /// The names to examine again when the store forgets a plan, by the generation of that plan. See
  /// [AnswerWriter#plansBehindCondition].
  private final Map<Long, Set<DomainName>> byDecidingPlan = new TreeMap<>();

  private SortedTable<DomainName, NameCondition> abnormal = SortedTable.empty();
  private State state = State.EMPTY;
  private List<DomainName> proposed = List.of();

  /// An index that throws if it cannot select an answer.
  public AnswerIndex() {
    this(failure -> {
      throw failure;
    });
  }

  /// @param onFailure gets each failure to select the answer of a name. That name keeps its answer
  ///   and counts as unchecked, and all others go on
  public AnswerIndex(Consumer<RuntimeException> onFailure) {
    this.onFailure = onFailure;
  }

  /// Takes in the newest state and the time. States may be skipped.
  public void moveTo(State newest, Instant now) {
    StateDelta delta = StateDelta.between(state, newest.at(now));
    state = delta.after();
    List<List<DomainName>> causes = new Move(delta).causes();
    unused.moveTo(state);
    proposed = List.of();
    causes.removeIf(List::isEmpty);
    if (!causes.isEmpty()) {
      examine(causes);
    }
  }

  /// The next command for the leader to propose. Call [#moveTo] once it has been applied.
  public Optional<Command.Refresh> nextRefresh() {
    proposed = due.first(SLICE);
    boolean hasWork =
        !proposed.isEmpty()
            || state.drains().byId().values().stream().anyMatch(it -> it.isExpired(state.clock()));
    if (hasWork && state.has(Feature.DEFINITIONS)) {
      return Optional.of(new Command.Refresh(proposed));
    }
    return Optional.of(unused.first(SLICE / 2, state))
        .filter(it -> !it.isEmpty())
        .map(it -> new Command.Refresh(List.of(), it));
  }

  /// The number of names whose refresh is due.
  public int dueCount() {
    return due.size();
  }

  /// The conditions of all names but the [normal][NameCondition#isNormal] ones.
  public SortedTable<DomainName, NameCondition> abnormal() {
    return abnormal;
  }

  /// Updates the defined names, and finds the names that one delta makes stale.
  private final class Move {
    private final StateDelta delta;
    private final Zones before;
    private final List<DomainName> written = new ArrayList<>();
    private final List<EndpointUpdate> targets = new ArrayList<>();
    private List<List<DomainName>> checked = List.of();
    private List<DomainName> drained = List.of();
    private List<DomainName> planned = List.of();
    private boolean changesCuts;
    private boolean changesAllFacts;

    Move(StateDelta delta) {
      this.delta = delta;
      this.before = delta.before().zones();
    }

    /// The stale names, in one list for each cause. The changes of zones come first in a delta, so
    /// the later ones find the defined names up to date.
    List<List<DomainName>> causes() {
      delta.changes().forEach(this::takeIn);
      List<List<DomainName>> causes =
          new ArrayList<>(
              changesAllFacts
                  ? List.of(defined.where(_ -> true), List.copyOf(undefined.keySet()))
                  : checked);
      // A new or deleted zone may move the target of an ALIAS into another zone.
      List<DomainName> unblocked =
          new ArrayList<>(changesCuts ? defined.where(Definition::hasTargets) : List.of());
      unblocked.addAll(held.affected(delta, due.names()));
      causes.addAll(
          List.of(
              drained,
              planned,
              written,
              proposed,
              unblocked,
              Refreshes.followers(before, state.zones(), targets).toList()));
      return causes;
    }

    private void takeIn(StateChange change) {
      switch (change) {
        case ZoneCreated(Zone zone) -> ofCut(zone.name(), Optional.empty(), Optional.of(zone));
        case ZoneDeleted(Zone zone) -> ofCut(zone.name(), Optional.of(zone), Optional.empty());
        case NamesWritten it -> it.forEach(nameVisitor(it.apex(), Optional.of(it.before()), true));
        case HealthChanged it -> checked = ofHealth(it);
        case DrainsChanged it -> drained = ofDrains(it);
        case PlansChanged it -> planned = ofPlans(it);
        case RolesChanged _ -> changesAllFacts = true;
        case RulesChanged it -> changesAllFacts |= it.changesFormat();
        // The end of a rejection decides whether a name misses the pools that a put has replaced.
        case RejectionsChanged it -> it.forEach((owner, _, _) -> written.add(owner));
        // These only hold or free an answer, which HeldNames notices.
        case FreezesChanged _, GuardsChanged _, OverridesChanged _, ClockMoved _ -> {}
        case SoaChanged _,
            FloorsChanged _,
            SigningChanged _,
            RollOutChanged _,
            OptionsChanged _,
            UsageCounted _,
            TokensChanged _,
            PlannersChanged _,
            SourcesChanged _,
            ProvidersChanged _,
            CommandsRecorded _ -> {}
      }
    }

    private void ofCut(DomainName apex, Optional<Zone> was, Optional<Zone> is) {
      changesCuts = true;
      moveCut(before, apex, written);
      SortedTable.Visitor<DomainName, Endpoint> visitor = nameVisitor(apex, was, is.isPresent());
      was.ifPresent(zone ->
          zone.endpoints()
              .forEach(
                  (owner, gone) -> visitor.differs(owner, Optional.of(gone), Optional.empty())));
      is.ifPresent(zone ->
          zone.endpoints()
              .forEach(
                  (owner, added) -> visitor.differs(owner, Optional.empty(), Optional.of(added))));
    }

    /// @param was the zone in the first state
    /// @param remains whether the second state has the zone
    private SortedTable.Visitor<DomainName, Endpoint> nameVisitor(
        DomainName apex, Optional<Zone> was, boolean remains) {
      return (owner, gone, added) -> {
        Definition old = gone.map(it -> it.live().definition()).orElse(Definition.NONE);
        Definition next = added.map(it -> it.live().definition()).orElse(Definition.NONE);
        if (!old.isEmpty() || !next.isEmpty() || hasPools(gone) || hasPools(added)) {
          redefine(
              before,
              (was.isPresent() ? before : state.zones()).nameIn(apex, owner),
              (remains ? state.zones() : before).nameIn(apex, owner),
              !old.equals(next),
              written);
        }
        if (added.isPresent() && state.zones().aliases().followers() > 0) {
          targets.add(new EndpointUpdate(new NameState(owner, was, gone), added.get()));
        }
      };
    }
  }

  /// Whether it has pools of an earlier release, or its files have some that a put may have
  /// replaced.
  private static boolean hasPools(Optional<Endpoint> endpoint) {
    return endpoint.isPresent()
        && (!endpoint.get().pools().isEmpty()
            || endpoint.get().provenance() instanceof Provenance.ByHand edit
                && !edit.definition().isEmpty());
  }

  /// The endpoints of an outer zone get other names when a zone within it is created or deleted.
  private void moveCut(Zones before, DomainName apex, List<DomainName> written) {
    state
        .zones()
        .zoneAbove(apex)
        .ifPresent(outer ->
            outer.endpoints().tailMap(apex, true).keySet().stream()
                .takeWhile(owner -> owner.isWithin(apex))
                .forEach(owner ->
                    redefine(
                        before,
                        before.nameIn(outer.name(), owner),
                        state.zones().nameIn(outer.name(), owner),
                        true,
                        written)));
  }

  private void redefine(
      Zones before, DomainName was, DomainName is, boolean hasChanged, List<DomainName> written) {
    for (DomainName owner : was.equals(is) ? List.of(is) : List.of(was, is)) {
      if (hasChanged) {
        unused.addCandidates(defined.remove(owner, before.at(owner).definition()));
        defined.add(owner, definitionAt(owner));
      }
      written.add(owner);
    }
  }

  private Definition definitionAt(DomainName owner) {
    NameState name = state.zones().at(owner);
    return name.owner().equals(owner) ? name.definition() : Definition.NONE;
  }

  /// The names of each check whose result has changed.
  private List<List<DomainName>> ofHealth(HealthChanged health) {
    Set<String> checks = health.touchedChecks();
    unused.addCandidates(checks);
    return checks.stream()
        .filter(health::changesFacts)
        .flatMap(it -> Stream.of(defined.checkedBy(it), onTrial.checkedBy(it)))
        .toList();
  }

  /// The names without a definition at which a plan begins or ceases to wait, and the names whose
  /// condition a forgotten plan has decided.
  private List<DomainName> ofPlans(PlansChanged plans) {
    List<DomainName> names = new ArrayList<>();
    if (!undefined.isEmpty()) {
      Stream.concat(plans.sealed().stream(), plans.unsealed().stream())
          .flatMap(plan -> plan.contents().endpoints().keySet().stream())
          .filter(undefined::containsKey)
          .forEach(names::add);
    }
    for (long generation : List.copyOf(byDecidingPlan.keySet())) {
      if (plans.after().find(generation).isEmpty()) {
        names.addAll(byDecidingPlan.remove(generation));
      }
    }
    return names;
  }

  /// The names that a drain may concern which has begun, ended or expired.
  private List<DomainName> ofDrains(DrainsChanged drains) {
    Drains changed = Drains.NONE;
    for (Drain drain : Stream.concat(drains.began().stream(), drains.ended().stream()).toList()) {
      changed = changed.with(drain);
    }
    Drains all = changed;
    return all == Drains.NONE
        ? List.of()
        : defined.where(it ->
            it.hasTargets()
                || it.addresses().stream().anyMatch(address -> !all.holding(address).isEmpty()));
  }

  private void examine(List<List<DomainName>> causes) {
    Examination examination = new Examination();
    causes.sort(Comparator.comparingInt(List::size));
    causes.forEach(examination::add);
    // An ALIAS has the health of its target, even where the target's answer stays.
    examination.add(
        Refreshes.followers(state.zones(), state.zones(), examination.targets).toList());
    examination.found.sort(Map.Entry.comparingByKey());
    abnormal =
        abnormal.plusAll(
            examination.found.stream().map(Map.Entry::getKey).toList(),
            examination.found.stream().map(Map.Entry::getValue).toList());
    due.dropEmptyBatches();
  }

  /// Looks at each name once in the present state.
  private final class Examination {
    private final Set<DomainName> seen = new HashSet<>();
    private final List<Map.Entry<DomainName, NameCondition>> found = new ArrayList<>();
    private final List<EndpointUpdate> targets = new ArrayList<>();
    private final NameLookup names = new NameLookup(state.zones());
    private final LiveDefinition liveDefinition = new LiveDefinition(state);
    private AnswerWriter writer = new AnswerWriter(state);

    void add(List<DomainName> cause) {
      List<DomainName> batch = new ArrayList<>();
      for (DomainName owner : cause) {
        if (seen.add(owner)) {
          if (examine(owner) == Obstacle.REFRESH_DUE) {
            batch.add(owner);
          } else {
            due.remove(owner);
          }
        }
      }
      due.add(batch);
    }

    private void noteTrial(DomainName owner, NameState name) {
      if (undefined.containsKey(owner)) {
        var _ = onTrial.remove(owner, undefined.remove(owner));
      }
      if (LiveDefinition.mayBeMissing(name)) {
        undefined.put(owner, liveDefinition.onTrial(name));
        onTrial.add(owner, undefined.get(owner));
      }
    }

    private NameCondition condition(NameState name) {
      try {
        return writer.condition(name);
      } catch (RuntimeException cause) {
        onFailure.accept(
            new IllegalStateException("no answer could be selected for " + name.owner(), cause));
        return NameCondition.unchecked(Obstacle.NONE);
      }
    }

    private Obstacle examine(DomainName owner) {
      // A writer remembers what it has computed, which must not grow with the store.
      writer = seen.size() % SLICE == 0 ? new AnswerWriter(state) : writer;
      NameState name = names.at(owner);
      boolean isDefined = name.owner().equals(owner) && writer.hasCondition(name);
      noteTrial(owner, name);
      for (long plan : writer.plansBehindCondition(name)) {
        byDecidingPlan.computeIfAbsent(plan, _ -> new TreeSet<>()).add(owner);
      }
      if (isDefined && state.zones().aliases().followers() > 0) {
        targets.add(new EndpointUpdate(name, name.endpoint().orElseThrow()));
      }
      Optional<NameCondition> condition =
          Optional.of(name)
              .filter(_ -> isDefined)
              .map(this::condition)
              .filter(it -> !it.isNormal());
      held.remove(owner);
      if (condition.isPresent()) {
        held.addIfHeld(name, condition.get(), state.clock());
        found.add(Map.entry(owner, condition.get()));
      } else if (abnormal.containsKey(owner)) {
        abnormal = abnormal.minus(owner);
      }
      return condition.map(NameCondition::obstacle).orElse(Obstacle.NONE);
    }
  }
}
