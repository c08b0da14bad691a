package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.Offer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// All versions of a team's files, in the true order in which people have pushed them. A
/// **position** is the number of a push. After a forced push, one version can have several
/// positions. Commits beside `main` and half-written files have a position too.
final class Repository {
  static final String MAIN = "main";

  /// No ordinary edit has these addresses.
  private static final int FIRST_SIDE_ADDRESS = 100;

  private static final int HALF_WRITTEN_ADDRESS = 12;

  final Team team;
  private final World world;
  private final SeededRandom random;
  private final List<Snapshot> pushes = new ArrayList<>();
  private int tipPosition;

  Repository(Team team, World world, SeededRandom random) {
    this.team = team;
    this.world = world;
    this.random = random;
    pushes.add(snapshot(Optional.empty(), team.layout().firstFiles(), MAIN));
  }

  int lastPosition() {
    return pushes.size() - 1;
  }

  Snapshot at(int position) {
    return pushes.get(position);
  }

  int tipPosition() {
    return tipPosition;
  }

  Snapshot tip() {
    return at(tipPosition);
  }

  /// The first position from `least` on whose version passes the test.
  OptionalInt find(int least, Predicate<Snapshot> test) {
    return IntStream.range(least, pushes.size()).filter(it -> test.test(at(it))).findFirst();
  }

  void commit(Consumer<SortedMap<DomainName, RecordSets>> edit) {
    // Git stores times in seconds.
    world.pass(Duration.ofSeconds(1));
    SortedMap<DomainName, RecordSets> entries = new TreeMap<>(tip().entries);
    edit.accept(entries);
    world.count(Situation.COMMIT);
    push(snapshot(Optional.of(tip()), entries, MAIN));
  }

  /// Makes a commit that is not on `main`.
  ///
  /// @param branch empty if the commit stays in one clone
  Snapshot commitAside(Snapshot parent, String branch) {
    world.pass(Duration.ofSeconds(1));
    SortedMap<DomainName, RecordSets> entries = new TreeMap<>(parent.entries);
    entries.put(
        random.pick(team.layout().lasting), Layout.address(FIRST_SIDE_ADDRESS + pushes.size()));
    Snapshot next = snapshot(Optional.of(parent), entries, branch);
    world.eventLog().log(team.toString(), () -> "commits %s after %s".formatted(next, parent));
    pushes.add(next);
    return next;
  }

  /// The files of a commit, one of which ends within an address.
  Snapshot halfWritten(Snapshot commit, DomainName zone) {
    world.count(Situation.HALF_WRITTEN);
    SortedMap<DomainName, RecordSets> entries = new TreeMap<>(commit.entries);
    entries.put(DomainName.of("api." + team + "." + zone), Layout.address(HALF_WRITTEN_ADDRESS));
    return pushes.stream()
        .filter(it -> it.commit().equals(commit) && it.entries.equals(entries))
        .findFirst()
        .orElseGet(() -> {
          pushes.add(
              new Snapshot(
                  this,
                  pushes.size(),
                  Optional.of(commit),
                  commit.checkout,
                  entries,
                  commit.branch,
                  Optional.of(zone)));
          return pushes.getLast();
        });
  }

  /// Brings the changes of a side branch into `main` as one new commit.
  void squash(Snapshot last) {
    world.count(Situation.SQUASH_MERGE);
    commit(files -> commitsOfBranch(last).forEach(it -> replay(it, files)));
  }

  /// Repeats each commit of a side branch on `main`.
  void rebase(Snapshot last) {
    world.count(Situation.REBASE_MERGE);
    commitsOfBranch(last).forEach(it -> commit(files -> replay(it, files)));
  }

  private static List<Snapshot> commitsOfBranch(Snapshot last) {
    return last.history().takeWhile(it -> it.branch.equals(last.branch)).toList().reversed();
  }

  private static void replay(Snapshot commit, SortedMap<DomainName, RecordSets> files) {
    commit.entries.forEach((owner, contents) -> {
      if (!contents.equals(commit.parent.orElseThrow().at(owner))) {
        files.put(owner, contents);
      }
    });
  }

  /// Takes the last commit back with a new one.
  void revert() {
    tip()
        .parent
        .ifPresent(before -> {
          world.count(Situation.REVERT);
          commit(files -> {
            files.clear();
            files.putAll(before.entries);
          });
        });
  }

  /// Drops the last commits. Without git, this is the deployment of an earlier version.
  void forceBack(int commits) {
    tip()
        .history()
        .skip(commits)
        .findFirst()
        .ifPresent(earlier -> {
          world.count(Situation.FORCED_PUSH);
          push(earlier);
        });
  }

  private void push(Snapshot next) {
    world
        .eventLog()
        .log(
            team.toString(),
            () ->
                "pushes %s: %s"
                    .formatted(
                        next,
                        team.layout().names.stream()
                            .filter(owner -> !next.at(owner).equals(tip().at(owner)))
                            .map(owner -> owner + " " + Layout.text(next.at(owner)))
                            .toList()));
    tipPosition = pushes.size();
    pushes.add(next);
  }

  private Snapshot snapshot(
      Optional<Snapshot> parent, SortedMap<DomainName, RecordSets> entries, String branch) {
    int number = pushes.size();
    Checkout checkout =
        switch (team.order()) {
          case GIT, SHALLOW_GIT -> checkout(number, world.now());
          case GIT_WITH_WRONG_CLOCKS ->
              checkout(
                  number,
                  world.now().minusSeconds(random.between(0, Duration.ofDays(1).toSeconds())));
          case NUMBERS -> Checkout.of(number + 1L);
          case NONE -> Checkout.NONE;
        };
    return new Snapshot(this, number, parent, checkout, entries, branch, Optional.empty());
  }

  private Checkout checkout(int number, Instant time) {
    return Checkout.of(
        new Commit(
            HexFormat.of().toHexDigits(random.next()).repeat(4),
            time,
            team.toString(),
            "Change " + number));
  }

  /// The history that a new clone shows to its planner.
  ///
  /// @param checkedOut gives its local branch, which is empty for a detached checkout
  FilesHistory newClone(Supplier<String> checkedOut) {
    return team.usesGit()
        ? new Clone(
            team.order() == Team.Order.SHALLOW_GIT && random.happens(0.7),
            random.happens(0.3),
            checkedOut)
        : FilesHistory.NONE;
  }

  private final class Clone implements FilesHistory {
    private final boolean isShallow;

    /// Whether the clone fetches commits before it checks them out.
    private final boolean hasLaterCommits;

    private final Supplier<String> checkedOut;

    Clone(boolean isShallow, boolean hasLaterCommits, Supplier<String> checkedOut) {
      this.checkedOut = checkedOut;
      this.isShallow = isShallow;
      this.hasLaterCommits = hasLaterCommits;
    }

    private Stream<Commit> history(Commit commit) {
      return pushes.stream()
          .filter(it -> it.checkout.commit().orElseThrow().equals(commit))
          .limit(1)
          .flatMap(Snapshot::history)
          .map(it -> it.checkout.commit().orElseThrow());
    }

    @Override
    public Checkout.Ancestry ancestry(Commit own, Commit head) {
      if (isShallow) {
        return Checkout.Ancestry.UNKNOWN;
      }
      if (history(own).anyMatch(head::equals)) {
        return Checkout.Ancestry.AFTER;
      }
      return hasLaterCommits && history(head).anyMatch(own::equals)
          ? Checkout.Ancestry.BEFORE
          : Checkout.Ancestry.APART;
    }

    @Override
    public List<String> ancestors(Commit own) {
      return history(own)
          .skip(1)
          .limit(isShallow ? 0 : Offer.MAX_ANCESTORS)
          .map(Commit::key)
          .toList();
    }

    @Override
    public String checkedOutBranch() {
      return checkedOut.get();
    }

    @Override
    public boolean isOnBranch(Commit own, String branch) {
      return pushes.stream()
          .filter(it -> it.isCleanOn(branch))
          .flatMap(Snapshot::history)
          .anyMatch(it -> it.checkout.commit().orElseThrow().equals(own));
    }

    @Override
    public String location() {
      return "git.invalid/" + team;
    }
  }
}
