package dev.holdfast.server.powerdns;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.zonefile.InvalidZoneFileException;
import dev.holdfast.dns.zonefile.Problem;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.format.Feature;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.NewZone;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.Soa;
import dev.holdfast.v1.ZoneServiceGrpc;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The POST that creates a zone with its records, in one step.
final class ZoneCreation {

  private static final long MAX_SERIAL = 0xffff_ffffL;

  private final DomainName apex;
  private final SortedMap<DomainName, RecordSets> names = new TreeMap<>();
  private Optional<SoaRecord> soa = Optional.empty();
  private final List<String> servers;
  private final long serial;

  ZoneCreation(JsonInput request) throws IOException {
    apex = Rrset.absolute(request.field("name"), request.requiredText("name"));
    Optional<String> file = request.text("zone");
    if (file.isPresent()) {
      request.refuse("rrsets", "is given beside zone; give one of them");
      addFile(request.field("zone"), file.get());
    }
    Rrset.ofNewZone(request, apex).forEach(this::add);
    servers = servers(request);
    serial =
        soa.map(SoaRecord::serial)
            .filter(it -> it != 0)
            .or(() -> request.number("serial", MAX_SERIAL))
            .orElse(0L);
    ZoneFields.check(request, apex, false);
  }

  DomainName apex() {
    return apex;
  }

  private void addFile(Field field, String text) throws IOException {
    try {
      ZoneFile file =
          ZoneFileReader.readUpload(
              new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
              "zone",
              Optional.of(apex),
              Limits.REQUEST_OCTETS);
      if (!file.apex().equals(apex)) {
        throw field.invalid("has the zone %s, and not %s".formatted(file.apex(), apex));
      }
      names.putAll(file.endpoints());
      soa = Optional.of(new SoaRecord(file.soa(), file.serial()));
    } catch (InvalidZoneFileException invalid) {
      Problem first = invalid.problems().getFirst();
      throw field.invalid(
          "line %d: %s%s"
              .formatted(
                  first.position().line(),
                  first.reason(),
                  invalid.total() > 1 ? " (and %d more)".formatted(invalid.total() - 1) : ""));
    }
  }

  private void add(Rrset rrset) {
    if (rrset.type().equals(RecordType.SOA)) {
      soa = Optional.of(SoaRecord.of(rrset));
    } else {
      rrset.records().ifPresent(set -> add(rrset.field(), rrset.name(), set));
    }
  }

  private void add(Field field, DomainName name, RecordSet set) {
    names.put(name, field.read(() -> names.getOrDefault(name, RecordSets.NONE).with(set)));
  }

  /// The name servers come from the field `nameservers`, or from the NS records of the apex.
  private List<String> servers(JsonInput request) {
    Field field = request.field("nameservers");
    List<String> listed = request.texts("nameservers");
    Optional<RecordSet> records = names.getOrDefault(apex, RecordSets.NONE).find(RecordType.NS);
    if (listed.isEmpty()) {
      return records
          .orElseThrow(() -> field.invalid("is empty, but a zone needs at least one name server"))
          .rdata()
          .stream()
          .map(server -> RdataText.print(RecordType.NS, server))
          .toList();
    }
    if (records.isPresent()) {
      throw field.invalid("is given beside NS records of the apex; give one of them");
    }
    List<Rdata> values = field.each(listed, (at, text) -> Rrset.value(at, RecordType.NS, text));
    add(field, apex, field.read(() -> new RecordSet(RecordType.NS, NewZone.TTL_SECONDS, values)));
    return listed;
  }

  /// `CreateZone` takes only the records of the apex, so a zone with other names is imported.
  ResponseHeader apply(Store store) throws IOException {
    refuseExisting(store);
    Soa fields =
        soa.map(it -> SoaMessages.message(it.fields()))
            .orElseGet(
                () -> NewZone.request(apex.toString(), servers, NewZone.TTL_SECONDS).getSoa());
    if (names.size() == 1) {
      CreateZoneRequest request =
          CreateZoneRequest.newBuilder()
              .setHeader(Store.HEADER)
              .setName(apex.toString())
              .setSoa(fields)
              .setSerial((int) serial)
              .addAllApex(RecordSetMessages.messages(names.get(apex)))
              .build();
      return store.client().ask(ZoneServiceGrpc.getCreateZoneMethod(), request).getHeader();
    }
    ImportZoneRequest.Builder request =
        ImportZoneRequest.newBuilder()
            .setHeader(Store.HEADER)
            .setZone(apex.toString())
            .setSoa(fields)
            .setSerial((int) serial)
            .setOnlyNew(store.states().get().has(Feature.NEW_ZONE_IMPORTS));
    names.forEach((name, sets) -> request.addEndpoints(EndpointMessages.planned(name, sets)));
    return store.client().ask(ZoneServiceGrpc.getImportZoneMethod(), request.build()).getHeader();
  }

  /// Spares the log the plan of an import that would be refused. Before format 10, this is also the
  /// only check that keeps the import out of an existing zone.
  private void refuseExisting(Store store) throws IOException {
    try {
      var _ = store.zone(apex);
    } catch (StatusRuntimeException failed) {
      if (Failure.of(failed) instanceof Failure.NotFound) {
        return;
      }
      throw failed;
    }
    throw new ApiError(ApiError.CONFLICT, "The zone %s exists already".formatted(apex));
  }
}
