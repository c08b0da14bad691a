package dev.holdfast.server.powerdns;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Placeholder;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes zones in PowerDNS's JSON.
final class ZoneJson {

  /// Which record sets a response has.
  sealed interface Contents {
    record None() implements Contents {}

    record All() implements Contents {}

    record OfName(DomainName name, Optional<RecordType> type) implements Contents {}
  }

  /// The types whose text has only numbers and hexadecimal digits.
  private static final Set<RecordType> HEXADECIMAL =
      Stream.of("CDS", "DS", "SMIMEA", "SSHFP", "TLSA", "ZONEMD")
          .map(TypeText::parse)
          .collect(Collectors.toUnmodifiableSet());

  private ZoneJson() {}

  /// The text of a value. Tools compare it with their own to find changes, so hexadecimal digits
  /// are in lower case, as in PowerDNS.
  static String content(RecordType type, Rdata value) {
    String text = RdataText.print(type, value);
    return HEXADECIMAL.contains(type) ? text.toLowerCase(Locale.ROOT) : text;
  }

  /// The record sets of a name as static ones, with the values that a zone transfer has. The
  /// placeholder of a name that has failed closed is left out, because no client wrote it.
  static RecordSets shown(Endpoint endpoint) {
    RecordSets contents =
        Placeholder.removedFrom(endpoint.live().contents(), endpoint.live().definition());
    for (RecordSet set : contents.asList()) {
      if (set.isWeighted() || set.hasVariants()) {
        contents = contents.with(set.flattened());
      }
    }
    return contents;
  }

  /// The record sets of a name, with the SOA at the apex.
  static List<RecordSet> shown(Zone zone, DomainName name, Endpoint endpoint) {
    List<RecordSet> sets = shown(endpoint).asList();
    if (name.equals(zone.name())) {
      sets = new ArrayList<>(sets);
      sets.addFirst(SoaRecord.recordSet(zone));
    }
    return sets;
  }

  /// Writes a zone as an entry of the list of zones.
  static void summary(JsonWriter out, Zone zone) throws IOException {
    out.beginObject();
    summaryFields(out, zone);
    out.endObject();
  }

  private static void summaryFields(JsonWriter out, Zone zone) throws IOException {
    String id = ZoneId.of(zone.name());
    out.name("id").value(id);
    out.name("name").value(zone.name().toString());
    out.name("url").value(ServerJson.URL + "/zones/" + id);
    out.name("kind").value(ZoneFields.KIND);
    out.name("serial").value(zone.serial().value());
    out.name("edited_serial").value(zone.serial().value());
    out.name("notified_serial").value(0);
    out.name("last_check").value(0);
    out.name("dnssec").value(ZoneFields.isSigned(zone));
    out.name("account").value("");
    out.name("catalog").value("");
    out.name("masters").beginArray().endArray();
  }

  static void zone(JsonWriter out, Zone zone, Contents contents) throws IOException {
    out.beginObject();
    summaryFields(out, zone);
    out.name("soa_edit").value("");
    out.name("soa_edit_api").value(ZoneFields.SOA_EDIT_API);
    out.name("api_rectify").value(false);
    out.name("nsec3param").value("");
    out.name("nsec3narrow").value(false);
    out.name("master_tsig_key_ids").beginArray().endArray();
    out.name("slave_tsig_key_ids").beginArray().endArray();
    switch (contents) {
      case Contents.None() -> {}
      case Contents.All() -> {
        out.name("rrsets").beginArray();
        for (Map.Entry<DomainName, Endpoint> entry : zone.endpoints().entrySet()) {
          rrsets(out, zone, entry.getKey(), entry.getValue(), Optional.empty());
        }
        out.endArray();
      }
      case Contents.OfName(DomainName name, Optional<RecordType> type) -> {
        out.name("rrsets").beginArray();
        Optional<Endpoint> endpoint = zone.endpoint(name);
        if (endpoint.isPresent()) {
          rrsets(out, zone, name, endpoint.get(), type);
        }
        out.endArray();
      }
    }
    out.endObject();
  }

  private static void rrsets(
      JsonWriter out, Zone zone, DomainName name, Endpoint endpoint, Optional<RecordType> type)
      throws IOException {
    String owner = name.toString();
    for (RecordSet set : shown(zone, name, endpoint)) {
      if (type.isPresent() && !type.get().equals(set.type())) {
        continue;
      }
      out.beginObject();
      out.name("name").value(owner);
      out.name("type").value(TypeText.print(set.type()));
      out.name("ttl").value(set.ttlSeconds());
      out.name("records").beginArray();
      for (Rdata value : set.rdata()) {
        out.beginObject();
        out.name("content").value(content(set.type(), value));
        out.name("disabled").value(false);
        out.endObject();
      }
      out.endArray();
      out.name("comments").beginArray().endArray();
      out.endObject();
    }
  }
}
