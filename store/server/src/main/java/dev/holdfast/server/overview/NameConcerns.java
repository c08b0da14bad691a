package dev.holdfast.server.overview;

import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_NAMES;
import static dev.holdfast.v1.Severity.SEVERITY_WARNING;

import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drain.Drain;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.server.drift.DrainScopes;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.wanted.NameCondition;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Groups the names that are not normal by their cause, so that one failed site is one concern.
///
/// The store has no list of sites. So all backends that are down form one outage, together with the
/// drains that cover them. Every other drain is a concern with the names that it affects. The
/// remaining names are grouped by their condition.
final class NameConcerns {

  private final Viewer viewer;
  private final List<Drain> drains;
  private final NameGroup outage = new NameGroup();
  private final Map<Long, NameGroup> byDrain = new TreeMap<>();
  private final Map<NameCondition.Kind, NameGroup> byKind =
      new TreeMap<>(Comparator.reverseOrder());

  /// Many names share an address, and a drain can have hundreds of networks.
  private final Map<Rdata, List<Drain>> drainsOfAddress = new HashMap<>();

  private NameConcerns(Viewer viewer) {
    this.viewer = viewer;
    State state = viewer.state();
    List<Scope> readable = DrainScopes.scopesOf(state, viewer.caller(), Role.READER);
    this.drains =
        state.drains().inForce(viewer.now()).stream()
            .filter(drain -> !DrainScopes.visible(drain, readable, state).isEmpty())
            .toList();
  }

  static void add(Viewer viewer, NameConditions conditions, Concerns concerns) {
    if (conditions.isOutdated()) {
      concerns
          .add(CONCERN_KIND_NAMES, SEVERITY_WARNING, "The conditions of names are not up to date")
          .setCause("The node has not computed the newest ones.")
          .setNextStep("If this lasts, read the node's log.");
    }
    boolean seesAll = viewer.seesAll();
    List<Map.Entry<DomainName, NameCondition>> names =
        conditions.abnormal().entrySet().stream()
            .filter(it -> isListed(it.getValue()) && (seesAll || viewer.seesName(it.getKey())))
            .toList();
    new NameConcerns(viewer).groups(names).forEach(group -> group.addTo(concerns, viewer));
  }

  private static boolean isListed(NameCondition condition) {
    return condition.kind() != NameCondition.Kind.NORMAL;
  }

  /// An answer that a freeze or a guard holds is also drift. This leaves out the holds that a
  /// concern about names already reports.
  static NameConditions withoutListedHolds(NameConditions conditions) {
    SortedTable<DomainName, Instant> others = SortedTable.empty();
    for (var held : conditions.heldSince().entrySet()) {
      if (!isListed(conditions.abnormal().get(held.getKey()))) {
        others = others.plus(held.getKey(), held.getValue());
      }
    }
    return new NameConditions(conditions.abnormal(), others, conditions.isOutdated());
  }

  private List<NameGroup> groups(List<Map.Entry<DomainName, NameCondition>> names) {
    // Each drain adds a button to its concern, so the outage takes only a few.
    Set<Long> ofOutage =
        names.stream()
            .filter(name -> followsBackends(name.getValue()))
            .flatMap(name ->
                name.getValue().values().stream()
                    .filter(it -> it.fact().isDown())
                    .flatMap(it -> drainsOf(name.getKey(), it)))
            .map(Drain::id)
            .distinct()
            .limit(Concerns.EXAMPLES)
            .collect(Collectors.toSet());
    for (Drain drain : drains) {
      NameGroup group = ofOutage.contains(drain.id()) ? outage : new NameGroup();
      group.add(drain);
      byDrain.put(drain.id(), group);
    }
    names.forEach(
        name -> groupOf(name.getKey(), name.getValue()).add(name.getKey(), name.getValue()));
    return Stream.of(List.of(outage), byDrain.values(), byKind.values())
        .flatMap(Collection::stream)
        .distinct()
        .filter(group -> !group.isEmpty())
        .toList();
  }

  /// Whether failed or drained backends are what gives the name its condition.
  private static boolean followsBackends(NameCondition condition) {
    return switch (condition.kind()) {
      case NORMAL, STATIC, UNCHECKED -> false;
      case DEGRADED, ON_FALLBACK, ANSWERS_DRAINED, ANSWERS_DEAD, WITHDRAWN -> true;
    };
  }

  private NameGroup groupOf(DomainName owner, NameCondition condition) {
    if (followsBackends(condition)) {
      if (condition.values().stream().anyMatch(it -> it.fact().isDown())) {
        return outage;
      }
      Optional<Drain> drain =
          condition.values().stream().flatMap(it -> drainsOf(owner, it)).findFirst();
      if (drain.isPresent()) {
        return byDrain.get(drain.get().id());
      }
    }
    return byKind.computeIfAbsent(condition.kind(), _ -> new NameGroup());
  }

  private Stream<Drain> drainsOf(DomainName owner, NameCondition.Value value) {
    if (!value.fact().isDrained() || !value.type().isAddress()) {
      return Stream.empty();
    }
    return drainsOfAddress
        .computeIfAbsent(
            value.value(), address -> drains.stream().filter(it -> it.holds(address)).toList())
        .stream()
        .filter(drain -> drain.covers(owner, viewer.state().zones()));
  }
}
