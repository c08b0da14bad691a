package dev.holdfast.spec.conformance.machine;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.Reporter;
import dev.holdfast.protocol.reports.BackendHealth;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.spec.conformance.Counterpart;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/// The state machine in the terms of `Backends.tla`.
///
/// The module lets reports expire in any order, which one clock cannot do. So each step starts from
/// a new store, in which all planners have reported long ago and some have reported again.
final class BackendsMachine implements Counterpart<BackendsMachine.World> {
  private static final String CHECK = "web";
  private static final String NONE = "none";

  private final List<String> planners;
  private final List<String> twins;
  private final Sender allExpired;

  /// @param reports the health by planner, without the reports that have expired
  /// @param stores have got these reports in different ways, and must all agree with the module
  record World(PMap<String, String> reports, List<Sender> stores) {}

  BackendsMachine(Map<String, Object> constants) {
    planners = Sender.members(constants.get("Planners"), String.class);
    twins = Sender.members(constants.get("Twins"), String.class);
    List<String> strangers = Sender.members(constants.get("Strangers"), String.class);
    Sender store =
        Sender.EMPTY
            .with(grant(Sender.ROOT, Role.ADMIN, Scope.STORE))
            .with(new Command.EnableAccess());
    for (String planner : planners) {
      DomainName zone = DomainName.of(strangers.contains(planner) ? "other." : "zone.");
      store = store.with(grant(caller(planner), Role.PLANNER, new Scope.Suffix(zone)));
      store = report(store, planner, "down", false);
    }
    allExpired = store.later(PlannerReport.VALID_FOR);
  }

  private static Command grant(String principal, Role role, Scope scope) {
    return new Command.GrantRole(new Grant(new Principal(principal), role, scope));
  }

  private String caller(String planner) {
    return twins.contains(planner) ? twins.getFirst() : planner;
  }

  @Override
  public World start() {
    return new World(TreePMap.empty(), List.of(allExpired));
  }

  @Override
  public World after(World before, String action, List<Object> arguments) {
    String planner = (String) arguments.getFirst();
    return switch (action) {
      case "ReportBackends" -> {
        String health = (String) arguments.get(1);
        PMap<String, String> reports = before.reports().plus(planner, health);
        Sender store = storeWith(before.reports());
        // With one backend, a whole report and a part of one are the same step of the module.
        Sender byWhole = report(store, planner, health, false);
        Sender byPart = report(store, planner, health, true);
        yield new World(reports, List.of(storeWith(reports), byWhole, byPart));
      }
      case "ReportExpires" -> {
        PMap<String, String> reports = before.reports().minus(planner);
        yield new World(reports, List.of(storeWith(reports)));
      }
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private Sender storeWith(Map<String, String> reports) {
    Sender store = allExpired;
    for (var report : reports.entrySet()) {
      store = report(store, report.getKey(), report.getValue(), false);
    }
    return store;
  }

  private Sender report(Sender store, String planner, String health, boolean isPart) {
    String problem = health.equals("down") ? "timeout" : "";
    Command report =
        new Command.ReportBackends(
            new Reporter(planner, caller(planner)).key(),
            List.of(new Backend(CHECK, problem, List.of("www.zone. A main"))),
            false,
            isPart,
            List.of());
    return store.with(caller(planner), report);
  }

  /// If the stores disagree, the result is the list of their values, which no module can equal.
  @Override
  public Object compared(World world) {
    List<Object> values = world.stores().stream().map(this::value).distinct().toList();
    return values.size() == 1 ? values.getFirst() : values;
  }

  private Object value(Sender store) {
    Map<String, String> reports = new HashMap<>();
    planners.forEach(planner -> reports.put(planner, NONE));
    store
        .state()
        .backends()
        .results(CHECK, store.now())
        .forEach((key, result) ->
            reports.put(Reporter.of(key).planner(), result.isDown() ? "down" : "up"));
    boolean isDown = new BackendHealth(store.state(), store.now()).votes(CHECK).isDown();
    return Map.of("reports", reports, "isDown", isDown);
  }
}
