package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.planner.PlannerStore.NotAcceptedException;
import dev.holdfast.agents.planner.Verdict.Action;
import dev.holdfast.agents.planner.Verdict.Kind;
import dev.holdfast.contract.Limits;
import dev.holdfast.drift.Drift;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares names with the store, and makes one plan of those that need one.
final class Proposer {

  /// The names that one call reads.
  static final int BATCH = Limits.NAMES_PER_CALL;

  /// The rest of the caller's limit is left to fail-overs and to the caller's other planners.
  private static final long PLAN_BYTES = Limit.STAGED_OCTETS_OF_CALLER.usual() / 2;

  /// Enough to find a few names that the store refuses among a million.
  private static final int MOST_HALVINGS = 64;

  private static final Logger log = LoggerFactory.getLogger(Proposer.class);

  /// Receives what the proposer does not settle itself.
  interface Listener {

    /// A verdict that has taken effect, or that needs something other than the plan under way.
    void decided(DomainName owner, Verdict verdict);

    /// Names that have to be compared once more, for a plan of this kind.
    void postponed(Kind kind, List<DomainName> owners);

    /// Whether a plan that has just got its generation is still to be made.
    boolean confirms(Kind kind, long generation, int names) throws InterruptedException;

    void sealed(long generation, List<Command.Desired> endpoints, FilesInForce files);

    /// The drains as they were last read.
    DrainsInForce drains();

    /// Reads the drains anew.
    void readDrains();
  }

  private final PlannerStore store;
  private final PoolHealth health;
  private final Reconciler.Known known;
  private final String folder;
  private final Listener listener;

  /// @param folder the name of the folder, for the reasons of plans
  Proposer(
      PlannerStore store,
      PoolHealth health,
      Reconciler.Known known,
      String folder,
      Listener listener) {
    this.store = store;
    this.health = health;
    this.known = known;
    this.folder = folder;
    this.listener = listener;
  }

  /// The verdicts on at most [#BATCH] names.
  ///
  /// @param revision see [PlannerStore#inspect]
  Map<DomainName, Verdict> compare(List<DomainName> owners, FilesInForce files, long revision) {
    Map<DomainName, EndpointStatus> stored = store.inspect(owners, revision);
    Reconciler reconciler =
        new Reconciler(files, health.results(), listener.drains(), store.storesPools(), known);
    Map<DomainName, Verdict> verdicts = new LinkedHashMap<>();
    for (DomainName owner : owners) {
      EndpointStatus status = stored.get(owner);
      if (status != null) {
        known.held().see(status);
        if (!known.former().at(owner).isEmpty() && reconciler.isPastFormerPools(status)) {
          known.former().forget(owner, files.contents().pools(), status.restorablePools());
        }
      }
      verdicts.put(owner, status == null ? forbidden(owner, files) : reconciler.decide(status));
    }
    return verdicts;
  }

  private static Verdict forbidden(DomainName owner, FilesInForce files) {
    return files.has(owner)
        ? Verdict.leave(Drift.Cause.NOT_PROPOSED, "The planner lacks the role planner at this name")
        : Verdict.AS_WANTED;
  }

  /// Compares the names, and proposes a plan for those that need one of this kind. No plan is
  /// opened before some name is known to need it.
  void propose(Kind kind, List<DomainName> owners, FilesInForce files) throws InterruptedException {
    for (int from = 0; from < owners.size(); from += BATCH) {
      List<DomainName> needy = new ArrayList<>();
      compare(batch(owners, from), files, 0)
          .forEach((owner, verdict) -> {
            if (verdict.proposes(kind)) {
              needy.add(owner);
            } else {
              listener.decided(owner, verdict);
            }
          });
      if (!needy.isEmpty()) {
        needy.addAll(owners.subList(Math.min(owners.size(), from + BATCH), owners.size()));
        planOrHalve(kind, needy, files, MOST_HALVINGS);
        return;
      }
    }
  }

  /// Plans these names. If the store refuses the contents of some, it plans each half by itself.
  ///
  /// @return how many of the halvings are left
  private int planOrHalve(Kind kind, List<DomainName> owners, FilesInForce files, int halvings)
      throws InterruptedException {
    Map<DomainName, Verdict> proposed = new LinkedHashMap<>();
    try {
      plan(kind, owners, files, proposed);
    } catch (NotAcceptedException refusal) {
      List<DomainName> names = List.copyOf(proposed.keySet());
      if (refusal.isOfContents() && names.size() > 1 && halvings > 0) {
        int half = names.size() / 2;
        int left = planOrHalve(kind, names.subList(0, half), files, halvings - 1);
        return planOrHalve(kind, names.subList(half, names.size()), files, left);
      }
      if (names.isEmpty()) {
        // No plan was opened, so it is not known yet which of the names need one.
        collect(kind, owners, files, 0, proposed);
      }
      Verdict refused = Verdict.leave(Drift.Cause.NOT_PROPOSED, refusal.getMessage());
      proposed.keySet().forEach(owner -> listener.decided(owner, refused));
    }
    return halvings;
  }

  /// @param proposed receives the verdicts on the names of the plan
  private void plan(
      Kind kind, List<DomainName> owners, FilesInForce files, Map<DomainName, Verdict> proposed)
      throws InterruptedException {
    PlanOrigin origin =
        new PlanOrigin(
            kind == Kind.HEALTH ? PlanOrigin.Source.HEALTH : PlanOrigin.Source.FILES,
            known.planner(),
            files.version(),
            kind == Kind.BESIDE_HAND_EDIT);
    String reason = PlanOrigin.reason(origin.source(), folder, files.releasedDigest());
    PlannerStore.Opened plan = store.open(origin, reason);
    if (!listener.confirms(kind, plan.generation(), owners.size())) {
      listener.postponed(kind, owners);
      giveUp(plan.generation(), "newer files or another planner's plan make it needless");
      return;
    }
    // Health, drains and store are read after the generation was drawn: what happens later has a
    // greater
    // one.
    if (owners.stream().anyMatch(known.former().checked()::containsKey)) {
      health.exchange(true);
      listener.readDrains();
    }
    collect(kind, owners, files, plan.revision(), proposed);
    if (proposed.isEmpty()) {
      giveUp(plan.generation(), "the store has what it would have said");
      return;
    }
    List<Command.Desired> contents =
        proposed.entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(it ->
                new Command.Desired(
                    it.getKey(),
                    proposal(it.getValue()).contents(),
                    proposal(it.getValue()).pools()))
            .toList();
    try {
      store.seal(plan.generation(), contents, reason);
    } catch (NotAcceptedException refusal) {
      giveUp(plan.generation(), "the store has refused its contents");
      throw refusal;
    }
    proposed.forEach((owner, verdict) ->
        listener.decided(
            owner,
            new Verdict(
                new Action.Await(plan.generation(), true), verdict.drift(), verdict.warnings())));
    if (kind == Kind.HEALTH) {
      proposed.keySet().forEach(known.held()::sealedFailOver);
    }
    listener.postponed(
        Kind.HEALTH,
        proposed.keySet().stream()
            .filter(owner -> proposal(proposed.get(owner)).hasFailOver())
            .toList());
    listener.sealed(plan.generation(), contents, files);
  }

  /// Adds the names that need a plan of this kind to `proposed`, until they fill a plan.
  private void collect(
      Kind kind,
      List<DomainName> owners,
      FilesInForce files,
      long revision,
      Map<DomainName, Verdict> proposed) {
    long bytes = 0;
    for (int from = 0; from < owners.size(); from += BATCH) {
      if (bytes > PLAN_BYTES) {
        listener.postponed(kind, owners.subList(from, owners.size()));
        return;
      }
      for (var decided : compare(batch(owners, from), files, revision).entrySet()) {
        if (decided.getValue().proposes(kind)) {
          proposed.put(decided.getKey(), decided.getValue());
          Action.Propose proposal = proposal(decided.getValue());
          bytes +=
              PlanContents.octets(decided.getKey(), proposal.contents())
                  + proposal.pools().octets();
        } else {
          listener.decided(decided.getKey(), decided.getValue());
        }
      }
    }
  }

  private static Action.Propose proposal(Verdict verdict) {
    return (Action.Propose) verdict.action();
  }

  private void giveUp(long generation, String reason) {
    try {
      store.abandon(generation, reason);
    } catch (NotAcceptedException refusal) {
      log.info("Plan {} stays open until clean-up. {}", generation, refusal.getMessage());
    }
  }

  private static List<DomainName> batch(List<DomainName> owners, int from) {
    return owners.subList(from, Math.min(owners.size(), from + BATCH));
  }
}
