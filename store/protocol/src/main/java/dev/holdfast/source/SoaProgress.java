package dev.holdfast.source;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// How far a zone has followed the SOA records in the files of one source.
///
/// @param taken the last SOA of the files that the store has dealt with; absent if there was none
/// @param caller the principal that has offered the head's SOA
/// @param former the SOAs of earlier heads with the same records as the present one, the newest
///   first. Without commits or numbers, only this list shows that a late planner's SOA is old
public record SoaProgress(Optional<FileSoa> taken, String caller, List<FileSoa> former) {

  public static final int MAX_FORMER = 20;

  public static final SoaProgress FIRST = new SoaProgress(Optional.empty(), "", List.of());

  public SoaProgress taking(FileSoa soa) {
    return new SoaProgress(Optional.of(soa), caller, former);
  }

  public SoaProgress offeredBy(String principal) {
    return new SoaProgress(taken, principal, former);
  }

  /// The progress once `next` has replaced `head`.
  SoaProgress after(Version head, Version next) {
    Stream<FileSoa> earlier =
        head.digest() == next.digest()
            ? Stream.concat(head.soa().stream(), former.stream())
            : Stream.empty();
    return new SoaProgress(taken, caller, earlier.distinct().limit(MAX_FORMER).toList());
  }
}
