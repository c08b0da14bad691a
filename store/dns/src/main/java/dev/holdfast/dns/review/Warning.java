package dev.holdfast.dns.review;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Optional;

/// One mistake that a [Check] has found.
///
/// @param type of the record set with the mistake; empty if it concerns the whole name
/// @param cause tells the mistakes of one check and record set apart. If it is a [DomainName], such
///   as a target or a delegation, the warning discloses something about the records of that name
/// @param format of the text, which has no capital and no final full stop
public record Warning(
    Check check,
    DomainName owner,
    Optional<RecordType> type,
    Object cause,
    String format,
    List<Object> values) {

  public static Warning of(
      Check check,
      DomainName owner,
      RecordType type,
      Object cause,
      String format,
      Object... values) {
    return new Warning(check, owner, Optional.of(type), cause, format, List.of(values));
  }

  public String text() {
    return format.formatted(values.toArray());
  }

  /// The same for all warnings that have one cause, and differ only in their names.
  public String group() {
    return format + cause;
  }

  /// The same for one mistake before and after a change, although counts in the text may differ.
  List<Object> identity() {
    return List.of(check, owner, type, cause);
  }
}
