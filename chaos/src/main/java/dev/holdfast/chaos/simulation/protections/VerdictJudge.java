package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Only a new result or a lost vote changes a health state. The judge compares the stored votes
/// before and after each step, and demands a reason for each difference from its own record of
/// [Reports] and roles.
final class VerdictJudge {
  /// What has happened in a step.
  ///
  /// @param report the one that the store has accepted in this step
  /// @param withOtherPlanners the zones in which a principal has gained or lost the right to plan
  /// @param view the names after this step
  /// @param viewOfSender the names from which the command was made
  record StepEvents(
      Optional<Reports.Part> report,
      List<DomainName> withOtherPlanners,
      View view,
      View viewOfSender,
      long revision) {

    boolean changesPlanners(DomainName zone) {
      return withOtherPlanners.contains(zone);
    }
  }

  private final World world;
  private final Map<Reporter, Duration> spanAtInheritance = new HashMap<>();
  private Verdicts seen = Verdicts.NONE;

  VerdictJudge(World world) {
    this.world = world;
  }

  void judge(Verdicts stored, StepEvents stepEvents) {
    Set<String> checks =
        new LinkedHashSet<>(
            stepEvents.withOtherPlanners.isEmpty() ? Set.of() : stored.byCheck().keySet());
    seen.byCheck().differences(stored.byCheck(), (check, _, _) -> checks.add(check));
    stepEvents.report.ifPresent(
        part -> part.removed().forEach(probe -> checks.add(Checks.key(probe))));

    List<Probe> reported =
        stepEvents.report.stream().flatMap(part -> part.results().keySet().stream()).toList();
    List<Probe> probes =
        checks.stream()
            .map(Checks::probe)
            .sorted(Comparator.comparingInt(reported::indexOf))
            .toList();
    for (DomainName zone : Catalogue.ZONES) {
      // A check can begin with the count that its other schedule had before this step, or has got
      // from an earlier result of the same report.
      Map<Probe, Optional<Ballots.Count>> next = new HashMap<>();
      for (Probe probe : probes) {
        Optional<Ballot> ballot =
            stored.ballot(Checks.key(probe), caller -> world.mayPlan(caller, zone));
        Optional<Ballots.Count> origin = origin(zone, probe, ballot, stepEvents);
        if (origin.isPresent()
            && !world.ballots().at(zone).containsKey(probe)
            && reported.contains(probe.sibling())) {
          origin = next.getOrDefault(probe.sibling(), origin);
        }
        next.put(probe, new Difference(zone, probe, stepEvents, origin).judged(ballot));
      }
      next.forEach(
          (probe, count) -> world.ballots().at(zone).compute(probe, (_, _) -> count.orElse(null)));
    }
    seen = stored;
    stepEvents.report.ifPresent(part -> judgeUnconfirmed(part.planner()));
  }

  /// A planner that has reported for a minute after an expiry has no vote on a check that it does
  /// not report. A vote that a check has taken from its other schedule begins that minute anew.
  private void judgeUnconfirmed(Reporter planner) {
    Map<Probe, Checks.Result> results = world.reports().of(planner);
    Duration span = world.reports().span(planner);
    if (results.isEmpty()
        || span.minus(spanAtInheritance.getOrDefault(planner, Duration.ZERO))
                .compareTo(Reports.MINUTE)
            < 0) {
      return;
    }
    for (DomainName zone : Catalogue.ZONES) {
      world
          .ballots()
          .at(zone)
          .forEach((probe, count) -> {
            if (!results.containsKey(probe) && count.votes().containsKey(planner)) {
              throw Property.VERDICTS.broken(
                  "a planner keeps a vote on a check that it does not run", planner, probe);
            }
          });
    }
  }

  /// The count from which a ballot goes on, which is that of its zone. When its planners change,
  /// the zone shares the ballot that its new set of callers has at other names. If it had no count,
  /// it can take any ballot of these callers.
  private Optional<Ballots.Count> origin(
      DomainName zone, Probe probe, Optional<Ballot> ballot, StepEvents stepEvents) {
    if (!stepEvents.changesPlanners(zone) || ballot.isEmpty()) {
      return world.ballots().count(zone, probe);
    }
    List<String> callers = ballot.get().callers();
    List<Ballot> earlier = seen.ballots(Checks.key(probe));
    return earlier.stream()
        .filter(it -> it.callers().equals(callers))
        .findFirst()
        .map(VerdictJudge::read)
        .or(() -> Optional.ofNullable(world.ballots().at(zone).get(probe)))
        .or(() ->
            earlier.stream()
                .filter(it -> it.callers().containsAll(callers))
                .min(Comparator.comparingInt(it -> it.callers().size()))
                .map(VerdictJudge::read));
  }

  private static Ballots.Count read(Ballot ballot) {
    Map<Reporter, BackendResult> votes = new LinkedHashMap<>();
    ballot
        .votes()
        .forEach(it -> votes.put(Reporter.of(it.planner()), finding(it.isDown(), it.found())));
    return new Ballots.Count(
        finding(ballot.verdict().isDown(), ballot.verdict().found()), votes, ballot.revision());
  }

  /// At rest, the store has no health state that neither a name nor a planner needs.
  void judgeRest(View view) {
    for (String check : seen.byCheck().keySet()) {
      Probe probe = Checks.probe(check);
      if (!world.reports().has(probe)
          && Catalogue.ZONES.stream()
              .noneMatch(zone -> view.uses(zone, probe) || view.uses(zone, probe.sibling()))) {
        throw Property.ROOM.broken("a health state stays that nothing needs", probe);
      }
    }
  }

  private static BackendResult finding(boolean isDown, Optional<List<Rdata>> found) {
    return found
        .map(all ->
            new BackendResult(
                isDown, new TreeSet<>(all.stream().map(Network::addressText).toList())))
        .orElse(isDown ? BackendResult.DOWN : BackendResult.UP);
  }

  /// The change of one ballot in one step.
  private final class Difference {
    private final DomainName zone;
    private final Probe probe;
    private final StepEvents stepEvents;
    private final Optional<Ballots.Count> before;
    private final Map<Reporter, BackendResult> votes = new LinkedHashMap<>();

    Difference(
        DomainName zone, Probe probe, StepEvents stepEvents, Optional<Ballots.Count> before) {
      this.zone = zone;
      this.probe = probe;
      this.stepEvents = stepEvents;
      this.before = before;
    }

    Optional<Ballots.Count> judged(Optional<Ballot> ballot) {
      if (ballot.isEmpty()) {
        Optional.ofNullable(world.ballots().at(zone).get(probe)).ifPresent(this::judgeEnd);
        return Optional.empty();
      }
      Ballots.Count after = read(ballot.get());
      BackendResult verdict = after.verdict();
      votes.putAll(after.votes());
      votes.forEach(this::judgeVote);
      if (stepEvents.changesPlanners(zone)
          && !before
              .map(Ballots.Count::votes)
              .equals(world.ballots().count(zone, probe).map(Ballots.Count::votes))) {
        world.count(Situation.BALLOT_TAKEN_OVER);
      }
      if (before.isPresent() && !world.ballots().at(zone).containsKey(probe)) {
        before
            .get()
            .votes()
            .keySet()
            .forEach(it -> spanAtInheritance.put(it, world.reports().span(it)));
      }
      List<Reporter> lost =
          before.stream()
              .flatMap(it -> it.votes().keySet().stream())
              .filter(it -> !votes.containsKey(it))
              .toList();
      lost.forEach(this::judgeLoss);
      if (!verdict.equals(
          votes.isEmpty()
              ? before.map(Ballots.Count::verdict).orElse(verdict)
              : Ballots.majority(votes))) {
        throw broken("a health state is neither that of the majority nor the last one", verdict);
      }
      long changed =
          before
              .filter(it -> lost.isEmpty() && it.verdict().isDown() == verdict.isDown())
              .map(Ballots.Count::changed)
              .orElse(stepEvents.revision);
      return Optional.of(new Ballots.Count(verdict, votes, changed));
    }

    private void judgeEnd(Ballots.Count last) {
      boolean isNeeded =
          stepEvents.changesPlanners(zone)
              ? last.votes().keySet().stream().anyMatch(it -> world.mayPlan(it.caller(), zone))
              : world.reports().has(probe)
                  || isUsed(stepEvents.view)
                      && !world.exempts(
                          Situation.FORGOTTEN_IN_USE, !isUsed(stepEvents.viewOfSender));
      if (isNeeded) {
        throw broken("a health state is forgotten while it is needed", last.verdict());
      }
      world.count(Situation.VERDICT_FORGOTTEN);
    }

    private boolean isUsed(View view) {
      return view.uses(zone, probe)
          || view.uses(zone, probe.sibling())
              && !world.ballots().at(zone).containsKey(probe.sibling());
    }

    private void judgeVote(Reporter planner, BackendResult vote) {
      if (!world.mayPlan(planner.caller(), zone) || withdraws(planner)) {
        throw broken("a planner keeps a vote without its role or its check", planner);
      }
      Optional<BackendResult> earlier = before.map(it -> it.votes().get(planner));
      if (earlier.equals(Optional.of(vote))) {
        return;
      }
      Checks.Result result = world.reports().of(planner).get(probe);
      if (result == null || !result.finding().equals(vote)) {
        throw broken("a vote is not what its planner reports", planner);
      }
      boolean contradicts =
          before.filter(it -> it.verdict().isDown() != vote.isDown()).isPresent()
              && earlier.filter(it -> it.isDown() == vote.isDown()).isEmpty();
      if (contradicts
          && (result.isTentative()
              || earlier.isEmpty() && result.began() < before.get().changed())) {
        throw broken("a stale result counts against a health state", result);
      }
    }

    private boolean withdraws(Reporter planner) {
      return stepEvents
          .report
          .filter(it -> it.planner().equals(planner) && it.removed().contains(probe))
          .isPresent();
    }

    private void judgeLoss(Reporter planner) {
      if (withdraws(planner) || !world.mayPlan(planner.caller(), zone)) {
        return;
      }
      Reports reports = world.reports();
      boolean isOutlasted =
          votes.keySet().stream()
              .anyMatch(
                  witness -> reports.silence(planner, witness).compareTo(Reports.MINUTE) >= 0);
      boolean isUnconfirmed =
          stepEvents.report.filter(it -> it.planner().equals(planner)).isPresent()
              && !reports.of(planner).containsKey(probe)
              && reports.span(planner).compareTo(Reports.MINUTE) >= 0;
      if (!isOutlasted && !isUnconfirmed) {
        throw broken(
            "a planner loses its vote before reports have spanned a minute without it", planner);
      }
      world.count(Situation.VOTE_LOST);
    }

    private BreachException broken(String what, Object subject) {
      return Property.VERDICTS.broken(
          what, subject, zone, probe, "before " + before, "after " + votes);
    }
  }
}
