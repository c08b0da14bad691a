package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The store retires a name only within a permission, after the accepted files have lacked it for
/// the delay, and if nothing leads to it. The judge has those files, and uses none of the names and
/// marks that the store keeps. The simulation of sources checks which files the store accepts.
///
/// A deletion that the history shows as an undo is that of a revert. It needs no permission, and
/// has conditions of its own.
final class RetirementJudge {

  /// What a planner has found in its directory.
  enum Directory {
    GOOD,
    BROKEN,
    GONE
  }

  private static final Duration SILENT_AFTER = Duration.ofMinutes(1);
  private static final Duration REVERT_WITHIN = Duration.ofHours(1);

  private record Permission(Retirement.Terms terms, Instant since) {}

  private record Deletion(DomainName zone, Instant at) {}

  private record Report(Instant at, Directory directory) {}

  private final World world;
  private final Chronicle chronicle;
  private final Map<DomainName, Permission> permissions = new HashMap<>();
  private final List<Deletion> deletions = new ArrayList<>();
  private final Map<String, Report> reports = new TreeMap<>();
  private final Set<DomainName> inFiles = new HashSet<>();
  private final Map<DomainName, Instant> lastInFiles = new HashMap<>();

  /// The names that were live when they left the files, and that only failovers have written
  /// afterwards.
  private final Set<DomainName> lost = new TreeSet<>();

  /// The names that were live when they left the files, and are still live.
  private final Set<DomainName> left = new TreeSet<>();

  /// The names whose last write was a person's. These may not count as orphans.
  private final Set<DomainName> ofPersons = new HashSet<>();

  /// When a planner's plan created each name that nobody has edited since, if the wildcard had
  /// answered for that name.
  private final Map<DomainName, Instant> createdBelowWildcard = new HashMap<>();

  RetirementJudge(World world, Chronicle chronicle) {
    this.world = world;
    this.chronicle = chronicle;
  }

  private boolean isSilent(Report report) {
    return !world.now().isBefore(report.at.plus(SILENT_AFTER));
  }

  /// The store has accepted a planner's report on itself.
  void reported(String planner, Directory directory) {
    reports.put(planner, new Report(world.now(), directory));
  }

  /// The store has made these files the head of a zone.
  void accepted(DomainName zone, PlanFiles files, View view) {
    for (DomainName owner :
        view.names().keySet().stream()
            .filter(it -> !it.equals(zone) && Catalogue.isIn(it, zone))
            .toList()) {
      if (files.entries().containsKey(owner)) {
        inFiles.add(owner);
        lost.remove(owner);
        left.remove(owner);
      } else if (inFiles.remove(owner)) {
        lastInFiles.put(owner, world.now());
        if (!view.at(owner).wanted().isEmpty()) {
          left.add(owner);
          if (!ofPersons.contains(owner)) {
            lost.add(owner);
          }
        }
      }
    }
  }

  /// The live names that have left the files, and that nobody has edited since.
  Set<DomainName> lost() {
    return lost;
  }

  void judge(Act act) {
    if (act.outcome() instanceof Outcome.Refused) {
      return;
    }
    if (act.command() instanceof Command.SetRetirement set) {
      follow(set);
    } else if (act.command() instanceof Command.Retire retire) {
      DomainName zone = retire.zone();
      if (!Set.copyOf(act.edited()).equals(Set.copyOf(act.retired()))) {
        throw Property.TRUTH.broken(
            "the reply to a retirement has other names than were deleted",
            act.retired(),
            act.edited());
      }
      for (DomainName owner : act.retired()) {
        judgeReferences(owner, act);
        if (act.isRevert(owner)) {
          judgeRevert(owner, act.after());
          continue;
        }
        judgePermission(zone, owner);
        judgeFiles(zone, owner, act.before());
        judgeUse(zone, owner, act.after());
        world.count(Situation.RETIRED);
      }
    }
    if (!(act.command() instanceof Command.Refresh)) {
      noteWrites(act);
    }
  }

  private void follow(Command.SetRetirement set) {
    Permission known = permissions.get(set.suffix());
    if (set.terms().isEmpty()) {
      permissions.remove(set.suffix());
      deletions.removeIf(it -> it.zone.equals(set.suffix()));
    } else if (known == null || !known.terms.equals(set.terms().get())) {
      permissions.put(set.suffix(), new Permission(set.terms().get(), world.now()));
    }
  }

  private void noteWrites(Act act) {
    for (DomainName owner : act.edited()) {
      createdBelowWildcard.remove(owner);
      if (act.isEnactment()
          && !act.plan().orElseThrow().isManual()
          && act.before().at(owner).wanted().isEmpty()
          && (act.before().serves(owner) || act.completesSubtree(owner))) {
        createdBelowWildcard.put(owner, world.now());
      }
    }
    List<DomainName> written = act.written();
    if (act.isEnactment() && !act.plan().orElseThrow().isManual()) {
      act.edited().forEach(ofPersons::remove);
    } else {
      ofPersons.addAll(written);
    }
    written.forEach(lost::remove);
    act.retired().forEach(left::remove);
  }

  private void judgePermission(DomainName zone, DomainName owner) {
    Permission permission = permissions.get(zone);
    if (permission == null
        || permission.since.plus(permission.terms.delay()).isAfter(world.now())) {
      throw Property.RETIREMENT.broken(
          "a name is retired without a permission that is as old as its delay", owner, permission);
    }
    deletions.add(new Deletion(zone, world.now()));
    Instant since = world.now().minus(permission.terms.window());
    List<Deletion> lately =
        deletions.stream().filter(it -> it.zone.equals(zone) && it.at.isAfter(since)).toList();
    if (lately.size() > permission.terms.budget()) {
      throw Property.RETIREMENT.broken(
          "more names are retired than the budget allows", lately, permission);
    }
  }

  private void judgeRevert(DomainName owner, View after) {
    Instant created = createdBelowWildcard.get(owner);
    if (created == null || !created.plus(REVERT_WITHIN).isAfter(world.now())) {
      throw Property.RETIREMENT.broken(
          "a name is taken back that is not new below the wildcard, or was changed",
          owner,
          created);
    }
    if (inFiles.contains(owner) || lost.contains(Catalogue.WILDCARD)) {
      throw Property.RETIREMENT.broken(
          "a name is taken back although the files have it, or have lost its wildcard", owner);
    }
    View.Name wildcard = after.source(owner);
    if (wildcard.addresses().isEmpty() && wildcard.answer(RecordType.CNAME).isEmpty()) {
      throw Property.RETIREMENT.broken("a name is taken back, and gets no address", owner);
    }
    judgeReports(owner);
    world.count(Situation.REVERTED);
  }

  private void judgeFiles(DomainName zone, DomainName owner, View before) {
    Retirement.Terms terms = permissions.get(zone).terms;
    Instant last = inFiles.contains(owner) ? world.now() : lastInFiles.get(owner);
    if (last == null || last.plus(terms.delay()).isAfter(world.now())) {
      throw Property.RETIREMENT.broken(
          "a name is retired that has not left the files a delay ago", owner, last);
    }
    judgeReports(owner);
    Predicate<Set<DomainName>> areMany =
        names -> {
          long count = names.stream().filter(it -> Catalogue.isIn(it, zone)).count();
          return count > terms.budget() || 2 * count >= before.size(zone);
        };
    if (areMany.test(left) && !world.exempts(Situation.LOSS_UNCOUNTED, !areMany.test(lost))) {
      throw Property.RETIREMENT.broken(
          "a name is retired although the files may be truncated", owner, lost);
    }
  }

  private void judgeReports(DomainName owner) {
    reports.forEach((planner, report) -> {
      if (!isSilent(report) && report.directory == Directory.BROKEN) {
        throw Property.RETIREMENT.broken(
            "a name is retired while a planner reports broken files", owner, planner, report);
      }
    });
  }

  /// No live record loses its target, and no live address the PTR record that was derived from it.
  private void judgeReferences(DomainName owner, Act act) {
    for (View.Name name : act.after().names().values()) {
      for (DomainName target : name.targets()) {
        if (act.before().source(target).owner().equals(owner)) {
          throw Property.RETIREMENT.broken(
              "the store deletes the target of a live record", owner, name);
        }
      }
    }
    for (String host : act.before().at(owner).answer(RecordType.PTR)) {
      View.Name machine = act.after().at(DomainName.of(host));
      if (machine.addresses().stream()
              .map(WideCatalogue::pointerOf)
              .anyMatch(Optional.of(owner)::equals)
          && !world.exempts(
              Situation.POINTER_OF_MANUAL_ADDRESS,
              isPutBack(chronicle.edits(new Slot(machine.owner(), RecordType.A))))) {
        throw Property.RETIREMENT.broken("a live address loses its PTR record", owner, machine);
      }
      world.count(Situation.POINTER_RETIRED);
    }
  }

  /// Whether a person has written the addresses, or has rolled their retirement back. No source has
  /// a name after its retirement.
  private static boolean isPutBack(List<Chronicle.Edit> edits) {
    Chronicle.Edit last = edits.getFirst();
    return last.isManualChange()
        || last.isUndo() && last.before().isEmpty() && edits.get(1).plan().isEmpty();
  }

  /// Counts the names that have left the files, and that [#judgeReferences] demands to stay.
  void countSpared(View view) {
    for (View.Name name : view.names().values()) {
      name.targets().stream()
          .filter(left::contains)
          .forEach(_ -> world.count(Situation.TARGET_SPARED));
      name.addresses().stream()
          .flatMap(it -> WideCatalogue.pointerOf(it).stream())
          .filter(left::contains)
          .forEach(_ -> world.count(Situation.POINTER_SPARED));
    }
  }

  private static void judgeUse(DomainName zone, DomainName owner, View after) {
    String target = owner.toString();
    if (owner.equals(zone) || after.at(zone).answer(RecordType.NS).contains(target)) {
      throw Property.RETIREMENT.broken("the apex or a name server of a zone is retired", owner);
    }
    for (View.Name name : after.names().values()) {
      if (name.wanted().values().stream()
          .anyMatch(it -> it instanceof Stated.Alias alias && alias.target().equals(target))) {
        throw Property.RETIREMENT.broken("the target of a live alias is retired", owner, name);
      }
    }
  }
}
