package dev.holdfast.server.effect;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.drain.Drain;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.AffectedAliases;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.AddressIndex;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the answers that the leader selects anew right after an act. A drain or the end of a
/// freeze changes no record in its own step, and only the first ALIASes follow their target at
/// once.
///
/// @param state a copy of the store in which the refreshes have run
/// @param onlyCounted the further names whose refresh is due
record LaterAnswers(State state, List<DomainName> onlyCounted) {
  /// The caller waits for these refreshes, and the leader makes the real ones at the same time.
  private static final int MAX_REFRESHED = 2 * AnswerIndex.SLICE;

  static LaterAnswers of(AppliedCommand act) {
    State after = act.after();
    List<DomainName> due = due(after, candidates(act));
    int tried = Math.min(due.size(), MAX_REFRESHED);
    State refreshed = Refreshes.preview(after, due.subList(0, tried), after.clock());
    Set<DomainName> counted = new LinkedHashSet<>(due.subList(tried, due.size()));
    if (after.zones().aliases().followers() > 0) {
      List<DomainName> aliases =
          List.copyOf(
              new AffectedAliases(act.before().zones(), refreshed.zones())
                  .to(act.writtenUntil(refreshed)));
      refreshed =
          Refreshes.preview(
              refreshed,
              due(refreshed, aliases).stream().limit(MAX_REFRESHED).toList(),
              after.clock());
      counted.addAll(aliases);
      return new LaterAnswers(refreshed, due(refreshed, List.copyOf(counted)));
    }
    return new LaterAnswers(refreshed, List.copyOf(counted));
  }

  private static List<DomainName> candidates(AppliedCommand act) {
    Zones zones = act.after().zones();
    if (act.command() instanceof Command.Unfreeze(Command.Held held)) {
      Predicate<Live> isDefined = live -> !live.definition().isEmpty();
      return switch (held) {
        case Command.Held.Endpoints(var names) -> names;
        case Command.Held.WholeZone(var apex) ->
            where(zones.find(apex).stream().map(Zone::endpoints), isDefined);
        case Command.Held.WholeStore() ->
            where(zones.all().stream().map(Zone::endpoints), isDefined);
      };
    }
    return act.drain()
        .map(drain ->
            inScope(
                act.after(),
                drain,
                live ->
                    live.definition().hasTargets()
                        || live.definition().addresses().stream().anyMatch(drain::holds)))
        .orElse(List.of());
  }

  /// The names in the scopes of `drain` whose live contents pass `test`.
  ///
  /// @param test may accept only names with targets or with an address of the drain
  static List<DomainName> inScope(State state, Drain drain, Predicate<Live> test) {
    return where(
            state.zones().all().stream()
                .filter(zone -> Drain.reaches(drain.scopes(), zone.name()))
                .flatMap(zone -> AddressIndex.candidates(zone, drain).stream()),
            test)
        .stream()
        .filter(owner -> drain.covers(owner, state.zones()))
        .toList();
  }

  private static List<DomainName> where(
      Stream<SortedTable<DomainName, Endpoint>> tables, Predicate<Live> test) {
    return tables
        .flatMap(table -> table.entrySet().stream())
        .filter(it -> test.test(it.getValue().live()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static List<DomainName> due(State state, List<DomainName> names) {
    return withCondition(state, names, it -> it.obstacle() == NameCondition.Obstacle.REFRESH_DUE);
  }

  /// A reader of conditions remembers what it has computed, so each slice gets a new one.
  static List<DomainName> withCondition(
      State state, List<DomainName> names, Predicate<NameCondition> test) {
    List<DomainName> found = new ArrayList<>();
    for (int first = 0; first < names.size(); first += AnswerIndex.SLICE) {
      var conditions = Conditions.reader(state, state.clock());
      names.subList(first, Math.min(names.size(), first + AnswerIndex.SLICE)).stream()
          .filter(owner -> conditions.apply(owner).filter(test).isPresent())
          .forEach(found::add);
    }
    return found;
  }
}
