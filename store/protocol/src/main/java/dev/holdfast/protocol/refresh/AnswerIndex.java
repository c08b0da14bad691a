package dev.holdfast.protocol.refresh;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.drain.Drain;
import dev.holdfast.drain.Drains;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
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
    State before = state;
    state = newest.at(now);
    List<DomainName> written = new ArrayList<>();
    List<EndpointUpdate> targets = new ArrayList<>();
    before
        .zones()
        .byName()
        .differences(
            state.zones().byName(),
            (apex, was, is) -> takeIn(before.zones(), apex, was, is, written, targets));
    List<List<DomainName>> causes = new ArrayList<>(ofReports(before));
    causes.addAll(
        List.of(
            ofDrains(before),
            ofPlans(before),
            written,
            proposed,
            ofObstacles(before),
            Refreshes.followers(before.zones(), state.zones(), targets).toList()));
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

  private void takeIn(
      Zones before,
      DomainName apex,
      Optional<Zone> was,
      Optional<Zone> is,
      List<DomainName> written,
      List<EndpointUpdate> targets) {
    if (was.isPresent() != is.isPresent()) {
      moveCut(before, apex, written);
    }
    endpoints(was)
        .differences(
            endpoints(is),
            (owner, gone, added) -> {
              Definition old = gone.map(it -> it.live().definition()).orElse(Definition.NONE);
              Definition next = added.map(it -> it.live().definition()).orElse(Definition.NONE);
              if (!old.isEmpty() || !next.isEmpty() || hasPools(gone) || hasPools(added)) {
                redefine(
                    before,
                    (was.isPresent() ? before : state.zones()).nameIn(apex, owner),
                    (is.isPresent() ? state.zones() : before).nameIn(apex, owner),
                    !old.equals(next),
                    written);
              }
              if (added.isPresent() && state.zones().aliases().followers() > 0) {
                targets.add(new EndpointUpdate(new NameState(owner, was, gone), added.get()));
              }
            });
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

  private static SortedTable<DomainName, Endpoint> endpoints(Optional<Zone> zone) {
    return zone.map(Zone::endpoints).orElseGet(SortedTable::empty);
  }

  /// The names of each check whose result has changed.
  private List<List<DomainName>> ofReports(State before) {
    Set<String> checks = CheckChanges.touched(before, state);
    unused.addCandidates(checks);
    if (before.access().enabled() != state.access().enabled()
        || before.access().grants() != state.access().grants()
        || before.rules().format() != state.rules().format()) {
      return List.of(defined.where(_ -> true), List.copyOf(undefined.keySet()));
    }
    return checks.stream()
        .filter(it -> CheckChanges.matters(it, before, state))
        .flatMap(it -> Stream.of(defined.checkedBy(it), onTrial.checkedBy(it)))
        .toList();
  }

  /// The names without a definition at which a new plan waits.
  private List<DomainName> ofPlans(State before) {
    if (undefined.isEmpty() || before.plans() == state.plans()) {
      return List.of();
    }
    return state.plans().sealedNewestFirst().stream()
        .filter(
            plan -> !(before.plans().find(plan.generation()).orElse(null) instanceof Plan.Sealed))
        .flatMap(plan -> plan.contents().endpoints().keySet().stream())
        .filter(undefined::containsKey)
        .toList();
  }

  /// The names that a drain may concern which has begun, ended or expired.
  private List<DomainName> ofDrains(State before) {
    Drains changed = Drains.NONE;
    for (State one : List.of(before, state)) {
      for (Drain drain : one.drains().inForce(one.clock())) {
        if (isInForce(before, drain) != isInForce(state, drain)) {
          changed = changed.with(drain);
        }
      }
    }
    Drains all = changed;
    return all == Drains.NONE
        ? List.of()
        : defined.where(it ->
            it.hasTargets()
                || it.addresses().stream().anyMatch(address -> !all.holding(address).isEmpty()));
  }

  private static boolean isInForce(State state, Drain drain) {
    return state.drains().find(drain.id()).isPresent() && !drain.isExpired(state.clock());
  }

  /// The names whose way may have become free, and those whose targets may have changed zones.
  private List<DomainName> ofObstacles(State before) {
    List<DomainName> names = new ArrayList<>();
    if (before.zones().apexes() != state.zones().apexes()) {
      names.addAll(defined.where(Definition::hasTargets));
    }
    names.addAll(held.affected(before, state, due.names()));
    return names;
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
