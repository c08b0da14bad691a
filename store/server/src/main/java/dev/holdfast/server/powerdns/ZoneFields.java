package dev.holdfast.server.powerdns;

import dev.holdfast.mapping.Advice;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.util.Locale;
import java.util.Set;

/// The settings that PowerDNS has for each zone. Holdfast stores none of them, so a request may
/// only ask for what every zone already does.
final class ZoneFields {

  /// Every zone is a primary, which notifies its secondaries if it has any.
  static final String KIND = "Master";

  /// Each change raises the serial by one.
  static final String SOA_EDIT_API = "INCREASE";

  private static final Set<String> KINDS = Set.of("master", "primary", "native");
  private static final Set<String> SERIAL_RULES = Set.of("default", "increase");

  private ZoneFields() {}

  static boolean isSigned(Zone zone) {
    return zone.signing().isPresent() || zone.contents(zone.name()).has(RecordType.RRSIG);
  }

  /// Refuses the fields of `request` that ask for anything else, and all that have not been read.
  /// ExternalDNS sends the whole zone object with each PATCH.
  static void check(JsonInput request, DomainName apex, boolean isSigned) {
    request
        .text("name")
        .filter(name -> !request.field("name").read(() -> DomainName.of(name)).equals(apex))
        .ifPresent(_ -> {
          throw request.field("name").invalid("is not %s, the zone in the URL".formatted(apex));
        });
    requireOneOf(request, "kind", KINDS, "every zone has the kind " + KIND);
    requireOneOf(request, "soa_edit_api", SERIAL_RULES, "each change raises the serial by one");
    if (request.isSet("dnssec") && !isSigned) {
      throw request
          .field("dnssec")
          .invalid(
              "this API cannot sign a zone; leave the field out, and run '%s'"
                  .formatted(Advice.command("holdfast zone sign %s", apex)));
    }
    request.skip("id", "url", "type", "serial", "edited_serial", "notified_serial", "last_check");
    // The nodes keep the order of names and the empty non-terminals themselves.
    request.skip("api_rectify");
    request.refuseUnread();
  }

  private static void requireOneOf(
      JsonInput request, String name, Set<String> values, String reason) {
    request
        .text(name)
        .filter(value -> !values.contains(value.toLowerCase(Locale.ROOT)))
        .ifPresent(value -> {
          throw request
              .field(name)
              .invalid("%s is not supported; %s".formatted(Excerpt.of(value), reason));
        });
  }
}
