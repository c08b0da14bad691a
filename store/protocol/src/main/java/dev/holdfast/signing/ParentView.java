package dev.holdfast.signing;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import java.util.List;

/// The DS records that the servers of a zone's parent answer.
///
/// @param atAll those that every server has
/// @param atSome those that any server has
/// @param ttlSeconds the longest one. In a [Signing], the longest ever seen: a parent may lower it
///   while caches still hold the older records
public record ParentView(List<Rdata> atAll, List<Rdata> atSome, int ttlSeconds) {

  public ParentView {
    atAll = atAll.stream().distinct().sorted().toList();
    atSome = atSome.stream().distinct().sorted().toList();
  }

  /// Whether all servers have a DS record of `key`.
  public boolean knows(DomainName apex, Dnskey key) {
    return atAll.stream().anyMatch(ds -> key.matches(apex, ds));
  }

  ParentView after(ParentView earlier) {
    return new ParentView(atAll, atSome, Math.max(ttlSeconds, earlier.ttlSeconds));
  }
}
