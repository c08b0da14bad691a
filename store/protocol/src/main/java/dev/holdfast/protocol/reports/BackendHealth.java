package dev.holdfast.protocol.reports;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.backend.BackendReports;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.Votes;
import dev.holdfast.format.Legacy;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What the present reports of planners mean for a backend. Formats before 8 store no verdicts and
/// use this instead, and so do planners of release 0.2.0, which select answers themselves.
///
/// A report counts for the names at which its caller plans. So a planner of one zone cannot take
/// the backends of another one down. The names are those of the pools, which begin with them:
/// `www.eu.example. A main`.
@Legacy
public final class BackendHealth {

  private final State state;
  private final Instant now;
  private final BackendReports reports;

  /// Whether callers plan in the whole store, which spares a look at each name.
  private final Map<String, Boolean> planEverywhere = new HashMap<>();

  public BackendHealth(State state, Instant now) {
    this.state = state;
    this.now = now;
    this.reports = state.backends().withoutExpired(now);
  }

  /// The votes that count for the planner with this key, about one backend that it checks.
  public Votes votes(String check, String reporter) {
    SortedMap<String, CheckResult> results = reports.results(check, now);
    return votes(results, reporter);
  }

  private Votes votes(SortedMap<String, CheckResult> results, String reporter) {
    SortedMap<String, CheckResult> counting = new TreeMap<>(results);
    CheckResult own = results.get(reporter);
    String caller = Reporter.of(reporter).caller();
    counting
        .keySet()
        .removeIf(other -> {
          String voter = Reporter.of(other).caller();
          return !voter.equals(caller) && !plans(voter, own);
        });
    return new Votes(counting);
  }

  /// The votes to show for a backend: those that count for a planner for which it is down, if there
  /// is one. A planner that may not plan at the names it reports has none.
  public Votes votes(String check) {
    SortedMap<String, CheckResult> results = reports.results(check, now);
    List<Votes> views =
        results.keySet().stream()
            .filter(key ->
                results.get(key).pools().stream()
                        .flatMap(BackendHealth::area)
                        .allMatch(Area.store()::equals)
                    || plans(Reporter.of(key).caller(), results.get(key)))
            .map(key -> votes(results, key))
            .toList();
    return views.stream()
        .filter(Votes::isDown)
        .findFirst()
        .or(() -> views.stream().findFirst())
        .orElseGet(() -> new Votes(new TreeMap<>()));
  }

  /// Whether any planner reports the backend down, even one whose vote does not count.
  public boolean isReportedDown(String check) {
    return reports.results(check, now).values().stream().anyMatch(CheckResult::isDown);
  }

  /// Whether `caller` plans at all names of a backend's pools. Reports without a caller are from
  /// releases that did not store it, or from a time without access control.
  private boolean plans(String caller, CheckResult result) {
    if (!state.access().enabled()
        || caller.isEmpty()
        || planEverywhere.computeIfAbsent(caller, it -> plans(it, Area.store()))) {
      return true;
    }
    return !result.pools().isEmpty()
        && result.pools().stream().flatMap(BackendHealth::area).allMatch(it -> plans(caller, it));
  }

  private boolean plans(String caller, Area area) {
    return Permissions.judge(state, caller, Role.PLANNER, area).isEmpty();
  }

  /// The name with which a pool begins; the whole store if it does not.
  private static Stream<Area> area(String pool) {
    String owner = pool.split(" ", 2)[0];
    try {
      return Stream.of(owner.endsWith(".") ? new Area.Name(DomainName.of(owner)) : Area.store());
    } catch (InvalidRecordException _) {
      return Stream.of(Area.store());
    }
  }
}
