package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.engine.Counter;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOutPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Names keep their addresses and records their targets. A name is retired only after files that
/// lack it have been fully applied for the delay, unless a revert takes it back.
final class NameJudge {
  private static final List<Layout> LAYOUTS = List.of(Layout.RED, Layout.BLUE);
  private static final Duration REVERT_WITHIN = Duration.ofHours(1);

  private final World world;
  private final Ledger ledger;

  /// The files of each planner of the earlier release at its last report.
  private final SortedMap<String, Snapshot> ofEarlierPlanners = new TreeMap<>();

  private final Map<String, Team> teams = new HashMap<>();

  /// The orphans that a team's earlier planners have listed while no other team had a report. The
  /// store takes them for that team's names, so their delay runs with that team's head.
  private final Map<Team, Set<DomainName>> listedAlone = new HashMap<>();

  NameJudge(World world, Ledger ledger) {
    this.world = world;
    this.ledger = ledger;
  }

  /// Looks a name up as in RFC 4592: only the wildcard below its closest existing ancestor can
  /// answer for it.
  private static boolean hasAddress(State state, DomainName owner) {
    DomainName closest = owner;
    while (!exists(state, closest)) {
      closest = closest.parent().orElseThrow();
    }
    return state
        .zones()
        .contents(closest.equals(owner) ? owner : closest.wildcard())
        .has(RecordType.A);
  }

  private static boolean exists(State state, DomainName owner) {
    return !state.zones().contents(owner).isEmpty()
        || Layout.ALL.stream()
            .anyMatch(it -> it.isBelow(owner) && !state.zones().contents(it).isEmpty());
  }

  private static boolean losesAddress(State before, State after, DomainName owner) {
    return !hasAddress(after, owner) && hasAddress(before, owner);
  }

  /// Judges a command that has changed the records of these names.
  void changed(State before, State after, Command command, List<DomainName> owners) {
    if (command instanceof Command.Retire) {
      owners.forEach(owner -> judgeRetirement(after, owner));
      owners.forEach(ledger.isOfferedWithCertainty()::remove);
    }
    for (DomainName owner : owners) {
      ledger.createdBelowWildcard().remove(owner);
      if (command instanceof Command.EnactPlan
          && before.zones().contents(owner).isEmpty()
          && LAYOUTS.stream()
              .anyMatch(it ->
                  it.belowWildcard.contains(owner)
                      && !before.zones().contents(it.wildcard).isEmpty())) {
        ledger.createdBelowWildcard().put(owner, world.now());
      }
    }
    if (command instanceof Command.ReportOrphans || command instanceof Command.DeleteRecordSets) {
      owners.forEach(this::requireInNoHead);
    }
    LAYOUTS.stream()
        .filter(layout -> owners.stream().anyMatch(layout.names::contains))
        .forEach(layout -> judgeAnswers(before, after, command, layout));
  }

  private void judgeAnswers(State before, State after, Command command, Layout layout) {
    for (DomainName owner :
        Stream.concat(layout.lasting.stream(), layout.belowWildcard.stream()).toList()) {
      if (losesAddress(before, after, owner)
          && !world.exempts(Situation.RETIRED_BY_VOTES, isByVotes(command, layout, owner))
          && !world.exempts(
              Situation.HIDDEN_BY_NEW_NAME,
              !(command instanceof Command.Retire)
                  && before.zones().contents(owner).isEmpty()
                  && !after.zones().contents(layout.wildcard).isEmpty()
                  && !waitsForStage(after, command, owner))) {
        throw Property.KEEPS_ANSWERING.broken(
            "a name that every version serves has no address", owner);
      }
    }
    for (DomainName pointer : layout.pointers) {
      RecordSets record = after.zones().contents(pointer);
      if (command instanceof Command.Retire
          && !record.isEmpty()
          && losesAddress(before, after, Layout.target(record))) {
        throw Property.KEEPS_ANSWERING.broken(
            "a live record loses its target", pointer, Layout.text(record));
      }
    }
  }

  /// The votes of earlier planners also become the first marks of their team's source. They include
  /// the names of another team only if the store had no report of that team.
  private boolean isByVotes(Command command, Layout layout, DomainName owner) {
    return command instanceof Command.ReportOrphans
        || (command instanceof Command.Retire
            && listedAlone.entrySet().stream()
                .filter(it -> !it.getKey().layout().equals(layout))
                .anyMatch(it ->
                    it.getValue().contains(owner) || it.getValue().contains(layout.wildcard)));
  }

  /// Whether a stage keeps the plan of the command from going on at this name. From format 10 on, a
  /// stage must take a new subtree whole.
  private boolean waitsForStage(State after, Command command, DomainName owner) {
    return after.has(Feature.WHOLE_SUBTREES)
        && after.plans().find(command.enactedPlan()).orElse(null) instanceof Plan.Sealed plan
        && plan.contents().covers(owner)
        && PlanPreview.ofEachName(after, plan, List.of(owner), world.now())
            .at(owner)
            .refusals()
            .stream()
            .anyMatch(it -> it.rule().equals(RollOutPolicy.RULE));
  }

  private void requireInNoHead(DomainName owner) {
    if (ledger.isInAHead(owner)) {
      throw Property.RETIREMENT.broken("a name is deleted that is in the files of a team", owner);
    }
  }

  private void judgeRetirement(State after, DomainName owner) {
    requireInNoHead(owner);
    Duration live = ledger.liveWithout().getOrDefault(owner, Duration.ZERO);
    if (after.zones().at(owner).endpoint().orElseThrow().lastEdit().change().isUndo()) {
      judgeRevert(after, owner);
    } else if (live.compareTo(Operator.RETIREMENT_DELAY) < 0) {
      throw Property.RETIREMENT.broken(
          "a name is retired before its version has been live for the delay", owner, live);
    }
    ofEarlierPlanners.forEach((planner, files) -> {
      if (files.entries.containsKey(owner) && hasReport(after, planner)) {
        throw Property.RETIREMENT.broken(
            "a name is retired that a planner of the earlier release has", owner, planner);
      }
    });
    world.count(hasAddress(after, owner) ? Situation.RETIRED_FOR_WILDCARD : Situation.RETIRED);
  }

  private void judgeRevert(State after, DomainName owner) {
    Instant created = ledger.createdBelowWildcard().get(owner);
    if (created == null
        || !created.plus(REVERT_WITHIN).isAfter(world.now())
        || !hasAddress(after, owner)) {
      throw Property.RETIREMENT.broken(
          "a name is taken back that is not new and unchanged below a wildcard", owner, created);
    }
  }

  /// Only planners of the earlier release report orphans, and only later ones join a source.
  void called(State before, String planner, Snapshot files, Command command) {
    teams.put(planner, files.team());
    if (command instanceof Command.ReportOrphans orphans) {
      ofEarlierPlanners.put(planner, files);
      if (teams.keySet().stream()
          .noneMatch(it -> !teams.get(it).equals(files.team()) && hasReport(before, it))) {
        listedAlone
            .computeIfAbsent(files.team(), _ -> new HashSet<>())
            .addAll(orphans.report().names());
      }
    } else if (command instanceof Command.JoinSource) {
      ofEarlierPlanners.remove(planner);
    }
  }

  /// A planner or job has moved the head of a zone to these files.
  void offered(State before, String caller, Snapshot files, DomainName zone) {
    boolean isCertain = !isUncertain(before, caller);
    files.entries.keySet().stream()
        .filter(owner -> owner.isWithin(zone))
        .forEach(
            owner -> ledger.isOfferedWithCertainty().merge(owner, isCertain, Boolean::logicalOr));
  }

  /// Whether the store is not sure to which source the planner belongs.
  static boolean isUncertain(State state, String planner) {
    return state
        .sources()
        .membershipOf(new Reporter(planner, planner).key())
        .filter(it -> !it.isCertain())
        .isPresent();
  }

  static boolean hasReport(State state, String planner) {
    return state.planners().byKey().containsKey(new Reporter(planner, planner).key());
  }

  /// The names of a head that differ from its files, although no person has written them.
  private List<DomainName> outstanding(State state, Ledger.Part part, Counter<Situation> counter) {
    return ledger.head(part).orElseThrow().differences(state, part.zone()).stream()
        .filter(owner ->
            !counter.exempts(
                Situation.APPLIED_BESIDE_PUT, ledger.manuallyChanged().contains(owner)))
        .toList();
  }

  /// The store shows this head as fully applied, which ends `holdfast drift --wait`.
  void shownAsLive(State state, Ledger.Part part) {
    List<DomainName> names = outstanding(state, part, world);
    if (!names.isEmpty()) {
      throw Property.FULLY_APPLIED.broken(
          "a head counts as live while names differ from it",
          ledger.head(part).orElseThrow(),
          names);
    }
  }

  /// The records and the heads have stayed as they are for this time.
  void lasted(State state, Duration time) {
    ledger.liveWithout().keySet().removeIf(ledger::isInAHead);
    if (time.isZero()) {
      return;
    }
    Set<DomainName> ofLiveHeads = new HashSet<>();
    for (Ledger.Part part : ledger.heads().keySet()) {
      if (part.zone().equals(Layout.SHOP) && outstanding(state, part, _ -> {}).isEmpty()) {
        ofLiveHeads.addAll(part.repository().team.layout().names);
        ofLiveHeads.addAll(listedAlone.getOrDefault(part.repository().team, Set.of()));
      }
    }
    ofLiveHeads.removeIf(ledger::isInAHead);
    ofLiveHeads.forEach(owner -> ledger.liveWithout().merge(owner, time, Duration::plus));
  }
}
