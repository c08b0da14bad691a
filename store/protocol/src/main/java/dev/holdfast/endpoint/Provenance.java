package dev.holdfast.endpoint;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Whether the live contents of an endpoint are a planner's, or were changed by hand afterwards.
/// Planners need no memory of their own to tell the two apart.
public sealed interface Provenance {

  Provenance UNKNOWN = new Unknown();

  /// The files of the planner that last asked for something here.
  FilesVersion files();

  /// No planner is known to have written the endpoint.
  record Unknown() implements Provenance {

    @Override
    public FilesVersion files() {
      return FilesVersion.UNKNOWN;
    }
  }

  /// The contents are those that a planner asked for.
  record Planned(FilesVersion files) implements Provenance {}

  /// Something other than a planner's plan has changed the endpoint: a put, a deletion, a
  /// roll-back, an import or a person's plan.
  ///
  /// @param planned what planners had last asked for when that happened. As long as they ask for
  ///   the same, the change by hand is the later one
  /// @param types of the record sets that were changed by hand, in ascending order
  record ByHand(FilesVersion files, RecordSets planned, List<RecordType> types)
      implements Provenance {

    public ByHand {
      types = types.stream().distinct().sorted().toList();
    }

    /// What the endpoint has once both changes are live: the planner's record sets, and the live
    /// ones where the change was by hand. This differs from `live` only if the change by hand has
    /// overtaken a waiting plan.
    ///
    /// @return empty if one of the two has a CNAME, which cannot stand beside the other's
    public Optional<RecordSets> merged(RecordSets live) {
      Stream<RecordSet> ofPlanner =
          planned.asList().stream().filter(set -> !types.contains(set.type()));
      Stream<RecordSet> byHand = live.asList().stream().filter(set -> types.contains(set.type()));
      try {
        return Optional.of(RecordSets.of(Stream.concat(ofPlanner, byHand).toList()));
      } catch (InvalidRecordException _) {
        return Optional.empty();
      }
    }
  }
}
