package dev.holdfast.agents.planfile.contents;

import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.util.List;

/// One record set in a plan file.
public sealed interface PlannedRecord {

  /// The file has the whole set.
  record Stated(RecordSet set) implements PlannedRecord {}

  /// The file has pools, and health checks choose from them. An ALIAS is one of these too.
  record Pooled(DynamicRecord set) implements PlannedRecord {}

  /// The file leaves the set out, so the live set stays.
  ///
  /// @param types empty if nothing stays, as when the file names a type that Holdfast does not know
  record Kept(List<RecordType> types) implements PlannedRecord {}

  /// A filter leaves the whole name out, so all its live record sets stay.
  record KeptName() implements PlannedRecord {}
}
