package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;

/// The result of a [NameSearch].
public sealed interface NameMatch {

  /// The name has data of its own or that of a wildcard (RFC 4592).
  ///
  /// @param contents empty for a wildcard that exists only because names below it do
  /// @param source the owner of the data
  record Data(RecordSets contents, DomainName source) implements NameMatch {}

  /// The name has no data, but exists, because names below it do.
  record EmptyNonTerminal() implements NameMatch {}

  /// The name is at or below a zone cut: other servers have its data.
  record Delegation(DomainName cut, RecordSet nameServers) implements NameMatch {}

  /// The name is below a DNAME.
  record Redirection(DomainName owner, RecordSet dname) implements NameMatch {}

  /// The name does not exist.
  record Nothing() implements NameMatch {}
}
