package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.plan.PlanDigest;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Identifies what plan files say, whatever their layout and the health of their backends. All
/// parts are sums over the names, so that a change costs what has changed.
///
/// @param ofRecords the digest of the record sets, with each pool as if all its backends were up
/// @param ofPools the digest of pools, checks, policies and kept types
/// @param byZone for each zone that has names
public record FilesDigest(
    PlannedContents files, long ofRecords, long ofPools, SortedTable<DomainName, OfZone> byZone) {

  static final FilesDigest NONE = new FilesDigest(PlannedContents.NONE, 0, 0, SortedTable.empty());

  /// @param entries the digest of each name that the files mention
  record OfZone(long sum, SortedTable<DomainName, Long> entries) {

    static final OfZone EMPTY = new OfZone(0, SortedTable.empty());

    /// Whether the files of `zone` have the name, on either side of a zone cut.
    boolean has(DomainName plain, DomainName zone) {
      return entries.containsKey(plain)
          || (plain.isBelow(zone) && entries.containsKey(plain.in(zone)));
    }

    List<DomainName> differences(OfZone other) {
      List<DomainName> names = new ArrayList<>();
      entries.differences(
          other.entries,
          (owner, was, is) -> {
            if (!was.equals(is)) {
              names.add(owner);
            }
          });
      return names;
    }

    private OfZone without(DomainName owner) {
      return new OfZone(sum - entries.getOrDefault(owner, 0L), entries.minus(owner));
    }

    private OfZone with(SortedMap<DomainName, Long> changed) {
      long more =
          changed.entrySet().stream()
              .mapToLong(it -> it.getValue() - entries.getOrDefault(it.getKey(), 0L))
              .sum();
      return new OfZone(
          sum + more,
          entries.plusAll(List.copyOf(changed.keySet()), List.copyOf(changed.values())));
    }
  }

  private record Entry(long ofRecords, long ofPools) {

    /// @param hashed the name that goes into the digests
    static Entry of(PlannedContents files, DomainName owner, DomainName hashed) {
      return new Entry(
          part(files.endpoints().get(owner), it -> records(hashed, it)),
          part(files.pools().get(owner), it -> pools(hashed, it))
              + part(files.kept().get(owner), it -> kept(hashed, it)));
    }

    private static <V> long part(V value, Function<V, Digest> digest) {
      return value == null ? 0 : number(digest.apply(value));
    }
  }

  public static FilesDigest of(PlannedContents files) {
    return NONE.next(files);
  }

  /// The digest in the version of one zone.
  public long ofZone(DomainName zone) {
    return of(zone).sum();
  }

  public long whole() {
    return ofRecords + ofPools;
  }

  OfZone of(DomainName zone) {
    return byZone.getOrDefault(zone, OfZone.EMPTY);
  }

  FilesDigest next(PlannedContents changed) {
    long records = ofRecords;
    long pools = ofPools;
    SortedTable<DomainName, OfZone> zones = byZone;
    Map<DomainName, SortedMap<DomainName, Long>> entries = new HashMap<>();
    for (DomainName owner : candidates(changed)) {
      Entry was = Entry.of(files, owner, owner);
      Entry is = Entry.of(changed, owner, owner);
      records += is.ofRecords - was.ofRecords;
      pools += is.ofPools - was.ofPools;
      Optional<DomainName> from = zoneOf(owner, files);
      Optional<DomainName> to = zoneOf(owner, changed);
      if (from.isPresent() && !from.equals(to)) {
        OfZone rest = zones.get(from.get()).without(owner);
        zones = rest.entries.isEmpty() ? zones.minus(from.get()) : zones.plus(from.get(), rest);
      }
      to.ifPresent(zone ->
          entries
              .computeIfAbsent(zone, _ -> new TreeMap<>())
              .put(owner, inZone(changed, owner, is)));
    }
    for (var zone : entries.entrySet()) {
      zones =
          zones.plus(
              zone.getKey(), zones.getOrDefault(zone.getKey(), OfZone.EMPTY).with(zone.getValue()));
    }
    return new FilesDigest(changed, records, pools, zones);
  }

  /// The digest of a zone must not depend on which other zones exist, and must change with each of
  /// its names.
  private static long inZone(PlannedContents files, DomainName owner, Entry entry) {
    Entry plain = owner.isOuterSide() ? Entry.of(files, owner, owner.plain()) : entry;
    return plain.ofPools
        + (files.endpoints().containsKey(owner)
            ? plain.ofRecords
            : number(Digest.ofContent(owner.plain().toWire())));
  }

  /// The names that have changed, or may have moved to the files of another zone.
  private Set<DomainName> candidates(PlannedContents changed) {
    Set<DomainName> names = new LinkedHashSet<>();
    files.endpoints().differences(changed.endpoints(), (owner, _, _) -> names.add(owner));
    files.pools().differences(changed.pools(), (owner, _, _) -> names.add(owner));
    files.kept().differences(changed.kept(), (owner, _, _) -> names.add(owner));
    if (!files.zones().equals(changed.zones())) {
      Stream.concat(files.zones().stream(), changed.zones().stream())
          .filter(zone -> files.zones().contains(zone) != changed.zones().contains(zone))
          .forEach(zone ->
              Stream.of(files.endpoints(), files.kept())
                  .forEach(table ->
                      table.tailMap(zone, true).keySet().stream()
                          .takeWhile(it -> it.isWithin(zone))
                          .forEach(names::add)));
    }
    return names;
  }

  /// The result is empty if the files lack the name.
  private static Optional<DomainName> zoneOf(DomainName owner, PlannedContents contents) {
    if (!contents.mentions(owner)) {
      return Optional.empty();
    }
    return owner.isOuterSide()
        ? Optional.of(owner.outerZone())
        : Delegation.zoneOf(owner, contents);
  }

  private static long number(Digest digest) {
    return ByteBuffer.wrap(digest.toBytes()).getLong();
  }

  private static Digest records(DomainName owner, RecordSets contents) {
    return PlanDigest.extend(PlanDigest.EMPTY, owner, contents);
  }

  /// Leaves out the position in the file, which differs between planners.
  private static Digest pools(DomainName owner, List<DynamicRecord> sets) {
    StringBuilder text = new StringBuilder(owner.toString());
    sets.forEach(set -> text.append(set.definition()));
    return Digest.ofContent(text.toString().getBytes(StandardCharsets.UTF_8));
  }

  /// Most apexes keep their NS records. Leaving that out gives ordinary files the digest that
  /// planners of earlier releases compute.
  private static Digest kept(DomainName owner, Set<RecordType> types) {
    List<RecordType> others =
        types.stream().filter(it -> !it.equals(RecordType.NS)).sorted().toList();
    return others.isEmpty()
        ? Digest.of(new byte[Digest.OCTETS])
        : Digest.ofContent((owner + " " + others).getBytes(StandardCharsets.UTF_8));
  }
}
