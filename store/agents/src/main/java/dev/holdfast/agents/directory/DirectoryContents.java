package dev.holdfast.agents.directory;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import java.util.Optional;

/// The parsed contents of the plan files, with the status of each zone.
///
/// @param contents the newest good contents of each zone. Its remarks and its lists of included and
///   ignored files are empty, because [WatchedDirectory] logs them
/// @param zones every zone that has a plan file
/// @param problem why the directory as a whole cannot be read; `contents` and `zones` then stay as
///   they were
public record DirectoryContents(
    PlannedContents contents, SortedTable<DomainName, Zone> zones, Optional<String> problem) {

  /// The contents of a directory without files.
  public static final DirectoryContents NONE =
      new DirectoryContents(PlannedContents.NONE, SortedTable.empty(), Optional.empty());

  /// @param isRead whether `contents` has contents of this zone
  /// @param problem why its newest files are not in force, in one line
  /// @param checkout that the zone's `contents` were read from. While it is not known, nothing is
  ///   planned for the zone
  /// @param isEdited whether those files differ from their commit
  public record Zone(
      boolean isRead, Optional<String> problem, Optional<Checkout> checkout, boolean isEdited) {

    /// A zone whose files have no order.
    public Zone(boolean isRead, Optional<String> problem) {
      this(isRead, problem, Optional.of(Checkout.NONE), false);
    }
  }
}
