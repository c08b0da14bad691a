package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.HealthResults;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.agents.planfile.AliasTargets;
import dev.holdfast.agents.planner.Verdict.Action;
import dev.holdfast.agents.planner.Verdict.Kind;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.drift.Drift.Cause;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.reports.EndpointStatus.Waiting;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The planner's decision, as a pure function of the files, the health results, the drains and the
/// store. Its model is `ToPropose`, `ToWithdraw` and `Drift` in `Reconcile.tla`.
///
/// @param storesPools whether the format of the store has pools
record Reconciler(
    FilesInForce files,
    HealthResults health,
    DrainsInForce drains,
    boolean storesPools,
    Known known) {

  /// What the planner knows beside files, health and store. Losing it in a restart loses no change
  /// of the files and no fail-over.
  ///
  /// @param planner its name
  /// @param earlierDigests of files that it has had, whose plans it may withdraw
  /// @param entered names that were added to the files while it ran and are not planned yet, each
  ///   with the revision at which it took in its last files without the name
  /// @param irrevocable plans that the store does not let it abandon
  /// @param undone by name, what was live before one of its plans undid a change of record sets
  ///   that the files leave alone
  /// @param held the plans that guards hold back
  /// @param former the pools of earlier files that the store still has
  record Known(
      String planner,
      Set<Long> earlierDigests,
      Map<DomainName, Long> entered,
      Set<Long> irrevocable,
      Map<DomainName, RecordSets> undone,
      HeldPlans held,
      FormerPools former) {}

  Verdict decide(EndpointStatus name) {
    if (!files.has(name.owner())) {
      return name.waiting().map(plan -> notInFiles(name, plan)).orElse(Verdict.AS_WANTED);
    }
    Optional<DomainName> inner = name.zone().filter(apex -> files.reachesInto(apex, name.owner()));
    if (inner.isPresent()) {
      return Verdict.of(new Action.SeparateZones(inner.get()));
    }
    if (new AliasTargets(files.contents()).isLoop(name.owner())) {
      return Verdict.leave(Cause.FILE_ERROR, "Its ALIAS leads back to the name itself");
    }
    Wish wish =
        new Wish(
            name.owner(),
            files.contents(),
            health,
            drains.at(name.owner(), name.zone()),
            present(name));
    try {
      Verdict verdict =
          besideHeldPlan(name, wish, besideRollOut(name, wish, inFiles(name, wish)))
              .with(wish.warnings());
      return wish.lookupProblem()
          .filter(_ -> verdict.drift().isEmpty())
          .map(problem -> verdict.because(Cause.LOOKUP_FAILED, problem))
          .orElse(verdict);
    } catch (InvalidRecordException clash) {
      return Verdict.leave(
          Cause.FILE_ERROR,
          "The entry cannot stand beside the live record sets that it keeps: "
              + clash.getMessage());
    }
  }

  /// What is live at a name that has left the files stays, but no plan may still change it.
  private Verdict notInFiles(EndpointStatus name, Waiting plan) {
    if (!isOwn(plan.origin()) || isSame(name, plan.contents(), name.live())) {
      // If this plan is abandoned, an older one of this planner may come to light.
      return await(plan);
    }
    // Another planner with a later plan still has the older files, and would only repeat it.
    if (!files.lacks(name.owner())
        || plan.openedAt() > files.version().since()
            && !plan.origin().planner().equals(known.planner())) {
      return await(plan);
    }
    return Verdict.of(
        known.irrevocable().contains(plan.generation())
            ? new Action.Propose(Kind.FILES, name.live(), name.pools(), false)
            : new Action.Withdraw(plan.generation()));
  }

  private boolean isOwn(PlanOrigin origin) {
    return origin.planner().equals(known.planner())
        || known.earlierDigests().contains(origin.files().digest());
  }

  /// While a guard holds back the change of its files, a name still fails over, and gets no plan
  /// apart from the other names of that change.
  private Verdict besideHeldPlan(EndpointStatus name, Wish wish, Verdict verdict) {
    Optional<Long> held = known.held().at(name.owner());
    if (verdict.proposes(Kind.HEALTH)
        || held.isEmpty() && name.waiting().filter(Waiting::isHeld).isEmpty()) {
      return verdict;
    }
    Optional<RecordSets> failOver = withinStoredPools(name, wish);
    Optional<RecordSets> sealed =
        name.waiting().filter(Reconciler::isFailOver).map(Waiting::contents);
    if (failOver.isPresent() && !failOver.equals(sealed)) {
      return propose(name, wish, Kind.HEALTH, failOver.get());
    }
    return held.isPresent() && verdict.proposes(Kind.FILES)
        ? Verdict.of(new Action.Replace(held.get()))
        : verdict;
  }

  /// In a staged zone, any change of the files may have to wait. So a name first fails over within
  /// the pools that the store has, and gets the change of its files when that is live. The order
  /// matters, because enactors leave a name to its newest plan.
  private Verdict besideRollOut(EndpointStatus name, Wish wish, Verdict verdict) {
    boolean mayWait =
        verdict.proposes(Kind.FILES)
            || name.waiting().filter(plan -> !isFailOver(plan)).isPresent();
    if (!name.isStaged() || !mayWait || verdict.proposes(Kind.HEALTH)) {
      return verdict;
    }
    Optional<Waiting> sealed = name.waiting().filter(Reconciler::isFailOver);
    Optional<RecordSets> failOver = withinStoredPools(name, wish);
    if (failOver.isEmpty()) {
      return verdict;
    }
    if (!failOver.equals(sealed.map(Waiting::contents))) {
      return propose(name, wish, Kind.HEALTH, failOver.get());
    }
    return sealed.get().isHeld() ? verdict : await(sealed.get());
  }

  private Optional<RecordSets> withinStoredPools(EndpointStatus name, Wish wish) {
    return wish.withinStoredPools(name, known.former().at(name.owner()));
  }

  /// Whether the backends of a name's earlier files no longer need checks.
  boolean isPastFormerPools(EndpointStatus name) {
    List<PooledRecordSet> present = files.contents().pools().getOrDefault(name.owner(), List.of());
    return !files.has(name.owner())
        || name.pools().isEmpty()
        || name.pools().equals(PooledRecordSet.stored(present));
  }

  static boolean isFailOver(Waiting plan) {
    return plan.origin().source() == PlanOrigin.Source.HEALTH;
  }

  private Verdict inFiles(EndpointStatus name, Wish wish) {
    RecordSets wanted = wish.wanted(known.undone().getOrDefault(name.owner(), name.live()));
    Optional<Provenance.ByHand> edit = handEdit(name);
    if (edit.isPresent() && !isSame(name, wanted, name.live())) {
      if (wish.uncheckedCount() > 0) {
        return unchecked(wish);
      }
      if (isUnchangedSince(name, edit.get(), wish)) {
        return besideHandEdit(name, wish, edit.get(), wanted);
      }
    }
    // The files have taken over a change by hand. A plan of equal contents lets the store note
    // that;
    // otherwise a return of the files to their earlier entry would look like no change at all.
    boolean endsEdit = edit.isPresent() && !isUnchangedSince(name, edit.get(), wish);
    boolean isFailOver = isFailOver(name, wish, wanted);
    RecordSets allowed = wish.withinGuards(wanted, name, isFailOver && isVerifiable(name, wish));
    boolean hasPools = pools(wish).equals(name.waiting().map(Waiting::pools).orElse(name.pools()));
    Verdict verdict =
        isSame(name, allowed, present(name)) && hasPools && !(endsEdit && name.waiting().isEmpty())
            ? nothingToPropose(name)
            : change(name, wish, allowed, isFailOver);
    return allowed.equals(wanted) || verdict.drift().isPresent()
        ? verdict
        : verdict.because(
            Cause.REMOVAL_LIMITED,
            "It keeps %s, because its guards allow no more removals for the time being"
                .formatted(wish.surplus(wanted, allowed)));
  }

  /// The change by hand at this name, unless a planner has seen a later change of files or health.
  private Optional<Provenance.ByHand> handEdit(EndpointStatus name) {
    boolean isReplanned =
        name.waiting().filter(plan -> !plan.origin().keepsHandEdits()).isPresent();
    return name.provenance() instanceof Provenance.ByHand edit && !isReplanned
        ? Optional.of(edit)
        : Optional.empty();
  }

  /// Whether files and health ask for what they asked for before the change by hand.
  private boolean isUnchangedSince(EndpointStatus name, Provenance.ByHand edit, Wish wish) {
    boolean hasEnteredSince =
        edit.files().since() < known.entered().getOrDefault(name.owner(), Long.MIN_VALUE)
            && name.revision() <= files.version().since();
    return !hasEnteredSince && isSame(name, wish.beside(edit.planned()), edit.planned());
  }

  /// The record sets that were changed by hand stay, and the others become as the files say.
  private Verdict besideHandEdit(
      EndpointStatus name, Wish wish, Provenance.ByHand edit, RecordSets wanted) {
    Optional<RecordSets> merged = edit.merged(name.live());
    if (merged.isEmpty()) {
      return propose(name, wish, Kind.FILES, wanted);
    }
    Verdict verdict =
        isSame(name, merged.get(), present(name))
            ? nothingToPropose(name)
            : propose(name, wish, Kind.BESIDE_HAND_EDIT, merged.get());
    String types =
        edit.types().stream()
            .filter(type -> !wanted.find(type).equals(merged.get().find(type)))
            .map(TypeText::print)
            .collect(Collectors.joining(", "));
    return types.isEmpty() || verdict.drift().isPresent()
        ? verdict
        : verdict.because(Cause.CHANGED_BY_HAND, "These types differ from the files: " + types);
  }

  private Pools pools(Wish wish) {
    return storesPools ? wish.pools() : Pools.NONE;
  }

  /// Whether the change only moves the name among the values of its pools.
  private static boolean isFailOver(EndpointStatus name, Wish wish, RecordSets contents) {
    return name.generation() > 0
        && wish.isFailOver(plannable(name, name.live()), plannable(name, contents));
  }

  /// Whether the store has the pools of the files, so that it can verify a fail-over among them.
  private boolean isVerifiable(EndpointStatus name, Wish wish) {
    return storesPools && wish.pools().equals(name.pools());
  }

  private Verdict change(EndpointStatus name, Wish wish, RecordSets contents, boolean isFailOver) {
    if (wish.uncheckedCount() > 0
        && !(isFailOver && wish.isSafeWhileUnchecked(present(name), contents))) {
      return unchecked(wish);
    }
    // A new name is no fail-over, but one whose pool has failed closed and comes back is.
    boolean isNew = name.live().isEmpty() && !(name.provenance() instanceof Provenance.Planned);
    // A plan that only undoes a held change of the files must not count as a fail-over, or the rest
    // of that change would stay held.
    boolean undoesHeld =
        isSame(name, contents, name.live()) && known.held().at(name.owner()).isPresent();
    boolean isOfHealth =
        isFailOver && !isNew && !undoesHeld && (!storesPools || isVerifiable(name, wish));
    return propose(name, wish, isOfHealth ? Kind.HEALTH : Kind.FILES, contents);
  }

  private Verdict propose(EndpointStatus name, Wish wish, Kind kind, RecordSets contents) {
    boolean hasNewer =
        files.isOlderThan(name.provenance().files())
            || name.waiting().filter(plan -> files.isOlderThan(plan.origin().files())).isPresent();
    if (hasNewer) {
      return Verdict.leave(Cause.NEWER_FILES, "Another planner has planned it from newer files");
    }
    return Verdict.of(
        kind == Kind.HEALTH
            ? new Action.Propose(kind, contents, Pools.NONE, false)
            : new Action.Propose(
                kind, contents, pools(wish), withinStoredPools(name, wish).isPresent()));
  }

  private Verdict nothingToPropose(EndpointStatus name) {
    return name.waiting().map(this::await).orElse(Verdict.AS_WANTED);
  }

  private Verdict await(Waiting plan) {
    boolean isOwn = plan.origin().planner().equals(known.planner());
    return Verdict.of(new Action.Await(plan.generation(), isOwn));
  }

  private static Verdict unchecked(Wish wish) {
    return Verdict.leave(
        Cause.HEALTH_UNKNOWN, "Backends that have no result yet: " + wish.uncheckedCount());
  }

  /// What the name has once the waiting plan, if any, is live.
  private static RecordSets present(EndpointStatus name) {
    return name.waiting().map(Waiting::contents).orElse(name.live());
  }

  /// Whether the contents are equal apart from record sets that no plan can change here.
  private static boolean isSame(EndpointStatus name, RecordSets one, RecordSets other) {
    return plannable(name, one).equals(plannable(name, other));
  }

  private static RecordSets plannable(EndpointStatus name, RecordSets contents) {
    RecordSets rest = contents;
    for (RecordType type : name.ownedByNodes()) {
      rest = rest.without(type);
    }
    return rest;
  }
}
