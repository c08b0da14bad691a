package dev.holdfast.zone;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// An index of the names to which live records of the types MX, SRV, NS, HTTPS and SVCB point.
/// [Aliases] has the targets of CNAME and ALIAS.
///
/// @param uses how many values point to each name
public record Hosts(SortedTable<DomainName, Integer> uses) {

  static final Hosts NONE = new Hosts(SortedTable.empty());

  /// @param offset of the host's name in a value
  private record Pointer(RecordType type, int offset) {}

  private static final List<Pointer> POINTERS =
      List.of(
          new Pointer(RecordType.NS, 0),
          new Pointer(RecordType.MX, 2),
          new Pointer(RecordType.SRV, 6),
          new Pointer(RecordType.SVCB, 2),
          new Pointer(RecordType.HTTPS, 2));

  /// The hosts at or below `top`.
  public Stream<DomainName> within(DomainName top) {
    return uses.tailMap(top, true).keySet().stream().takeWhile(it -> it.isWithin(top));
  }

  /// @param more 1 if the zone is added, and -1 if it is removed
  Hosts counting(Zone zone, int more) {
    Hosts counted = this;
    for (Endpoint endpoint : zone.endpoints().values()) {
      counted = counted.counting(endpoint.live().contents(), more);
    }
    return counted;
  }

  Hosts after(EndpointUpdate change) {
    return counting(change.before().contents(), -1).counting(change.contents(), 1);
  }

  private Hosts counting(RecordSets contents, int more) {
    if (contents.isEmpty() || (contents.size() == 1 && contents.has(RecordType.A))) {
      return this;
    }
    SortedTable<DomainName, Integer> next = uses;
    for (Pointer pointer : POINTERS) {
      for (Rdata value : contents.find(pointer.type()).map(RecordSet::rdata).orElse(List.of())) {
        Optional<DomainName> host = nameAt(value.toBytes(), pointer.offset());
        if (host.isPresent()) {
          int count = next.getOrDefault(host.get(), 0) + more;
          next = count == 0 ? next.minus(host.get()) : next.plus(host.get(), count);
        }
      }
    }
    return next == uses ? this : new Hosts(next);
  }

  /// The result is empty for a malformed value, because the state machine accepts any octets for
  /// most types.
  private static Optional<DomainName> nameAt(byte[] value, int offset) {
    int end = offset;
    while (end < value.length && value[end] != 0) {
      end += 1 + Byte.toUnsignedInt(value[end]);
    }
    try {
      return end < value.length
          ? Optional.of(DomainName.fromWire(Arrays.copyOfRange(value, offset, end + 1)))
          : Optional.empty();
    } catch (InvalidRecordException _) {
      return Optional.empty();
    }
  }
}
