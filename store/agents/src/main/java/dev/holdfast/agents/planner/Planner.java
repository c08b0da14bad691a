package dev.holdfast.agents.planner;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.Delegations;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planner.PlannerStore.NotAcceptedException;
import dev.holdfast.agents.planner.ReconcileResult.Action;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.contract.Plural;
import dev.holdfast.drift.Drift;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns the plan files into the store's desired state. It is a reconciliation loop, like a
/// Kubernetes controller: it queues the names that may differ from their files, lets the
/// [Reconciler] decide on each, and carries the decisions out.
///
/// A large directory has too many names to compare on every change, so the planner keeps three sets
/// of names:
///
/// - `toPropose` has the names that probably need a plan, mostly because their entries in the files
///   have changed. The [Proposer] compares them with the store, and makes a plan of those that
///   differ.
/// - `changed` has the names that the watch of the store has reported. They are compared in
///   batches, and move to `toPropose` if they need a plan.
/// - `drifting` has the names that still differed at their last comparison. They are compared again
///   at intervals, because no event shows that a plan was abandoned or overtaken.
///
/// A full comparison of all names runs in the background, in case an event was lost. So the queues
/// need not survive a restart.
///
/// For example, a commit changes the address of `www`. The name enters `toPropose`, and the
/// proposer seals plan 7. While that plan waits, `www` is in `drifting`. An enactor then makes the
/// plan live, the watch puts `www` into `changed`, and the next comparison finds nothing left to
/// do. If an operator abandons plan 7 instead, the periodic comparison of `drifting` notices that,
/// and the planner proposes the change again.
///
/// The planner has no thread of its own. [#followFiles], [#followHealth] and [#report] each take
/// one step, and may run concurrently, each in one thread. If the store fails, a step throws, and
/// the next call continues its work.
public final class Planner {

  /// Where the plan files come from.
  public interface Directory {

    /// Their current contents; the same object as before if nothing has changed.
    DirectoryContents poll() throws InterruptedException;
  }

  /// @param name under which the planner reports; no other planner has it, and it is the same after
  ///   a restart
  /// @param directory the name of the directory with its files
  /// @param source empty to let the store find it
  /// @param branch that of `--branch`, whose clean commits are all that the planner offers; empty
  ///   if the planner is not strict
  public record Identity(String name, String directory, String source, String branch) {
    public Identity(String name, String directory, String source) {
      this(name, directory, source, "");
    }
  }

  /// Edits in a frozen zone make one waiting plan each. They must not use up the store's limit of
  /// sealed plans, which all zones share.
  static final int MAX_WAITING_PLANS = 100;

  /// How many versions of the files are recognised in the plans of earlier releases.
  private static final int EARLIER_VERSIONS = 1_000;

  /// Names that are compared although nothing has changed take at most one call in this time.
  private static final Duration BACKGROUND_PAUSE = Duration.ofSeconds(1);

  /// The pause between two comparisons of all names, and the same for a planner without a watch.
  static final Duration FULL_COMPARISON_PAUSE = Duration.ofMinutes(5);

  private static final Duration POLLING_PAUSE = Duration.ofSeconds(10);

  private static final String OLD_FORMAT =
      "This planner only checks backends, and proposes nothing until the cluster uses format 8. Upgrade all nodes, and keep a planner of the earlier release running until then.";

  private static final Logger log = LoggerFactory.getLogger(Planner.class);

  private final Directory directory;
  private final PlannerStore store;
  private final PoolHealth health;
  private final InstantSource clock;
  private final Reconciler.Known known;
  private final Proposer proposer;
  private final DriftReport report;
  private final DriftingNames drifting;
  private final CheckList checks;
  private final FollowedHeads heads;

  /// The names that probably need a plan.
  private final WorkQueue toPropose = new WorkQueue();

  /// The names that have changed in the store, mostly because a plan of this planner went live.
  private final WorkQueue changed = new WorkQueue();

  /// Zones of the store that were found to answer for names in the files of outer zones.
  private final Set<DomainName> innerZones = new HashSet<>();

  private final Set<Long> withdrawals = new TreeSet<>();

  private volatile FilesInForce files = FilesInForce.NONE;

  private boolean hasNewZone;

  private volatile boolean waitsForFormat;

  private volatile boolean isWatching = true;

  /// Whether the log has yet to report on new files: either a plan, or that none is needed.
  private boolean isUnanswered;

  // Only the thread that follows the files uses the fields from here on.
  private final Delegations delegations = new Delegations();
  private final Deque<Long> earlierDigests = new ArrayDeque<>();

  private boolean hasFoundOwnPlans;
  private Map<DomainName, String> failedLookups = Map.of();

  /// Whether the last plan was given up for newer files. The next one is not, so that files that
  /// change all the time are planned too.
  private boolean hasYielded;

  private Instant nextBackground = Instant.MIN;
  private Instant lastFullComparison;

  /// The last name of the full comparison so far; empty between two of them.
  private Optional<DomainName> comparedUpTo = Optional.empty();

  public Planner(
      Identity identity,
      Directory directory,
      FilesHistory history,
      PoolHealth health,
      PlannerStore store,
      InstantSource clock) {
    this.directory = directory;
    this.store = store;
    this.health = health;
    this.clock = clock;
    String name = identity.name();
    this.heads = new FollowedHeads(identity, history, store.sources(), clock, toPropose);
    this.known =
        new Reconciler.Known(name, new HashSet<>(), new HashMap<>(), new HashSet<>(), heads);
    this.proposer = new Proposer(store, known, identity.directory(), new Results());
    this.report = new DriftReport(name, store, clock);
    this.drifting = new DriftingNames(clock, report);
    this.checks = new CheckList(name, store, health);
    this.lastFullComparison = clock.instant();
  }

  /// Reports the results of checks, and reads from the store which backends to check.
  ///
  /// @return whether more work is waiting
  public boolean followHealth() {
    health.exchange();
    return checks.followStore();
  }

  /// Polls the files and the store, and proposes a plan for the names that differ.
  ///
  /// @return whether more work is waiting
  public boolean followFiles() throws InterruptedException {
    takeInFiles();
    heads.followClone();
    if (mustWaitForFormat()) {
      return false;
    }
    takeInChanges();
    withdraw();
    if (!isIdle()) {
      heads.follow();
    }

    if (leavesToPeer(toPropose.size(), Long.MAX_VALUE)) {
      return false;
    }
    propose();
    if (isUnanswered && !hasPlanningWork()) {
      isUnanswered = false;
      log.info("The plan files need no new plan; nothing is proposed.");
    }
    compareChanged();
    if (!clock.instant().isBefore(nextBackground)) {
      nextBackground = clock.instant().plus(BACKGROUND_PAUSE);
      takeInFailedLookups();
      compareUnsettled();
      combineWaitingPlans();

      continueFullComparison();
    }
    return heads.sendOffers() || hasPlanningWork() || changed.size() > 0;
  }

  /// An idle planner saves the call for the heads, because its calls for routing policies show that
  /// the store has not changed.
  private boolean isIdle() {
    return !hasPlanningWork()
        && changed.size() == 0
        && !isFullComparisonDue()
        && heads.isSettledAt(checks.revision());
  }

  private boolean hasPlanningWork() {
    return hasNewZone || !withdrawals.isEmpty() || toPropose.size() > 0;
  }

  /// A store without heads could not refuse outdated files, so no plan is made.
  private boolean mustWaitForFormat() {
    if (!store.storesSources()) {
      var _ = store.revision();
    }
    boolean waits = !store.storesSources();
    if (waits && !waitsForFormat) {
      log.warn(OLD_FORMAT);
    }
    waitsForFormat = waits;
    return waits;
  }

  /// Sends the store what has changed about this planner's zones and drift.
  ///
  /// @return whether more may be waiting
  public boolean report() {
    if (!checks.hasAsked()) {
      return false;
    }
    DirectoryContents read = files.directory();
    SortedTable<DomainName, DirectoryContents.Zone> zones = read.zones();
    if (zones.isEmpty() && read.problem().isPresent()) {
      // The zones stay in the report, so that they are also checked after the next restart.
      for (DomainName zone : checks.zones()) {
        zones = zones.plus(zone, new DirectoryContents.Zone(false, Optional.empty()));
      }
    }
    report.zones(zones, heads.withheld());
    return report.send(
        heads.cloneStatus(),
        Stream.of(
                Optional.of(OLD_FORMAT).filter(_ -> waitsForFormat),
                read.problem(),
                health.trouble(),
                watchTrouble(),
                heads.trouble(),
                checks.trouble())
            .flatMap(Optional::stream)
            .collect(Collectors.joining(" ")));
  }

  private Optional<String> watchTrouble() {
    return isWatching
        ? Optional.empty()
        : Optional.of(
            "This planner cannot watch its names, so it notices changes by others late. Its log has the cause.");
  }

  private void takeInFiles() throws InterruptedException {
    FilesInForce before = files;
    if (directory.poll() == before.directory() && !hasNewZone) {
      return;
    }
    // The files are read again after the revision. In the other order, a pause in between would
    // make them seem newer to the planners of earlier releases.
    long revision = store.revision();
    DirectoryContents read = directory.poll();
    Set<DomainName> cuts = new HashSet<>(delegations.toOtherZones(read.contents()));
    cuts.addAll(innerZones);
    Set<DomainName> apexes = apexes(store, cuts);
    hasNewZone = false;
    PlannedContents contents = Delegation.besideZones(read.contents(), apexes);
    FilesDigest digest = before.digest().next(contents);
    FilesVersion version =
        digest.whole() == before.version().digest()
            ? before.version()
            : new FilesVersion(digest.whole(), revision);
    FilesInForce after = new FilesInForce(read, contents, version, digest);
    if (!version.equals(before.version())) {
      remember(before.version().digest());
    }
    List<DomainName> candidates = differences(before, after);

    files = after;
    checks.takeFiles(after);
    heads.takeFiles(after);
    toPropose.add(candidates);
    isUnanswered |= !candidates.isEmpty();
  }

  /// Those of these names at which the store has a zone.
  static Set<DomainName> apexes(PlannerStore store, Set<DomainName> cuts) {
    List<DomainName> names = cuts.stream().sorted().toList();
    Set<DomainName> apexes = new HashSet<>();
    for (int from = 0; from < names.size(); from += Proposer.BATCH) {
      List<DomainName> some = names.subList(from, Math.min(names.size(), from + Proposer.BATCH));
      Map<DomainName, EndpointStatus> stored = store.inspect(some, 0);
      // A planner may plan in all of its own zone, so a name that it may not plan is in another
      // one.
      some.stream()
          .filter(cut -> !stored.containsKey(cut) || stored.get(cut).isApex())
          .forEach(apexes::add);
    }
    return apexes;
  }

  private void remember(long earlier) {
    if (earlier != FilesVersion.UNKNOWN.digest() && known.earlierDigests().add(earlier)) {
      earlierDigests.addLast(earlier);
    }
    if (earlierDigests.size() > EARLIER_VERSIONS) {
      known.earlierDigests().remove(earlierDigests.removeFirst());
    }
  }

  /// The names whose entries are new, have changed or are gone.
  private List<DomainName> differences(FilesInForce before, FilesInForce after) {
    List<DomainName> names = new ArrayList<>(after.contents().changesSince(before.contents()));
    before
        .contents()
        .endpoints()
        .differences(
            after.contents().endpoints(),
            (owner, was, is) -> {
              if (is.isEmpty()) {
                names.add(owner);
              } else if (was.isEmpty()
                  && before.zoneOf(owner).filter(DirectoryContents.Zone::isRead).isPresent()) {
                known
                    .entered()
                    .put(
                        owner,
                        new Reconciler.Entered(before.version().since(), after.version().since()));
              }
            });
    return names;
  }

  private void takeInChanges() {
    PlannerStore.Changes storeChanges =
        store.changes(files.contents(), files.directory().zones().keySet());
    isWatching = storeChanges.isWatching();
    changed.add(
        storeChanges.isComplete() ? storeChanges.names() : files.contents().endpoints().keySet());
    if (!hasFoundOwnPlans) {
      // Plans from before a restart may name what has left the files meanwhile.
      changed.add(store.waitingFor(known.planner()));
      hasFoundOwnPlans = true;
    }
  }

  private void withdraw() {
    for (long generation : List.copyOf(withdrawals)) {
      withdraw(List.of(generation), "it changes names that were removed from the plan files");
      withdrawals.remove(generation);
    }
  }

  /// The changes of these plans that the files still ask for go into the next one.
  private void withdraw(List<Long> generations, String reason) {
    for (long generation : generations) {
      try {
        store.abandon(generation, reason);
        log.info("Withdrew plan {}: {}.", generation, reason);
      } catch (NotAcceptedException refusal) {
        log.info("Plan {} cannot be withdrawn. {}", generation, refusal.getMessage());
        known.irrevocable().add(generation);
      }
    }
    toPropose.add(drifting.waiting());
  }

  private void combineWaitingPlans() {
    List<Long> waiting =
        drifting.ownPlans().stream().filter(plan -> !known.irrevocable().contains(plan)).toList();
    if (waiting.size() > MAX_WAITING_PLANS) {
      withdraw(waiting, "too many plans are waiting, so they are merged into one");
    }
  }

  /// Planners get new files at about the same time, and one large plan of them is enough.
  private boolean leavesToPeer(int names, long generation) {
    return names > Proposer.BATCH && store.isWriting(files.version().digest(), generation);
  }

  private void propose() throws InterruptedException {
    List<DomainName> names = toPropose.take(Integer.MAX_VALUE);
    try {
      proposer.propose(names, files);
    } catch (RuntimeException failure) {
      toPropose.add(names);
      throw failure;
    }
  }

  private void compareChanged() {
    List<DomainName> names = changed.take(Proposer.BATCH);
    try {
      compare(names);
    } catch (RuntimeException failure) {
      changed.add(names);
      throw failure;
    }
  }

  private void takeInFailedLookups() {
    Map<DomainName, String> before = failedLookups;
    failedLookups = health.failedLookups();
    if (!failedLookups.equals(before)) {
      changed.add(before.keySet());
      changed.add(failedLookups.keySet());
    }
  }

  private void compareUnsettled() {
    Map<DomainName, ReconcileResult> decisions = compare(drifting.due(Proposer.BATCH));
    if (decisions.values().stream().anyMatch(ReconcileResult::proposes)) {
      // A plan was abandoned or refused. All of it is proposed again, and not only these names.
      toPropose.add(drifting.waiting());
    }
  }

  private boolean isFullComparisonDue() {
    Duration pause = isWatching ? FULL_COMPARISON_PAUSE : POLLING_PAUSE;
    return comparedUpTo.isPresent() || !clock.instant().isBefore(lastFullComparison.plus(pause));
  }

  private void continueFullComparison() {
    if (!isFullComparisonDue()) {
      return;
    }
    var endpoints = files.contents().endpoints();
    List<DomainName> names =
        comparedUpTo.map(last -> endpoints.tailMap(last, false)).orElse(endpoints).keySet().stream()
            .limit(Proposer.BATCH)
            .toList();
    List<DomainName> settled = names.stream().filter(owner -> !isQueued(owner)).toList();
    Map<DomainName, ReconcileResult> decisions = compare(settled);
    takeInChanges();
    List<DomainName> missed =
        settled.stream()
            .filter(owner -> decisions.get(owner).needsWork() && !changed.has(owner))
            .toList();
    if (isWatching && !missed.isEmpty()) {
      report.countMissed(missed.size());
      log.warn(
          "The full comparison found drift at {} that no event had reported, for example {}",
          Plural.format("%d {name|names}", missed.size()),
          missed.getFirst());
    }
    comparedUpTo = names.size() < Proposer.BATCH ? Optional.empty() : Optional.of(names.getLast());
    lastFullComparison = clock.instant();
  }

  private boolean isQueued(DomainName owner) {
    return drifting.has(owner) || changed.has(owner) || toPropose.has(owner);
  }

  private Map<DomainName, ReconcileResult> compare(List<DomainName> names) {
    Map<DomainName, ReconcileResult> decisions =
        names.isEmpty() ? Map.of() : proposer.compare(names, files, 0);
    decisions.forEach(this::carryOut);
    return decisions;
  }

  private void carryOut(DomainName owner, ReconcileResult decision) {
    heads.decided(owner, decision);
    switch (decision.action()) {
      case Action.Defer _ -> {
        drifting.put(owner, new ReconcileResult(new Action.None(), decision.drift()));
        isUnanswered = false;
      }
      case Action.Propose _ -> toPropose.add(owner);
      case Action.SeparateZones(DomainName apex) -> {
        if (innerZones.add(apex)) {
          log.warn(
              "The store has a zone {}, which has no plan file. The names that an outer zone's file has at or below it stay in the outer zone.",
              apex);
        }
        hasNewZone = true;
      }

      case Action.Withdraw(long generation) -> {
        drifting.put(owner, decision);
        withdrawals.add(generation);
      }
      case Action.None _, Action.Await _ -> {
        drifting.put(
            owner,
            decision.isSettled() && failedLookups.containsKey(owner)
                ? decision.because(Drift.Cause.LOOKUP_FAILED, failedLookups.get(owner))
                : decision);
        if (decision.drift().isEmpty()) {
          known.entered().remove(owner);
        }
      }
    }
  }

  private final class Results implements Proposer.Listener {

    @Override
    public void decided(DomainName owner, ReconcileResult decision) {
      carryOut(owner, decision);
    }

    @Override
    public void postponed(List<DomainName> owners) {
      toPropose.add(owners);
    }

    @Override
    public boolean confirms(long generation, int names) throws InterruptedException {

      // A planner that was paused before it drew the generation has old files and a new number.
      hasYielded = !hasYielded && directory.poll().contents() != files.directory().contents();
      return !hasYielded && !leavesToPeer(names, generation);
    }

    @Override
    public List<DomainName> waiting() {
      return drifting.waiting();
    }

    @Override
    public void sealed(long generation, List<Command.Desired> contents, FilesInForce from) {
      log.info(
          "Plan {} is sealed; names: {}, record sets: {}, plan files: {}.",
          generation,
          contents.size(),
          contents.stream().mapToLong(it -> it.contents().size()).sum(),
          from.contents().files().size());
      isUnanswered = false;
    }
  }
}
