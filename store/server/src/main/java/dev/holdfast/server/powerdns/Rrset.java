package dev.holdfast.server.powerdns;

import dev.holdfast.contract.Limits;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.mapping.Field;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// One entry of the field `rrsets` in a request.
///
/// @param field its place in the request
/// @param records what the name is to have of this type; empty for a deletion
record Rrset(Field field, DomainName name, RecordType type, Optional<RecordSet> records) {

  private static final String REPLACE = "REPLACE";
  private static final String DELETE = "DELETE";

  /// What a PATCH asks for. If it both deletes and replaces a record set, the later entry counts.
  static List<Rrset> ofPatch(JsonInput request, DomainName zone) {
    if (!request.has("rrsets")) {
      throw request.field("rrsets").invalid("is missing");
    }
    List<JsonInput> entries = request.objects("rrsets");
    if (entries.size() > Limits.NAMES_PER_CALL) {
      throw request
          .field("rrsets")
          .invalid(
              "has %d record sets, and one transaction takes %d. A PATCH is never split; send several"
                  .formatted(entries.size(), Limits.NAMES_PER_CALL));
    }
    return read(entries, zone, Optional.empty());
  }

  /// The record sets of a new zone.
  static List<Rrset> ofNewZone(JsonInput request, DomainName zone) {
    return read(request.objects("rrsets"), zone, Optional.of(REPLACE));
  }

  private static List<Rrset> read(
      List<JsonInput> entries, DomainName zone, Optional<String> defaultChange) {
    Map<List<?>, Rrset> last = new LinkedHashMap<>();
    Set<List<?>> seen = new HashSet<>();
    for (int i = 0; i < entries.size(); i++) {
      JsonInput entry = entries.get(i);
      Field field = Field.of("rrsets").at(i);
      DomainName name = owner(entry, zone);
      RecordType type = type(entry, name.equals(zone));
      String change = change(entry, defaultChange);
      if (!seen.add(List.of(name, type, change))) {
        throw field.invalid(
            "is the second %s of %s %s; put all records into one entry"
                .formatted(change, name, TypeText.print(type)));
      }
      entry.refuse("comments", "are not supported, because Holdfast stores none; leave them out");
      if (change.equals(DELETE)) {
        entry.skip("ttl", "records");
        last.put(List.of(name, type), new Rrset(field, name, type, Optional.empty()));
      } else if (entry.has("records")) {
        last.put(List.of(name, type), new Rrset(field, name, type, records(entry, name, type)));
      } else if (!entry.has("comments")) {
        throw entry.field("records").invalid("is missing");
      }
      // lego sends the zone's kind here. An entry that only clears comments changes no TTL.
      entry.skip("kind", "ttl");
      entry.refuseUnread();
    }
    return List.copyOf(last.values());
  }

  /// A name that must have its final dot, as in PowerDNS. Without the dot it could be relative.
  static DomainName absolute(Field field, String text) {
    DomainName name = field.read(() -> DomainName.of(text));
    if (!text.endsWith(".")) {
      throw field.invalid("'%s' lacks its final dot".formatted(Excerpt.of(text)));
    }
    return name;
  }

  private static DomainName owner(JsonInput entry, DomainName zone) {
    DomainName name = absolute(entry.field("name"), entry.requiredText("name"));
    if (!name.isWithin(zone)) {
      throw entry.field("name").invalid("%s is not in the zone %s".formatted(name, zone));
    }
    return name;
  }

  private static RecordType type(JsonInput entry, boolean isApex) {
    Field field = entry.field("type");
    String text = entry.requiredText("type");
    if (text.equalsIgnoreCase("LUA")) {
      throw field.invalid("LUA is not supported; write health checks and GeoDNS in a plan file");
    }
    RecordType type = field.read(() -> TypeText.parse(text));
    if (type.isMeta()) {
      throw field.invalid("%s is a type of queries, and no record has it".formatted(text));
    }
    if (type.equals(RecordType.DS) && isApex) {
      throw field.invalid("the DS records of a zone belong into its parent zone");
    }
    if (type.equals(RecordType.SOA) && !isApex) {
      throw field.invalid("only the apex of a zone has an SOA record");
    }
    return type;
  }

  private static String change(JsonInput entry, Optional<String> defaultChange) {
    Field field = entry.field("changetype");
    String change =
        entry
            .text("changetype")
            .or(() -> defaultChange)
            .orElseThrow(() -> field.invalid("is missing; give REPLACE or DELETE"))
            .toUpperCase(Locale.ROOT);
    if (!change.equals(REPLACE) && !change.equals(DELETE)) {
      throw field.invalid(
          "%s is not supported; give REPLACE or DELETE".formatted(Excerpt.of(change)));
    }
    return change;
  }

  private static Optional<RecordSet> records(JsonInput entry, DomainName name, RecordType type) {
    List<JsonInput> records = entry.objects("records");
    if (records.isEmpty()) {
      return Optional.empty();
    }
    Field field = entry.field("records");
    field.count(records.size(), 1, Limits.VALUES_PER_RECORD_SET, "records");
    long ttl =
        entry
            .number("ttl", RecordSet.MAX_TTL_SECONDS)
            .orElseThrow(() -> entry.field("ttl").invalid("is missing"));
    Set<Rdata> values = new LinkedHashSet<>();
    for (JsonInput record : records) {
      if (!values.add(value(record.field("content"), type, record.requiredText("content")))) {
        throw record.field("content").invalid("repeats an earlier record of this record set");
      }
      requireSameSet(record, name, type, ttl);
      record.refuse("disabled", "is not supported; leave the record out of its record set");
      record.refuse("set-ptr", "is not supported; write the PTR record with a PATCH of its zone");
      record.refuseUnread();
    }
    return Optional.of(field.read(() -> new RecordSet(type, (int) ttl, new ArrayList<>(values))));
  }

  /// Refuses the forms that PowerDNS refuses, because they rarely mean what their author wants.
  static Rdata value(Field field, RecordType type, String text) {
    if (ValueReview.isUnquotedText(type, text)) {
      throw field.invalid("the text '%s' needs double quotes".formatted(Excerpt.of(text)));
    }
    Rdata value = field.read(() -> RdataText.parse(type, text));
    List<String> relative = ValueReview.relativeNames(type, text);
    if (!relative.isEmpty()) {
      throw field.invalid("'%s' lacks its final dot".formatted(relative.getFirst()));
    }
    return value;
  }

  /// lego, Proxmox and Terraform repeat these fields in each record, for the API before version 1.
  private static void requireSameSet(JsonInput record, DomainName name, RecordType type, long ttl) {
    boolean differs =
        record
                .text("name")
                .filter(it -> !record.field("name").read(() -> DomainName.of(it)).equals(name))
                .isPresent()
            || record
                .text("type")
                .filter(it -> !record.field("type").read(() -> TypeText.parse(it)).equals(type))
                .isPresent()
            || record
                .number("ttl", RecordSet.MAX_TTL_SECONDS)
                .filter(it -> it != 0 && it != ttl)
                .isPresent();
    if (differs) {
      throw record.field("content").invalid("has another name, type or TTL than its record set");
    }
  }
}
