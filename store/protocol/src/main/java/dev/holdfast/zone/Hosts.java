package dev.holdfast.zone;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// An index of the names to which live records of the types MX, SRV, NS, HTTPS and SVCB point.
/// [Aliases] has the targets of CNAME and ALIAS.
///
/// @param references in the order of their targets; the values mean nothing
public record Hosts(SortedTable<Reference, Boolean> references) {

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

  /// The references to `top`, and then those to the names below it.
  public Stream<Reference> within(DomainName top) {
    Reference first =
        new Reference(top, DomainName.ROOT, DomainName.ROOT, RecordType.A, Reference.Kind.HOST);
    return references.tailMap(first, true).keySet().stream()
        .takeWhile(it -> it.target().isWithin(top));
  }

  Hosts with(Zone zone) {
    return changing(zone, true);
  }

  Hosts without(Zone zone) {
    return changing(zone, false);
  }

  Hosts after(EndpointUpdate change) {
    DomainName apex = change.zone().name();
    List<Reference> before = of(apex, change.owner(), change.before().contents());
    List<Reference> after = of(apex, change.owner(), change.contents());
    return before.equals(after) ? this : changing(before, false).changing(after, true);
  }

  private Hosts changing(Zone zone, boolean adds) {
    Hosts changed = this;
    for (Map.Entry<DomainName, Endpoint> name : zone.endpoints().entrySet()) {
      changed =
          changed.changing(of(zone.name(), name.getKey(), name.getValue().live().contents()), adds);
    }
    return changed;
  }

  private Hosts changing(List<Reference> changed, boolean adds) {
    SortedTable<Reference, Boolean> next = references;
    for (Reference reference : changed) {
      next = adds ? next.plus(reference, true) : next.minus(reference);
    }
    return next == references ? this : new Hosts(next);
  }

  /// The references to hosts among the record sets of one name.
  public static List<Reference> of(DomainName zone, DomainName owner, RecordSets contents) {
    if (contents.isEmpty() || (contents.size() == 1 && contents.has(RecordType.A))) {
      return List.of();
    }
    List<Reference> found = new ArrayList<>();
    for (Pointer pointer : POINTERS) {
      for (Rdata value : contents.find(pointer.type()).map(RecordSet::rdata).orElse(List.of())) {
        nameAt(value.toBytes(), pointer.offset())
            .map(host ->
                new Reference(host, owner.plain(), zone, pointer.type(), Reference.Kind.HOST))
            .ifPresent(found::add);
      }
    }
    return found;
  }

  /// The result is empty for a malformed value, because the state machine accepts any octets for
  /// most types.
  public static Optional<DomainName> nameAt(byte[] value, int offset) {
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
