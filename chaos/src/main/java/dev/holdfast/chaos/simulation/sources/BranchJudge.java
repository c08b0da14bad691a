package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Only the production branch goes live, it never goes back, and nothing locks it out. The judge
/// knows on which branch each commit was made, and which files git has left half-written.
///
/// ## Rules
///
/// 1. Files that are no clean commit of the production branch become a head only if people ask for
///    that: an operator accepts them, a job without `--branch` submits them, or all reporting
///    planners have them. A planner or job with `--branch` never brings them.
/// 2. A zone goes back only if an operator accepts the version, or all reporting planners return to
///    it. A planner with `--branch` never goes back by itself. Going back means a commit from
///    before the newest one that the store has taken, a commit that people have gone back from, or
///    the commit on top of which people have deployed the head.
/// 3. At rest, no running planner has a new commit of the production branch that is not the head. A
///    job with such a commit is not refused. With shallow clones, this holds only for a commit that
///    is later than every head that people have gone back from.
///
/// The production branch is `main`, until a planner starts or switches, all reporting planners are
/// then on one other branch, and no silent planner was last seen on `main`. People return to `main`
/// in the same way.
///
/// ## Example
///
/// A job deploys the branch `idea`, which rule 1 allows. People squash that branch into `main`. The
/// new commit does not descend from the head, but rule 3 demands that one planner makes it live.
final class BranchJudge {
  private final World world;
  private final Readings readings;
  private final Ledger ledger;
  private final Map<DomainName, Snapshot> heads = new HashMap<>();

  /// The versions that have been a head in any zone.
  private final Set<Snapshot> taken = new HashSet<>();

  /// The commits of `main` that people have gone back from, each with the last push before that.
  private final Map<Snapshot, Integer> abandoned = new HashMap<>();

  /// The heads that an operator or all planners have left for a version that does not contain them.
  private final Set<Snapshot> goneBackFrom = new HashSet<>();

  private final Set<String> strictCallers = new HashSet<>();

  /// The branch that each planner has named in its last report; empty for a detached checkout.
  private final SortedMap<String, String> reportedBranches = new TreeMap<>();

  private String production = Repository.MAIN;

  /// The number of the last version from before the last change of the production branch.
  private int productionSince = -1;

  /// The commit of `main` that the store has taken last.
  private Optional<Snapshot> newest = Optional.empty();

  /// Whether [#newest] came as a new commit, and the store has taken nothing else since.
  private boolean isNewestUndisputed;

  /// Whether the store has taken [#newest] after the last change of the production branch.
  private boolean isNewestBinding;

  BranchJudge(World world, Readings readings, Ledger ledger) {
    this.world = world;
    this.readings = readings;
    this.ledger = ledger;
  }

  /// The planner or job runs with `--branch main`.
  void startedStrictly(String caller) {
    strictCallers.add(caller);
  }

  void reported(String planner, String own, Repository repository) {
    boolean isNewNaming = !own.equals(reportedBranches.put(planner, own));
    Set<String> branches =
        readings.reporting(repository.team).stream()
            .map(reportedBranches::get)
            .collect(Collectors.toSet());
    boolean areAllStrict = strictCallers.containsAll(readings.reporting(repository.team));
    if (isNewNaming
        && branches.size() == 1
        && !own.isEmpty()
        && !own.equals(production)
        && (areAllStrict || !reportedBranches.containsValue(production))) {
      world.eventLog().log("judge", () -> "takes %s for the production branch".formatted(own));
      world.count(Situation.BRANCH_CHANGED);
      production = own;
      productionSince = repository.lastPosition();
      isNewestUndisputed = false;
      isNewestBinding = false;
    }
  }

  boolean isMainProduction() {
    return production.equals(Repository.MAIN);
  }

  /// The store has taken these files for a zone, with a plan or without one.
  void taken(String caller, Snapshot all, DomainName zone, boolean isFullClone) {
    Snapshot files = all.in(zone);
    Snapshot head = heads.put(zone, files);
    if (files.equals(head)) {
      return;
    }
    boolean catchesUp = head != null && catchesUp(files, head);
    boolean isAccepted = ledger.accepted().contains(new Ledger.Version(files, zone));
    if (head != null
        && !files.contains(head.commit())
        && (isAccepted || head.contains(files.commit()))) {
      goneBackFrom.add(head.commit());
    }
    if (!isAccepted) {
      judgeBranch(caller, files, zone);
      if (!catchesUp
          && !world.exempts(
              Situation.BACK_TO_DROPPED,
              head != null && isFullClone && returnsUnnoticed(files, head))) {
        judgeOrder(caller, files, Optional.ofNullable(head), zone);
      }
    }
    ledger.known().add(new Ledger.Version(files, zone));
    ledger.accepted().removeIf(it -> it.zone().equals(zone));
    if (!zone.equals(Layout.LAB)) {
      ledger.heads().put(new Ledger.Part(files.repository, zone), files.number);
    }
    if (head != null && isNew(files) && !files.contains(head.commit())) {
      world.count(Situation.MAIN_REPLACED_BRANCH);
    }
    remember(files, head != null && !files.contains(head.commit()), catchesUp);
  }

  /// Whether a zone that lags goes forward to a commit that the store has never had.
  private boolean catchesUp(Snapshot files, Snapshot head) {
    return isSuperseded(files.commit()) && isUnknownSuccessor(files, head);
  }

  /// Whether people have gone back over this commit, and the store has never had it.
  private boolean returnsUnnoticed(Snapshot files, Snapshot head) {
    return isNewestBinding && isAbandoned(files.commit()) && isUnknownSuccessor(files, head);
  }

  /// A shallow clone lists no ancestors, so the store cannot know that a later commit, which it has
  /// had, contains this one.
  private boolean isUnknownSuccessor(Snapshot files, Snapshot head) {
    return files.team().order() == Team.Order.SHALLOW_GIT
        && files.contains(head.commit())
        && taken.stream().noneMatch(it -> it.commit().equals(files.commit()));
  }

  private void judgeBranch(String caller, Snapshot files, DomainName zone) {
    if (files.isCleanOn(Repository.MAIN)) {
      return;
    }
    boolean isAskedFor =
        !isPlanner(caller) || files.isCleanOn(production) || doAllHave(caller, files, zone);
    if (strictCallers.contains(caller) || !isAskedFor) {
      throw Property.PRODUCTION_BRANCH.broken(
          "the store takes files that are no commit of the production branch", zone, caller, files);
    }
    world.count(Situation.OTHER_BRANCH_ASKED_FOR);
  }

  private void judgeOrder(String caller, Snapshot files, Optional<Snapshot> head, DomainName zone) {
    Snapshot commit = files.commit();
    boolean undoesHead =
        ledger.known().contains(new Ledger.Version(files, zone))
            && isNewestBinding
            && newest.equals(Optional.of(files))
            && !isNewestUndisputed
            && head.filter(it -> !it.isCleanOn(Repository.MAIN) && it.contains(files)).isPresent();
    if (!(isOutdated(commit) || undoesHead)
        || head.map(Snapshot::commit).equals(Optional.of(commit))) {
      return;
    }
    boolean haveAllLeft =
        isPlanner(caller)
            && !strictCallers.contains(caller)
            && doAllHave(caller, files, zone)
            && head.filter(it -> readings.hasLeft(caller, it, files, zone)).isPresent();
    if (!haveAllLeft) {
      throw Property.NO_WAY_BACK.broken(
          "the store takes an outdated commit", zone, caller, files, "after " + newest);
    }
    world.count(Situation.BACK_BY_ALL);
  }

  private boolean isPlanner(String caller) {
    return readings.lately(caller).findAny().isPresent();
  }

  private boolean doAllHave(String caller, Snapshot files, DomainName zone) {
    return readings.reporting(files.team()).stream()
        .filter(it -> !it.equals(caller))
        .allMatch(other -> readings.lately(other).anyMatch(it -> it.looksLike(files, zone)));
  }

  private boolean isOutdated(Snapshot commit) {
    return isNewestBinding && (isSuperseded(commit) || isAbandoned(commit));
  }

  /// A later force push to the commit asks for it again, as in `Branches.tla`.
  private boolean isAbandoned(Snapshot commit) {
    return abandoned.containsKey(commit)
        && commit.repository.find(abandoned.get(commit) + 1, commit::equals).isEmpty();
  }

  /// Whether the store has taken a later commit of `main` in any zone, and this zone neither has
  /// the commit as its head, nor [catches up][#catchesUp] with it, nor waits for it by an
  /// operator's order.
  boolean isSuperseded(Snapshot commit, DomainName zone) {
    return isSuperseded(commit)
        && !commit.equals(heads.get(zone))
        && !(heads.containsKey(zone) && catchesUp(commit, heads.get(zone)))
        && !ledger.accepted().contains(new Ledger.Version(commit, zone));
  }

  private boolean isSuperseded(Snapshot commit) {
    return isNewestBinding
        && newest.filter(it -> !it.equals(commit) && it.contains(commit)).isPresent();
  }

  /// After a force push, the new commits pass in a zone that never had the dropped one. That commit
  /// remains the newest until people go back from it on `main`, or until no zone has it after a
  /// change of the production branch.
  private void remember(Snapshot files, boolean leavesHead, boolean catchesUp) {
    if (!newest.equals(Optional.of(files))) {
      isNewestUndisputed = isNew(files);
    }
    boolean replacesNewest =
        newest.map(files::contains).orElse(true)
            || (isMainProduction()
                && (leavesHead
                    || (isOutdated(files) && !catchesUp)
                    || (!isNewestBinding && !heads.containsValue(newest.orElseThrow()))));
    if (files.isCleanOn(Repository.MAIN) && replacesNewest) {
      newest.stream()
          .flatMap(Snapshot::history)
          .forEach(it -> abandoned.put(it, files.repository.lastPosition()));
      files.history().forEach(abandoned::remove);
      newest = Optional.of(files);
      isNewestBinding = isMainProduction();
    }
    taken.add(files);
  }

  /// Whether these files continue `main`, and the store has never had their commit as a clean head
  /// or as an ancestor of a head.
  boolean isNew(Snapshot files) {
    return isMainProduction()
        && files.isCleanOn(Repository.MAIN)
        && files.number > productionSince
        && newest.map(files::contains).orElse(true)
        && taken.stream()
            .noneMatch(
                it -> it.equals(files) || (!it.commit().equals(files) && it.contains(files)));
  }

  /// Whether the store's last commit of `main` is one that a force push has dropped, and the store
  /// has never had the present tip.
  boolean hasTakenDroppedCommit(Snapshot tip) {
    return !taken.contains(tip) && newest.filter(it -> !tip.contains(it)).isPresent();
  }

  /// A planner with these files is at rest, or a job with them has ended.
  void delivered(Snapshot files, List<DomainName> zones) {
    if (isNew(files) || (isNewestUndisputed && newest.equals(Optional.of(files)))) {
      for (DomainName zone : zones) {
        if (!files.equals(heads.get(zone))
            && !staysOnTopOf(files, zone)
            && !world.exempts(Situation.OLDER_THAN_ABANDONED_HEAD, mayBeAbandoned(files))) {
          throw Property.PROGRESS.broken(
              "a new commit of the production branch is refused", zone, files, heads.get(zone));
        }
      }
    }
  }

  /// A shallow clone cannot show that a later head did not descend from this commit.
  private boolean mayBeAbandoned(Snapshot files) {
    return files.team().order() == Team.Order.SHALLOW_GIT
        && goneBackFrom.stream().anyMatch(it -> it.number > files.number);
  }

  /// People have deployed an edit of this commit to the zone, and the commit itself to another one.
  /// That is the same whichever of the two zones was first.
  private boolean staysOnTopOf(Snapshot files, DomainName zone) {
    return taken.contains(files)
        && heads.containsKey(zone)
        && heads.get(zone).commit().equals(files);
  }

  /// A plan has changed the records of a name.
  void enacted(DomainName owner, RecordSets contents) {
    DomainName zone = Layout.zoneOf(owner);
    if (taken.stream().noneMatch(it -> it.in(zone).equals(it) && it.at(owner).equals(contents))) {
      throw Property.PRODUCTION_BRANCH.broken(
          "a name gets records that no head has had", owner, Layout.text(contents));
    }
  }
}
