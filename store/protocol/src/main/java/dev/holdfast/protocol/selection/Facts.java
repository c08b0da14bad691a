package dev.holdfast.protocol.selection;

import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.backend.Votes;
import dev.holdfast.drain.Drain;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Reads the verdicts and drains of one state, as they count at a name.
public final class Facts {
  /// Everything that makes the facts of one definition differ from name to name.
  ///
  /// @param strangers the callers whose reports do not count, because they may not plan there
  record Viewpoint(List<String> strangers, List<Long> drains) {}

  private record Question(HealthCheck check, List<String> strangers) {}

  /// The result of the planners' vote on one check.
  record Agreed(Fact.Health health, int weight, Optional<List<Rdata>> found, boolean isOld) {
    static final Agreed NO_CHECK = new Agreed(Fact.Health.NO_CHECK, 0, Optional.empty(), false);
    static final Agreed UNCHECKED = new Agreed(Fact.Health.UNCHECKED, 0, Optional.empty(), false);

    boolean isUnchecked() {
      return isOld || health == Fact.Health.UNCHECKED;
    }
  }

  private final State state;

  /// Many names share a backend.
  private final Map<Question, Agreed> agreed = new HashMap<>();

  /// The callers with a report or a vote that may not plan in the whole store.
  private final List<String> limited;

  private final Map<Definition, List<Drain>> drainsByDefinition = new IdentityHashMap<>();

  public Facts(State state) {
    this.state = state;
    this.limited =
        Stream.concat(
                state.backends().byPlanner().keySet().stream(),
                state.verdicts().voters().keySet().stream())
            .map(key -> Reporter.of(key).caller())
            .distinct()
            .filter(caller -> !PlannerScope.ofCaller(state, caller).isWholeStore())
            .toList();
  }

  private List<String> strangersAt(DomainName owner) {
    return limited.isEmpty()
        ? limited
        : limited.stream()
            .filter(caller -> !PlannerScope.ofCaller(state, caller).covers(owner))
            .toList();
  }

  Viewpoint viewpoint(DomainName owner, Definition definition) {
    List<Long> ids = new ArrayList<>(0);
    if (!state.drains().byId().isEmpty()) {
      for (Drain drain : drainsByDefinition.computeIfAbsent(definition, this::drainsOf)) {
        if (drain.covers(owner, state.zones())) {
          ids.add(drain.id());
        }
      }
    }
    return new Viewpoint(strangersAt(owner), ids);
  }

  private List<Drain> drainsOf(Definition definition) {
    // Any drain may hold the addresses behind a target.
    return definition.hasTargets()
        ? List.copyOf(state.drains().byId().values())
        : definition.addresses().stream()
            .flatMap(it -> state.drains().holding(it).stream())
            .toList();
  }

  /// The facts of all values of `set`, in their order.
  public Map<Rdata, Fact> of(DomainName owner, PooledSet set) {
    Set<Rdata> checked = new HashSet<>();
    for (Pool pool : set.allPools()) {
      pool.where(it -> it.status() == Pool.Status.OBEY).forEach(it -> checked.add(it.value()));
    }
    Map<Rdata, Fact> facts = new LinkedHashMap<>();
    for (Rdata value : set.values()) {
      facts.put(value, of(owner, set, value, checked.contains(value)));
    }
    return facts;
  }

  Fact of(DomainName owner, PooledSet set, Rdata value, boolean isChecked) {
    Agreed vote = isChecked ? agreed(owner, set.checkOf(value)) : Agreed.NO_CHECK;
    Fact.Drained drained =
        set.type().isAddress()
            ? drained(owner, value)
            : drainedBehind(owner, value, vote.found().orElse(List.of()));
    return new Fact(vote.health(), vote.weight(), drained, vote.isOld());
  }

  Agreed agreed(DomainName owner, HealthCheck check) {
    if (agreed.size() == Answers.MAX_REMEMBERED) {
      agreed.clear();
    }
    return agreed.computeIfAbsent(
        new Question(check, strangersAt(owner)),
        it ->
            state.has(Feature.VERDICTS)
                ? stored(check.key(), it.strangers())
                : reported(check.key(), it.strangers()));
  }

  /// Until a planner reports a check whose schedule was edited, it has its earlier verdict as an
  /// old one.
  private Agreed stored(String check, List<String> strangers) {
    Verdicts verdicts = state.verdicts();
    Predicate<String> mayPlan = caller -> !strangers.contains(caller);
    return verdicts
        .ballot(check, mayPlan)
        .or(() ->
            verdicts.siblings(check).stream()
                .flatMap(it -> verdicts.ballot(it, mayPlan).stream())
                .findFirst())
        .map(it ->
            new Agreed(
                health(it.verdict().isDown()),
                it.verdict().weight(),
                it.verdict().found(),
                it.isOld(check, state.backends(), state.clock())))
        .orElse(Agreed.UNCHECKED);
  }

  /// Formats without verdicts count the reports that have not expired.
  private Agreed reported(String check, List<String> strangers) {
    SortedMap<String, CheckResult> results = state.backends().results(check, state.clock());
    results.keySet().removeIf(key -> strangers.contains(Reporter.of(key).caller()));
    Votes votes = new Votes(results);
    return votes.results().isEmpty()
        ? Agreed.UNCHECKED
        : new Agreed(health(votes.isDown()), votes.weight(), votes.found(), false);
  }

  private static Fact.Health health(boolean isDown) {
    return isDown ? Fact.Health.DOWN : Fact.Health.UP;
  }

  Fact.Drained drained(DomainName owner, Rdata address) {
    if (state.drains().byId().isEmpty()) {
      return Fact.Drained.NO;
    }
    return drainsAt(owner, address)
        .filter(drain -> !drain.isExpired(state.clock()))
        .map(drain -> drain.isForced() ? Fact.Drained.FORCED : Fact.Drained.YES)
        .max(Comparator.naturalOrder())
        .orElse(Fact.Drained.NO);
  }

  /// Whether a drain of the address has expired, and is still stored.
  public boolean hasExpiredDrain(DomainName owner, Rdata address) {
    return drainsAt(owner, address).anyMatch(drain -> drain.isExpired(state.clock()));
  }

  private Stream<Drain> drainsAt(DomainName owner, Rdata address) {
    return state.drains().holding(address).stream()
        .filter(drain -> drain.covers(owner, state.zones()));
  }

  /// The target of a CNAME is drained if all addresses behind it are.
  private Fact.Drained drainedBehind(DomainName owner, Rdata target, List<Rdata> found) {
    if (state.drains().byId().isEmpty()) {
      return Fact.Drained.NO;
    }
    ReachableAddresses reach =
        AliasResolver.of(state.zones(), RecordSets.of(RecordSet.of(RecordType.CNAME, 0, target)));
    List<Rdata> addresses = reach.outside() ? found : reach.addresses();
    return addresses.stream()
        .map(it -> drained(owner, it))
        .min(Comparator.naturalOrder())
        .orElse(Fact.Drained.NO);
  }
}
