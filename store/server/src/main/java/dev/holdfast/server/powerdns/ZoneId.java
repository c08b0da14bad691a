package dev.holdfast.server.powerdns;

import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.record.DomainName;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The id of a zone in a URL: its name, with special characters as `=XX`. The id of
/// `0/25.2.0.192.in-addr.arpa.` is `0=2F25.2.0.192.in-addr.arpa.`
final class ZoneId {

  private static final Pattern SPECIAL = Pattern.compile("[^A-Za-z0-9.-]");
  private static final Pattern ESCAPE = Pattern.compile("=(\\p{XDigit}{2})");
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private ZoneId() {}

  static String of(DomainName zone) {
    // Clients would remove a single dot from the path.
    return zone.isRoot()
        ? "=2E"
        : SPECIAL
            .matcher(zone.toString())
            .replaceAll(it -> "=" + HEX.toHexDigits((byte) it.group().charAt(0)));
  }

  /// Clients send the id with and without its final dot.
  static DomainName parse(String id) {
    return Names.read(
        Field.of("zone"),
        ESCAPE
            .matcher(id)
            .replaceAll(it ->
                Matcher.quoteReplacement(
                    Character.toString(HexFormat.fromHexDigits(it.group(1))))));
  }
}
