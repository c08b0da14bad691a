package dev.holdfast.agents.planner;

import dev.holdfast.agents.planner.PlannerStore.NotAcceptedException;
import dev.holdfast.agents.planner.ReconcileResult.Action;
import dev.holdfast.contract.Limits;
import dev.holdfast.drift.Drift;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.wanted.Intent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares names with the store, and makes one plan of those that need one.
final class Proposer {

  /// The names that one call reads.
  static final int BATCH = Limits.NAMES_PER_CALL;

  /// The rest of the caller's limit is left to the caller's other planners.
  private static final long PLAN_BYTES = Limit.STAGED_OCTETS_OF_CALLER.usual() / 2;

  /// Enough to find a few names that the store refuses among a million.
  private static final int MAX_HALVINGS = 64;

  private static final Drift ZONE_FORBIDDEN =
      new Drift(
          Drift.Cause.NOT_PROPOSED,
          "The planner lacks the role planner at this name, or at others that its source has in the zone");

  private static final Logger log = LoggerFactory.getLogger(Proposer.class);

  /// Receives what the proposer does not settle itself.
  interface Listener {

    /// A decision that has taken effect, or that needs something other than the plan under way.
    void decided(DomainName owner, ReconcileResult decision);

    /// Names that have to be compared once more.
    void postponed(List<DomainName> owners);

    /// Whether a plan that has just got its generation is still to be made.
    boolean confirms(long generation, int names) throws InterruptedException;

    void sealed(long generation, List<Command.Desired> endpoints, FilesInForce files);

    /// The names that wait for a plan, or for the store to accept one.
    List<DomainName> waiting();
  }

  private final PlannerStore store;

  private final Reconciler.Known known;
  private final String directory;
  private final Listener listener;
  private final FileZones fileZones;

  /// The revision just after the latest files of an earlier release that this planner replaces. A
  /// planner of that release yields only to files that were read after its own, and would otherwise
  /// repeat its plan without end.
  private long afterEarlierPlanners;

  /// @param directory the name of the directory, for the reasons of plans
  Proposer(PlannerStore store, Reconciler.Known known, String directory, Listener listener) {

    this.store = store;

    this.known = known;
    this.directory = directory;
    this.listener = listener;
    this.fileZones = new FileZones(this::live, log::warn);
  }

  private Map<DomainName, RecordSets> live(List<DomainName> owners) {
    return store.inspect(owners, 0).values().stream()
        .collect(Collectors.toMap(EndpointStatus::owner, EndpointStatus::live));
  }

  /// The decisions on at most [#BATCH] names.
  ///
  /// @param revision see [PlannerStore#inspect]
  Map<DomainName, ReconcileResult> compare(
      List<DomainName> owners, FilesInForce files, long revision) {
    return compare(owners, new Reconciler(files, known), revision);
  }

  private Map<DomainName, ReconcileResult> compare(
      List<DomainName> owners, Reconciler reconciler, long revision) {
    Map<DomainName, ReconcileResult> decisions = new LinkedHashMap<>();
    List<DomainName> compared = new ArrayList<>();
    List<DomainName> onlyReported = new ArrayList<>();
    for (DomainName owner : owners) {
      Optional<FollowedZone> refused =
          known.heads().plannable(owner).isPresent()
              ? Optional.empty()
              : known.heads().zoneOf(owner);
      if (refused.isEmpty()) {
        compared.add(owner);
      } else if (refused.get().isBehindWithSameRecords()) {
        // Such files are no drift themselves, and no other planner may be there to list a manual
        // change.
        compared.add(owner);
        onlyReported.add(owner);
      } else {
        decisions.put(
            owner,
            new ReconcileResult(
                new Action.Defer(),
                refused
                    .filter(it ->
                        it.comparison() == VersionComparison.FORBIDDEN
                            && reconciler.files().has(owner))
                    .map(_ -> ZONE_FORBIDDEN)));
      }
    }
    Map<DomainName, EndpointStatus> stored =
        compared.isEmpty() ? Map.of() : store.inspect(compared, revision);
    for (DomainName owner : compared) {
      EndpointStatus status = stored.get(owner);
      decisions.put(
          owner,
          status == null
              ? forbidden(owner, reconciler.files())
              : inOwnZone(reconciler.decide(status), status, reconciler.files()));
      if (decisions.get(owner).proposes()) {
        FilesVersion replaced = EarlierPlanners.lastFiles(status);
        afterEarlierPlanners =
            Math.max(
                afterEarlierPlanners,
                replaced.hasSource() || !replaced.isNewerThan(reconciler.files().version())
                    ? 0
                    : replaced.since() + 1);
      }
    }
    for (DomainName owner : onlyReported) {
      decisions.put(owner, deferred(owner, decisions.get(owner)));
    }
    return decisions;
  }

  /// A planner that is behind may repair nothing. Unless the head is only partly planned, which
  /// lists the whole zone, no other entry of the drift may show that the name needs a repair.
  private ReconcileResult deferred(DomainName owner, ReconcileResult decision) {
    ReconcileResult deferred = new ReconcileResult(new Action.Defer(), decision.drift());
    boolean isUnlisted =
        decision.proposes()
            && decision.drift().isEmpty()
            && known
                .heads()
                .zoneOf(owner)
                .flatMap(FollowedZone::head)
                .filter(it -> it.extent() == HeadProgress.Extent.PLANNED)
                .isPresent();
    return isUnlisted
        ? deferred.because(
            Drift.Cause.NOT_PROPOSED,
            "The planner may not repair this name, because its files are older than the store's. Update its clone")
        : deferred;
  }

  /// Holds a proposal back while the zone of the name's file is missing.
  private ReconcileResult inOwnZone(
      ReconcileResult decision, EndpointStatus name, FilesInForce files) {
    if (!files.has(name.owner())) {
      return decision;
    }
    return fileZones
        .awaitedBy(name.owner(), name.zone(), files.contents())
        .filter(_ -> decision.proposes())
        .map(zone ->
            ReconcileResult.leave(
                Drift.Cause.NOT_PROPOSED,
                "Its file is for zone %s, which the store lacks. Create that zone with '%s'"
                    .formatted(zone, FileZones.createCommand(zone, files.contents()))))
        .orElse(decision);
  }

  private static ReconcileResult forbidden(DomainName owner, FilesInForce files) {
    return files.has(owner)
        ? ReconcileResult.leave(
            Drift.Cause.NOT_PROPOSED, "The planner lacks the role planner at this name")
        : ReconcileResult.AS_WANTED;
  }

  /// Compares the names, and proposes a plan for those that need one . No plan is opened before
  /// some name is known to need it.
  void propose(List<DomainName> owners, FilesInForce files) throws InterruptedException {
    for (FollowedHeads.Batch batch :
        known.heads().batches(owners, others -> decide(others, files))) {
      propose(batch.names(), files, batch.files());
    }
  }

  private void decide(List<DomainName> owners, FilesInForce files) {
    for (int from = 0; from < owners.size(); from += BATCH) {
      compare(batch(owners, from), files, 0).forEach(listener::decided);
    }
  }

  private void propose(List<DomainName> owners, FilesInForce files, SourceFiles source)
      throws InterruptedException {
    for (int from = 0; from < owners.size(); from += BATCH) {
      List<DomainName> toPropose = new ArrayList<>();
      compare(batch(owners, from), files, 0)
          .forEach((owner, decision) -> {
            if (decision.proposes()) {
              toPropose.add(owner);
            } else {
              listener.decided(owner, decision);
            }
          });
      if (!toPropose.isEmpty()) {
        toPropose.addAll(owners.subList(Math.min(owners.size(), from + BATCH), owners.size()));
        planOrHalve(toPropose, files, source, MAX_HALVINGS);
        return;
      }
    }
  }

  /// Plans these names. If the store refuses the contents of some, it plans each half by itself.
  ///
  /// @return how many of the halvings are left
  private int planOrHalve(
      List<DomainName> owners, FilesInForce files, SourceFiles source, int halvings)
      throws InterruptedException {
    Map<DomainName, ReconcileResult> proposed = new LinkedHashMap<>();
    try {
      plan(owners, files, source, proposed);
    } catch (NotAcceptedException refusal) {
      List<List<DomainName>> parts = inseparableParts(proposed);
      if (refusal.isOfContents() && parts.size() > 1 && halvings > 0) {
        int half = parts.size() / 2;
        int left = planOrHalve(joined(parts.subList(0, half)), files, source, halvings - 1);
        return planOrHalve(joined(parts.subList(half, parts.size())), files, source, left);
      }
      if (parts.isEmpty()) {
        // No plan was opened, so it is not known yet which of the names need one.
        collect(owners, files, source, 0, proposed);
      }
      ReconcileResult refused =
          ReconcileResult.leave(Drift.Cause.NOT_PROPOSED, refusal.getMessage());
      proposed.keySet().forEach(owner -> listener.decided(owner, refused));
    }
    return halvings;
  }

  /// The names of a zone that counts plans stay together, because halves could pass its guard.
  private static List<List<DomainName>> inseparableParts(
      Map<DomainName, ReconcileResult> proposed) {
    Map<DomainName, List<DomainName>> parts = new LinkedHashMap<>();
    proposed.forEach((owner, decision) ->
        parts
            .computeIfAbsent(
                proposal(decision).countingZone().orElse(owner), _ -> new ArrayList<>(1))
            .add(owner));
    return List.copyOf(parts.values());
  }

  private static List<DomainName> joined(List<List<DomainName>> parts) {
    return parts.stream().flatMap(List::stream).toList();
  }

  /// @param proposed receives the decisions on the names of the plan
  private void plan(
      List<DomainName> owners,
      FilesInForce files,
      SourceFiles source,
      Map<DomainName, ReconcileResult> proposed)
      throws InterruptedException {
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.FILES,
            known.planner(),
            new FilesVersion(
                files.version().digest(), Math.max(files.version().since(), afterEarlierPlanners)),
            false,
            true,
            Optional.of(source));
    String reason = reason(source, directory);
    PlannerStore.Opened plan = store.open(origin, reason);
    if (!listener.confirms(plan.generation(), owners.size())) {
      listener.postponed(owners);
      giveUp(plan.generation(), "newer files or another planner's plan supersede it");
      return;
    }
    // The store is read after the generation was drawn, so any later edit has a greater one.
    collect(owners, files, source, plan.revision(), proposed);
    if (proposed.isEmpty()) {
      giveUp(plan.generation(), "the store already has the desired state");
      return;
    }
    List<Command.Desired> contents =
        proposed.entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(it -> proposal(it.getValue()).desired())
            .toList();
    try {
      known
          .heads()
          .seal(proposed.keySet(), offer -> store.seal(plan.generation(), contents, reason, offer));
    } catch (PlannerStore.OvertakenException _) {
      listener.postponed(List.copyOf(proposed.keySet()));
      giveUp(plan.generation(), "another planner was first");
      return;
    } catch (NotAcceptedException refusal) {
      giveUp(plan.generation(), "the store has refused its contents");
      throw refusal;
    }
    proposed.forEach((owner, decision) ->
        listener.decided(
            owner,
            new ReconcileResult(new Action.Await(plan.generation(), true), decision.drift())));
    listener.sealed(plan.generation(), contents, files);
    known.heads().follow();
  }

  /// Adds the names that need a plan to `proposed`.
  ///
  /// It also repeats the waiting names of those zones that the change budget or a stage holds.
  /// Otherwise an edit or a put at one name of a refused plan would give that name a small plan,
  /// which passes the guard. Other waiting names stay in their plans, so that an override or a
  /// rollback of this plan does not reach other people's changes.
  ///
  /// The names of an atomic plan are not repeated, because they would then go live one by one. The
  /// exception is a plan of which the files have changed a name. The store abandons it anyway, and
  /// the changed name must not pass the budget without the others. If that plan has taken over an
  /// older atomic one, whose names are as they were, the older one stays whole.
  private void collect(
      List<DomainName> owners,
      FilesInForce files,
      SourceFiles source,
      long revision,
      Map<DomainName, ReconcileResult> proposed) {
    long left = fill(owners, new Reconciler(files, known), revision, proposed, PLAN_BYTES);
    Set<DomainName> zones = new HashSet<>();
    proposed.values().forEach(decision -> proposal(decision).countingZone().ifPresent(zones::add));
    if (!zones.isEmpty()) {
      Set<Long> overtaken = new HashSet<>();
      proposed.values().forEach(it -> overtaken.addAll(proposal(it).overtakenAtomic()));
      BiPredicate<EndpointStatus, EndpointStatus.Waiting> repeats =
          (name, plan) ->
              name.zone().filter(zones::contains).isPresent()
                  && (!plan.fitsZoneLimits() || isOfSameFiles(plan, files))
                  && overtaken.containsAll(plan.atomicPlans());
      List<DomainName> waiting =
          listener.waiting().stream()
              .filter(owner ->
                  !proposed.containsKey(owner)
                      && isWithinAny(owner.plain(), zones)
                      && known.heads().fitsInto(source, owner))
              .sorted()
              .toList();
      var _ = fill(waiting, new Reconciler(files, known, repeats), revision, proposed, left);
    }
  }

  /// A rollout asks only the newest plan of its files whether names still wait. If that plan lacked
  /// some, a gate could end the rollout early, and an abort could no longer undo its first stages.
  private static boolean isOfSameFiles(EndpointStatus.Waiting plan, FilesInForce files) {
    return plan.origin().files().digest() == files.version().digest();
  }

  private static boolean isWithinAny(DomainName owner, Set<DomainName> zones) {
    return IntStream.rangeClosed(0, owner.labelCount())
        .mapToObj(owner::ancestor)
        .anyMatch(zones::contains);
  }

  /// Adds proposals until they take `bytes`, and returns how many bytes are left.
  private long fill(
      List<DomainName> owners,
      Reconciler reconciler,
      long revision,
      Map<DomainName, ReconcileResult> proposed,
      long bytes) {
    long left = bytes;
    for (int from = 0; from < owners.size(); from += BATCH) {
      if (left < 0) {
        listener.postponed(owners.subList(from, owners.size()));
        break;
      }
      for (var decided : compare(batch(owners, from), reconciler, revision).entrySet()) {
        if (decided.getValue().action() instanceof Action.Propose(Command.Desired desired, _, _)) {
          proposed.put(decided.getKey(), decided.getValue());
          left -=
              PlanContents.octets(desired.owner(), desired.contents())
                  + desired.intent().orElse(Intent.NONE).octets();
        } else {
          listener.decided(decided.getKey(), decided.getValue());
        }
      }
    }
    return left;
  }

  static String reason(SourceFiles source, String directory) {
    return source.checkout().isOrdered() ? source.text() : "plan files in " + directory;
  }

  private static Action.Propose proposal(ReconcileResult decision) {
    return (Action.Propose) decision.action();
  }

  private void giveUp(long generation, String reason) {
    try {
      store.abandon(generation, reason);
    } catch (NotAcceptedException refusal) {
      log.info("Plan {} stays open until cleanup. {}", generation, refusal.getMessage());
    }
  }

  private static List<DomainName> batch(List<DomainName> owners, int from) {
    return owners.subList(from, Math.min(owners.size(), from + BATCH));
  }
}
