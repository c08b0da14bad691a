package dev.holdfast.replica.heap;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.heap.LargestAnswers.Bound;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The bytes of heap that are set aside for the failovers of a name. The edit that brings a
/// definition, or that enlarges the target of an ALIAS, needs this reservation, so a refresh needs
/// none.
///
/// Names mostly share their answers, but each is charged for its own, because a drain, a guard or a
/// static record can make any of them differ. For one thread.
final class FailoverReservation {

  /// A name keeps its answer and one earlier failover. A snapshot that is being written, or the
  /// last measurement of the heap, holds an older state with two more.
  private static final int ANSWERS = 4;

  /// What each answer takes beside its contents, with a share of the endpoint and its history.
  private static final int VERSION = HeapSizes.LIVE + HeapSizes.BASIS + HeapSizes.ENDPOINT;

  /// The condition of a name that is not normal, and its place in the queue of refreshes.
  private static final int CONDITION = 200;

  /// One value in a condition, with its facts.
  private static final int VALUE_IN_CONDITION = 48;

  /// The layout of packed [RecordSets].
  private static final int MAX_PACKED = 512;

  private static final int PACKED_SET = 20;
  private static final int V6_OCTETS = 16;

  private final LargestAnswers largest;

  private FailoverReservation(Zones zones) {
    this(zones, Edits.NONE);
  }

  private FailoverReservation(Zones zones, Edits edits) {
    this.largest = new LargestAnswers(zones, edits);
  }

  /// The reservation of all names.
  static long of(Zones zones) {
    FailoverReservation reservation = new FailoverReservation(zones);
    long bytes = 0;
    for (Zone zone : zones.all()) {
      for (Map.Entry<DomainName, Endpoint> entry : zone.endpoints().entrySet()) {
        Live live = entry.getValue().live();
        if (!live.definition().isEmpty()
            && !zones.nameIn(zone.name(), entry.getKey()).isOuterSide()) {
          bytes += reservation.of(live.wanted());
        }
      }
    }
    return bytes;
  }

  /// How the reservation differs between two states with the same zones.
  static long difference(Zones before, Zones after, Collection<DomainName> edited) {
    FailoverReservation then = new FailoverReservation(before);
    FailoverReservation now = new FailoverReservation(after);
    Set<DomainName> names = LargestAnswers.followers(after, edited, _ -> true);
    names.addAll(edited);
    return names.stream()
        .mapToLong(it -> now.of(after.at(it).wanted()) - then.of(before.at(it).wanted()))
        .sum();
  }

  /// The most that `edits` add to the reservation, with the first answers of their definitions.
  static long growth(Zones zones, Edits edits) {
    if (edits.names().isEmpty()) {
      return 0;
    }
    FailoverReservation now = new FailoverReservation(zones);
    FailoverReservation next = new FailoverReservation(zones, edits);
    Set<DomainName> followers =
        LargestAnswers.followers(
            zones,
            edits.names(),
            target ->
                Stream.of(RecordType.A, RecordType.AAAA)
                    .anyMatch(type ->
                        !next.largest
                            .behind(target, type)
                            .equals(now.largest.behind(target, type))));
    NameLookup names = new NameLookup(zones);
    long bytes = 0;
    for (DomainName owner : edits.names()) {
      for (Wanted wanted : edits.at(owner)) {
        if (!wanted.definition().isEmpty()) {
          Wanted live = names.at(owner).wanted();
          if (!wanted.isSameAs(live)) {
            Size size = next.size(wanted);
            bytes += size.answer() + Math.max(0, size.reserved() - now.of(live));
            followers.remove(owner);
          }
        }
      }
    }
    for (DomainName owner : followers) {
      Wanted live = zones.at(owner).wanted();
      bytes += Math.max(0, next.of(live) - now.of(live));
    }
    return bytes;
  }

  private long of(Wanted wanted) {
    return wanted.definition().isEmpty() ? 0 : size(wanted).reserved();
  }

  private Size size(Wanted wanted) {
    Size size = new Size();
    Definition definition = wanted.definition();
    for (PooledSet set : definition.pooled()) {
      size.add(
          Bound.of(set),
          set.type().isAddress()
              ? addressLength(set.type())
              : set.values().stream().mapToInt(Rdata::length).max().orElseThrow());
    }
    for (Alias alias : definition.aliases()) {
      size.add(largest.behind(alias.target(), alias.type()), addressLength(alias.type()));
    }
    for (RecordSet set : wanted.contents()) {
      if (!definition.has(set.type())) {
        size.addStatic(set);
      }
    }
    return size;
  }

  private static int addressLength(RecordType type) {
    return type.equals(RecordType.A) ? Integer.BYTES : V6_OCTETS;
  }

  /// The size of a name's largest answer, in both forms that contents can have.
  private static final class Size {
    private long packedLength;
    private long objects = HeapSizes.LIVE;
    private long values;
    private boolean hasVariants;
    private boolean hasCapitals;

    void add(Bound bound, int valueLength) {
      packedLength +=
          PACKED_SET
              + (long) bound.width() * (valueLength + (bound.isWeighted() ? 2 : 1) * Integer.BYTES);
      objects += bound.parts() * HeapSizes.selected(bound.width(), bound.isWeighted());
      values += bound.values();
      hasVariants |= bound.parts() > 1;
    }

    /// Answers share a static record set, unless it is small enough to have been packed in between.
    void addStatic(RecordSet set) {
      RecordSets alone = RecordSets.of(set);
      hasCapitals |= set.hasCapitals();
      packedLength += alone.isPacked() ? alone.packedLength() : MAX_PACKED;
      objects += alone.isPacked() ? HeapSizes.of(set) : Integer.BYTES;
    }

    long answer() {
      long packed = HeapSizes.packed(Math.min(packedLength, MAX_PACKED));
      if (hasCapitals) {
        return packed + objects;
      }
      return hasVariants || packedLength > MAX_PACKED ? Math.max(packed, objects) : packed;
    }

    long reserved() {
      return ANSWERS * (VERSION + answer()) + CONDITION + VALUE_IN_CONDITION * values;
    }
  }
}
