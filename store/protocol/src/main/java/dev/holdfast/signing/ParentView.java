package dev.holdfast.signing;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import java.util.List;

/// The DS records that the servers of a zone's parent answer.
///
/// @param atAll those that every server has
/// @param atSome those that any server has
/// @param ttlSeconds the longest one. In a [Signing], the longest ever seen: a parent may lower it
///   while caches still hold the older records
/// @param confirmed whether an operator has stated this view. It then stands in for the parent's
///   answers, until the parent answers or the zone asks it for something else
public record ParentView(
    List<Rdata> atAll,
    List<Rdata> atSome,
    int ttlSeconds,
    @Since(Feature.MANUAL_KEY_STEPS) boolean confirmed) {

  public ParentView {
    atAll = atAll.stream().distinct().sorted().toList();
    atSome = atSome.stream().distinct().sorted().toList();
  }

  /// What the parent's servers have answered.
  public ParentView(List<Rdata> atAll, List<Rdata> atSome, int ttlSeconds) {
    this(atAll, atSome, ttlSeconds, false);
  }

  ParentView unconfirmed() {
    return new ParentView(atAll, atSome, ttlSeconds);
  }

  /// Whether all servers have a DS record of `key`.
  public boolean knows(DomainName apex, Dnskey key) {
    return atAll.stream().anyMatch(ds -> key.matches(apex, ds));
  }

  ParentView after(ParentView earlier) {
    return new ParentView(atAll, atSome, Math.max(ttlSeconds, earlier.ttlSeconds), confirmed);
  }
}
