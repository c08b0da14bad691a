package dev.holdfast.agents.planner;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planner.ReconcileResult.Action;
import dev.holdfast.drift.Drift;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Submits one version of a source's files, by the rules of planners. It does the work of a
/// [Planner] without a name, and ends when the store has the version.
///
/// Unlike a planner, it changes nothing if the files of any zone are refused, and it never divides
/// a plan that the store refuses. After a failure, another submission of the same files continues
/// the work.
public final class SourceSubmission {
  /// How often other writers may force a new comparison.
  private static final int MAX_RETRIES = 50;

  private static final Drift UNRESOLVED =
      new Drift(
          Drift.Cause.LOOKUP_FAILED,
          "The target of its ALIAS has no address. Correct the target, and submit the files again");

  /// @param directory the name of the directory with the files
  /// @param reason of the plans; by default the commit
  /// @param isWhole whether these are all files of the source, so that a missing zone has lost its
  ///   files
  /// @param resolving puts addresses in place of each ALIAS, because there may be no planner that
  ///   looks them up
  /// @param branch whose clean commits are all that may be submitted; empty for any files
  /// @param isAtomic whether all changes must be in one atomic plan
  public record Request(
      String source,
      String directory,
      Optional<String> reason,
      boolean isWhole,
      UnaryOperator<PlannedContents> resolving,
      String branch,
      boolean isAtomic) {

    public Request(
        String source,
        String directory,
        Optional<String> reason,
        boolean isWhole,
        UnaryOperator<PlannedContents> resolving) {
      this(source, directory, reason, isWhole, resolving, "", false);
    }

    public Request onBranch(String required) {
      return new Request(source, directory, reason, isWhole, resolving, required, isAtomic);
    }

    public Request atomicIf(boolean atomic) {
      return new Request(source, directory, reason, isWhole, resolving, branch, atomic);
    }

    public static Request ofDirectory(String source, String directory) {
      return new Request(source, directory, Optional.empty(), true, UnaryOperator.identity());
    }
  }

  /// A zone whose files may not become its head.
  ///
  /// @param head empty if the zone has none, or the caller may not read it
  public record Refused(
      DomainName zone, VersionComparison standing, Version own, Optional<Version> head) {}

  /// @param hasChanged whether the submission has written to the store. Beside refused zones, it
  ///   means that a newer version came while it ran
  /// @param sealed the generations of its plans
  /// @param waiting the generations of all plans that the files wait for, the newest first
  /// @param withdrawn the plans of earlier versions that it has abandoned
  /// @param left how many names have left the files with this version
  /// @param lostZones those that have lost their files with this version
  /// @param drifts the names that no plan makes as the files say
  public record Result(
      List<Refused> refused,
      boolean hasChanged,
      List<Long> sealed,
      List<Long> waiting,
      List<Long> withdrawn,
      int left,
      List<DomainName> lostZones,
      SortedMap<DomainName, Drift> drifts) {}

  private final Request request;
  private final DirectoryContents directory;
  private final PlannerStore store;
  private final WorkQueue toPropose = new WorkQueue();
  private final FollowedHeads heads;
  private final Reconciler.Known known;
  private final Set<DomainName> innerZones = new HashSet<>();
  private final Set<DomainName> submittedEarlier = new HashSet<>();
  private final List<Long> sealed = new ArrayList<>();
  private final List<Long> withdrawn = new ArrayList<>();

  /// The waiting atomic plans at whose names this submission proposes something.
  private final Set<Long> overtakenAtomic = new HashSet<>();

  private final Map<DomainName, Long> waiting = new HashMap<>();
  private final SortedMap<DomainName, Drift> drifts = new TreeMap<>();
  private FilesInForce files = FilesInForce.NONE;
  private PlannedContents resolved = PlannedContents.NONE;
  private boolean hasChanged;
  private int left;

  private SourceSubmission(
      Request request,
      DirectoryContents directory,
      FilesHistory history,
      PlannerStore store,
      InstantSource clock) {
    this.request = request;
    this.directory = directory;
    this.store = store;
    this.heads =
        new FollowedHeads(
            new Planner.Identity("", request.directory(), request.source(), request.branch()),
            history,
            store.sources(),
            clock,
            toPropose);
    this.known = new Reconciler.Known("", Set.of(), Map.of(), new HashSet<>(), heads);
  }

  /// @param directory in which each zone is read and has a checkout
  /// @throws PlannerStore.NotAcceptedException if the store refuses the caller or the contents
  /// @throws PlannerStore.OvertakenException if other writers are first every time
  public static Result submit(
      Request request,
      DirectoryContents directory,
      FilesHistory history,
      PlannerStore store,
      InstantSource clock) {
    if (!directory.zones().values().stream()
        .allMatch(it -> it.isRead() && it.checkout().isPresent())) {
      throw new IllegalArgumentException("the version of some zone's files is not known");
    }
    Optional<String> objection =
        new CloneBranches(history, request.branch(), Optional.empty())
            .firstObjection(directory.zones().values());
    if (objection.isPresent()) {
      throw new PlannerStore.NotAcceptedException(objection.get() + ".", false);
    }
    return new SourceSubmission(request, directory, history, store, clock).run();
  }

  private Result run() {
    takeFiles();
    // An earlier submission may have marked a name, and ended before it dealt with the name's plan.
    store.waitingFor("").stream()
        .filter(owner -> heads.zoneOf(owner).isPresent())
        .forEach(submittedEarlier::add);
    toPropose.add(submittedEarlier);
    // Each round sends one offer, which lists a limited number of names.
    for (int round = 0;
        round
            <= MAX_RETRIES
                + (files.contents().endpoints().size() + files.contents().kept().size() + left)
                    / Offer.MAX_NAMES;
        round++) {
      heads.follow();
      List<FollowedZone> zones = directory.zones().keySet().stream().map(heads::zone).toList();
      if (heads.source().isEmpty()) {
        continue;
      }
      List<Refused> refused =
          zones.stream()
              .filter(it -> !it.mayPlan() && it.comparison() != VersionComparison.HEAD_MOVED)
              .map(it ->
                  new Refused(
                      it.name(),
                      it.comparison(),
                      it.version().orElseThrow(),
                      it.head().map(HeadStatus::version)))
              .toList();
      if (!refused.isEmpty()) {
        return result(refused, List.of());
      }
      // A new zone within a refused one has this comparison too, and no retry would change it.
      if (zones.stream().anyMatch(it -> it.comparison() == VersionComparison.HEAD_MOVED)) {
        continue;
      }
      left =
          Math.max(hasChanged ? left : 0, zones.stream().mapToInt(FollowedZone::leftCount).sum());
      if (!step()) {
        List<DomainName> lost = request.isWhole() ? heads.offerLostZones() : List.of();
        hasChanged |= !lost.isEmpty();
        return result(List.of(), lost);
      }
    }
    throw new PlannerStore.OvertakenException(
        "Other writers have changed the zones of source %s %d times during the submission. Submit the files again."
            .formatted(request.source(), MAX_RETRIES));
  }

  private Result result(List<Refused> refused, List<DomainName> lost) {
    return new Result(
        refused,
        hasChanged,
        List.copyOf(sealed),
        waiting.values().stream().distinct().sorted(Comparator.reverseOrder()).toList(),
        List.copyOf(withdrawn),
        left,
        lost,
        drifts);
  }

  private void takeFiles() {
    long revision = store.revision();
    if (!store.storesSources()) {
      throw new PlannerStore.NotAcceptedException(
          "The cluster stores no sources before format 8. Upgrade all nodes, or submit the files without --source.",
          false);
    }
    innerZones.addAll(Planner.apexes(store, Delegation.toOtherZones(directory.contents())));
    PlannedContents contents = Delegation.besideZones(directory.contents(), innerZones);
    FilesDigest digest = files.digest().next(contents);
    files =
        new FilesInForce(directory, contents, new FilesVersion(digest.whole(), revision), digest);
    resolved = request.resolving().apply(contents);
    heads.takeFiles(files);
  }

  /// Compares the queued names, and does the first thing that they need.
  ///
  /// @return false if nothing was left to do
  private boolean step() {
    SortedMap<DomainName, Action> work = compare(toPropose.take(Integer.MAX_VALUE), false);
    requireNothingLeftOut();
    if (work.isEmpty()) {
      long accepted = heads.acceptedOffers();
      boolean hasSent = heads.sendOffers();
      hasChanged |= heads.acceptedOffers() > accepted;
      return hasSent;
    }
    if (removesObstacles(work.values())) {
      toPropose.add(work.keySet());
    } else {
      // A guard that judges plans as a whole must see the waiting names too.
      List<DomainName> names =
          Stream.concat(work.keySet().stream(), waiting.keySet().stream()).sorted().toList();
      List<FollowedHeads.Batch> batches = heads.batches(names, toPropose::add);
      requireOnePlan(batches, work.keySet());
      for (FollowedHeads.Batch batch : batches) {
        if (batch.names().stream().anyMatch(work::containsKey)) {
          plan(batch);
        }
      }
    }
    return true;
  }

  /// A manual change stays in force in an atomic submission too, but no other name may be missing.
  private void requireNothingLeftOut() {
    if (!request.isAtomic()) {
      return;
    }
    drifts.forEach((owner, drift) -> {
      if (drift.cause() != Drift.Cause.CHANGED_BY_HAND) {
        throw new PlannerStore.NotAcceptedException(
            "An atomic plan would have to leave out %s, so none was submitted. %s."
                .formatted(owner, drift.detail()),
            false);
      }
    });
  }

  private void requireOnePlan(List<FollowedHeads.Batch> batches, Set<DomainName> changed) {
    if (request.isAtomic()
        && (batches.size() != 1 || !Set.copyOf(batches.getFirst().names()).containsAll(changed))) {
      throw new PlannerStore.NotAcceptedException(
          "No single plan can have all changes of the files, so none was submitted. A plan has one commit and at most %d zones. Submit fewer zones, or run the command without --atomic."
              .formatted(Offer.MAX_ZONES / 2),
          false);
    }
  }

  /// Carries out the actions that have to precede a plan, and returns whether there were any.
  private boolean removesObstacles(Collection<Action> actions) {
    Set<Long> outdated = new TreeSet<>();
    boolean hasNewZone = false;
    for (Action action : actions) {
      if (action instanceof Action.Withdraw(long generation)) {
        outdated.add(generation);
      } else if (action instanceof Action.SeparateZones(DomainName apex)) {
        hasNewZone |= innerZones.add(apex);
      }
    }
    if (hasNewZone) {
      takeFiles();
      return true;
    }
    for (long generation : outdated) {
      // Nobody would repeat what the plan has for other zones, so a part of the files only
      // overtakes it.
      if (request.isWhole()
          && abandons(generation, "it changes names that were removed from the plan files")) {
        withdrawn.add(generation);
        hasChanged = true;
        toPropose.add(waiting.keySet());
      } else {
        known.irrevocable().add(generation);
      }
    }
    return !outdated.isEmpty();
  }

  /// A sealed plan that cannot be abandoned is overtaken, and an open one is left to cleanup.
  private boolean abandons(long generation, String reason) {
    try {
      store.abandon(generation, reason);
      return true;
    } catch (PlannerStore.NotAcceptedException _) {
      return false;
    }
  }

  private void plan(FollowedHeads.Batch batch) {
    String reason =
        request.reason().orElseGet(() -> Proposer.reason(batch.files(), request.directory()));
    PlannerStore.Opened plan =
        store.open(
            new PlanOrigin(
                    PlanOrigin.Source.OTHER,
                    "",
                    files.version(),
                    false,
                    true,
                    Optional.of(batch.files()))
                .atomicIf(request.isAtomic()),
            reason);
    try {
      // The store is read after the generation was drawn, so any later edit has a greater one.
      SortedMap<DomainName, Action> work = compare(batch.names(), true);
      if (work.isEmpty() || !work.values().stream().allMatch(Action.Propose.class::isInstance)) {
        throw new PlannerStore.OvertakenException("the names have changed");
      }
      requireNothingLeftOut();
      List<Command.Desired> contents =
          work.values().stream().map(it -> ((Action.Propose) it).desired()).toList();
      heads.seal(work.keySet(), offer -> store.seal(plan.generation(), contents, reason, offer));
      for (DomainName owner : work.keySet()) {
        heads.decided(owner, ReconcileResult.of(new Action.Await(plan.generation(), true)));
        waiting.put(owner, plan.generation());
      }
      sealed.add(plan.generation());
      hasChanged = true;
    } catch (PlannerStore.OvertakenException _) {
      toPropose.add(batch.names());
      abandons(plan.generation(), "another writer was first");
    } catch (PlannerStore.NotAcceptedException refusal) {
      abandons(plan.generation(), "the store has refused its contents");
      throw refusal;
    }
  }

  /// Returns the names that need an action.
  ///
  /// @param repeatsAll whether a name is proposed even if a plan of these same files waits for it
  private SortedMap<DomainName, Action> compare(List<DomainName> names, boolean repeatsAll) {
    SortedMap<DomainName, Action> work = new TreeMap<>();
    for (List<DomainName> some :
        names.stream().gather(Gatherers.windowFixed(Proposer.BATCH)).toList()) {
      Map<DomainName, EndpointStatus> stored = store.inspect(some, 0);
      for (DomainName owner : some) {
        EndpointStatus name = stored.get(owner);
        if (name == null && files.has(owner)) {
          throw new PlannerStore.NotAcceptedException(
              "This principal lacks the role planner at %s Grant it with 'holdfast access grant', or remove the name from the files."
                  .formatted(owner),
              true);
        }
        ReconcileResult decision =
            name == null ? ReconcileResult.AS_WANTED : decide(name, repeatsAll);
        heads.decided(owner, decision);
        waiting.remove(owner);
        drifts.remove(owner);
        decision.drift().ifPresent(it -> drifts.put(owner, it));
        if (decision.needsWork()) {
          work.put(owner, decision.action());
        } else if (decision.action() instanceof Action.Await(long generation, _)
            && isOfSource(name.waiting().orElseThrow())) {
          waiting.put(owner, generation);
        }
      }
    }
    return work;
  }

  private boolean isOfSource(EndpointStatus.Waiting plan) {
    return plan.origin()
        .sourceFiles()
        .filter(it -> it.source().equals(request.source()))
        .isPresent();
  }

  /// The changes that wait in plans of other versions are repeated, so that one plan makes this
  /// version live.
  private boolean repeats(EndpointStatus name, EndpointStatus.Waiting plan, boolean repeatsAll) {
    boolean hasSameFiles =
        isOfSource(plan) && plan.origin().files().digest() == files.version().digest();
    if (Reconciler.isAtomic(plan) && !request.isAtomic()) {
      // Whoever submits the same version without --atomic asks for its names one by one. A later
      // commit asks for nothing, unless it changes one of these names.
      return overtakenAtomic.containsAll(plan.atomicPlans())
          || (hasSameFiles && hasSameCheckout(name.owner(), plan));
    }
    return repeatsAll || !hasSameFiles || Reconciler.isAtomic(plan) != request.isAtomic();
  }

  private boolean hasSameCheckout(DomainName owner, EndpointStatus.Waiting plan) {
    String key = plan.origin().sourceFiles().orElseThrow().checkout().key();
    return heads
        .zoneOf(owner)
        .flatMap(FollowedZone::version)
        .filter(it -> it.checkout().key().equals(key))
        .isPresent();
  }

  private ReconcileResult decide(EndpointStatus name, boolean repeatsAll) {
    ReconcileResult decision =
        new Reconciler(files, known, (it, plan) -> repeats(it, plan, repeatsAll)).decide(name);
    if (decision.isSettled() && waitsFromBeforeSource(name)) {
      decision =
          ReconcileResult.of(
              new Action.Propose(
                  files.contents().desired(name.owner()), Optional.empty(), List.of()));
    }
    if (!(decision.action()
        instanceof Action.Propose(Command.Desired desired, var zone, var atomic))) {
      return decision;
    }
    overtakenAtomic.addAll(atomic);
    return resolved.endpoints().containsKey(name.owner()) || !files.has(name.owner())
        ? new ReconcileResult(
            new Action.Propose(withAddresses(desired), zone, atomic), decision.drift())
        : new ReconcileResult(new Action.None(), Optional.of(UNRESOLVED));
  }

  /// A job may have submitted earlier files without a source. The first version overtakes a plan
  /// that still waits from that time, because it could go live later, and would hold up all
  /// retirements until then.
  private boolean waitsFromBeforeSource(EndpointStatus name) {
    return submittedEarlier.contains(name.owner())
        && files.has(name.owner())
        && name.source().isEmpty()
        && heads.zoneOf(name.owner()).orElseThrow().head().isEmpty();
  }

  private Command.Desired withAddresses(Command.Desired stated) {
    RecordSets contents = stated.contents();
    for (var alias : files.contents().definition(stated.owner()).aliases()) {
      contents =
          resolved
              .endpoints()
              .get(stated.owner())
              .find(alias.type())
              .map(contents::with)
              .orElse(contents);
    }
    return new Command.Desired(stated.owner(), contents, stated.pools(), stated.intent());
  }
}
