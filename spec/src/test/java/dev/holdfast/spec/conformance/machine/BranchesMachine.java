package dev.holdfast.spec.conformance.machine;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.sources.VersionOrder;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.Head;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.spec.conformance.Counterpart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The state machine in the terms of `Branches.tla`. This class plays the repository and the
/// clients, and the state machine decides.
final class BranchesMachine implements Counterpart<BranchesMachine.World> {
  private static final String MAIN = "main";
  private static final String IDEA = "idea";
  private static final String JOB = "";

  enum Files {
    CLEAN,
    EDITED,
    UNREADABLE
  }

  /// @param histories by the number of a commit, that commit and its ancestors. Commit 0 is none
  record Repository(PVector<PSet<Integer>> histories, int main, int idea) {
    static final Repository FIRST =
        new Repository(TreePVector.singleton(HashTreePSet.empty()), 0, 0).pushing(0);

    int next() {
      return histories.size();
    }

    boolean contains(int tip, int commit) {
      return histories.get(tip).contains(commit);
    }

    /// @param merged a second parent, or 0
    Repository pushing(int merged) {
      PSet<Integer> history = histories.get(main).plusAll(histories.get(merged)).plus(next());
      return new Repository(histories.plus(history), next(), idea);
    }

    Repository pushingAside() {
      PSet<Integer> history = histories.get(idea == 0 ? main : idea).plus(next());
      return new Repository(histories.plus(history), main, next());
    }

    Repository merging() {
      return contains(idea, main) ? withMain(idea) : pushing(idea);
    }

    Repository withMain(int tip) {
      return new Repository(histories, tip, idea);
    }

    Tree checkedOut(int commit) {
      return new Tree(commit, Files.CLEAN, contains(main, commit) ? MAIN : IDEA, main);
    }

    Checkout.Ancestry ancestry(Tree tree, int other) {
      if (contains(tree.commit(), other)) {
        return Checkout.Ancestry.AFTER;
      }
      return contains(other, tree.commit()) && contains(tree.remote(), other)
          ? Checkout.Ancestry.BEFORE
          : Checkout.Ancestry.APART;
    }
  }

  /// A work tree.
  ///
  /// @param local the branch that is checked out
  /// @param remote the commit at the remote ref of `main`
  record Tree(int commit, Files files, String local, int remote) {
    Tree with(Files changed) {
      return new Tree(commit, changed, local, remote);
    }

    long digest() {
      return (long) commit * Files.values().length + files.ordinal();
    }
  }

  /// The store, and the module's variables that the store never sees.
  record World(Sender store, Repository repository, PMap<String, Tree> clones) {
    World with(Sender next) {
      return new World(next, repository, clones);
    }

    World with(Repository next) {
      return new World(store, next, clones);
    }

    World with(String planner, Tree tree) {
      return new World(store, repository, clones.plus(planner, tree));
    }

    World sending(Command command) {
      return with(store.with(command));
    }

    State state() {
      return store.state().at(store.now());
    }

    Source source() {
      return store.state().sources().byName().get(SourceCommands.SOURCE);
    }

    SourceZone stored(DomainName zone) {
      return store.state().sources().findOrPlaceholder(SourceCommands.SOURCE, zone);
    }
  }

  private final List<String> planners;
  private final List<String> strict;
  private final List<String> firstZones;
  private final Map<String, DomainName> zones = new TreeMap<>();
  private final boolean sendsAncestors;
  private final boolean areShallow;
  private final boolean hasWrongClock;

  /// By the number of a commit.
  private final List<Checkout> checkouts = new ArrayList<>(List.of(Checkout.NONE));

  private final List<String> keys;

  BranchesMachine(Map<String, Object> constants) {
    this.planners = Sender.members(constants.get("Planners"), String.class);
    this.strict = Sender.members(constants.get("Strict"), String.class);
    this.firstZones = Sender.members(constants.get("Zones"), String.class);
    this.sendsAncestors = (Boolean) constants.get("SendsAncestors");
    List<String> disturbances = Sender.members(constants.get("Disturbances"), String.class);
    this.areShallow = disturbances.contains("shallow clones");
    this.hasWrongClock = disturbances.contains("wrong clock");
    for (String constant : List.of("Zones", "NewZones")) {
      Sender.members(constants.get(constant), String.class)
          .forEach(zone -> zones.put(zone, DomainName.of(zone + ".test.")));
    }
    IntStream.rangeClosed(1, (Integer) constants.get("Commits"))
        .forEach(commit -> checkouts.add(SourceCommands.commit(commit)));
    this.keys = checkouts.stream().map(Checkout::key).toList();
  }

  @Override
  public World start() {
    // The store's clock is ahead of all commit times.
    World world =
        new World(Sender.EMPTY.later(Duration.ofHours(1)), Repository.FIRST, HashTreePMap.empty());
    for (DomainName zone : zones.values()) {
      world = world.with(world.store().withZone(zone));
    }
    for (String planner : planners) {
      world =
          world
              .with(planner, Repository.FIRST.checkedOut(1))
              .sending(SourceCommands.join(planner, SourceCommands.SOURCE))
              .sending(report(planner, MAIN));
    }
    for (String zone : firstZones) {
      for (String planner : planners) {
        world = offering(world, planner, world.clones().get(planner), zones.get(zone));
      }
    }
    return world;
  }

  @Override
  public World after(World before, String action, List<Object> arguments) {
    Repository repository = before.repository();
    return switch (action) {
      case "RunJob" ->
          offering(
              before,
              JOB,
              repository.checkedOut((Integer) arguments.getFirst()),
              zones.get((String) arguments.get(1)));
      // The command only asks the store how it compares the commit, which `compared` includes.
      case "RepeatPlainJob" -> before;
      case "SetSourceBranch" ->
          before.sending(new Command.SetSourceBranch(SourceCommands.SOURCE, MAIN));
      case "AcceptVersions" -> accepting(before, zones.get((String) arguments.getFirst()));
      case "Wait" -> waiting(before, (Set<?>) arguments.getFirst());
      case "Push" -> before.with(repository.pushing(0));
      case "PushAside" -> before.with(repository.pushingAside());
      case "Merge" -> before.with(repository.merging());
      case "ForcePush" -> before.with(repository.withMain((Integer) arguments.getFirst()));
      default -> atPlanner(before, action, (String) arguments.getFirst(), arguments.getLast());
    };
  }

  private World atPlanner(World before, String action, String planner, Object argument) {
    Repository repository = before.repository();
    Tree tree = before.clones().get(planner);
    return switch (action) {
      case "OfferVersions" -> offering(before, planner, tree, zones.get((String) argument));
      case "ReportPlanner" ->
          before.sending(report(planner, strict.contains(planner) ? MAIN : tree.local()));
      case "Pull" -> before.with(planner, repository.checkedOut(repository.main()));
      case "CheckOut" -> before.with(planner, repository.checkedOut((Integer) argument));
      case "Edit" -> before.with(planner, tree.with(Files.EDITED));
      case "LoseRepository" -> before.with(planner, tree.with(Files.UNREADABLE));
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private World offering(World before, String sender, Tree tree, DomainName zone) {
    return before.sending(new Command.OfferVersions(offer(before, sender, tree, zone)));
  }

  private Offer offer(World world, String sender, Tree tree, DomainName zone) {
    Repository repository = world.repository();
    Head head = world.stored(zone).head();
    Branch branch = world.source().branch().orElseThrow();
    boolean isStrict = strict.contains(sender);
    boolean isOnIdea =
        !isStrict
            && branch.name().equals(IDEA)
            && (areShallow
                ? tree.commit() == repository.idea()
                : repository.contains(repository.idea(), tree.commit()));
    boolean isUnreadable = tree.files() == Files.UNREADABLE;
    Offer.OfZone offered =
        new Offer.OfZone(
            zone,
            tree.digest(),
            tree.files() == Files.EDITED,
            ancestry(repository, tree, keys.indexOf(head.version().checkout().key())),
            head.copyOf(sender).filter(Head.Copy::hadHead).isPresent(),
            Optional.of(SourceCommands.SAME_NAMES));
    return new Offer(
            SourceCommands.SOURCE,
            sender,
            world.store().state().revision(),
            checkout(repository, isUnreadable ? 0 : tree.commit())
                .on(isOnIdea ? IDEA : tree.local()),
            repository.histories().get(tree.commit()).stream()
                .filter(it -> it != tree.commit() && sendsAncestors && !isUnreadable)
                .map(keys::get)
                .toList(),
            List.of(offered))
        .with(
            new Offer.BranchCheck(
                branch.lastKey(),
                ancestry(repository, tree, keys.indexOf(branch.lastKey())),
                isStrict,
                isUnreadable));
  }

  private Checkout.Ancestry ancestry(Repository repository, Tree tree, int other) {
    return areShallow && other != tree.commit()
        ? Checkout.Ancestry.UNKNOWN
        : repository.ancestry(tree, other);
  }

  private Checkout checkout(Repository repository, int number) {
    if (!hasWrongClock
        || !repository.contains(repository.idea(), number)
        || repository.contains(repository.main(), number)) {
      return checkouts.get(number);
    }
    Commit commit = checkouts.get(number).commit().orElseThrow();
    return Checkout.of(
        new Commit(commit.id(), commit.time().plusSeconds(checkouts.size()), "", ""));
  }

  private World accepting(World before, DomainName zone) {
    Tree tip = before.repository().checkedOut(before.repository().main());
    Version version = new Version(tip.digest(), checkouts.get(tip.commit()), false);
    return before.sending(
        new Command.AcceptVersions(
            SourceCommands.SOURCE, List.of(new Command.ZoneVersion(zone, version))));
  }

  private World waiting(World before, Set<?> silent) {
    World world = before.with(before.store().later(VersionOrder.OUTVOTED_AFTER));
    for (String planner : reporting(before)) {
      String named = before.state().sources().members().get(planner).branch();
      world = silent.contains(planner) ? world : world.sending(report(planner, named));
    }
    return world;
  }

  private Command report(String planner, String branch) {
    PlannerStatus.Clone clone =
        new PlannerStatus.Clone(
            branch, strict.contains(planner), Optional.empty(), Optional.empty());
    return new Command.ReportPlanner(
        planner,
        new PlannerStatus.Summary("", 0, 0, true, Optional.of(clone)),
        false,
        zones.values().stream().map(zone -> new Command.ReportedZone(zone, "")).toList(),
        List.of(),
        List.of(),
        List.of());
  }

  private List<String> reporting(World world) {
    SourceZone stored = world.stored(zones.get(firstZones.getFirst()));
    return planners.stream()
        .filter(it -> VersionOrder.isReporting(world.state(), stored, it))
        .toList();
  }

  @Override
  public Object compared(World world) {
    Branch branch = world.source().branch().orElseThrow();
    Map<String, Object> byZone = new HashMap<>();
    zones.forEach((name, zone) -> byZone.put(name, compared(world, zone)));
    return Map.of(
        "branch", branch.name(),
        "last", keys.indexOf(branch.lastKey()),
        "rejected", commits(world.source().rejected()),
        "reporting", Set.copyOf(reporting(world)),
        "zones", byZone);
  }

  private Map<String, Object> compared(World world, DomainName zone) {
    Head head = world.stored(zone).head();
    Map<String, Object> copies = new HashMap<>();
    Map<String, Object> ofPlanners = new HashMap<>();
    for (String planner : planners) {
      copies.put(planner, copy(world, head.copyOf(planner)));
      ofPlanners.put(planner, standing(world, planner, world.clones().get(planner), zone));
    }
    Set<Object> ofJobs = new HashSet<>();
    for (int commit = 1; commit < world.repository().next(); commit++) {
      Tree tree = world.repository().checkedOut(commit);
      ofJobs.add(Map.of("commit", commit, "standing", standing(world, JOB, tree, zone)));
    }
    return Map.of(
        "version",
        version(Optional.of(head.version())),
        "accepted",
        version(head.accepted()),
        "lineage",
        commits(world.source().ancestorsOf(head.version().checkout())),
        "copies",
        copies,
        "planners",
        ofPlanners,
        "jobs",
        ofJobs);
  }

  private String standing(World world, String sender, Tree tree, DomainName zone) {
    Offer offer = offer(world, sender, tree, zone);
    return text(VersionOrder.judge(world.state(), Sender.ROOT, offer, offer.zones().getFirst()));
  }

  private static Map<String, Object> copy(World world, Optional<Head.Copy> copy) {
    boolean isOld =
        copy.filter(it -> it.standing() != VersionComparison.AT_HEAD)
            .filter(it -> it.since().isBefore(world.store().now()))
            .isPresent();
    return Map.of(
        "version", version(copy.map(Head.Copy::version)),
        "standing", copy.map(it -> text(it.standing())).orElse("none"),
        "hadHead", copy.filter(Head.Copy::hadHead).isPresent(),
        "isOld", isOld);
  }

  /// The inverse of [Tree#digest].
  private static Map<String, Object> version(Optional<Version> version) {
    int digest = version.map(it -> (int) it.digest()).orElse(0);
    Files[] kinds = Files.values();
    return Map.of("commit", digest / kinds.length, "files", text(kinds[digest % kinds.length]));
  }

  private Set<Integer> commits(List<String> ofCommits) {
    return ofCommits.stream().map(keys::indexOf).collect(Collectors.toSet());
  }

  private static String text(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
