package dev.holdfast.agents.planner;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.ManualChanges;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Legacy;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.record.RecordSets;
import dev.holdfast.source.Commit;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
import java.util.Optional;
import java.util.Set;

/// Protects what planners of release 0.3.0 and earlier have written, during an upgrade. They move
/// no head, so a name may come from newer files than the head.
///
/// @param earlierDigests of the files that this planner has had
@Legacy
record EarlierPlanners(FilesInForce files, FollowedHeads heads, Set<Long> earlierDigests) {

  /// Whether such a planner has planned the name last, and this planner's files are not known to be
  /// later.
  boolean mayBeAhead(EndpointStatus name, RecordSets stated, Intent intent) {
    FilesVersion other = lastFiles(name);
    if (other.hasSource()
        || other.equals(FilesVersion.UNKNOWN)
        || (isOwn(other) && !isRetired(name))
        || hasSameEntry(name, stated, intent)) {
      return false;
    }
    FollowedZone zone = heads.zoneOf(name.owner()).orElseThrow();
    if (!zone.head().map(HeadStatus::isMixed).orElse(true)) {
      return false;
    }
    Optional<Commit> commit =
        zone.version().filter(it -> !it.isEdited()).flatMap(it -> it.checkout().commit());
    if (commit.isPresent()) {
      // A known digest proves nothing here, because a revert has the digest of earlier files.
      return !commit.get().time().isAfter(name.editedAt());
    }
    return other.isNewerThan(files.version())
        || (!earlierDigests.contains(other.digest())
            && !zone.hasChangedSinceStart()
            && (heads.hadEarlierPlanner(zone) || isHeadOlderThanFiles(zone)));
  }

  /// A restart must not let files pass that were held before it, even if the planners of the
  /// earlier release are gone by then.
  private boolean isHeadOlderThanFiles(FollowedZone zone) {
    return zone.head().filter(it -> it.acceptedAt() <= files.version().since()).isPresent();
  }

  /// A retired name keeps the digest of the files that have created it.
  private static boolean isRetired(EndpointStatus name) {
    return name.waiting().isEmpty() && name.wanted().isEmpty();
  }

  /// Whether a plan without a source is from files that this planner has left behind. A planner
  /// that has opened it later still has those files, and would only repeat it.
  boolean isPast(EndpointStatus.Waiting plan) {
    return earlierDigests.contains(plan.origin().files().digest())
        && plan.openedAt() <= files.version().since();
  }

  static boolean isFailOver(EndpointStatus.Waiting plan) {
    return plan.origin().source() == PlanOrigin.Source.HEALTH;
  }

  /// The files from which the name was planned last.
  static FilesVersion lastFiles(EndpointStatus name) {
    return name.waiting().map(plan -> plan.origin().files()).orElse(name.provenance().files());
  }

  private boolean isOwn(FilesVersion other) {
    return other.digest() == files.digest().whole() || other.digest() == files.digest().ofRecords();
  }

  /// Release 0.2.0 computes another digest of the same files. The records and pools that it has
  /// planned last show that they are the same here.
  private static boolean hasSameEntry(EndpointStatus name, RecordSets stated, Intent intent) {
    Optional<EndpointStatus.Waiting> edit = name.waiting().filter(it -> !isFailOver(it));
    if (edit.map(it -> it.origin().statesDefinitions()).orElse(!hasOnlyPools(name))) {
      return false;
    }
    RecordSets planned =
        edit.map(EndpointStatus.Waiting::contents)
            .orElse(
                name.provenance() instanceof Provenance.ByHand mark ? mark.planned() : name.live());
    return edit.map(EndpointStatus.Waiting::pools)
            .orElse(name.pools())
            .equals(Pools.of(intent.definition()))
        && ManualChanges.completed(stated, intent, Wanted.of(planned))
            .filter(it -> it.couldAnswer(planned))
            .isPresent();
  }

  /// Whether a name of release 0.2.0 needs a plan although that would change no record. The store
  /// takes over its failover and its drains only once it has seen what the files define.
  static boolean needsChecksOfFiles(EndpointStatus name, Intent intent) {
    return hasOnlyPools(name)
        && name.waiting()
            .map(plan -> !plan.origin().statesDefinitions())
            .orElse(
                name.provenance() instanceof Provenance.ByHand mark
                    && mark.definition().isEmpty()
                    && !intent.definition().pooled().isEmpty());
  }

  private static boolean hasOnlyPools(EndpointStatus name) {
    return name.definition().isEmpty() && !name.pools().isEmpty();
  }
}
