package dev.holdfast.rejection;

import dev.holdfast.endpoint.Change;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Wanted;
import java.util.List;

/// A value of one record set that a rollback has rejected. Without contents and definition, it is
/// the deletion of that record set.
///
/// @param plan that has brought the value, or was about to
/// @param by the rollback
public record Rejection(
    RecordType type, RecordSets contents, Definition definition, long plan, Change by) {

  public Rejection {
    definition = definition.shared();
  }

  /// Rejects what `wanted` has at `type`.
  public static Rejection of(RecordType type, Wanted wanted, long plan, Change by) {
    Wanted value = Wanted.NONE.taking(List.of(type), wanted).orElseThrow();
    return new Rejection(
        type,
        value.definition().isEmpty() ? value.contents() : RecordSets.NONE,
        value.definition(),
        plan,
        by);
  }

  public Wanted value() {
    return new Wanted(contents, definition);
  }

  public boolean isIn(Wanted wanted) {
    return value().isSameAt(type, wanted);
  }
}
