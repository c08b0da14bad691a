package dev.holdfast.protocol.sources;

import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.FileSoa;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// Decides whether a planner's version of the plan files may become the head of its zone. Planners
/// ask before they plan, and the store decides again in the write ([HeadMoves]). The class changes
/// nothing.
///
/// ## State
///
/// The decision reads the [Head] with the digests of earlier heads, the ancestors and rejected
/// commits that the [Source] remembers, and the version that each other planner has reported last.
/// [BranchOrder] adds what the source's other zones and its production branch say about the commit.
///
/// ## Rules
///
/// The first rule that applies gives the [VersionComparison].
///
/// 1. A principal that may not plan all names of the head is `FORBIDDEN`.
/// 2. In a zone without files, an outdated version is `BEHIND` and a rejected one `DIVERGED`,
///    unless an operator has accepted it.
/// 3. An offer that was computed before the last move or the loss of the head gets `HEAD_MOVED`.
/// 4. The head's own version is `AT_HEAD`.
/// 5. A later clean commit of the production branch is `NEWER`.
/// 6. Another version can be later than the head. For commits, the store's own record of ancestors
///    decides first, then the ancestry in the planner's clone, and then the commit times. Version
///    numbers are compared as numbers. Files with neither are later if their digest is not that of
///    an earlier head, and their planner had the head or has no peer that had it. Such a version is
///    `NEWER`, with two exceptions. It is `BEHIND` if another zone shows that it is outdated. In a
///    source with a branch, a planner's edit or other branch is `CONTESTED` until all other
///    reporting planners have it too. If only the SOA differs, it must be no earlier head's, and
///    its serial must not be lower.
/// 7. Any other version is `CHOSEN` if an operator has accepted it, or if all reporting planners
///    have left the head for it, as after a forced push. A strict planner needs the operator.
/// 8. If only some planners have left the head, the version is `CONTESTED`. After
///    [#OUTVOTED_AFTER], a contested version is `OUTVOTED`, and no longer passes when the other
///    planners stop.
/// 9. What remains is `BEHIND`, `DIVERGED` or `NOT_COMPARABLE`.
///
/// ## Example
///
/// The head is commit c5. The golden script `sources-commits.txt` then offers:
///
/// | version | the planner's clone shows | result |
/// |---|---|---|
/// | c4 | an ancestor of c5 | `BEHIND` |
/// | c9 | another branch | `DIVERGED` |
/// | c4 | nothing, because it is shallow | `BEHIND`, by the commit time |
/// | c6 | nothing, because it is shallow | `NEWER`, by the commit time |
///
/// ## Why "newer" is not enough
///
/// A late planner and a deliberate return to old files both offer an old version. Accepting both
/// would let one stale clone undo a correction, and refusing both would block the zone after each
/// forced push. The difference is that a deliberate return reaches every planner, and these had the
/// head before.
public final class VersionOrder {

  /// Twice the time after which a planner counts as silent. A version that is contested for longer
  /// is contested by a planner that is running.
  public static final Duration OUTVOTED_AFTER = PlannerStatus.SILENT_AFTER.multipliedBy(2);

  private final State state;
  private final Offer offer;
  private final BranchOrder branch;
  private final Offer.OfZone offered;
  private final SourceZone stored;
  private final Head head;
  private final Version version;

  /// The planner's stored copy, if it has reported this same version before.
  private final Optional<Head.Copy> reported;

  VersionOrder(
      State state, Offer offer, BranchOrder branch, Offer.OfZone offered, SourceZone stored) {
    this.state = state;
    this.offer = offer;
    this.branch = branch;
    this.offered = offered;
    this.stored = stored;
    this.head = stored.head();
    this.version = offer.versionOf(offered);
    this.reported = head.copyOf(offer.planner()).filter(it -> it.version().isSameAs(version));
  }

  public static VersionComparison judge(
      State state, String caller, Offer offer, Offer.OfZone offered) {
    return judging(state, caller, offer).apply(offered);
  }

  /// Judges many zones of one offer, and compares their commit with the source only once.
  public static Function<Offer.OfZone, VersionComparison> judging(
      State state, String caller, Offer offer) {
    BranchOrder branch = new BranchOrder(state, offer);
    return offered -> {
      SourceZone stored = state.sources().findOrPlaceholder(offer.source(), offered.zone());
      return PlannerScope.ofCaller(state, caller).reachesFilesOf(offered.zone())
              && plansAll(state, caller, stored)
          ? new VersionOrder(state, offer, branch, offered, stored).judge()
          : VersionComparison.FORBIDDEN;
    };
  }

  private VersionComparison judge() {
    if ((!state.has(Feature.BRANCHES) || offer.checkout().number() > 0)
        && OldVersionOrder.isOutdatedElsewhere(state, offer, offered.zone())) {
      return VersionComparison.BEHIND;
    }
    // A later commit may have removed the zone's file, and moved its names into the file of the
    // zone around it. Only the source's other zones show that.
    if (hasNoFiles() && !isAccepted() && (branch.isOutdated() || branch.isRejected())) {
      return branch.isOutdated() ? VersionComparison.BEHIND : VersionComparison.DIVERGED;
    }
    return hasHeadMoved() ? VersionComparison.HEAD_MOVED : compare();
  }

  /// A base in the future was read from another cluster.
  private boolean hasHeadMoved() {
    return head.isPlaceholder()
        ? mayHaveReadLostHead()
        : head.movedAt() > offer.base() || offer.base() > state.revision();
  }

  /// A client with the base 0 has read no head.
  private boolean mayHaveReadLostHead() {
    Source source = state.sources().byName().get(offer.source());
    return source != null && offer.base() > 0 && source.headsLostAt() > offer.base();
  }

  private boolean hasNoFiles() {
    return stored.extent() == HeadProgress.Extent.NO_FILES;
  }

  private boolean isAccepted() {
    return head.accepted().filter(version::isSameAs).isPresent();
  }

  /// Whether the caller may plan all names of a head, except for those that another zone has taken
  /// over.
  static boolean plansAll(State state, String caller, SourceZone stored) {
    PlannerScope scope = PlannerScope.ofCaller(state, caller);
    return scope.covers(stored.zone())
        || (scope.reachesFilesOf(stored.zone())
            && state
                .access()
                .firstWithout(new Principal(caller), Role.PLANNER, stored.names(), state.zones())
                .isEmpty());
  }

  private VersionComparison compare() {
    Checkout ofHead = head.version().checkout();
    if (!head.isPlaceholder() && version.isSameAs(head.version())) {
      return VersionComparison.AT_HEAD;
    }
    if (branch.needsNewComparison(offered)) {
      return VersionComparison.HEAD_MOVED;
    }
    boolean isComparable =
        (!ofHead.isOrdered() || ofHead.isComparableWith(version.checkout()))
            && !branch.hidesItsCommit();
    VersionComparison byItself = isComparable ? byOrder() : VersionComparison.NOT_COMPARABLE;
    if (byItself == VersionComparison.NEWER) {
      return ofNewerVersion();
    }
    if (isAccepted()) {
      return VersionComparison.CHOSEN;
    }
    if (!isComparable) {
      return byItself;
    }
    if (branch.isStrict()) {
      return byItself == VersionComparison.CONTESTED ? contested() : byItself;
    }
    if (haveAllLeftTheHead()) {
      return VersionComparison.CHOSEN;
    }
    return byItself == VersionComparison.CONTESTED || hadHead() ? contested() : byItself;
  }

  private VersionComparison byOrder() {
    if (head.isPlaceholder() || branch.passes(offered, head)) {
      return VersionComparison.NEWER;
    }
    VersionComparison inZone = isOrdered() ? byHistory() : byDigest();
    return inZone == VersionComparison.DIVERGED && branch.isOutdated()
        ? VersionComparison.BEHIND
        : inZone;
  }

  /// A version that is newer than the zone's head may still be older than the head of another zone,
  /// or be an accident in one clone.
  private VersionComparison ofNewerVersion() {
    if (branch.isOutdated()) {
      return isAccepted() ? VersionComparison.CHOSEN : VersionComparison.BEHIND;
    }
    return !branch.needsAgreement(offered) || isAccepted() || doAllAgree()
        ? VersionComparison.NEWER
        : contested();
  }

  private boolean doAllAgree() {
    List<Optional<Head.Copy>> peers = othersOfSource();
    return peers.isEmpty() ? !isOutvoted() : haveThisVersion(peers);
  }

  private boolean haveThisVersion(List<Optional<Head.Copy>> copies) {
    return copies.stream().allMatch(it -> it.isPresent() && it.get().version().isSameAs(version));
  }

  /// Whether commits or numbers decide. They do not between two edits of one commit.
  private boolean isOrdered() {
    Checkout ofHead = head.version().checkout();
    return ofHead.isOrdered() && !ofHead.key().equals(version.checkout().key());
  }

  private VersionComparison byHistory() {
    Checkout own = version.checkout();
    Checkout ofHead = head.version().checkout();
    Source source = state.sources().byName().get(offer.source());
    if (source.ancestorsOf(ofHead).contains(own.key())) {
      return VersionComparison.BEHIND;
    }
    if (source.rejected().contains(own.key())) {
      return VersionComparison.DIVERGED;
    }
    if (own.commit().isEmpty()) {
      return own.number() > ofHead.number() ? VersionComparison.NEWER : VersionComparison.BEHIND;
    }
    return switch (offered.ancestry()) {
      case AFTER -> VersionComparison.NEWER;
      case BEFORE -> VersionComparison.BEHIND;
      case APART -> VersionComparison.DIVERGED;
      case UNKNOWN ->
          source.isLaterByTime(own.commit().get(), ofHead.commit().orElseThrow())
              ? VersionComparison.NEWER
              : VersionComparison.BEHIND;
    };
  }

  /// Files that the store has never accepted are an edit if their planner had the head. Otherwise
  /// they may be an old copy, and pass only if no other planner could bring the edit.
  private VersionComparison byDigest() {
    if (version.digest() == head.version().digest()) {
      return version.hasOtherSoaThan(head.version())
          ? ofEdit(hasEarlierSoa())
          : VersionComparison.NEWER;
    }
    return ofEdit(head.formerDigests().contains(version.digest()));
  }

  private VersionComparison ofEdit(boolean isKnownAsOld) {
    if (isKnownAsOld) {
      return VersionComparison.BEHIND;
    }
    boolean isUncontested =
        !isOutvoted() && others().stream().allMatch(it -> it.isPresent() && !it.get().hadHead());
    return hadHead() || isUncontested ? VersionComparison.NEWER : VersionComparison.CONTESTED;
  }

  private boolean hasEarlierSoa() {
    FileSoa own = version.soa().orElseThrow();
    return head.version().soa().orElseThrow().serial().isAfter(own.serial())
        || head.soa().orElseThrow().former().contains(own);
  }

  /// People go back by a forced push, or by copying the old file. That reaches every planner,
  /// whereas a late planner never had the head.
  ///
  /// Without an order, it is enough that all planners have the version and one of them had the
  /// head. A mistake is often taken back before every planner has read it.
  private boolean haveAllLeftTheHead() {
    List<Optional<Head.Copy>> others = branch.isKnown() ? othersOfSource() : others();
    if (others.isEmpty()) {
      return hadHead() && !isOutvoted();
    }
    if (!haveThisVersion(others)) {
      return false;
    }
    Stream<Head.Copy> copies = others.stream().map(Optional::orElseThrow);
    return isOrdered()
        ? hadHead() && copies.allMatch(Head.Copy::hadHead)
        : hadHead() || copies.anyMatch(Head.Copy::hadHead);
  }

  /// A planner that starts with another commit may have got an old clone, as from a backup of its
  /// machine. So the store's memory counts for a commit only if the planner has reported it before
  /// that start.
  boolean hadHead() {
    Optional<Head.Copy> remembered =
        isOrdered() && version.checkout().commit().isPresent()
            ? reported
            : head.copyOf(offer.planner());
    return !offer.planner().isEmpty()
        && (offered.hadHead() || remembered.filter(Head.Copy::hadHead).isPresent());
  }

  private boolean isOutvoted() {
    return reported.filter(it -> it.standing() == VersionComparison.OUTVOTED).isPresent();
  }

  private VersionComparison contested() {
    return reported
            .filter(it -> !it.since().plus(OUTVOTED_AFTER).isAfter(state.clock()))
            .isPresent()
        ? VersionComparison.OUTVOTED
        : VersionComparison.CONTESTED;
  }

  /// The copies of the source's other reporting planners in this zone. One without a copy is taken
  /// to have the head.
  private List<Optional<Head.Copy>> others() {
    SortedSet<String> planners = new TreeSet<>(state.planners().byKey().keySet());
    head.copies().forEach(it -> planners.add(it.planner()));

    return planners.stream()
        .filter(it -> !it.equals(offer.planner()) && isReporting(state, stored, it))
        .map(head::copyOf)
        .toList();
  }

  /// The copies of all other reporting planners that could have files of the zone. A zone that only
  /// one clone has is in no report of the others.
  private List<Optional<Head.Copy>> othersOfSource() {
    return SourceBranches.reportingPlanners(state, offer.source())
        .filter(it ->
            !it.equals(offer.planner())
                && PlannerScope.of(state, it).reachesFilesOf(offered.zone()))
        .map(it -> head.copyOf(it).filter(_ -> isReporting(state, stored, it) && !lacksZone(it)))
        .toList();
  }

  /// A planner offers nothing for a zone that has left its files, so its last copy stays in the
  /// head. Only its status report shows that the copy is stale.
  private boolean lacksZone(String planner) {
    PlannerStatus status = state.planners().byKey().get(planner);
    return state.has(Feature.AGREEMENT_NEEDS_FILES)
        && status != null
        && !status.zones().containsKey(offered.zone());
  }

  /// Whether a planner of the source is at work in the zone. A planner that has just started has a
  /// copy before it has a report.
  public static boolean isReporting(State state, SourceZone stored, String planner) {
    PlannerStatus status = state.planners().byKey().get(planner);
    return state.sources().isMember(planner, stored.source())
        && PlannerScope.of(state, planner).reachesFilesOf(stored.zone())
        && ((status != null
                && !status.isSilent(state.clock())
                && status.zones().containsKey(stored.zone()))
            || stored
                .head()
                .copyOf(planner)
                .filter(it -> it.since().plus(PlannerStatus.SILENT_AFTER).isAfter(state.clock()))
                .isPresent());
  }
}
