package dev.holdfast.protocol.state;

import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.Reporter;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.format.Feature;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Where the reports of one planner count: only where its caller may plan. Reports are stored whole
/// and judged when they are read, so a change of roles takes effect at once.
public record PlannerScope(List<Scope> scopes, Zones zones) {

  /// @param caller empty for a report from a time without access control
  public static PlannerScope ofCaller(State state, String caller) {
    return new PlannerScope(
        caller.isEmpty() || !state.has(Feature.FAIR_SHARES)
            ? List.of(Scope.STORE)
            : state.access().scopesOf(caller, Role.PLANNER),
        state.zones());
  }

  /// @param key see [Reporter#key]
  public static PlannerScope of(State state, String key) {
    return ofCaller(state, Reporter.of(key).caller());
  }

  /// The reports that count for a zone, silent ones included, with their keys.
  public static Stream<Map.Entry<String, PlannerStatus>> reportsOn(State state, DomainName apex) {
    return state.planners().byKey().entrySet().stream()
        .filter(
            it -> it.getValue().zones().containsKey(apex) && of(state, it.getKey()).reaches(apex));
  }

  public boolean isWholeStore() {
    return scopes.contains(Scope.STORE);
  }

  /// Whether the caller may plan some names of the zone.
  public boolean reaches(DomainName apex) {
    return scopes.stream()
        .anyMatch(scope ->
            scope.covers(new Scope.OneZone(apex))
                || scope instanceof Scope.Suffix(DomainName suffix) && isIn(apex, suffix));
  }

  /// Whether the caller may plan some names of the files of `top`, which is a zone or a part of
  /// one.
  public boolean reachesFilesOf(DomainName top) {
    return covers(top)
        || scopes.stream()
            .anyMatch(it -> it instanceof Scope.Suffix(DomainName suffix) && suffix.isWithin(top));
  }

  public boolean covers(DomainName owner) {
    return scopes.stream()
        .anyMatch(scope ->
            scope instanceof Scope.OneZone(DomainName apex)
                ? isIn(apex, owner)
                : scope.covers(owner, zones));
  }

  /// A zone that has not been created yet has the names below it that are in no zone.
  private boolean isIn(DomainName apex, DomainName owner) {
    return owner.isWithin(apex)
        && zones.enclosing(owner).map(zone -> zone.name().equals(apex)).orElse(true);
  }
}
