package dev.holdfast.endpoint;

import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Wanted;
import java.util.List;
import java.util.stream.Stream;

/// Whether the live contents of an endpoint are a planner's, or were changed manually afterwards.
/// Planners need no memory of their own to tell the two apart.
public sealed interface Provenance {

  Provenance UNKNOWN = new Unknown();

  /// The files of the planner that last asked for something here.
  FilesVersion files();

  /// The provenance of a name that wants `live`, where planners ask for `planned`.
  static Provenance of(FilesVersion files, Wanted planned, List<RecordType> byHand, Wanted live) {
    return planned.isSameAs(live)
        ? new Planned(files)
        : new ByHand(files, planned.contents(), byHand, planned.definition());
  }

  /// No planner is known to have written the endpoint.
  record Unknown() implements Provenance {

    @Override
    public FilesVersion files() {
      return FilesVersion.UNKNOWN;
    }
  }

  /// The endpoint may have been changed manually before format 6, and the store does not have what
  /// the files wanted then. The first plan of a source ends the doubt; see [ManualChanges#settled].
  ///
  /// @param types of the record sets that were certainly changed manually, in ascending order
  record InDoubt(List<RecordType> types) implements Provenance {

    public InDoubt {
      types = types.stream().distinct().sorted().toList();
    }

    @Override
    public FilesVersion files() {
      return FilesVersion.UNKNOWN;
    }

    public InDoubt with(List<RecordType> changed) {
      return new InDoubt(Stream.concat(types.stream(), changed.stream()).toList());
    }
  }

  /// The contents are those that a planner asked for.
  record Planned(FilesVersion files) implements Provenance {}

  /// Something other than a planner's plan has changed the endpoint: a put, a deletion, a rollback,
  /// an import or a person's plan.
  ///
  /// @param planned what planners had last asked for when that happened. As long as they ask for
  ///   the same, the manual change is the later one
  /// @param types of the record sets that were changed manually, in ascending order
  /// @param definition that planners had asked for with `planned`
  record ByHand(
      FilesVersion files, RecordSets planned, List<RecordType> types, Definition definition)
      implements Provenance {

    public ByHand {
      types = types.stream().distinct().sorted().toList();
    }

    /// What planners had last asked for.
    public Wanted wanted() {
      return new Wanted(planned, definition);
    }
  }
}
