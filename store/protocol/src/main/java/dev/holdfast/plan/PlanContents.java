package dev.holdfast.plan;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.Variant;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;

/// The contents of a plan: all record sets of each endpoint that it names. A plan does not affect
/// any other endpoint.
///
/// @param endpoints by owner name in canonical order; empty [RecordSets] retire the endpoint
/// @param recordSets how many record sets they hold together
/// @param octets what names, record sets and values take in wire form: what staging is bounded by
/// @param digest see [PlanDigest]
/// @param pools of the endpoints that have any; they are not part of the digest
/// @param intents likewise
public record PlanContents(
    SortedTable<DomainName, RecordSets> endpoints,
    long recordSets,
    long octets,
    Digest digest,
    SortedTable<DomainName, Pools> pools,
    SortedTable<DomainName, Intent> intents) {

  public static final PlanContents NONE =
      new PlanContents(
          SortedTable.empty(), 0, 0, PlanDigest.EMPTY, SortedTable.empty(), SortedTable.empty());

  /// Octets of a record set beside its values: type, TTL, and number of values.
  private static final int SET_OCTETS = 10;

  /// Octets of a value beside its own: its length, and its weight.
  private static final int VALUE_OCTETS = 8;

  /// Octets of a subnet or a place: as many as an IPv6 address takes as a value.
  private static final long CONDITION_OCTETS = VALUE_OCTETS + 16;

  public PlanContents with(DomainName owner, RecordSets contents) {
    return withAll(new LinkedHashMap<>(Map.of(owner, contents)));
  }

  /// These contents and those of more endpoints, none of which they cover.
  ///
  /// @param staged in the order in which they count for the digest
  public PlanContents withAll(SequencedMap<DomainName, RecordSets> staged) {
    long moreSets = 0;
    long moreOctets = 0;
    PlanDigest extended = new PlanDigest(digest);
    for (Map.Entry<DomainName, RecordSets> one : staged.entrySet()) {
      moreSets += one.getValue().size();
      moreOctets += octets(one.getKey(), one.getValue());
      extended.add(one.getKey(), one.getValue());
    }
    List<DomainName> owners = staged.keySet().stream().sorted().toList();
    return new PlanContents(
        endpoints.plusAll(owners, owners.stream().map(staged::get).toList()),
        recordSets + moreSets,
        octets + moreOctets,
        extended.digest(),
        pools,
        intents);
  }

  /// These contents with the pools of more of their endpoints. Equal pools are stored once.
  public PlanContents withPools(SortedMap<DomainName, Pools> staged) {
    if (staged.isEmpty()) {
      return this;
    }
    Map<Pools, Pools> shared = new HashMap<>();
    List<Pools> values =
        staged.values().stream().map(one -> shared.computeIfAbsent(one, it -> it)).toList();
    return new PlanContents(
        endpoints,
        recordSets,
        octets + values.stream().mapToLong(Pools::octets).sum(),
        digest,
        pools.plusAll(List.copyOf(staged.keySet()), values),
        intents);
  }

  /// These contents with the intents of more of their endpoints. Equal ones are stored once.
  public PlanContents withIntents(SortedMap<DomainName, Intent> staged) {
    if (staged.isEmpty()) {
      return this;
    }
    Map<Intent, Intent> shared = new HashMap<>();
    List<Intent> values =
        staged.values().stream().map(one -> shared.computeIfAbsent(one, it -> it)).toList();
    return new PlanContents(
        endpoints,
        recordSets,
        octets + values.stream().mapToLong(Intent::octets).sum(),
        digest,
        pools,
        intents.plusAll(List.copyOf(staged.keySet()), values));
  }

  public Intent intent(DomainName owner) {
    Intent intent = intents.get(owner);
    return intent == null ? Intent.NONE : intent;
  }

  /// What the plan states for one of its names, without the types that it keeps.
  public Wanted wanted(DomainName owner) {
    return new Wanted(endpoints.get(owner), intent(owner).definition());
  }

  /// What one endpoint adds to [#octets].
  public static long octets(DomainName owner, RecordSets contents) {
    long octets = owner.wireLength();
    if (contents.isPacked()) {
      return octets + (long) SET_OCTETS * contents.size() + contents.packedValueBytes(VALUE_OCTETS);
    }
    for (RecordSet set : contents) {
      octets += octets(set.rdata());
      for (Variant variant : set.variants()) {
        octets += octets(variant.rdata()) + CONDITION_OCTETS * variant.clients().size();
      }
    }
    return octets;
  }

  private static long octets(List<Rdata> values) {
    long octets = SET_OCTETS;
    for (Rdata value : values) {
      octets += VALUE_OCTETS + value.length();
    }
    return octets;
  }

  public boolean covers(DomainName owner) {
    return endpoints.containsKey(owner);
  }
}
