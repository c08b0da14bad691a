package dev.holdfast.protocol.sources;

import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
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
import java.util.stream.Stream;

/// Decides whether a planner's version of the plan files may become the head of its zone. Planners
/// ask before they plan, and the store decides again in the write ([HeadMoves]). The class changes
/// nothing.
///
/// ## State
///
/// The decision reads the [Head] with the digests of earlier heads, the ancestors and rejected
/// commits that the [Source] remembers, and the version that each other planner has reported last.
///
/// ## Rules
///
/// The first rule that applies gives the [VersionComparison].
///
/// 1. A principal that may not plan all names of the head is `FORBIDDEN`.
/// 2. An offer that was computed before the last move of the head gets `HEAD_MOVED`.
/// 3. The head's own version is `AT_HEAD`.
/// 4. A later version is `NEWER`. For commits, the store's own record of ancestors decides first,
///    then the ancestry in the planner's clone, and then the commit times. Version numbers are
///    compared as numbers. Files with neither are newer if their digest is not that of an earlier
///    head, and their planner had the head or has no peer that had it.
/// 5. Any other version is `CHOSEN` if an operator has accepted it, or if all reporting planners
///    have left the head for it, as after a forced push.
/// 6. If only some planners have left the head, the version is `CONTESTED`. After [#OUTVOTED_AFTER]
///    it is `OUTVOTED`, and no longer passes when the other planners stop.
/// 7. What remains is `BEHIND`, `DIVERGED` or `NOT_COMPARABLE`.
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
  private final Offer.OfZone offered;
  private final Head head;
  private final Version version;

  /// The planner's stored copy, if it has reported this same version before.
  private final Optional<Head.Copy> reported;

  VersionOrder(State state, Offer offer, Offer.OfZone offered, Head head) {
    this.state = state;
    this.offer = offer;
    this.offered = offered;
    this.head = head;
    this.version = offer.versionOf(offered);
    this.reported = head.copyOf(offer.planner()).filter(it -> it.version().isSameAs(version));
  }

  public static VersionComparison judge(
      State state, String caller, Offer offer, Offer.OfZone offered) {
    Optional<SourceZone> stored = state.sources().find(offer.source(), offered.zone());
    if (!PlannerScope.ofCaller(state, caller).reachesFilesOf(offered.zone())
        || stored.filter(it -> !plansAll(state, caller, it)).isPresent()) {
      return VersionComparison.FORBIDDEN;
    }
    if (isOutdatedElsewhere(state, offer, offered.zone(), stored)) {
      return VersionComparison.BEHIND;
    }
    if (stored.isEmpty()) {
      return VersionComparison.NEWER;
    }
    Head head = stored.get().head();
    // A base in the future was read from another cluster.
    return head.movedAt() > offer.base() || offer.base() > state.revision()
        ? VersionComparison.HEAD_MOVED
        : new VersionOrder(state, offer, offered, head).compare();
  }

  /// A later commit may have removed the zone's file, and moved its names into the file of the zone
  /// around it. The zone has no head then that would show this, so the source's other heads decide.
  private static boolean isOutdatedElsewhere(
      State state, Offer offer, DomainName zone, Optional<SourceZone> stored) {
    Source source = state.sources().byName().get(offer.source());
    String key = offer.checkout().key();
    if (stored.isPresent()) {
      return stored.get().extent() == HeadProgress.Extent.NO_FILES
          && stored.get().head().accepted().isEmpty()
          && source.lineages().stream().anyMatch(it -> it.ancestors().contains(key));
    }
    return state.sources().over(state.zones().at(zone)).stream()
        .anyMatch(it ->
            it.source().equals(offer.source())
                && source.ancestorsOf(it.head().version().checkout()).contains(key));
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
    if (version.isSameAs(head.version())) {
      return VersionComparison.AT_HEAD;
    }
    boolean isComparable = !ofHead.isOrdered() || ofHead.isComparableWith(version.checkout());
    VersionComparison byItself =
        !isComparable ? VersionComparison.NOT_COMPARABLE : isOrdered() ? byHistory() : byDigest();
    if (byItself == VersionComparison.NEWER) {
      return byItself;
    }
    if (head.accepted().filter(version::isSameAs).isPresent()) {
      return VersionComparison.CHOSEN;
    }
    if (!isComparable) {
      return byItself;
    }
    if (haveAllLeftTheHead()) {
      return VersionComparison.CHOSEN;
    }
    return byItself == VersionComparison.CONTESTED || hadHead() ? contested() : byItself;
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
          own.commit().get().time().isAfter(ofHead.commit().orElseThrow().time())
              ? VersionComparison.NEWER
              : VersionComparison.BEHIND;
    };
  }

  /// Files that the store has never accepted are an edit if their planner had the head. Otherwise
  /// they may be an old copy, and pass only if no other planner could bring the edit.
  private VersionComparison byDigest() {
    if (version.digest() == head.version().digest()) {
      return VersionComparison.NEWER;
    }
    if (head.formerDigests().contains(version.digest())) {
      return VersionComparison.BEHIND;
    }
    boolean isUncontested =
        !isOutvoted() && others().stream().allMatch(it -> it.isPresent() && !it.get().hadHead());
    return hadHead() || isUncontested ? VersionComparison.NEWER : VersionComparison.CONTESTED;
  }

  /// People go back by a forced push, or by copying the old file. That reaches every planner,
  /// whereas a late planner never had the head.
  ///
  /// Without an order, it is enough that all planners have the version and one of them had the
  /// head. A mistake is often taken back before every planner has read it.
  private boolean haveAllLeftTheHead() {
    List<Optional<Head.Copy>> others = others();
    if (others.isEmpty()) {
      return hadHead() && !isOutvoted();
    }
    if (!others.stream().allMatch(it -> it.isPresent() && it.get().version().isSameAs(version))) {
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
    SourceZone stored = state.sources().find(offer.source(), offered.zone()).orElseThrow();
    return planners.stream()
        .filter(it -> !it.equals(offer.planner()) && isReporting(state, stored, it))
        .map(head::copyOf)
        .toList();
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
