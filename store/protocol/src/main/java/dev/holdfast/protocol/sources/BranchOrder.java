package dev.holdfast.protocol.sources;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.Head;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.VersionComparison;
import java.util.Optional;

/// Compares the commit of one offer with its whole source, and with the source's production branch.
/// [VersionOrder] combines the results with the head of each zone.
///
/// Ancestry alone lets any descendant of the head go live, also an unmerged branch. It then refuses
/// the production branch, which does not contain that head. So the source remembers the last clean
/// commit that it has accepted from its [Branch], and has three more rules:
///
/// 1. A later clean commit of the branch [passes][#passes], whatever became the head in between.
/// 2. Any other version of a planner [needs the agreement][#needsAgreement] of all other reporting
///    planners.
/// 3. A commit that the source knows as [outdated][#isOutdated] is behind in every zone.
///
/// For example, `main` is live at commit A, and a job deploys commit S of a pull request. The
/// squash merge M descends from A and not from S. M passes because it is later than A. From then on
/// S and A are outdated, so a repeated job brings neither back.
///
/// The first two rules need a source with a branch, and a client that sends an [Offer.BranchCheck].
/// None of the rules applies before [Feature#BRANCHES], or to version numbers, because each zone
/// may have numbers of its own.
final class BranchOrder {

  /// How the offered commit stands to the last commit of the branch.
  private enum Position {
    NO_LAST,
    LATER,
    SAME,
    ANCESTOR,
    /// The commit is neither known to be later, nor to be an ancestor.
    APART,
    /// The client has compared its commit with another one than the present last commit.
    NOT_COMPARED
  }

  private final Offer offer;
  private final Checkout checkout;
  private final Optional<Source> source;
  private final Optional<Offer.BranchCheck> check;
  private final Optional<Branch> branch;
  private final Position position;
  private final boolean comparesTimesOfHeads;

  // An offer has up to 2 000 zones, so the source's lists are searched only once.
  private final boolean isRejected;
  private final boolean isLastRejected;
  private final boolean isOutdated;

  BranchOrder(State state, Offer offer) {
    this.offer = offer;
    this.checkout = offer.checkout();
    this.source =
        Optional.ofNullable(state.sources().byName().get(offer.source()))
            .filter(_ -> state.has(Feature.BRANCHES));
    this.check = source.flatMap(_ -> offer.branchCheck());
    this.branch = source.flatMap(Source::branch).filter(_ -> check.isPresent());
    this.position = branch.flatMap(Branch::last).map(this::positionTo).orElse(Position.NO_LAST);
    this.comparesTimesOfHeads = state.has(Feature.SHALLOW_BRANCH_HEADS);
    this.isRejected = checkout.commit().isPresent() && hasRejected(checkout.key());
    this.isLastRejected = hasRejected(branch.map(Branch::lastKey).orElse(""));
    this.isOutdated = isAncestorOfAHead() || isAncestorOfLast();
  }

  private Position positionTo(Commit last) {
    if (checkout.commit().isEmpty()) {
      return Position.APART;
    }
    if (checkout.key().equals(last.key())) {
      return Position.SAME;
    }
    if (!check.orElseThrow().comparedWith().equals(last.key())) {
      return offer.ancestors().contains(last.key()) ? Position.LATER : Position.NOT_COMPARED;
    }
    return switch (check.orElseThrow().ancestry()) {
      case AFTER -> Position.LATER;
      case BEFORE -> Position.ANCESTOR;
      case APART -> Position.APART;
      case UNKNOWN -> positionByTimeTo(last);
    };
  }

  /// Of two commits of one branch, the earlier one is the ancestor.
  private Position positionByTimeTo(Commit last) {
    Commit own = checkout.commit().orElseThrow();
    if (source.orElseThrow().isLaterByTime(own, last)) {
      return Position.LATER;
    }
    return isOnBranch() && hasEarlierTimeThan(last) ? Position.ANCESTOR : Position.APART;
  }

  private boolean hasLaterTimeThan(Commit other) {
    return checkout.commit().orElseThrow().time().isAfter(other.time());
  }

  private boolean hasEarlierTimeThan(Commit other) {
    return checkout.commit().orElseThrow().time().isBefore(other.time());
  }

  private boolean hasRejected(String key) {
    return source.filter(it -> it.rejected().contains(key)).isPresent();
  }

  private boolean isAncestorOfAHead() {
    return checkout.commit().isPresent()
        && source.flatMap(it -> it.successorOf(checkout)).isPresent();
  }

  /// The client's clone also knows the ancestors that the source has never seen, or has forgotten.
  private boolean isAncestorOfLast() {
    return position == Position.ANCESTOR && !isLastRejected;
  }

  /// Whether the source has accepted a later commit, in whichever zone.
  boolean isOutdated() {
    return isOutdated;
  }

  /// Whether people have gone back from the commit.
  boolean isRejected() {
    return isRejected;
  }

  /// Whether the source has a production branch, and the client knows of branches.
  boolean isKnown() {
    return branch.isPresent();
  }

  boolean isStrict() {
    return check.filter(Offer.BranchCheck::isStrict).isPresent();
  }

  /// Whether the files may have any commit, however old, in a source that is ordered by commits.
  boolean hidesItsCommit() {
    return check.filter(Offer.BranchCheck::isRepositoryUnreadable).isPresent()
        && source.orElseThrow().lineages().stream().anyMatch(it -> Checkout.isCommit(it.key()));
  }

  private boolean isCleanOnBranch(Offer.OfZone zone) {
    return !zone.isEdited() && isOnBranch();
  }

  private boolean isOnBranch() {
    return branch.filter(it -> it.name().equals(checkout.branch())).isPresent();
  }

  private boolean isCandidate(Offer.OfZone zone) {
    return isCleanOnBranch(zone) && !isRejected && !isOutdated;
  }

  /// Whether the client has to read the branch again before its commit can be judged.
  boolean needsNewComparison(Offer.OfZone zone) {
    return position == Position.NOT_COMPARED && isCandidate(zone);
  }

  /// Whether the version replaces `head` as a later commit of the branch, even if it does not
  /// descend from that head.
  boolean passes(Offer.OfZone zone, Head head) {
    if (!isCandidate(zone) || isBefore(zone, head)) {
      return false;
    }
    return switch (position) {
      case LATER -> true;
      case SAME -> hasNotReached(head);
      case NO_LAST -> head.version().checkout().commit().filter(this::hasLaterTimeThan).isPresent();
      case ANCESTOR, APART, NOT_COMPARED -> false;
    };
  }

  /// A head can be later on the branch than the last commit, if it came while the source had
  /// another branch. A shallow clone cannot show that, but the times of the commits do.
  private boolean isBefore(Offer.OfZone zone, Head head) {
    Checkout other = head.version().checkout();
    return switch (zone.ancestry()) {
      case BEFORE -> true;
      case AFTER, APART -> false;
      case UNKNOWN ->
          comparesTimesOfHeads
              && other.branch().equals(checkout.branch())
              && other.commit().filter(this::hasEarlierTimeThan).isPresent();
    };
  }

  /// A commit reaches its zones in several commands, and is the last commit after the first one. A
  /// head from after that command was deployed on top of the commit, and stays.
  private boolean hasNotReached(Head head) {
    return head.by().revision() < branch.orElseThrow().acceptedAt()
        && !head.version().checkout().key().equals(checkout.key());
  }

  /// A stray checkout or a half-written file is in one clone only. A job is exempt, because a
  /// person has asked for its version. So is a version number, which a person has raised.
  boolean needsAgreement(Offer.OfZone zone) {
    return branch.isPresent()
        && !offer.planner().isEmpty()
        && checkout.number() == 0
        && !isCleanOnBranch(zone);
  }

  /// The branch with the offered commit as its last one, if a zone that has this version as its
  /// head makes it so.
  Optional<Branch> advancedBy(Offer.OfZone zone, VersionComparison comparison, long revision) {
    if (!isCleanOnBranch(zone) || position == Position.SAME) {
      return Optional.empty();
    }
    Commit commit = checkout.commit().orElseThrow();
    if (comparison == VersionComparison.CHOSEN) {
      return branch.map(it -> it.at(commit, 0));
    }
    return branch
        .filter(_ -> isCandidate(zone) && followsLast())
        .map(it -> it.at(commit, revision));
  }

  /// An unknown old commit can pass in a zone without a head. As the last commit, it would then
  /// pass in all other zones too.
  private boolean followsLast() {
    return position == Position.LATER || position == Position.NO_LAST || isLastRejected;
  }
}
