package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.Reporter;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.legacy.BackendHealth;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import util.UniqueString;

/// In every state of the reports, `Backends.tla` and the state machine agree on whether the backend
/// is down, and on the reports after each step.
class BackendEqualityTest {

  private static final String CHECK = "web";
  private static final Instant BEFORE = Instant.parse("2026-01-02T03:04:05Z");
  private static final Instant NOW = BEFORE.plus(PlannerReport.VALID_FOR);

  /// As in `Backends_commands`: one caller runs p2 and p3, and that of p4 plans in another zone.
  private static final State ROLES = roles();

  private final Tool tool = SpecFolder.load("Backends", "Backends_commands");
  private final Set<SortedMap<String, String>> compared = new HashSet<>();
  private int steps;

  @Test
  void specAndMachineAgreeOnEveryReport() {
    Queue<TLCState> open = new ArrayDeque<>(List.of(tool.getInitStates().elementAt(0)));
    while (!open.isEmpty()) {
      TLCState state = open.remove();
      if (compared.add(reports(state))) {
        assertThat(isDown(machine(reports(state)))).as("%s", state).isEqualTo(isDown(state));
        for (Action action : tool.getActions()) {
          StateVec next = tool.getNextStates(action, state);
          for (int i = 0; i < next.size(); i++) {
            compareStep(state, next.elementAt(i));
            open.add(next.elementAt(i));
          }
        }
      }
    }
    assertThat(compared).hasSize(81);
    assertThat(steps).isEqualTo(27 * 4 * 4);
  }

  /// A step changes the report of one planner. An expiry is time that passes, so the machine has no
  /// step for it: [#machine] lets the time pass.
  private void compareStep(TLCState before, TLCState after) {
    SortedMap<String, String> reports = reports(after);
    reports.entrySet().removeAll(reports(before).entrySet());
    String planner = reports.firstKey();
    String health = reports.get(planner);
    if (!health.equals("none")) {
      State machine = report(machine(reports(before)), planner, health, NOW);
      assertThat(reported(machine, reports(before).keySet())).isEqualTo(reports(after));
      assertThat(isDown(machine)).as("%s", after).isEqualTo(isDown(after));
      State byPart = report(machine(reports(before)), planner, health, NOW, true);
      assertThat(reported(byPart, reports(before).keySet())).isEqualTo(reports(after));
      assertThat(isDown(byPart)).as("%s", after).isEqualTo(isDown(after));
      steps++;
    }
  }

  private static String caller(String planner) {
    return planner.equals("p3") ? "p2" : planner;
  }

  private static State roles() {
    State state = State.EMPTY;
    for (Command command :
        List.of(
            grant("root", Role.ADMIN, Scope.STORE),
            grant("p1", Role.PLANNER, new Scope.Suffix(DomainName.of("zone."))),
            grant("p2", Role.PLANNER, new Scope.Suffix(DomainName.of("zone."))),
            grant("p4", Role.PLANNER, new Scope.Suffix(DomainName.of("other."))),
            new Command.EnableAccess())) {
      state = Protocol.apply(state, Request.of("root", command), BEFORE).state();
    }
    return state;
  }

  private static Command grant(String principal, Role role, Scope scope) {
    return new Command.GrantRole(new Grant(new Principal(principal), role, scope));
  }

  /// The state after these reports. A planner without one has reported too long ago.
  private static State machine(SortedMap<String, String> reports) {
    State state = ROLES;
    for (String planner : reports.keySet()) {
      state = report(state, planner, "down", BEFORE);
    }
    for (String planner : reports.keySet()) {
      if (!reports.get(planner).equals("none")) {
        state = report(state, planner, reports.get(planner), NOW);
      }
    }
    return state;
  }

  private static State report(State state, String planner, String health, Instant at) {
    return report(state, planner, health, at, false);
  }

  /// For one backend, a part and a whole report are the same step of the specification.
  private static State report(
      State state, String planner, String health, Instant at, boolean isPart) {
    String problem = health.equals("down") ? "timeout" : "";
    Command report =
        new Command.ReportBackends(
            new Reporter(planner, caller(planner)).key(),
            List.of(new Backend(CHECK, problem, List.of("www.zone. A main"))),
            false,
            isPart,
            List.of());
    return Protocol.apply(state, Request.of(caller(planner), report), at).state();
  }

  private static SortedMap<String, String> reported(State state, Set<String> planners) {
    SortedMap<String, String> reports = new TreeMap<>();
    planners.forEach(planner -> reports.put(planner, "none"));
    state
        .backends()
        .results(CHECK, NOW)
        .forEach((key, result) ->
            reports.put(Reporter.of(key).planner(), result.isDown() ? "down" : "up"));
    return reports;
  }

  private static boolean isDown(State state) {
    return new BackendHealth(state, NOW).votes(CHECK).isDown();
  }

  private boolean isDown(TLCState state) {
    var definition = tool.getRootModule().getOpDef(UniqueString.uniqueStringOf("IsDown"));
    return TlcValues.truth(tool.eval(definition.getBody(), Context.Empty, state));
  }

  private static SortedMap<String, String> reports(TLCState state) {
    state.deepNormalize();
    return new TreeMap<>(
        TlcValues.function(
            state.lookup(UniqueString.uniqueStringOf("reports")),
            TlcValues::name,
            TlcValues::name));
  }
}
