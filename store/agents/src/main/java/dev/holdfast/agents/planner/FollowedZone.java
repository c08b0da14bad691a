package dev.holdfast.agents.planner;

import dev.holdfast.record.DomainName;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A planner's files of one zone, beside the head that the store has for them. It finds what has to
/// be compared before the files can be offered, and what the offer must say.
public final class FollowedZone {

  /// The files that were the head when the planner last had it. Each name is as they say, or is in
  /// `unsettled`.
  ///
  /// @param at the revision after which they were compared with the store
  private record Agreed(FilesDigest.OfZone files, long edition, long at) {}

  /// The files and the head to which `added` and `left` belong.
  private record Listed(long digest, long movedAt) {}

  private record Reported(Version version, VersionComparison comparison) {}

  private final DomainName name;
  private Optional<HeadStatus> head = Optional.empty();

  /// Whether the store has a head, or a placeholder in which it keeps refused versions.
  private boolean isStored;

  /// The version that was reported last, with its comparison.
  private Optional<Reported> reported = Optional.empty();

  private Optional<Version> version = Optional.empty();
  private FilesDigest.OfZone files = FilesDigest.OfZone.EMPTY;
  private VersionComparison comparison = VersionComparison.HEAD_MOVED;
  private Instant comparisonSince = Instant.MIN;
  private Optional<Agreed> agreed = Optional.empty();

  /// The last head that was the planner's own version.
  private Optional<HeadStatus> had = Optional.empty();

  /// The names that are not known to be as the files say, nor to wait for a plan.
  private final Set<DomainName> unsettled = new TreeSet<>();

  private final Set<DomainName> added = new TreeSet<>();
  private final Set<DomainName> left = new TreeSet<>();
  private Optional<Listed> listed = Optional.empty();
  private boolean isListNew;
  private boolean hasDeferred;
  private boolean hasReported;
  private boolean hasReportedLoss;
  private boolean hasChangedSinceStart;

  FollowedZone(DomainName name) {
    this.name = name;
  }

  DomainName name() {
    return name;
  }

  public Optional<HeadStatus> head() {
    return head;
  }

  /// It is empty if the zone has no files, or their commit is not known.
  public Optional<Version> version() {
    return version;
  }

  VersionComparison comparison() {
    return comparison;
  }

  boolean mayPlan() {
    return version.isPresent() && comparison.mayPlan();
  }

  /// Whether the files are older than the head, but have the same records.
  boolean isBehindWithSameRecords() {
    return version.isPresent() && comparison == VersionComparison.BEHIND && saysWhatHeadSays();
  }

  public boolean hasChangedSinceStart() {
    return hasChangedSinceStart;
  }

  void takeFiles(Optional<Version> next, FilesDigest.OfZone entries) {
    hasChangedSinceStart |= !files.entries().isEmpty() && files.sum() != entries.sum();
    hasReportedLoss &= next.isEmpty();
    version = next;
    files = entries;
  }

  void takeHead(Optional<HeadStatus> next) {
    isStored = next.isPresent();
    head = next.filter(it -> it.edition() > 0);
    reported = reported.filter(_ -> next.isPresent());
    if (head.isEmpty()) {
      agreed = Optional.empty();
      listed = Optional.empty();
    }
  }

  boolean isStored() {
    return isStored;
  }

  void reportAgain() {
    hasReported = false;
  }

  void takeComparison(VersionComparison next, Instant now) {
    comparisonSince = next == comparison ? comparisonSince : now;
    comparison = next;
    had = next == VersionComparison.AT_HEAD ? head : had;
  }

  /// The names to compare, now that the files or the head have changed.
  ///
  /// The changes of the planner's own files are not enough. If it gets a commit and its revert in
  /// one pull, its files stay as they are, although another planner has made the commit live.
  Set<DomainName> candidates(long base) {
    // A long list takes many offers, and is compared only before the first.
    Set<DomainName> names = new TreeSet<>(isListNew ? left : Set.of());
    isListNew = false;
    // A restore can take the zone's first head away before the planner has read it.
    agreed = agreed.filter(_ -> head.isPresent());
    agreed.ifPresent(it -> names.addAll(it.files.differences(files)));
    boolean knowsAllChanges =
        agreed.isPresent()
            && head.orElseThrow().doubtedAt() <= agreed.get().at
            && (isHeadAsAgreed()
                || (saysWhatHeadSays() && head.get().edition() == agreed.get().edition + 1));
    if (!knowsAllChanges) {
      names.addAll(files.entries().keySet());
    }
    unsettled.addAll(names);
    if (hasDeferred) {
      names.addAll(unsettled);
      hasDeferred = false;
    }
    if (saysWhatHeadSays()) {
      agreed = Optional.of(new Agreed(files, head.orElseThrow().edition(), base));
    }
    return names;
  }

  private boolean isHeadAsAgreed() {
    return agreed.isPresent()
        && head.orElseThrow().edition() == agreed.get().edition
        && head.get().version().digest() == agreed.get().files.sum();
  }

  private boolean saysWhatHeadSays() {
    return head.isPresent() && head.get().version().digest() == files.sum();
  }

  /// Finds the names that the head lacks, and those that only the head has. Call this before
  /// [#candidates].
  ///
  /// @param stored reads the names of the head, if they do not follow from files that the planner
  ///   had
  void listNames(Supplier<Set<DomainName>> stored) {
    Optional<Listed> next =
        Optional.of(new Listed(files.sum(), head.map(HeadStatus::movedAt).orElse(0L)));
    if (listed.equals(next)) {
      return;
    }
    listed = Optional.empty();
    added.clear();
    left.clear();
    boolean hasAllNames =
        head.filter(it -> it.extent().isAtLeast(Extent.PARTLY_PLANNED)).isPresent();
    if (hasAllNames && isHeadAsAgreed()) {
      FilesDigest.OfZone before = agreed.orElseThrow().files;
      before
          .differences(files)
          .forEach(owner -> list(owner.plain(), before.has(owner.plain(), name)));
    } else if (!hasAllNames || !saysWhatHeadSays()) {
      Set<DomainName> ofHead = head.isPresent() ? stored.get() : Set.of();
      Stream.concat(ofHead.stream(), files.entries().keySet().stream())
          .forEach(owner -> list(owner.plain(), ofHead.contains(owner.plain())));
    }
    listed = next;
    isListNew = true;
  }

  private void list(DomainName owner, boolean isInHead) {
    if (files.has(owner, name) != isInHead) {
      (isInHead ? left : added).add(owner);
    }
  }

  /// How many names have left the files, and are still in the head.
  int leftCount() {
    return left.size();
  }

  void settle(DomainName owner) {
    unsettled.remove(owner);
  }

  /// Records that a name is left to a sealed plan.
  ///
  /// The store watches such a plan only at the names of the head. If the head lacks the name, the
  /// plan could be abandoned unnoticed before the offer arrives, and the head would count as fully
  /// applied without the name. So one offer adds the name, and only a comparison after that offer
  /// settles it.
  void awaits(DomainName owner) {
    if (added.contains(owner.plain())) {
      unsettle(owner, true);
    }
  }

  /// @param isDeferred whether the name has to be compared when the zone is next judged
  void unsettle(DomainName owner, boolean isDeferred) {
    unsettled.add(owner);
    hasDeferred |= isDeferred;
  }

  boolean hasUnsettled(Predicate<DomainName> test) {
    return unsettled.stream().anyMatch(test);
  }

  boolean hadHead() {
    return head.isPresent() && had.isPresent() && head.get().acceptedAt() == had.get().acceptedAt();
  }

  /// The move that goes with a plan of these names, or with none.
  ///
  /// @param namesLeft how many names it may list
  Offer.Move move(Set<DomainName> planned, int namesLeft) {
    // The store adds all names of a plan to the head, even one that only overtakes an earlier plan.
    planned.stream().map(DomainName::plain).filter(it -> !files.has(it, name)).forEach(left::add);
    List<DomainName> all =
        Stream.concat(added.stream().filter(it -> !planned.contains(it)), left.stream())
            .limit(namesLeft + 1L)
            .toList();
    Map<Boolean, List<DomainName>> fitting =
        all.stream().limit(namesLeft).collect(Collectors.partitioningBy(left::contains));
    Extent extent = planned.containsAll(unsettled) ? Extent.PLANNED : Extent.PARTLY_PLANNED;
    return new Offer.Move(
        listed.isEmpty() || all.size() > namesLeft ? Extent.NAMES_MISSING : extent,
        fitting.get(false),
        fitting.get(true));
  }

  /// Whether a move without a plan would bring the head further.
  boolean needsMove() {
    Extent reachable =
        listed.isEmpty()
            ? Extent.NAMES_MISSING
            : unsettled.isEmpty() ? Extent.PLANNED : Extent.PARTLY_PLANNED;
    return mayPlan()
        && (comparison != VersionComparison.AT_HEAD
            || lacksSoa()
            || head.filter(it -> it.extent().isAtLeast(reachable)).isEmpty());
  }

  /// Whether the head was offered without its SOA, before an upgrade or by an earlier release.
  private boolean lacksSoa() {
    return version.flatMap(Version::soa).isPresent()
        && head.flatMap(it -> it.version().soa()).isEmpty();
  }

  /// Whether the store has to learn which version the planner has. Planners get each commit one
  /// after the other, and that alone costs no command.
  ///
  /// @param lateSince a planner that has been behind since before this time reports it
  boolean needsReport(Instant lateSince) {
    if (version.isEmpty()
        || comparison == VersionComparison.FORBIDDEN
        || comparison == VersionComparison.HEAD_MOVED) {
      return false;
    }
    Version own = version.get();
    if (head.isEmpty()) {
      // A store before format 9 keeps no such report, so it must not be repeated until it appears.
      return !comparison.mayPlan()
          && !(hasReported && reported.equals(Optional.of(new Reported(own, comparison))));
    }
    Optional<Head.Copy> copy = head.get().ownCopy();
    if (!hasReported) {
      return true;
    }
    if (copy.isPresent()) {
      return !copy.get().version().isSameAs(own) || copy.get().standing() != comparison;
    }
    if (comparison == VersionComparison.AT_HEAD) {
      return own.isEdited() || own.checkout().commit().isEmpty();
    }
    boolean lags = had.filter(it -> it.version().isSameAs(own)).isPresent();
    return !lags
        || head.get().isContested()
        || ((!saysWhatHeadSays() || head.get().extent() == Extent.PARTLY_PLANNED)
            && comparisonSince.isBefore(lateSince));
  }

  /// For a zone without files: whether the planner had them, and the store still expects them.
  boolean hasLostFiles() {
    return !hasReportedLoss
        && head.filter(it ->
                it.extent() != Extent.NO_FILES
                    && (hadHead() || it.ownCopy().filter(Head.Copy::hadHead).isPresent()))
            .isPresent();
  }

  /// Records an offer that the store has accepted at `revision`.
  void accepted(Offer.OfZone offered, Set<DomainName> planned, long base, long revision) {
    hasReported = true;
    reported = version.map(it -> new Reported(it, comparison));
    hasReportedLoss = version.isEmpty();
    offered
        .move()
        .filter(_ -> version.isPresent())
        .ifPresent(move -> {
          planned.forEach(added::remove);
          move.added().forEach(added::remove);
          move.left().forEach(left::remove);
          listed = listed.map(_ -> new Listed(files.sum(), revision));
          agreed =
              Optional.of(
                  new Agreed(
                      files,
                      head.map(HeadStatus::edition).orElse(0L) + (saysWhatHeadSays() ? 0 : 1),
                      base));
        });
  }
}
