package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.plan.Plan;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// No zone and no name moves to the files of an earlier push, unless a person has asked for that.
final class OrderJudge {
  private record PlanInZone(long generation, DomainName zone) {}

  private final World world;
  private final Readings readings;
  private final Ledger ledger;
  private final Map<PlanInZone, Ledger.Origin> plans = new HashMap<>();

  OrderJudge(World world, Readings readings, Ledger ledger) {
    this.world = world;
    this.readings = readings;
    this.ledger = ledger;
  }

  /// The store has taken these files for a zone, with a plan or without one.
  void taken(String caller, Snapshot files, DomainName zone) {
    Ledger.Part part = new Ledger.Part(files.repository, zone);
    Ledger.Version version = new Ledger.Version(files, zone);
    int before = ledger.heads().getOrDefault(part, 0);
    int position =
        files
            .repository
            .find(before, it -> it.looksLike(files, zone))
            .orElseGet(() -> firstPosition(files, zone));
    if (position < before) {
      Snapshot head = files.repository.at(before);
      world.count(
          exemption(caller, head, version)
              .orElseThrow(() ->
                  Property.NO_WAY_BACK.broken(
                      "the store takes older files", zone, caller, "from " + head, "to " + files)));
      allowFrom(files, zone);
    } else if (position > before) {
      world.count(Situation.HEAD_ADVANCED);
      // A planner of the earlier release may have written later files since the operator's command.
      if (version.isIn(ledger.accepted())) {
        allowFrom(files, zone);
      }
    }
    if (position != before) {
      ledger
          .accepted()
          .removeIf(it -> it.zone().equals(zone) && it.files().team().equals(files.team()));
    }
    ledger.heads().put(part, position);
    ledger.known().add(version);
  }

  private static int firstPosition(Snapshot files, DomainName zone) {
    return files.repository.find(0, it -> it.looksLike(files, zone)).orElseThrow();
  }

  void acceptedByOperator(Snapshot files, DomainName zone) {
    ledger.accepted().add(new Ledger.Version(files, zone));
    allowFrom(files, zone);
  }

  /// Lets the names of a zone follow these files, and all later ones.
  private void allowFrom(Snapshot files, DomainName zone) {
    int position = firstPosition(files, zone);
    UnaryOperator<Ledger.Origin> lowered =
        it ->
            it.files().team().equals(files.team())
                ? new Ledger.Origin(
                    it.files(),
                    Math.min(position, it.position()),
                    it.isOfEarlierRelease(),
                    it.hasReport())
                : it;
    ledger.written().replaceAll((owner, it) -> owner.isWithin(zone) ? lowered.apply(it) : it);
    plans.replaceAll((plan, it) -> plan.zone.equals(zone) ? lowered.apply(it) : it);
  }

  private Optional<Situation> exemption(String caller, Snapshot head, Ledger.Version version) {
    Snapshot files = version.files();
    DomainName zone = version.zone();
    if (version.isIn(ledger.accepted())) {
      return Optional.of(Situation.BACK_BY_OPERATOR);
    }
    List<String> others =
        readings.reporting(files.team()).stream().filter(it -> !it.equals(caller)).toList();
    Predicate<String> hasLeft = planner -> readings.hasLeft(planner, head, files, zone);
    boolean isOrdered = files.checkout.isOrdered();
    if (others.stream()
            .allMatch(other -> readings.lately(other).anyMatch(it -> it.looksLike(files, zone)))
        && (isOrdered
            ? hasLeft.test(caller) && others.stream().allMatch(hasLeft)
            : readings.all(files.team()).stream().anyMatch(hasLeft))) {
      return Optional.of(Situation.BACK_BY_ALL);
    }
    if (version.isIn(ledger.known())) {
      return Optional.empty();
    }
    if (isOrdered) {
      return Optional.of(Situation.BACK_TO_DROPPED).filter(_ -> seemsLater(files, head));
    }
    boolean isHeadAbsent =
        others.stream()
            .noneMatch(other -> readings.lately(other).allMatch(it -> it.looksLike(head, zone)));
    return Optional.of(Situation.BACK_WITHOUT_ORDER)
        .filter(_ -> isHeadAbsent || hasLeft.test(caller));
  }

  /// A forced push leaves no trace in the versions that it has dropped.
  private static boolean seemsLater(Snapshot files, Snapshot head) {
    return switch (files.team().order()) {
      case GIT, GIT_WITH_WRONG_CLOCKS -> files.contains(head);
      case SHALLOW_GIT, NUMBERS -> files.number > head.number;
      case NONE -> false;
    };
  }

  void sealed(String caller, Snapshot files, Plan.Sealed plan, boolean hasReport) {
    boolean isOfEarlierRelease = plan.origin().sourceFiles().isEmpty();
    for (DomainName zone :
        plan.contents().endpoints().keySet().stream().map(Layout::zoneOf).distinct().toList()) {
      if (!isOfEarlierRelease) {
        taken(caller, files, zone);
      }
      int position =
          isOfEarlierRelease
              ? firstPosition(files, zone)
              : ledger.heads().get(new Ledger.Part(files.repository, zone));
      plans.put(
          new PlanInZone(plan.generation(), zone),
          new Ledger.Origin(files, position, isOfEarlierRelease, hasReport));
    }
  }

  /// A plan has changed the records of a name.
  void enacted(long generation, DomainName owner, RecordSets contents) {
    Ledger.Origin plan = plans.get(new PlanInZone(generation, Layout.zoneOf(owner)));
    Ledger.Origin last = ledger.written().put(owner, plan);
    if (last == null
        || !last.files().team().equals(plan.files().team())
        || plan.files()
            .repository
            .find(last.position(), it -> it.at(owner).equals(contents))
            .isPresent()) {
      return;
    }
    if (!world.exempts(Situation.BACK_IN_UPGRADE, plan.isOfEarlierRelease())
        && !world.exempts(
            Situation.BACK_AFTER_EARLIER_PLANNER,
            last.isOfEarlierRelease() && !(plan.files().team().usesGit() && last.hasReport()))) {
      throw Property.NO_WAY_BACK.broken(
          "a name gets the records of older files", owner, last, plan);
    }
  }
}
