package dev.holdfast.protocol.sources;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Planners;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.Membership;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SoaProgress;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Moves heads by compare-and-swap. A head is the version of a zone's plan files, usually a git
/// commit, that the store has accepted last from one source. One instance handles one [Offer],
/// which arrives with the seal of a plan ([#withPlan]) or without a plan ([#offerVersions]).
///
/// ## State
///
/// Each source has a [SourceZone] for each of its zones. It holds the [Head], the names that are in
/// the files, and a mark for each name that has left them. The head also records which version each
/// planner has, and in its [HeadProgress] how much of the version has been planned. The [Source]
/// keeps the ancestors of its heads, so that the store recognises an old commit without git.
///
/// ## Rules
///
/// 1. An offer carries the revision at which its planner read the head. If the head has moved or
///    was lost since then, the offer fails, because the planner has computed its differences
///    against an older state.
/// 2. The version must be the head, be newer, or have been chosen by people. [VersionOrder]
///    decides.
/// 3. A plan moves the heads of all its zones, or is refused. An offer without a plan is judged
///    zone by zone, and a version that may not become the head is still recorded as the planner's
///    copy.
/// 4. The step that moves a head also marks the names that have left the files, and removes the
///    marks of names that have returned. Retirement deletes only marked names, so each deletion
///    belongs to a version.
/// 5. If another write has overtaken the plan while it was open, or another source has meanwhile
///    edited a name that the version adds, the head is marked dirty. It does not count as fully
///    applied until a planner has compared the whole zone again.
/// 6. A clean commit of the production branch that becomes a head also becomes the last commit of
///    the source's [Branch]. [BranchOrder] has the conditions.
/// 7. The SOA of a zone file is part of its version. [SoaUpdates] gives the head's SOA to the zone.
///
/// ## Example
///
/// Two planners follow one repository, as in the golden script `sources-commits.txt`:
///
/// | planner | offers | result | head |
/// |---|---|---|---|
/// | one | c2, with a wrong address | newer; its plan is sealed | c2 |
/// | one | c3, which corrects it | newer; its plan is sealed | c3 |
/// | two | c2, from a late clone | behind; its plan is refused | c3 |
/// | one | c5, which reverts c4 | newer; there is nothing to plan | c5 |
/// | two | c4 | behind; its plan is refused | c5 |
///
/// The fourth step shows why a version without edits must move the head too. Otherwise the head
/// would still be c3, and c4 would pass as newer.
///
/// ## Why generations are not enough
///
/// The [Fence] orders plans by the time at which they were opened, and knows nothing of their
/// files. In the third step, the late planner opens the newest plan from the oldest files. That
/// plan would pass the fence, and bring the wrong address back. `Head.tla` specifies the rules.
public final class HeadMoves {

  private final State state;
  private final Offer offer;
  private final Change change;
  private final BranchOrder branch;
  private final PlannerScope scope;
  private final boolean isCertain;

  /// The former heads, and whether people have gone back from each. Many zones share one.
  private final SequencedMap<Checkout, Boolean> replaced = new LinkedHashMap<>();

  private Sources sources;
  private Planners planners;
  private boolean hasMoved;

  /// The source's branch, if the offered commit becomes its last one.
  private Optional<Branch> advanced = Optional.empty();

  private int chosen;
  private int marked;

  private HeadMoves(State state, Offer offer, Change change) {
    this.state = state;
    this.offer = offer;
    this.change = change;
    this.branch = new BranchOrder(state, offer);
    this.scope = PlannerScope.ofCaller(state, change.author());
    this.isCertain =
        state.sources().membershipOf(offer.planner()).map(Membership::isCertain).orElse(true);
    this.sources = state.sources();
    this.planners = state.planners();
  }

  /// Each zone is judged by itself. A version without edits must move the head too: otherwise a
  /// commit and its revert, pulled together, would leave the way open to the commit.
  public static Transition offerVersions(
      State state, Command.OfferVersions command, Change change) {
    Offer offer = command.offer();
    Optional<Refusal> unauthorized = refusalOfCaller(state, offer, change);
    if (unauthorized.isPresent()) {
      return Transition.refused(state, unauthorized.get());
    }
    HeadMoves moves = new HeadMoves(state, offer, change);
    Function<Offer.OfZone, VersionComparison> order =
        VersionOrder.judging(state, change.author(), offer);
    int refused = 0;
    for (Offer.OfZone zone : offer.zones()) {
      VersionComparison comparison = order.apply(zone);
      if (comparison == VersionComparison.FORBIDDEN || comparison == VersionComparison.HEAD_MOVED) {
        refused++;
      } else if (zone.move().isPresent() && comparison.mayPlan()) {
        moves.move(zone, comparison, 0, List.of());
      } else {
        moves.note(zone, comparison);
        refused += zone.move().isPresent() ? 1 : 0;
      }
    }
    return Transition.of(
        moves.concluded(), new Outcome.VersionsOffered(refused, moves.chosen, moves.marked));
  }

  /// Moves the heads of all zones of a plan that is being sealed, or refuses the plan.
  public static Transition withPlan(
      State state, Plan.Open plan, Optional<Offer> stated, Change change) {
    Optional<SourceFiles> files = plan.origin().sourceFiles();
    if (files.isEmpty()
        || stated.isEmpty()
        || !files.get().source().equals(stated.get().source())
        || !isSameCheckout(files.get(), stated.get())) {
      return Transition.refused(state, new Refusal.VersionMissing(plan.generation()));
    }
    Offer given = stated.get();
    // A plan that was opened before the last move has an older generation than the plan of that
    // move.
    Offer offer =
        new Offer(
            given.source(),
            given.planner(),
            Math.min(given.base(), plan.opened().revision()),
            given.checkout(),
            given.ancestors(),
            given.zones(),
            given.branchCheck());
    SortedMap<DomainName, List<DomainName>> names = new TreeMap<>();
    offer.zones().forEach(zone -> names.put(zone.zone(), new ArrayList<>()));
    Optional<Refusal> refusal =
        refusalOfCaller(state, offer, change).or(() -> sortIntoZones(state, plan, offer, names));
    if (refusal.isPresent()) {
      return Transition.refused(state, refusal.get());
    }
    HeadMoves moves = new HeadMoves(state, offer, change);
    Function<Offer.OfZone, VersionComparison> order =
        VersionOrder.judging(state, change.author(), offer);
    for (Offer.OfZone zone : offer.zones()) {
      VersionComparison comparison = order.apply(zone);
      if (!comparison.mayPlan()) {
        return Transition.refused(
            state, new Refusal.NotNewer(zone.zone(), offer.source(), comparison));
      }
      if (zone.move().filter(it -> it.extent() != Extent.NO_FILES).isEmpty()) {
        return Transition.refused(state, new Refusal.VersionMissing(plan.generation()));
      }
      moves.move(zone, comparison, plan.generation(), names.get(zone.zone()));
    }
    return Transition.of(
        moves.concluded(), new Outcome.VersionsOffered(0, moves.chosen, moves.marked));
  }

  /// A plan that was opened before the switch to the format with branches has lost its branch.
  private static boolean isSameCheckout(SourceFiles files, Offer offer) {
    return files.checkout().on("").equals(offer.checkout().on(""));
  }

  private static Optional<Refusal> refusalOfCaller(State state, Offer offer, Change change) {
    if (!state.sources().byName().containsKey(offer.source())
        || (!offer.planner().isEmpty()
            && !state.sources().isMember(offer.planner(), offer.source()))) {
      return Optional.of(new Refusal.NoSuchSource(offer.source(), Optional.empty()));
    }
    return offer.planner().isEmpty()
            && !state
                .sources()
                .of(offer.source())
                .allMatch(it -> VersionOrder.plansAll(state, change.author(), it))
        ? Optional.of(new Refusal.SourceOfOthers(offer.source()))
        : Optional.empty();
  }

  /// Adds each name of the plan to the list of its innermost zone in `names`, unless it has to be
  /// refused.
  private static Optional<Refusal> sortIntoZones(
      State state, Plan.Open plan, Offer offer, Map<DomainName, List<DomainName>> names) {
    NameLookup lookup = new NameLookup(state.zones());
    for (DomainName owner : plan.contents().endpoints().keySet()) {
      Optional<DomainName> zone = Optional.of(owner.isOuterSide() ? owner.outerZone() : owner);
      while (zone.isPresent() && !names.containsKey(zone.get())) {
        zone = zone.get().parent();
      }
      if (zone.isEmpty()) {
        return Optional.of(new Refusal.VersionMissing(plan.generation()));
      }
      names.get(zone.get()).add(owner);
      if (state.sources().byName().size() > 1) {
        Optional<String> other =
            state.sources().ownerOf(lookup.at(owner)).filter(it -> !it.equals(offer.source()));
        if (other.isPresent()) {
          return Optional.of(new Refusal.NameOfOtherSource(owner, other.get()));
        }
      }
    }
    return Optional.empty();
  }

  /// Stores which version the planner has.
  private void note(Offer.OfZone zone, VersionComparison comparison) {
    if (comparison == VersionComparison.AT_HEAD && zone.move().isEmpty()) {
      // The head may have come from another branch, which has now been merged by a fast-forward.
      advance(zone, comparison);
    }
    sources
        .find(offer.source(), zone.zone())
        .or(() -> placeholder(zone, comparison))
        .filter(_ -> !offer.planner().isEmpty())
        .ifPresent(stored -> {
          Head head = stored.head();
          Version version = offer.versionOf(zone);
          Head.Copy copy =
              new Head.Copy(
                  offer.planner(),
                  version,
                  comparison,
                  comparison == VersionComparison.AT_HEAD
                      || new VersionOrder(state, offer, branch, zone, stored).hadHead(),
                  head.copyOf(offer.planner())
                      .filter(it -> it.version().isSameAs(version))
                      .map(Head.Copy::since)
                      .orElse(change.at()));
          sources =
              sources.with(
                  stored.with(
                      head.withCopies(
                          Stream.concat(otherCopies(head), Stream.of(copy))
                              .sorted(Comparator.comparing(Head.Copy::planner))
                              .toList()),
                      change));
          planners = OldOrphanReports.withoutList(planners, offer.planner(), zone.zone());
        });
  }

  private Optional<SourceZone> placeholder(Offer.OfZone zone, VersionComparison comparison) {
    return offer
        .branchCheck()
        .filter(_ -> !comparison.mayPlan())
        .map(_ -> sources.findOrPlaceholder(offer.source(), zone.zone()));
  }

  private void advance(Offer.OfZone zone, VersionComparison comparison) {
    advanced =
        Stream.concat(
                advanced.stream(), branch.advancedBy(zone, comparison, change.revision()).stream())
            .max(Comparator.comparingLong(Branch::acceptedAt));
  }

  private Stream<Head.Copy> otherCopies(Head head) {
    return head.copies().stream()
        .filter(it ->
            !it.planner().equals(offer.planner())
                && state.sources().isMember(it.planner(), offer.source()));
  }

  /// @param generation of the plan, or 0
  /// @param planned the plan's names in this zone
  private void move(
      Offer.OfZone zone, VersionComparison comparison, long generation, List<DomainName> planned) {
    Offer.Move move = zone.move().orElseThrow();
    Optional<SourceZone> before = headOf(sources, zone.zone());
    if (move.extent() == Extent.NO_FILES) {
      before.ifPresent(this::loseFiles);
      return;
    }
    hasMoved = true;
    advance(zone, comparison);
    Version version = offer.versionOf(zone);
    SourceZone stored =
        before.orElseGet(() ->
            SourceZone.of(offer.source(), zone.zone(), firstHead(zone), change.revision())
                .withMarks(OldOrphanVotes.agreedMarks(state, offer.planner(), zone.zone())));
    if (stored.extent() == Extent.NO_FILES) {
      // Another source may have taken the names over meanwhile, and must keep them.
      stored =
          stored.withNames(
              SortedTable.ofSorted(
                  List.copyOf(stored.names().keySet()),
                  Collections.nCopies(stored.names().size(), change.revision())));
    }
    Head head = stored.head();
    if (comparison != VersionComparison.AT_HEAD) {
      replaced.merge(
          head.version().checkout(), comparison == VersionComparison.CHOSEN, Boolean::logicalOr);
      Head former =
          state.has(Feature.ACCEPTED_FIRST_HEADS)
              ? state.sources().findOrPlaceholder(offer.source(), zone.zone()).head()
              : head;
      if (former.accepted().filter(version::isSameAs).isPresent()) {
        // The operator prefers this version to what planners of an earlier release have written.
        head = head.with(head.progress().mixed(false));
        stored = stored.with(head, change);
      }
      head = head.followedBy(version, change);
      chosen += comparison == VersionComparison.CHOSEN ? 1 : 0;
    }
    head = withSoa(head, zone, before.isEmpty());
    stored =
        stored.with(
            head.moved(change.revision(), generation)
                .with(progress(stored, move, generation, planned)),
            change);
    sources = sources.with(stored);
    if (isCertain) {
      Set<DomainName> left = new TreeSet<>(move.left());
      add(
          stored,
          Stream.concat(
                  planned.stream().map(DomainName::plain),
                  move.added().stream()
                      .map(DomainName::plain)
                      .filter(it -> it.isWithin(zone.zone()) && scope.covers(it)))
              .filter(it -> !left.contains(it)));
      left.forEach(owner -> mark(sources.find(offer.source(), zone.zone()).orElseThrow(), owner));
    }
    note(zone, VersionComparison.AT_HEAD);
  }

  /// Earlier releases ignored the SOA of a plan file, so it may be years out of date. In a zone
  /// that they have planned, the first SOA therefore counts as taken, and only its edits go live.
  private Head withSoa(Head head, Offer.OfZone zone, boolean isFirstHead) {
    if (zone.soa().isEmpty()) {
      // Only a client that checks branches would have stated an SOA that the files have.
      return head.soa().isEmpty() && offer.branchCheck().isPresent()
          ? head.withSoa(Optional.empty(), SoaProgress.FIRST)
          : head;
    }
    SoaProgress progress =
        head.soa()
            .orElseGet(() ->
                isFirstHead && !PlannersWithoutSource.reportOn(state, zone.zone())
                    ? SoaProgress.FIRST
                    : SoaProgress.FIRST.taking(zone.soa().get()));
    return head.withSoa(zone.soa(), progress.offeredBy(change.author()));
  }

  private Optional<SourceZone> headOf(Sources all, DomainName zone) {
    return all.find(offer.source(), zone).filter(it -> !it.head().isPlaceholder());
  }

  private Head firstHead(Offer.OfZone zone) {
    return Head.first(offer.versionOf(zone), change)
        .withCopies(sources.findOrPlaceholder(offer.source(), zone.zone()).head().copies());
  }

  private void loseFiles(SourceZone stored) {
    Head head = stored.head();
    sources =
        sources.with(
            stored.with(
                head.moved(change.revision(), 0)
                    .with(head.progress().reaching(Extent.NO_FILES, change.at()))
                    .withCopies(otherCopies(head).toList()),
                change));
  }

  private HeadProgress progress(
      SourceZone stored, Offer.Move move, long generation, List<DomainName> planned) {
    HeadProgress before = stored.head().progress();
    Extent extent = move.extent();
    if (!isCertain) {
      extent = Extent.NAMES_MISSING;
    } else if (before.doubtedAt() > offer.base()) {
      extent = extent.atMost(Extent.PARTLY_PLANNED);
    }
    HeadProgress next = before.reaching(extent, change.at());
    if (before.isMixed() && PlannersWithoutSource.reportOn(state, stored.zone())) {
      // That planner may be ahead although the zone is as the head says, by a commit and its
      // revert.
      next = next.mixed(true);
      if (PlannersWithoutSource.mayHaveRetired(state, offer, move)
          || (headOf(state.sources(), stored.zone()).isEmpty()
              && PlannersWithoutSource.mayHaveOvertaken(state, offer))) {
        next = next.markedDirty(change);
      }
    }
    NameLookup lookup = new NameLookup(state.zones());
    if (planned.stream().anyMatch(owner -> !Fence.passes(generation, lookup.at(owner)))) {
      // A write has overtaken the plan while it was open.
      return next.markedDirty(change);
    }
    if (state.has(Feature.SHARED_EDITS)
        && state.sources().byName().size() > 1
        && move.added().stream().map(lookup::at).anyMatch(this::isEditedByOtherSource)) {
      next = next.markedDirty(change);
    }
    if (state.has(Feature.UNDO_BEFORE_FIRST_HEAD)
        && headOf(state.sources(), stored.zone()).isEmpty()
        && move.added().stream().map(lookup::at).anyMatch(this::isRestoredAfterComparison)) {
      next = next.markedDirty(change);
    }
    return planned.isEmpty() ? next : next.stopped(change.at());
  }

  /// Without a head, [HeadLiveness] had nothing to put in doubt when that happened.
  private boolean isRestoredAfterComparison(NameState name) {
    return name.endpoint()
        .map(it -> it.lastEdit().change())
        .filter(it -> it.isUndo() && it.revision() > offer.base())
        .isPresent();
  }

  /// Whether the name was edited after the planner had compared it, while another source had it.
  /// [HeadLiveness] could not tell that this head would be affected.
  private boolean isEditedByOtherSource(NameState name) {
    long editedAt = name.endpoint().map(it -> it.lastEdit().change().revision()).orElse(0L);
    return editedAt > offer.base()
        && state.sources().over(name).stream()
            .filter(it -> !it.source().equals(offer.source()))
            .anyMatch(it -> it.names().getOrDefault(name.owner().plain(), editedAt) < editedAt);
  }

  /// A name that is in any files loses its mark, whichever source has set it.
  private void add(SourceZone stored, Stream<DomainName> owners) {
    List<DomainName> added =
        owners
            .filter(it -> !stored.names().containsKey(it))
            .sorted()
            .distinct()
            .map(this::shared)
            .toList();
    if (added.isEmpty()) {
      return;
    }
    sources =
        sources.with(
            stored.withNames(
                stored
                    .names()
                    .plusAll(added, Collections.nCopies(added.size(), change.revision()))));
    NameLookup lookup = new NameLookup(state.zones());
    for (DomainName owner : added) {
      NameState name = lookup.at(owner);
      if (isRolledBack(name)) {
        SourceZone own = sources.find(stored.source(), stored.zone()).orElseThrow();
        if (state.has(Feature.ROLLED_BACK_RETURNS)) {
          // The rollback stays in force, so the offer may have no plan that would stop the clock.
          own = own.with(own.head().progress().stopped(change.at()), change);
        }
        sources = sources.with(own.withRolledBack(own.rolledBack().plus(owner, change.revision())));
      }
      NameState meant = ParentSide.meantBy(state, stored.zone(), name);
      for (SourceZone other : sources.onSideOf(meant, state.zones())) {
        if (other.marks().containsKey(owner)) {
          sources = sources.with(other.withMarks(other.marks().minus(owner)));
        }
      }
    }
  }

  /// The zone's own object for a name, if it has one, so that the name is in memory only once.
  private DomainName shared(DomainName owner) {
    return state
        .zones()
        .enclosing(owner)
        .flatMap(zone -> zone.endpoints().firstFrom(owner, _ -> true))
        .map(Map.Entry::getKey)
        .filter(owner::equals)
        .orElse(owner);
  }

  /// A name can be rolled back while it is in no head, and that can outlast its return to the
  /// files.
  private boolean isRolledBack(NameState name) {
    return name.provenance() instanceof Provenance.ByHand
        && (name.endpoint().orElseThrow().lastEdit().change().isUndo()
            || !state.rejections().at(name.owner()).isEmpty());
  }

  private void mark(SourceZone stored, DomainName owner) {
    if (!stored.names().containsKey(owner)) {
      return;
    }
    SourceZone next =
        stored
            .withNames(stored.names().minus(owner))
            .withRolledBack(stored.rolledBack().minus(owner));
    sources =
        sources.with(
            next.withMarks(
                next.marks()
                    .plus(
                        owner,
                        new SourceZone.Mark(
                            change.at(), stored.head().progress().liveTime(change.at()), false))));
    marked++;
  }

  private Source rejecting(Source source, Checkout head) {
    Source rejecting = source.rejecting(source.historyOf(head));
    return head.commit()
        .filter(_ -> state.has(Feature.BRANCHES))
        .map(it -> rejecting.rejectingUntil(it, change.at()))
        .orElse(rejecting);
  }

  /// People go back from the branch's last commit too, even if their zone had not got it yet.
  private Source rejectingLast(Source source) {
    return source
        .branch()
        .flatMap(Branch::last)
        .map(last -> rejecting(source, Checkout.of(last)))
        .orElse(source);
  }

  private State concluded() {
    if (!replaced.isEmpty()) {
      Source source = sources.byName().get(offer.source());
      List<String> ancestors = new ArrayList<>(offer.ancestors());
      for (Map.Entry<Checkout, Boolean> former : replaced.entrySet()) {
        if (former.getValue()) {
          source = rejecting(source, former.getKey());
        } else {
          ancestors.addAll(source.historyOf(former.getKey()));
        }
      }
      if (advanced.filter(it -> it.acceptedAt() == 0).isPresent()) {
        source = rejectingLast(source);
      }
      ancestors.removeIf(offer.checkout().key()::equals);
      Set<String> heads =
          sources
              .of(offer.source())
              .filter(it -> it.extent() != Extent.NO_FILES)
              .map(it -> it.head().version().checkout().key())
              .collect(Collectors.toSet());
      sources =
          sources.with(source.withAncestors(offer.checkout(), ancestors).keepingLineages(heads));
    }
    if (advanced.isPresent()) {
      sources = SourceBranches.withLast(sources, offer.source(), advanced.get());
    }
    if (hasMoved) {
      sources = SourceBranches.afterMove(sources, offer);
    }
    return (planners == state.planners() ? state : state.with(planners)).with(sources);
  }
}
