package dev.holdfast.dns.review;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Hosts;
import java.util.Optional;
import java.util.regex.Pattern;

/// The names to which records lead.
public final class Targets {

  private static final Pattern ADDRESS =
      Pattern.compile(
          "(\\d{1,3}(\\.\\d{1,3}){3}|\\[?[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*]?)\\.?");

  /// A scheme, a port or a path. The names of RFC 2317 have a slash too, but between digits.
  private static final Pattern URL = Pattern.compile(":|(?<!\\d)/|/(?!\\d)");

  /// The name of a service's instance may have any characters (RFC 6763, section 4.1.1).
  private static final Pattern INSTANCE = Pattern.compile("\\._(tcp|udp)\\.");

  private Targets() {}

  /// Returns empty if records of this type have no target, or the value is malformed.
  public static Optional<DomainName> of(RecordType type, Rdata value) {
    int offset =
        switch (type.code()) {
          case 2, 5, 12, 39 -> 0; // NS, CNAME, PTR, DNAME
          case 15, 64, 65 -> 2; // MX, SVCB, HTTPS
          case 33 -> 6; // SRV
          default -> -1;
        };
    return offset < 0 ? Optional.empty() : Hosts.nameAt(value.toBytes(), offset);
  }

  /// Describes a target that is a valid name only by accident, and gives the remedy.
  public static Optional<String> mistake(String target) {
    if (ADDRESS.matcher(target).matches()) {
      return Optional.of("an address, and not a name; put the address into an A or AAAA record");
    }
    return URL.matcher(target).find() && !INSTANCE.matcher(target).find()
        ? Optional.of("a URL, and not a name; write only its host, without scheme, port and path")
        : Optional.empty();
  }
}
