package dev.holdfast.cli.export;

import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.ZoneExport;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Zone;
import dev.holdfast.wanted.Placeholder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// An exported zone as a zone file. Retired endpoints are omitted, because they have no records.
public final class ExportedZone {

  private ExportedZone() {}

  static ZoneFile read(ZoneExport export) {
    SortedMap<DomainName, RecordSets> endpoints = new TreeMap<>();
    while (export.hasNext()) {
      LiveEndpoint endpoint = export.next();
      if (endpoint.getRecordSetsCount() > 0) {
        endpoints.put(DomainName.of(endpoint.getName()), contents(endpoint));
      }
    }
    Zone zone = export.zone();
    return new ZoneFile(
        DomainName.of(zone.getName()),
        SoaMessages.soa(Field.FROM_NODE, zone.getSoa()),
        Integer.toUnsignedLong(zone.getSerial()),
        endpoints);
  }

  /// A note on the names whose addresses the file lacks, because they have failed closed.
  static Optional<String> failedClosed(ZoneFile file) {
    List<Rdata> placeholder =
        List.of(RdataText.parse(RecordType.TXT, '"' + Placeholder.TEXT + '"'));
    List<DomainName> names =
        file.endpoints().entrySet().stream()
            .filter(it ->
                it.getValue()
                    .find(RecordType.TXT)
                    .filter(set -> set.rdata().equals(placeholder))
                    .isPresent())
            .map(Map.Entry::getKey)
            .toList();
    return names.stream()
        .findFirst()
        .map(first ->
            "The export has only a placeholder TXT record at %s that failed closed, such as %s Export the zone again when the backends work."
                .formatted(Texts.counted(names.size(), "name"), first));
  }

  public static RecordSets contents(LiveEndpoint endpoint) {
    return RecordSetMessages.contents(endpoint.getRecordSetsList());
  }
}
