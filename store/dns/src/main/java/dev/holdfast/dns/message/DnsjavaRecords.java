package dev.holdfast.dns.message;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// Converts record sets to dnsjava's records, and back.
public final class DnsjavaRecords {

  /// Type, class, TTL and length in front of a record's data.
  private static final int HEADER_OCTETS = 10;

  private DnsjavaRecords() {}

  public static Name name(DomainName name) {
    try {
      return new Name(name.toWire());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  public static DomainName name(Name name) {
    return DomainName.fromWire(name.toWireCanonical());
  }

  public static List<Record> records(DomainName owner, RecordSets contents) {
    List<Record> records = new ArrayList<>();
    for (RecordSet set : contents) {
      records.addAll(records(owner, set));
    }
    return records;
  }

  public static List<Record> records(DomainName owner, RecordSet set) {
    Name name = name(owner);
    List<Record> records = new ArrayList<>();
    for (Rdata rdata : set.rdata()) {
      records.add(
          Record.newRecord(
              name, set.type().code(), DClass.IN, set.ttlSeconds(), rdata.toWrittenBytes()));
    }
    return records;
  }

  /// All records of one owner, in the form in which the store holds them.
  public static RecordSets contents(List<Record> records) {
    Map<RecordType, List<Record>> byType = new TreeMap<>();
    records.forEach(record ->
        byType
            .computeIfAbsent(RecordType.of(record.getType()), _ -> new ArrayList<>())
            .add(record));
    return RecordSets.of(
        byType.entrySet().stream().map(entry -> set(entry.getKey(), entry.getValue())).toList());
  }

  private static RecordSet set(RecordType type, List<Record> records) {
    return new RecordSet(
        type,
        (int) records.getFirst().getTTL(),
        records.stream().map(record -> rdata(type, record)).distinct().toList());
  }

  /// Whether the type and the canonical rdata are equal; the owner is not compared.
  public static boolean isSame(Record one, Record other) {
    RecordType type = RecordType.of(one.getType());
    return one.getType() == other.getType() && rdata(type, one).equals(rdata(type, other));
  }

  /// The record's data as the store keeps it. Data that is invalid for its type stays as it is.
  public static Rdata rdata(RecordType type, Record record) {
    try {
      return validRdata(type, record);
    } catch (InvalidRecordException unusual) {
      return Rdata.of(octets(record));
    }
  }

  /// Like [#rdata], but rejects invalid data.
  ///
  /// @throws InvalidRecordException if the data is invalid for its type
  public static Rdata validRdata(RecordType type, Record record) {
    byte[] octets = octets(record);
    return type.isAddress() ? Rdata.of(octets) : RdataText.ofWire(type, octets);
  }

  /// The record's data without name compression. Dnsjava's canonical form cannot be used, because
  /// it converts all names to lower case.
  private static byte[] octets(Record record) {
    byte[] wire = record.toWire(Section.ANSWER);
    return Arrays.copyOfRange(wire, record.getName().length() + HEADER_OCTETS, wire.length);
  }
}
