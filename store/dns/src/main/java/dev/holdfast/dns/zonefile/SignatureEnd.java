package dev.holdfast.dns.zonefile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The time at which the first record set of a signed zone loses its last valid signature.
///
/// @param owner the owner of that record set
/// @param signed the start of that signature's validity
public record SignatureEnd(DomainName owner, Instant signed, Instant expires) {

  /// Octets before the two times in a signature (RFC 4034, section 3.1).
  private static final int TIMES = 8;

  /// A signer normally renews a signature before only a tenth of its validity is left.
  private static final int TENTH = 10;

  /// Empty if the zone has no signatures.
  public static Optional<SignatureEnd> of(ZoneFile zone) {
    return zone.endpoints().entrySet().stream()
        .flatMap(entry -> lastOfEachType(entry.getKey(), entry.getValue()))
        .min(Comparator.comparing(SignatureEnd::expires));
  }

  private static Stream<SignatureEnd> lastOfEachType(DomainName owner, RecordSets contents) {
    Map<Short, SignatureEnd> last = new HashMap<>();
    contents.find(RecordType.RRSIG).stream()
        .flatMap(signatures -> signatures.rdata().stream())
        .map(Rdata::toBytes)
        .filter(octets -> octets.length >= TIMES + 2 * Integer.BYTES)
        .map(ByteBuffer::wrap)
        .forEach(octets ->
            last.merge(
                octets.getShort(0),
                new SignatureEnd(
                    owner,
                    instant(octets.getInt(TIMES + Integer.BYTES)),
                    instant(octets.getInt(TIMES))),
                (one, other) -> one.expires.isAfter(other.expires) ? one : other));
    Collection<SignatureEnd> ends = last.values();
    return ends.stream();
  }

  private static Instant instant(int seconds) {
    return Instant.ofEpochSecond(Integer.toUnsignedLong(seconds));
  }

  /// A warning if the signature has expired at `now`, or has less than a tenth of its validity
  /// left.
  public Optional<String> warning(Instant now) {
    String next = "Sign the zone again.";
    if (!now.isBefore(expires)) {
      return Optional.of(
          "The signature of %s expired at %s: resolvers reject it. %s"
              .formatted(owner, expires, next));
    }
    Duration left = Duration.between(now, expires);
    return left.multipliedBy(TENTH).compareTo(Duration.between(signed, expires)) < 0
        ? Optional.of("The signature of %s expires at %s. %s".formatted(owner, expires, next))
        : Optional.empty();
  }
}
