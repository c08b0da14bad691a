package dev.holdfast.protocol.verdicts;

import dev.holdfast.access.Scope;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the sets of callers that may plan at the same names. Each set has its own ballot, so a
/// planner of one zone neither takes down the backends of another zone nor costs its planners their
/// votes. The sets follow from the roles alone, whichever zones exist.
final class ReporterGroups {

  private final State state;
  private final Map<Set<String>, List<List<String>>> known = new HashMap<>();

  ReporterGroups(State state) {
    this.state = state;
  }

  /// The sets that `callers` form, each in ascending order. A caller without a role is in none.
  List<List<String>> of(SortedSet<String> callers) {
    return known.computeIfAbsent(callers, _ -> find(callers));
  }

  private List<List<String>> find(SortedSet<String> callers) {
    SortedMap<Scope, List<String>> holders = new TreeMap<>();
    for (String caller : callers) {
      for (Scope scope : PlannerScope.ofCaller(state, caller).scopes()) {
        holders.computeIfAbsent(scope, _ -> new ArrayList<>()).add(caller);
      }
    }
    Set<List<String>> groups = new LinkedHashSet<>();
    for (Scope scope : holders.keySet()) {
      for (List<Scope> together : scopesAtNamesOf(scope)) {
        groups.add(
            together.stream()
                .flatMap(it -> holders.getOrDefault(it, List.of()).stream())
                .distinct()
                .sorted()
                .toList());
      }
    }
    return List.copyOf(groups);
  }

  /// Each combination of scopes that can cover a name whose narrowest scope is `scope`.
  private static List<List<Scope>> scopesAtNamesOf(Scope scope) {
    return switch (scope) {
      case Scope.WholeStore() -> List.of(List.of(scope));
      case Scope.OneZone(DomainName apex) -> List.of(withSuffixesOf(apex, scope));
      // The name can be in any zone above the suffix, or in one that no role names.
      case Scope.Suffix(DomainName suffix) ->
          Stream.concat(Stream.of(scope), ancestors(suffix).map(Scope.OneZone::new))
              .map(it -> withSuffixesOf(suffix, it))
              .toList();
    };
  }

  private static List<Scope> withSuffixesOf(DomainName name, Scope scope) {
    return Stream.concat(Stream.of(Scope.STORE, scope), ancestors(name).map(Scope.Suffix::new))
        .toList();
  }

  private static Stream<DomainName> ancestors(DomainName name) {
    return IntStream.rangeClosed(0, name.labelCount()).mapToObj(name::ancestor);
  }
}
