package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.contents.AliasTargets;
import dev.holdfast.agents.planner.ReconcileResult.Action;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.drift.Drift.Cause;
import dev.holdfast.endpoint.ManualChanges;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.mapping.Advice;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.reports.EndpointStatus.Waiting;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/// The planner's decision, as a pure function of the files and the store. It compares only desired
/// states, so health and drains never cause or delay a plan.
///
/// @param repeats whether a name is proposed even if this plan waits with the right contents
record Reconciler(FilesInForce files, Known known, BiPredicate<EndpointStatus, Waiting> repeats) {

  /// Proposes only names that no plan makes as the files say.
  Reconciler(FilesInForce files, Known known) {
    this(files, known, (_, _) -> false);
  }

  /// When a name was added to the files. Its entry ends only a manual change from before that.
  ///
  /// @param after the revision at which the planner took in its last files without the name
  /// @param at the same for its first files with the name
  record Entered(long after, long at) {
    boolean endsManualChangeOf(EndpointStatus name) {
      return name.provenance().files().since() < after && name.revision() <= at;
    }
  }

  /// What the planner remembers. Losing it in a restart loses no change of the files.
  ///
  /// @param planner its name
  /// @param earlierDigests of files that it has had, whose plans it may withdraw
  /// @param entered names that were added to the files while it ran and are not planned yet
  /// @param irrevocable plans that the store does not let it abandon
  record Known(
      String planner,
      Set<Long> earlierDigests,
      Map<DomainName, Entered> entered,
      Set<Long> irrevocable,
      FollowedHeads heads) {}

  ReconcileResult decide(EndpointStatus name) {
    if (!files.has(name.owner())) {
      return name.waiting().map(plan -> notInFiles(name, plan)).orElse(ReconcileResult.AS_WANTED);
    }
    Optional<DomainName> inner = name.zone().filter(apex -> files.reachesInto(apex, name.owner()));
    if (inner.isPresent()) {
      return ReconcileResult.of(new Action.SeparateZones(inner.get()));
    }
    if (new AliasTargets(files.contents()).isLoop(name.owner())) {
      return ReconcileResult.leave(Cause.FILE_ERROR, "Its ALIAS leads back to the name itself");
    }
    Command.Desired desired = desired(name);
    return ManualChanges.BY_RECORD_SET
        .merged(desired.contents(), intent(desired), name.provenance(), name.wanted())
        .map(wanted -> inFiles(name, desired, wanted))
        .orElseGet(() ->
            ReconcileResult.leave(
                Cause.FILE_ERROR,
                "The entry conflicts with the live record sets that it keeps, because a CNAME cannot coexist with other records"));
  }

  /// The live records of a name that has left the files stay, but no plan may still change them.
  private ReconcileResult notInFiles(EndpointStatus name, Waiting plan) {
    if (!isPast(name.owner(), plan)
        || ManualChanges.completed(plan.contents(), plan.intent(), name.wanted())
            .filter(it -> isSame(name, it, name.wanted()))
            .isPresent()) {
      // If this plan is abandoned, an older plan of this planner may become the newest one that
      // waits.
      return await(plan);
    }
    if (!files.lacks(name.owner())
        || (known.irrevocable().contains(plan.generation())
            && (known.heads().plannable(name.owner()).isEmpty() || isOfOtherSource(name)))) {
      return await(plan);
    }
    return ReconcileResult.of(
        known.irrevocable().contains(plan.generation())
            ? proposal(name, unchanged(name))
            : new Action.Withdraw(plan.generation()));
  }

  /// Restates the name's current desired state. As in every plan, its record sets ignore health and
  /// drains.
  private static Command.Desired unchanged(EndpointStatus name) {
    RecordSets contents = name.live();
    for (PooledSet set : name.definition().pooled()) {
      contents = contents.with(set.whole());
    }
    return new Command.Desired(name.owner(), contents, Intent.of(name.definition()));
  }

  /// Whether the plan comes from an earlier version of these files.
  private boolean isPast(DomainName owner, Waiting plan) {
    return plan.origin()
        .sourceFiles()
        .map(it ->
            it.source().equals(known.heads().source())
                && known.heads().isPast(owner, plan.generation()))
        .orElseGet(() ->
            (!known.planner().isEmpty() && plan.origin().planner().equals(known.planner()))
                || earlierPlanners().isPast(plan));
  }

  private EarlierPlanners earlierPlanners() {
    return new EarlierPlanners(files, known.heads(), known.earlierDigests());
  }

  /// What a plan would state at a name of the files.
  private Command.Desired desired(EndpointStatus name) {
    Command.Desired stated = files.contents().desired(name.owner());
    if (!(name.provenance() instanceof Provenance.ByHand) && !isInDoubt(name)) {
      return stated;
    }
    RecordSets planned =
        name.provenance() instanceof Provenance.ByHand edit ? edit.planned() : name.live();
    boolean hasEnteredSince =
        Optional.ofNullable(known.entered().get(name.owner()))
            .filter(it -> it.endsManualChangeOf(name))
            .isPresent();
    // Record sets that the nodes own must not look like an edit of the files, which would end the
    // manual change.
    RecordSets contents = stated.contents();
    List<RecordType> kept = new ArrayList<>(intent(stated).keptTypes());
    for (RecordType type : name.ownedByNodes()) {
      contents = contents.without(type);
      if (!contents.isEmpty() && planned.has(type)) {
        kept.add(type);
      }
    }
    return new Command.Desired(
        name.owner(), contents, new Intent(intent(stated).definition(), kept, hasEnteredSince));
  }

  /// @param wanted the name's desired state once `desired` is live
  private ReconcileResult inFiles(EndpointStatus name, Command.Desired desired, Wanted wanted) {
    Intent intent = intent(desired);
    // If the files take over a manual change, a plan of equal contents lets the store note that.
    // Otherwise a return of the files to their earlier entry would look like no change at all.
    boolean endsEdit =
        name.provenance() instanceof Provenance.ByHand
            && ManualChanges.BY_NAME
                .outlasting(desired.contents(), intent, name.provenance())
                .isEmpty();
    boolean isLive = !endsEdit && !isInDoubt(name) && isSame(name, wanted, name.wanted());
    boolean needsPlan =
        name.waiting().map(plan -> !brings(plan, name, desired, wanted)).orElse(!isLive)
            || EarlierPlanners.needsChecksOfFiles(name, intent);
    boolean isRepeated =
        !isLive && name.waiting().filter(plan -> repeats.test(name, plan)).isPresent();
    ReconcileResult decision = name.waiting().map(this::await).orElse(ReconcileResult.AS_WANTED);
    if (needsPlan || isRepeated) {
      Optional<ReconcileResult> obstacle = ofOthers(name, desired);
      if (obstacle.isEmpty()) {
        decision = ReconcileResult.of(proposal(name, desired));
      } else if (needsPlan) {
        return obstacle.get();
      }
    }
    if (!(name.provenance() instanceof Provenance.ByHand)) {
      return decision;
    }
    String types =
        ManualChanges.completed(desired.contents(), intent, name.wanted())
            .orElseThrow()
            .differing(wanted)
            .stream()
            .sorted()
            .map(TypeText::print)
            .collect(Collectors.joining(", "));
    return types.isEmpty()
        ? decision
        : decision.because(Cause.CHANGED_BY_HAND, "These types differ from the files: " + types);
  }

  /// Such a name needs a plan even if no record changes. Otherwise the store would take the next
  /// edit of its entry for a difference that a person has made.
  private static boolean isInDoubt(EndpointStatus name) {
    return name.provenance() instanceof Provenance.InDoubt;
  }

  /// Whether the name is in its desired state once the waiting plan is live.
  ///
  /// A job cannot know that a name has returned to the files, so its plan never ends a manual
  /// change for that reason. This is no reason to overtake an atomic plan, which the store would
  /// abandon.
  private static boolean brings(
      Waiting plan, EndpointStatus name, Command.Desired desired, Wanted wanted) {
    Intent intent = intent(desired);
    if (plan.origin().statesDefinitions()) {
      return isSame(
              name,
              new Wanted(plan.contents(), plan.intent().definition()),
              new Wanted(desired.contents(), intent.definition()))
          && plan.intent().keptTypes().equals(intent.keptTypes())
          && (plan.intent().endsHandEdit() || !intent.endsHandEdit() || isAtomic(plan));
    }
    // The store ignores the failover of an earlier release at a name with a routing policy.
    boolean isIgnored = EarlierPlanners.isFailOver(plan) && !name.definition().isEmpty();
    return isSame(
        name, wanted, isIgnored ? name.wanted() : name.wanted().overwrittenBy(plan.contents()));
  }

  /// The decision on a name that other files decide.
  private Optional<ReconcileResult> ofOthers(EndpointStatus name, Command.Desired desired) {
    if (isOfOtherSource(name)) {
      return Optional.of(
          ReconcileResult.leave(
              Cause.NOT_PROPOSED,
              "Source %s has had the name first, with other records. Remove it from the files of one of the two sources"
                  .formatted(name.source())));
    }
    return earlierPlanners().mayBeAhead(name, desired.contents(), intent(desired))
        ? Optional.of(
            ReconcileResult.leave(
                Cause.NEWER_FILES,
                Advice.command(
                    "A planner of an earlier release has planned it from files that may be newer. Update these files or, if they are the newest, run 'holdfast source accept %s'",
                    known.heads().source())))
        : Optional.empty();
  }

  private boolean isOfOtherSource(EndpointStatus name) {
    return !name.source().isEmpty() && !name.source().equals(known.heads().source());
  }

  private static Action proposal(EndpointStatus name, Command.Desired desired) {
    return new Action.Propose(
        desired,
        name.zone().filter(_ -> name.countsPlans()),
        name.waiting().map(Waiting::atomicPlans).orElse(List.of()));
  }

  static boolean isAtomic(Waiting plan) {
    return plan.origin().atomicity().isPresent();
  }

  private ReconcileResult await(Waiting plan) {
    boolean isOwn = plan.origin().planner().equals(known.planner());
    return ReconcileResult.of(new Action.Await(plan.generation(), isOwn));
  }

  private static Intent intent(Command.Desired desired) {
    return desired.intent().orElse(Intent.NONE);
  }

  /// Whether the desired states are equal, apart from record sets that no plan can change here.
  private static boolean isSame(EndpointStatus name, Wanted one, Wanted other) {
    return one.isSameAs(other)
        || !name.ownedByNodes().isEmpty() && name.ownedByNodes().containsAll(one.differing(other));
  }
}
