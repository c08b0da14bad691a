package dev.holdfast.server.drift;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Scope;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.reason.Reason;
import dev.holdfast.server.reason.Reasons;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.PlanProgress;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Moves one index with tiny ranges through a history, and compares all that it yields with
/// computations from scratch.
final class IndexComparison {

  private final WaitingNames index = new WaitingNames(2);
  private final Set<Object> seen;

  /// @param seen gets the causes and the kinds of progress that occur
  IndexComparison(Set<Object> seen) {
    this.seen = seen;
  }

  void follow(State state, Instant now) {
    index.follow(state, now);
  }

  /// @param top the zone or suffix of the callers who do not see the whole store
  void compare(State state, Instant now, NameConditions conditions, DomainName top) {
    WaitingNames fresh = new WaitingNames();
    for (Optional<DomainName> zone : List.of(Optional.<DomainName>empty(), Optional.of(top))) {
      DriftScan moved = new DriftScan(index, conditions, state, now, zone);
      DriftScan expected = new DriftScan(fresh, conditions, state, now, zone);
      assertThat(results(moved)).isEqualTo(results(expected));
      for (Scope scope : List.of(Scope.STORE, new Scope.OneZone(top), new Scope.Suffix(top))) {
        assertThat(groups(moved, List.of(scope))).isEqualTo(groups(expected, List.of(scope)));
        assertThat(lists(moved.byCause(List.of(scope)))).isEqualTo(byCause(state, expected, scope));
      }
    }
    compareReasons(state.at(now), new DriftScan(index, conditions, state, now, Optional.empty()));
    compareListedNames(
        state.at(now), new DriftScan(index, conditions, state, now, Optional.empty()));
    Set<DomainName> taken = new HashSet<>();
    for (Plan.Sealed plan : state.plans().sealedNewestFirst()) {
      compareProgress(
          state,
          now,
          plan,
          plan.contents().endpoints().keySet().stream()
              .filter(it ->
                  Fence.passes(plan.generation(), state.zones().at(it))
                      && taken.add(state.zones().at(it).owner()))
              .toList());
    }
  }

  /// The cause that the index has for a name is among the reasons that explanations show there. A
  /// report can outlast the zone cut in its name, and no query leads to such a name.
  private static void compareReasons(State state, DriftScan survey) {
    Reasons reasons = new Reasons(state);
    for (DriftScan.Entry entry : entries(survey).toList()) {
      NameState name = state.zones().at(entry.name());
      if (!entry.key().isZone() && name.owner().equals(entry.name())) {
        assertThat(reasons.examine(name))
            .as("the reasons of %s", entry.name())
            .extracting(Reason::cause)
            .contains(survey.message(entry).getCause());
      }
    }
  }

  /// The index visits only the names in some tables of the state. This search of all endpoints
  /// finds a table that it misses, which a comparison with a new index would not.
  private static void compareListedNames(State state, DriftScan survey) {
    Set<DomainName> listed =
        entries(survey)
            .filter(it -> !it.key().isZone())
            .map(DriftScan.Entry::name)
            .collect(Collectors.toSet());
    Reasons reasons = new Reasons(state);
    for (Zone zone : state.zones().all()) {
      for (DomainName owner : zone.endpoints().keySet()) {
        NameState name = state.zones().at(state.zones().nameIn(zone.name(), owner));
        if (!listed.contains(name.owner())) {
          assertThat(reasons.at(name))
              .as("the reasons of %s, which the drift does not list", name.owner())
              .noneMatch(IndexComparison::isDriftByItself);
        }
      }
    }
  }

  private static boolean isDriftByItself(Reason reason) {
    return switch (reason) {
      case Reason.Rejected _, Reason.RolledBack _, Reason.Reported _, Reason.CoveredPlan _ -> true;
      case Reason.WaitingPlan it -> it.plan().origin().followsFiles();
      case Reason.NoZone _,
          Reason.Frozen _,
          Reason.RollOutAborted _,
          Reason.RollOutRunning _,
          Reason.Refused _,
          Reason.ChangedManually _,
          Reason.BrokenFile _,
          Reason.LeftFiles _,
          Reason.HeldAnswer _ ->
          false;
    };
  }

  private static List<Object> results(DriftScan survey) {
    return List.of(
        survey.summary(),
        survey.sources(),
        survey.waitingSince(),
        survey.unfrozenWaitingSince(),
        entries(survey).map(survey::message).toList());
  }

  /// Reads each entry as a page of its own.
  private static Stream<DriftScan.Entry> entries(DriftScan survey) {
    List<DriftScan.Entry> all = new ArrayList<>();
    for (var page = survey.entries(Optional.empty());
        page.hasNext();
        page = survey.entries(Optional.of(all.getLast().key()))) {
      all.add(page.next());
    }
    return all.stream();
  }

  private static List<Object> groups(DriftScan survey, List<Scope> scopes) {
    List<Object> all = new ArrayList<>(List.of(lists(survey.byWaitingPlan(scopes))));
    survey
        .index()
        .rejected(scopes)
        .forEach((plan, it) -> all.add(List.of(plan, it.by(), it.names().stream().toList())));
    survey
        .index()
        .frozen(scopes)
        .forEach(it -> all.add(List.of(it.getKey(), it.getValue().stream().toList())));
    return all;
  }

  private static <K> Map<K, List<DriftScan.Entry>> lists(Map<K, Merged<DriftScan.Entry>> groups) {
    return groups.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().stream().toList()));
  }

  private Map<DriftCause, List<DriftScan.Entry>> byCause(
      State state, DriftScan survey, Scope scope) {
    var found =
        entries(survey)
            .filter(it ->
                it.key().isZone()
                    ? scope.covers(new Scope.OneZone(it.name()))
                    : scope.covers(it.name(), state.zones()))
            .sorted(Comparator.comparing(DriftScan.Entry::since))
            .collect(Collectors.groupingBy(it -> survey.message(it).getCause()));
    seen.addAll(found.keySet());
    return found;
  }

  private void compareProgress(State state, Instant now, Plan.Sealed plan, List<DomainName> own) {
    PlanProgress found = progress(index, state, now, plan, Command.Mode.INDEPENDENT);
    seen.add(found);
    if (own.isEmpty()) {
      assertThat(found).isEqualTo(PlanProgress.PLAN_PROGRESS_DONE);
      return;
    }
    PlanPreview preview = PlanPreview.ofSlice(state, plan, own, now);
    assertThat(found)
        .as("plan %d at %s", plan.generation(), own)
        .isEqualTo(
            preview.refusedCount() < own.size()
                ? PlanProgress.PLAN_PROGRESS_DUE
                : PlanProgress.PLAN_PROGRESS_BLOCKED);
    var command =
        new Command.EnactPlan(
            plan.generation(), new Command.Scope.Named(own), Command.Mode.ATOMIC, List.of());
    assertThat(progress(index, state, now, plan, Command.Mode.ATOMIC))
        .as("the whole plan %d at %s", plan.generation(), own)
        .isEqualTo(
            PlanPreview.of(state, command, now).after().zones() == state.zones()
                ? PlanProgress.PLAN_PROGRESS_BLOCKED
                : PlanProgress.PLAN_PROGRESS_DUE);
  }

  static PlanProgress progress(
      WaitingNames index, State state, Instant now, Plan.Sealed plan, Command.Mode mode) {
    DomainName from = DomainName.ROOT;
    while (true) {
      PlanObstacles.Finding found = new PlanObstacles(index, state, now, plan).find(mode, from);
      if (found.next().isEmpty()) {
        return found.progress();
      }
      from = found.next().get();
    }
  }
}
