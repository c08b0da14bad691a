package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.Plan;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The operations of the store that a planner uses.
public interface Proposals {

  /// Reads the contents of a plan, after its generation has been drawn.
  interface Source {
    /// @throws NothingNewException if no plan is needed
    PlannedContents read(long generation) throws IOException;
  }

  /// The digest of the newest plan this planner has sealed, if the store knows one. It outlives
  /// clean-up, and the planner's own restarts.
  Optional<Digest> lastSealed();

  /// Whether the newest plan this planner has sealed was made of files that say the same.
  ///
  /// @param version that the reason of a plan of the same files ends with
  default boolean hasSealed(PlannedContents contents, String version) {
    return lastSealed().equals(Optional.of(contents.digest()));
  }

  /// What has become live at endpoints of `files` since the last call, at first all that is live
  /// there. Empty if it is not known.
  ///
  /// @param all whether none may be left to the next call
  default List<StoredContents> changes(PlannedContents files, boolean all) {
    return List.of();
  }

  /// The live contents of these endpoints.
  default List<StoredContents> live(Collection<DomainName> owners) {
    return List.of();
  }

  /// The plans of others.
  ///
  /// @param contents of those sealed since the last call, at endpoints of the files
  /// @param newestUnknown the newest one that may still be sealed, or may not be read; 0 if there
  ///   is none
  record OtherPlans(List<StoredContents> contents, long newestUnknown) {}

  /// Waits for older plans that are being staged.
  ///
  /// @param expected what planners with the same files are about to plan
  /// @param generation only older plans count as unknown; none if it is 0
  /// @throws PlanUnderWayException if that takes long; to be asked again
  default OtherPlans otherPlans(
      PlannedContents files, Supplier<PlannedContents> expected, long generation)
      throws IOException {
    return new OtherPlans(List.of(), 0);
  }

  /// Whether the plan of this generation still has its contents. As of the last [#otherPlans].
  default boolean isSealed(long generation) {
    return true;
  }

  /// Whether a plan has this generation, and not a change by hand.
  default boolean isPlan(long generation) {
    return true;
  }

  /// What to put back because `plan` undid a change that its files leave alone, as
  /// [KeptRecordSets#undone] finds it; empty as long as that is open.
  default Optional<Map<DomainName, RecordSets>> undone(Plan plan, PlannedContents contents) {
    return Optional.of(Map.of());
  }

  /// `contents` with so many unhealthy addresses that guards accept it.
  default GuardedRemovals.Limited withinGuards(PlannedContents contents) {
    return new GuardedRemovals.Limited(contents, Set.of());
  }

  /// `files` with what they say at a cut named as the side of the outer zone, where the store has
  /// the other zone.
  default PlannedContents besideZones(PlannedContents files) {
    return files;
  }

  /// Whether another plan has replaced this planner's at the endpoints with pools.
  enum Replaced {
    /// None has, or none of a planner with health checks.
    NO,
    /// One with the same contents: another planner was faster.
    BY_SAME,
    /// One of a planner with other files, which are newer.
    BY_OTHER_FILES
  }

  /// @param generation of this planner's last plan; 0 if it has made none yet
  /// @param contents to be proposed
  /// @param version that the reason of a plan of the same files ends with
  default Replaced replaced(long generation, PlannedContents contents, String version) {
    return Replaced.NO;
  }

  /// What holds for all planners, by check.
  ///
  /// @param down the backends that most planners report down
  /// @param weights of the backends that report one
  record Agreement(Set<String> down, Map<String, Integer> weights) {}

  /// Reports the backends that this planner checks. Without other planners its own results hold.
  ///
  /// @param unchanged whether the last successful report was equal
  default Agreement reportBackends(List<BackendReport> backends, boolean unchanged) {
    return new Agreement(
        backends.stream()
            .filter(backend -> !backend.getProblem().isEmpty())
            .map(BackendReport::getCheck)
            .collect(Collectors.toSet()),
        backends.stream()
            .filter(backend -> backend.getWeight() > 0)
            .collect(Collectors.toMap(BackendReport::getCheck, BackendReport::getWeight)));
  }

  /// Draws a generation, reads the source, and stages and seals what it says.
  ///
  /// @throws ProposalRefusedException if the store will not take it, now or later
  Plan propose(String reason, Source source) throws IOException;

  /// Stops following what becomes live, until the next call of [#changes].
  default void stopWatching() {}
}
