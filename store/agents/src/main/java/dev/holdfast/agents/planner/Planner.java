package dev.holdfast.agents.planner;

import dev.holdfast.agents.folder.FolderContents;
import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.planfile.Delegation;
import dev.holdfast.agents.planfile.Delegations;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.agents.planner.PlannerStore.NotAcceptedException;
import dev.holdfast.agents.planner.Verdict.Action;
import dev.holdfast.agents.planner.Verdict.Kind;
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
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the names that the [Reconciler] has to look at, and carries out its verdicts.
///
/// It has no thread of its own. [#followFiles], [#followHealth] and [#report] each take one step,
/// and may run at the same time in a thread each. If the store fails, a step throws, and the next
/// one continues its work.
public final class Planner {

  /// Where the plan files come from.
  public interface Folder {

    /// What they say at this moment; the same object as before if nothing has changed.
    FolderContents look() throws InterruptedException;
  }

  /// A larger fail-over becomes several plans, so that the next one does not wait for all of it.
  static final int HEALTH_PLAN_NAMES = 10_000;

  /// Fail-overs in a frozen zone make one waiting plan each. They must not use up the store's limit
  /// of sealed plans, which all zones share.
  static final int MOST_WAITING_PLANS = 100;

  /// The versions of the files whose waiting plans are withdrawn, whichever planner made them.
  private static final int EARLIER_VERSIONS = 1_000;

  /// Names that are compared although nothing has changed take at most one call in this time.
  private static final Duration BACKGROUND_PAUSE = Duration.ofSeconds(1);

  /// The pause between two comparisons of all names, and the same for a planner without a watch.
  static final Duration FULL_COMPARISON_PAUSE = Duration.ofMinutes(5);

  private static final Duration POLLING_PAUSE = Duration.ofSeconds(10);

  private static final Logger log = LoggerFactory.getLogger(Planner.class);

  private final Folder folder;
  private final PlannerStore store;
  private final PoolHealth health;
  private final InstantSource clock;
  private final Reconciler.Known known;
  private final Proposer proposer;
  private final DriftReport report;
  private final Findings findings;
  private final DrainBacklog drainBacklog;

  /// The names that probably need a plan, by its kind.
  private final Map<Kind, Suspects> needy = new EnumMap<>(Kind.class);

  /// The names that have changed in the store, mostly because a plan of this planner went live.
  private final Suspects changed = new Suspects();

  /// Zones of the store that were found to answer for names in the files of outer zones.
  private final Set<DomainName> innerZones = ConcurrentHashMap.newKeySet();

  private final Set<Long> withdrawals = new ConcurrentSkipListSet<>();

  private volatile FilesInForce files = FilesInForce.NONE;
  private volatile boolean hasNewZone;
  private volatile boolean isPlanningFailOver;

  /// Held while the drains are read, so that an older list cannot replace a newer one.
  private final Object readingDrains = new Object();

  private volatile DrainsInForce drains = DrainsInForce.NONE;
  private volatile boolean areDrainsOutdated = true;
  private volatile boolean hasAskedForDrains;
  private volatile Optional<String> drainTrouble = Optional.empty();

  private volatile boolean isWatching = true;

  /// Whether new files have neither led to a plan nor been logged as needing none.
  private volatile boolean isUnanswered;

  /// The last plan that had record sets which the files leave as they are.
  private volatile Optional<PlanWithKept> withKept = Optional.empty();

  private record PlanWithKept(long generation, PlannedContents part) {}

  // Only the thread that follows the files uses the fields from here on.
  private final Delegations delegations = new Delegations();
  private final Deque<Long> earlierDigests = new ArrayDeque<>();
  private FilesDigest digest = FilesDigest.NONE;
  private boolean hasFoundOwnPlans;

  /// Whether it has had pools while the format of the store had none.
  private boolean lacksPools;

  /// Whether the last plan was given up for newer files. The next one is not, so that files that
  /// change all the time are planned too.
  private boolean hasYielded;

  private Instant nextBackground = Instant.MIN;
  private Instant lastFullComparison;

  /// The last name of the full comparison so far; empty between two of them.
  private Optional<DomainName> comparedUpTo = Optional.empty();

  /// @param name under which it reports; no other planner has it, and it is the same after a
  ///   restart
  /// @param folderName for the reasons of its plans
  public Planner(
      String name,
      String folderName,
      Folder folder,
      PoolHealth health,
      PlannerStore store,
      InstantSource clock) {
    this.folder = folder;
    this.store = store;
    this.health = health;
    this.clock = clock;
    this.known =
        new Reconciler.Known(
            name,
            ConcurrentHashMap.newKeySet(),
            new ConcurrentHashMap<>(),
            ConcurrentHashMap.newKeySet(),
            new ConcurrentHashMap<>(),
            new HeldPlans(),
            new FormerPools());
    this.proposer = new Proposer(store, health, known, folderName, new Results());
    this.report = new DriftReport(name, store, clock);
    this.findings = new Findings(clock, report);
    this.drainBacklog = new DrainBacklog(name, HEALTH_PLAN_NAMES);
    this.lastFullComparison = clock.instant();
    Stream.of(Kind.values()).forEach(kind -> needy.put(kind, new Suspects()));
  }

  /// Proposes a plan for the names whose backends have gone down or come up, or have been drained.
  ///
  /// @return whether more work is waiting
  public boolean followHealth() throws InterruptedException {
    health.exchange(false);
    needy.get(Kind.HEALTH).add(health.takeChanged());
    if (store.haveDrainsChanged() || areDrainsOutdated) {
      readDrains();
    }
    if (needy.get(Kind.HEALTH).size() < HEALTH_PLAN_NAMES) {
      needy.get(Kind.HEALTH).add(drainBacklog.nextPart());
    }
    isPlanningFailOver = needy.get(Kind.HEALTH).size() > 0;
    try {
      propose(Kind.HEALTH, HEALTH_PLAN_NAMES);
    } finally {
      isPlanningFailOver = false;
    }
    return hasHealthWork();
  }

  private boolean hasHealthWork() {
    return needy.get(Kind.HEALTH).size() > 0 || !drainBacklog.isEmpty();
  }

  /// If the store refuses to list the drains, the last ones stay in force, and fail-over goes on.
  private void readDrains() {
    synchronized (readingDrains) {
      areDrainsOutdated = true;
      try {
        DrainsInForce before = drains;
        drains = new DrainsInForce(store.drains());
        List<DomainName> concerned = drains.concernedSince(before, known.former().checked());
        needy.get(Kind.HEALTH).add(drainBacklog.firstPartOf(concerned));
        drainTrouble = Optional.empty();
        areDrainsOutdated = false;
      } catch (NotAcceptedException refusal) {
        String text = "This planner cannot read the drains. " + refusal.getMessage();
        if (drainTrouble.isEmpty()) {
          log.warn("{}", text);
        }
        drainTrouble = Optional.of(text);
      }
      hasAskedForDrains = true;
    }
  }

  /// Looks at the files and the store, and proposes a plan for the names that differ.
  ///
  /// @return whether more work is waiting
  public boolean followFiles() throws InterruptedException {
    if (!hasAskedForDrains) {
      readDrains();
    }
    takeInFiles();
    takeInChanges();
    withdraw();
    replaceHeldPlans();
    if (leavesToPeer(needy.get(Kind.FILES).size(), Long.MAX_VALUE)) {
      return false;
    }
    propose(Kind.FILES, Integer.MAX_VALUE);
    propose(Kind.BESIDE_HAND_EDIT, Integer.MAX_VALUE);
    if (isUnanswered && !hasPlanningWork()) {
      isUnanswered = false;
      log.info("The plan files need no new plan; nothing is proposed.");
    }
    statePools();
    compareChanged();
    checkBackends();
    if (!clock.instant().isBefore(nextBackground)) {
      nextBackground = clock.instant().plus(BACKGROUND_PAUSE);
      compareUnsettled();
      combineWaitingPlans();
      findUndone();
      continueFullComparison();
    }
    return hasPlanningWork() || changed.size() > 0;
  }

  private boolean hasPlanningWork() {
    return hasNewZone
        || !withdrawals.isEmpty()
        || !heldPlansDue().isEmpty()
        || needy.get(Kind.FILES).size() + needy.get(Kind.BESIDE_HAND_EDIT).size() > 0;
  }

  /// Sends the store what has changed about this planner's zones and drift.
  ///
  /// @return whether more may be waiting
  public boolean report() {
    return report.send(
        Stream.of(files.folder().problem(), health.trouble(), watchTrouble(), drainTrouble)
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
    if (folder.look() == before.folder() && !hasNewZone) {
      return;
    }
    // The revision is read before the look that counts. However long this planner is paused in
    // between, its files do not seem newer than they are.
    long revision = store.revision();
    FolderContents read = folder.look();
    Set<DomainName> cuts = new HashSet<>(delegations.toOtherZones(read.contents()));
    Set<DomainName> inner = Set.copyOf(innerZones);
    cuts.addAll(inner);
    Set<DomainName> apexes = apexes(cuts);
    // The other thread may have found another zone meanwhile.
    hasNewZone = false;
    if (innerZones.size() > inner.size()) {
      hasNewZone = true;
    }
    PlannedContents contents = Delegation.besideZones(read.contents(), apexes);
    digest = digest.next(contents);
    boolean isSame = digest.whole() == before.version().digest();
    FilesVersion version = isSame ? before.version() : new FilesVersion(digest.whole(), revision);
    FilesInForce after = new FilesInForce(read, contents, version, digest.ofRecords());
    if (!isSame) {
      remember(before.version().digest());
    }
    List<DomainName> suspects = differences(before, after);
    known.former().takeIn(contents.pools());
    files = after;
    checkBackends();
    report.zones(read.zones());
    needy.get(Kind.FILES).add(suspects);
    isUnanswered |= !suspects.isEmpty();
  }

  private void checkBackends() {
    health.check(known.former().checked());
  }

  /// Those of these names at which the store has a zone.
  private Set<DomainName> apexes(Set<DomainName> cuts) {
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
                  && before.zoneOf(owner).filter(FolderContents.Zone::isRead).isPresent()) {
                known.entered().put(owner, before.version().since());
              }
            });
    return names;
  }

  private void takeInChanges() {
    PlannerStore.Changes news = store.changes(files.contents(), files.folder().zones().keySet());
    isWatching = news.isWatching();
    changed.add(news.isComplete() ? news.names() : files.contents().endpoints().keySet());
    if (!hasFoundOwnPlans) {
      // Plans from before a restart may name what has left the files meanwhile.
      changed.add(store.waitingFor(known.planner()));
      hasFoundOwnPlans = true;
    }
  }

  private void withdraw() {
    for (long generation : withdrawals) {
      withdraw(List.of(generation), "it names what has left the plan files");
      withdrawals.remove(generation);
    }
  }

  /// What is still wanted of these plans goes into the next one.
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
    needy.get(Kind.FILES).add(findings.waiting());
  }

  private List<Long> heldPlansDue() {
    boolean isBusy = hasHealthWork() || isPlanningFailOver;
    return known.held().due(isBusy, clock.instant());
  }

  private void replaceHeldPlans() {
    List<Long> due = heldPlansDue();
    if (!due.isEmpty()) {
      withdraw(
          due,
          "a guard holds it back and some of its names have changed, so a new plan takes its place");
      needy.get(Kind.FILES).add(known.held().withdrawn(due));
    }
  }

  /// Once an upgrade has raised the format, the store needs the pools of all names.
  private void statePools() {
    if (!store.storesPools()) {
      lacksPools |= !files.contents().pools().isEmpty();
    } else if (lacksPools) {
      lacksPools = false;
      needy.get(Kind.FILES).add(files.contents().pools().keySet());
    }
  }

  private void combineWaitingPlans() {
    List<Long> waiting =
        findings.ownPlans().stream().filter(plan -> !known.irrevocable().contains(plan)).toList();
    if (waiting.size() > MOST_WAITING_PLANS) {
      withdraw(waiting, "many plans wait, and one takes their place");
    }
  }

  /// Planners get new files at about the same time, and one large plan of them is enough.
  private boolean leavesToPeer(int names, long generation) {
    return names > Proposer.BATCH && store.isWriting(files.version().digest(), generation);
  }

  private void propose(Kind kind, int most) throws InterruptedException {
    List<DomainName> names = needy.get(kind).take(most);
    try {
      proposer.propose(kind, names, files);
    } catch (RuntimeException failure) {
      needy.get(kind).add(names);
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

  private void compareUnsettled() {
    Map<DomainName, Verdict> verdicts = compare(findings.due(Proposer.BATCH));
    if (verdicts.values().stream().anyMatch(verdict -> verdict.proposes(Kind.FILES))) {
      // A plan was abandoned or refused. All of it is proposed again, and not only these names.
      needy.get(Kind.FILES).add(findings.waiting());
    }
  }

  private void findUndone() {
    withKept
        .flatMap(plan -> store.undone(plan.generation(), plan.part()))
        .ifPresent(undone -> {
          withKept = Optional.empty();
          known.undone().putAll(undone);
          needy.get(Kind.FILES).add(undone.keySet());
        });
  }

  private void continueFullComparison() {
    Duration pause = isWatching ? FULL_COMPARISON_PAUSE : POLLING_PAUSE;
    if (comparedUpTo.isEmpty() && clock.instant().isBefore(lastFullComparison.plus(pause))) {
      return;
    }
    var endpoints = files.contents().endpoints();
    List<DomainName> names =
        comparedUpTo.map(last -> endpoints.tailMap(last, false)).orElse(endpoints).keySet().stream()
            .limit(Proposer.BATCH)
            .toList();
    List<DomainName> settled = names.stream().filter(owner -> !isSuspect(owner)).toList();
    Map<DomainName, Verdict> verdicts = compare(settled);
    takeInChanges();
    List<DomainName> missed =
        settled.stream()
            .filter(owner -> verdicts.get(owner).needsWork() && !changed.has(owner))
            // The other thread may be about to plan a fail-over.
            .filter(owner -> !verdicts.get(owner).proposes(Kind.HEALTH))
            .toList();
    if (isWatching && !missed.isEmpty()) {
      report.countMissed(missed.size());
      log.warn(
          "Only the comparison of all names has found that {} of them differ, for example {}",
          missed.size(),
          missed.getFirst());
    }
    comparedUpTo = names.size() < Proposer.BATCH ? Optional.empty() : Optional.of(names.getLast());
    lastFullComparison = clock.instant();
  }

  private boolean isSuspect(DomainName owner) {
    return findings.has(owner)
        || changed.has(owner)
        || needy.values().stream().anyMatch(queue -> queue.has(owner));
  }

  private Map<DomainName, Verdict> compare(List<DomainName> names) {
    Map<DomainName, Verdict> verdicts =
        names.isEmpty() ? Map.of() : proposer.compare(names, files, 0);
    verdicts.forEach(this::carryOut);
    return verdicts;
  }

  private void carryOut(DomainName owner, Verdict verdict) {
    switch (verdict.action()) {
      case Action.Propose proposal -> needy.get(proposal.kind()).add(owner);
      case Action.SeparateZones(DomainName apex) -> {
        if (innerZones.add(apex)) {
          log.warn(
              "The store has a zone {}, which has no plan file. The names that an outer zone's file has at or below it stay in the outer zone.",
              apex);
        }
        hasNewZone = true;
      }
      case Action.Replace(long generation) -> {
        findings.put(owner, verdict);
        known.held().requestReplacement(generation);
      }
      case Action.Withdraw(long generation) -> {
        findings.put(owner, verdict);
        withdrawals.add(generation);
      }
      case Action.None _, Action.Await _ -> {
        findings.put(owner, verdict);
        if (verdict.drift().isEmpty()) {
          known.entered().remove(owner);
        }
        if (verdict.isSettled()) {
          known.undone().remove(owner);
          known.held().forget(owner);
        }
      }
    }
  }

  private final class Results implements Proposer.Listener {

    @Override
    public void decided(DomainName owner, Verdict verdict) {
      carryOut(owner, verdict);
    }

    @Override
    public void postponed(Kind kind, List<DomainName> owners) {
      needy.get(kind).add(owners);
    }

    @Override
    public boolean confirms(Kind kind, long generation, int names) throws InterruptedException {
      if (kind != Kind.FILES) {
        return true;
      }
      // A planner that was paused before it drew the generation has old files and a new number.
      hasYielded = !hasYielded && folder.look().contents() != files.folder().contents();
      return !hasYielded && !leavesToPeer(names, generation);
    }

    @Override
    public DrainsInForce drains() {
      return drains;
    }

    @Override
    public void readDrains() {
      Planner.this.readDrains();
    }

    @Override
    public void sealed(long generation, List<Command.Desired> contents, FilesInForce from) {
      log.info(
          "Plan {} is sealed; endpoints: {}, record sets: {}, plan files: {}.",
          generation,
          contents.size(),
          contents.stream().mapToLong(it -> it.contents().size()).sum(),
          from.contents().files().size());
      List<DomainName> kept =
          contents.stream()
              .map(Command.Desired::owner)
              .filter(from.contents().kept()::containsKey)
              .filter(owner -> !known.undone().containsKey(owner))
              .toList();
      if (!kept.isEmpty()) {
        withKept = Optional.of(new PlanWithKept(generation, from.contents().only(kept)));
      }
      isUnanswered = false;
    }
  }
}
