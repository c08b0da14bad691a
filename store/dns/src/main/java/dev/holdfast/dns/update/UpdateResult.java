package dev.holdfast.dns.update;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/// The result of evaluating an UPDATE.
public sealed interface UpdateResult {

  /// The message is invalid, or a prerequisite does not hold.
  record Rejected(Rcode rcode, String reason) implements UpdateResult {}

  /// @param read the names that the result depends on
  /// @param changed the new contents of the names that change
  /// @param ignored records that RFC 2136 (section 3.4.2) leaves out without an error, with the
  ///   reason
  record Accepted(
      Set<DomainName> read, SortedMap<DomainName, RecordSets> changed, List<String> ignored)
      implements UpdateResult {}
}
