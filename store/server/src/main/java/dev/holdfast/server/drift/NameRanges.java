package dev.holdfast.server.drift;

import dev.holdfast.access.Scope;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.NameRange.Group;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// The index of waiting names as of one state. Any thread may read it.
public final class NameRanges {

  /// The last rollback that has rejected values of `plan` at a name.
  ///
  /// @param plan 0 for a rollback that has rejected no value
  /// @param by has no author if the history of the name has lost the rollback
  public record RollBack(long plan, Change by) {}

  /// The names with rejected values of one plan, and the last of their rollbacks.
  public record Rejected(Merged<DomainName> names, Change by) {}

  private final State state;
  private final SortedTable<DomainName, NameRange> byStart;
  private final PlanObstacles.Versions versions;

  NameRanges(
      State state, SortedTable<DomainName, NameRange> byStart, PlanObstacles.Versions versions) {
    this.state = state;
    this.byStart = byStart;
    this.versions = versions;
  }

  /// The state, with its clock at the time of the reading.
  State state() {
    return state;
  }

  PlanObstacles.Versions versions() {
    return versions;
  }

  Plan.Sealed plan(long generation) {
    return (Plan.Sealed) state.plans().find(generation).orElseThrow();
  }

  NameRange of(DomainName name) {
    return byStart.floor(name);
  }

  /// The range of `name`, and all later ones.
  Collection<NameRange> from(DomainName name) {
    return byStart.tailMap(of(name).start(), true).values();
  }

  List<NameRange> within(DomainName top) {
    return within(byStart, top);
  }

  /// The ranges that may have names at or below `top`.
  static List<NameRange> within(SortedTable<DomainName, NameRange> byStart, DomainName top) {
    List<NameRange> found = new ArrayList<>(List.of(byStart.floor(top)));
    for (NameRange next : byStart.tailMap(top, false).values()) {
      if (!next.start().isWithin(top)) {
        break;
      }
      found.add(next);
    }
    return found;
  }

  /// What each range has of a plan, in the order of the names.
  public Stream<NameRange.OfPlan> partsOf(long generation) {
    return byStart.values().stream().map(it -> it.plans().get(generation)).filter(Objects::nonNull);
  }

  /// The names at or below `top` that wait for a plan and for no newer one, in their order.
  Stream<DomainName> ownNamesWithin(long generation, DomainName top) {
    return within(top).stream()
        .map(it -> it.plans().get(generation))
        .filter(Objects::nonNull)
        .flatMap(it -> NameRange.from(top, it.own(), name -> name).stream())
        .takeWhile(it -> it.isWithin(top));
  }

  /// The names in `scopes` that have rejected values, by plan, the newest first.
  public Map<Long, Rejected> rejected(List<Scope> scopes) {
    Map<Long, Rejected> found = new TreeMap<>(Comparator.reverseOrder());
    visit(
        NameRange::rejected,
        scopes,
        (back, names) -> {
          Rejected known =
              found.computeIfAbsent(
                  back.plan(), _ -> new Rejected(new Merged<>(DomainName::compareTo), back.by()));
          known.names().add(names);
          if (back.by().revision() > known.by().revision()) {
            found.put(back.plan(), new Rejected(known.names(), back.by()));
          }
        });
    return found;
  }

  /// The names in `scopes` that have a freeze of their own, by the change that froze them, in the
  /// order of their first names.
  public List<Map.Entry<Change, Merged<DomainName>>> frozen(List<Scope> scopes) {
    Map<Change, Merged<DomainName>> found = new HashMap<>();
    visit(
        NameRange::frozen,
        scopes,
        (by, names) ->
            found.computeIfAbsent(by, _ -> new Merged<>(DomainName::compareTo)).add(names));
    return found.entrySet().stream()
        .sorted(Comparator.comparing(it -> it.getValue().first()))
        .toList();
  }

  private <K> void visit(
      Function<NameRange, List<Group<K, DomainName>>> groups,
      List<Scope> scopes,
      BiConsumer<K, List<DomainName>> visitor) {
    for (NameRange range : byStart.values()) {
      for (Group<K, DomainName> group : groups.apply(range)) {
        List<DomainName> names = group.within(scopes, it -> it);
        if (!names.isEmpty()) {
          visitor.accept(group.key(), names);
        }
      }
    }
  }
}
