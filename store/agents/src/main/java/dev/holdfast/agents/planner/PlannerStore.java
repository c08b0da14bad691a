package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Offer;
import dev.holdfast.wanted.Definition;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/// The operations of the store that a planner uses. Its threads call them at the same time. A
/// failure of the store is a [dev.holdfast.client.HoldfastException].
public interface PlannerStore extends AutoCloseable {

  /// The store's revision, confirmed by the leader.
  long revision();

  /// The status of up to 1 000 endpoints. Names at which the planner may not plan are missing.
  ///
  /// @param revision the least revision to read from; 0 to read everything that has been written
  Map<DomainName, EndpointStatus> inspect(List<DomainName> owners, long revision);

  /// A plan that has its generation, and the revision at which that was drawn.
  record Opened(long generation, long revision) {}

  /// @throws NotAcceptedException if the store refuses plans of this kind at present
  Opened open(PlanOrigin origin, String reason);

  /// Whether the format of the store had sources at the last call of [#inspect] or [#revision].
  boolean storesSources();

  SourceStore sources();

  /// @param zone of the store that the name is in; the root if there is none
  /// @param definitions that the name has, waits for or may get back; none if it needs no checks
  record Defined(DomainName owner, DomainName zone, List<Definition> definitions) {}

  /// @param reportedZones with `isFromStart`, the zones in the planner's last report
  /// @param isFromStart whether this part and the following ones replace all earlier names
  /// @param revision of the store at the time of the call, if the store has stated it
  record Definitions(
      List<Defined> names,
      List<DomainName> reportedZones,
      String position,
      boolean isFromStart,
      boolean hasMore,
      OptionalLong revision) {}

  /// The next names whose routing policies have changed, among those at which the planner may plan.
  ///
  /// @param position from the previous result; empty at first
  /// @throws NotAcceptedException if the store refuses to list them
  Definitions definitions(String planner, String position);

  /// Stages these endpoints, which are in canonical order, and seals the plan.
  ///
  /// @return the revision at which the plan was sealed
  /// @throws NotAcceptedException if the store refuses the endpoints
  /// @throws OvertakenException if it refuses the offer
  long seal(long generation, List<Command.Desired> endpoints, String reason, Offer offer);

  /// Deletes a plan, open or sealed.
  ///
  /// @throws NotAcceptedException if the store does not allow that
  void abandon(long generation, String reason);

  /// The names at which sealed plans of the planner with this name still wait.
  Set<DomainName> waitingFor(String planner);

  /// Whether a plan with a generation below `before` is being written from files with this digest.
  boolean isWriting(long digest, long before);

  /// What has changed in the store.
  ///
  /// @param names of the files, that were edited
  /// @param isComplete whether no change has been missed
  /// @param isWatching false if the planner may not watch its names, and has to poll them
  record Changes(Set<DomainName> names, boolean isComplete, boolean isWatching) {}

  /// The changes at names of `files` since the last call. Changes of names that are new in `files`
  /// count from this call on.
  ///
  /// @param zones that have plan files
  Changes changes(PlannedContents files, Set<DomainName> zones);

  /// Sends a report, or a part of one.
  ///
  /// @return false if it is a part, and the store has no report to add it to
  boolean report(Command.ReportPlanner report);

  /// Ends its watches.
  @Override
  void close();

  /// A head or the owner of a name has changed since the planner read it, so the planner has to
  /// compare again.
  final class OvertakenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public OvertakenException(String message) {
      super(message);
    }
  }

  /// The store has answered, and refuses. The message has its reason.
  final class NotAcceptedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean isOfContents;

    /// @param isOfContents whether some names are the cause, so that a plan without them may pass
    public NotAcceptedException(String message, boolean isOfContents) {
      super(message);
      this.isOfContents = isOfContents;
    }

    boolean isOfContents() {
      return isOfContents;
    }
  }
}
