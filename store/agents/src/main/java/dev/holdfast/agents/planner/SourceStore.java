package dev.holdfast.agents.planner;

import dev.holdfast.protocol.sources.PlannerHeads;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Membership;
import dev.holdfast.source.Offer;
import dev.holdfast.source.VersionComparison;
import java.util.List;
import java.util.Set;

/// The operations of the store on sources and their heads. Each throws a
/// [PlannerStore.NotAcceptedException] if the store refuses it.
public interface SourceStore {

  /// @param planner empty for files that are submitted once
  /// @param source empty to let the store find it
  Membership join(String planner, String source, FilesSample files);

  /// The heads of the planner's source that have changed after a revision.
  ///
  /// @param source counts only if `planner` is empty
  PlannerHeads heads(String planner, String source, long after);

  /// Compares the version of each zone of the offer with its head, in the order of the zones. It
  /// changes nothing.
  List<VersionComparison> judge(Offer offer);

  /// @return the revision of the change, or 0 if any zone was refused
  long offer(Offer offer);

  /// All names of a head.
  Set<DomainName> names(String source, DomainName zone);
}
