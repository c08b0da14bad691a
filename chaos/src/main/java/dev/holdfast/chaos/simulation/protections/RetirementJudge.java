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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The store retires a name only within a permission, after all planners have lacked it for the
/// delay, and if nothing leads to it. The judge has the files that each planner has read, and uses
/// none of the lists that planners report.
final class RetirementJudge {

  /// What a planner has found in its folder.
  enum Folder {
    GOOD,
    BROKEN,
    GONE
  }

  private static final Duration SILENT_AFTER = Duration.ofMinutes(1);

  private record Permission(Retirement.Terms terms, Instant since) {}

  private record Deletion(DomainName zone, Instant at) {}

  private record Report(Instant at, Folder folder) {}

  /// The files of one planner, across its restarts.
  private static final class Copy {
    private Set<DomainName> names = Set.of();

    /// The names that were live when they left these files, and that only fail-overs have written
    /// afterwards.
    private final Set<DomainName> lost = new TreeSet<>();

    /// The names that were lost already when the planner last reported the orphans of their zone.
    private final Set<DomainName> lostAtReport = new TreeSet<>();
  }

  private final World world;
  private final Map<DomainName, Permission> permissions = new HashMap<>();
  private final List<Deletion> deletions = new ArrayList<>();
  private final Map<String, Report> reports = new TreeMap<>();
  private final Map<String, Copy> copies = new TreeMap<>();
  private final Map<DomainName, Instant> lastInFiles = new HashMap<>();

  /// The names whose last write was a person's. A planner may not find these as orphans.
  private final Set<DomainName> ofPersons = new HashSet<>();

  RetirementJudge(World world) {
    this.world = world;
  }

  private Copy copyOf(String planner) {
    return copies.computeIfAbsent(planner, _ -> new Copy());
  }

  private boolean isSilent(Report report) {
    return !world.now().isBefore(report.at.plus(SILENT_AFTER));
  }

  /// The store has accepted a planner's report on itself. A planner that reports on the zones
  /// replaces the silent ones.
  void reported(String planner, Folder folder) {
    if (folder == Folder.GONE) {
      reports.remove(planner);
    } else {
      reports.values().removeIf(this::isSilent);
      reports.put(planner, new Report(world.now(), folder));
    }
  }

  /// Runs a planner's search for orphans in `files`. The files protect their names only once the
  /// search has ended, because its report can be late.
  void searching(String planner, PlanFiles files, View view, Runnable search) {
    Instant begun = world.now();
    Copy copy = copyOf(planner);
    copy.lost.addAll(copy.names);
    copy.names = files.entries().keySet();
    copy.lost.removeIf(owner ->
        copy.names.isEmpty()
            || copy.names.contains(owner)
            || view.at(owner).wanted().isEmpty()
            || Catalogue.ZONES.contains(owner)
            || ofPersons.contains(owner));
    copy.lostAtReport.retainAll(copy.lost);
    search.run();
    if (reports.containsKey(planner)) {
      copy.names.forEach(owner ->
          lastInFiles.merge(owner, begun, (one, other) -> one.isAfter(other) ? one : other));
    }
  }

  void judge(String caller, Act act) {
    if (act.outcome() instanceof Outcome.Refused) {
      return;
    }
    if (act.command() instanceof Command.SetRetirement set) {
      follow(set);
    } else if (act.command() instanceof Command.ReportOrphans orphans) {
      DomainName zone = orphans.report().zone();
      Copy copy = copyOf(caller);
      copy.lost.stream().filter(owner -> owner.isWithin(zone)).forEach(copy.lostAtReport::add);
      if (!Set.copyOf(act.edited()).equals(Set.copyOf(act.retired()))) {
        throw Property.TRUTH.broken(
            "the reply to a report has other names than were deleted", act.retired(), act.edited());
      }
      for (DomainName owner : act.retired()) {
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
    List<DomainName> written = act.written();
    if (act.isEnactment() && !act.plan().orElseThrow().isManual()) {
      act.edited().forEach(ofPersons::remove);
    } else {
      ofPersons.addAll(written);
    }
    for (Copy copy : copies.values()) {
      written.forEach(copy.lost::remove);
      written.forEach(copy.lostAtReport::remove);
    }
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

  private void judgeFiles(DomainName zone, DomainName owner, View before) {
    Retirement.Terms terms = permissions.get(zone).terms;
    Instant last = lastInFiles.getOrDefault(owner, Instant.MIN);
    if (last.plus(terms.delay()).isAfter(world.now())) {
      throw Property.RETIREMENT.broken(
          "a name is retired that a planner had within the delay", owner, last);
    }
    reports.forEach((planner, report) -> {
      if (isSilent(report) || report.folder == Folder.BROKEN) {
        throw Property.RETIREMENT.broken(
            "a name is retired while a planner is silent or has broken files",
            owner,
            planner,
            report);
      }
      List<DomainName> lost =
          copyOf(planner).lostAtReport.stream().filter(it -> it.isWithin(zone)).toList();
      if (lost.size() > terms.budget() || 2 * lost.size() >= before.size(zone)) {
        throw Property.RETIREMENT.broken(
            "a name is retired although the files may be truncated", owner, planner, lost);
      }
    });
  }

  private static void judgeUse(DomainName zone, DomainName owner, View after) {
    String target = owner.toString();
    if (owner.equals(zone) || after.at(zone).answer(RecordType.NS).contains(target)) {
      throw Property.RETIREMENT.broken("the apex or a name server of a zone is retired", owner);
    }
    for (View.Name name : after.names().values()) {
      if (name.answer(RecordType.CNAME).contains(target)
          || name.wanted().containsValue(new Stated.Alias(target))) {
        throw Property.RETIREMENT.broken("the target of a live alias is retired", owner, name);
      }
    }
  }
}
