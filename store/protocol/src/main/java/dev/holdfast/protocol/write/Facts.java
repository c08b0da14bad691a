package dev.holdfast.protocol.write;

import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.Votes;
import dev.holdfast.drain.Drain;
import dev.holdfast.endpoint.ReachableAddresses;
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
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/// Reads the reports and drains of one state, as they count at a name.
final class Facts {
  /// Everything that makes the facts of one definition differ from name to name.
  ///
  /// @param strangers the callers whose reports do not count, because they may not plan there
  record Viewpoint(List<String> strangers, List<Long> drains) {}

  private record Ballot(HealthCheck check, List<String> strangers) {}

  /// The result of the planners' vote on one check.
  private record Agreed(Fact.Health health, int weight, List<Rdata> found) {
    static final Agreed NO_CHECK = new Agreed(Fact.Health.NO_CHECK, 0, List.of());
  }

  private final State state;

  /// Many names share a backend.
  private final Map<Ballot, Agreed> agreed = new HashMap<>();

  /// The callers with a report that may not plan in the whole store.
  private final List<String> limited;

  private final Map<Definition, List<Drain>> drainsByDefinition = new IdentityHashMap<>();

  Facts(State state) {
    this.state = state;
    this.limited =
        state.backends().byPlanner().keySet().stream()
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

  /// @param definition has no targets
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
    return definition.addresses().stream()
        .flatMap(it -> state.drains().holding(it).stream())
        .toList();
  }

  Votes votes(DomainName owner, HealthCheck check) {
    SortedMap<String, CheckResult> results = state.backends().results(check.key(), state.clock());
    List<String> strangers = strangersAt(owner);
    results.keySet().removeIf(key -> strangers.contains(Reporter.of(key).caller()));
    return new Votes(results);
  }

  /// The facts of all values of `set`, in their order.
  Map<Rdata, Fact> of(DomainName owner, PooledSet set) {
    Map<Rdata, HealthCheck> checks = set.checks();
    Map<Rdata, Fact> facts = new LinkedHashMap<>();
    for (Rdata value : set.values()) {
      Agreed vote = checks.containsKey(value) ? agreed(owner, checks.get(value)) : Agreed.NO_CHECK;
      Fact.Drained drained =
          set.type().isAddress()
              ? drained(owner, value)
              : drainedBehind(owner, value, vote.found());
      facts.put(value, new Fact(vote.health(), vote.weight(), drained));
    }
    return facts;
  }

  private Agreed agreed(DomainName owner, HealthCheck check) {
    if (agreed.size() == Answers.MOST_REMEMBERED) {
      agreed.clear();
    }
    return agreed.computeIfAbsent(
        new Ballot(check, strangersAt(owner)),
        _ -> {
          Votes votes = votes(owner, check);
          return new Agreed(health(votes), votes.weight(), votes.found().orElse(List.of()));
        });
  }

  private static Fact.Health health(Votes votes) {
    if (votes.results().isEmpty()) {
      return Fact.Health.UNCHECKED;
    }
    return votes.isDown() ? Fact.Health.DOWN : Fact.Health.UP;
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
  boolean hasExpiredDrain(DomainName owner, Rdata address) {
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
