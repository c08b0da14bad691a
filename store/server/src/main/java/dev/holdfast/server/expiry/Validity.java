package dev.holdfast.server.expiry;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/// The time for which a certificate, token or key is valid. Of two, the later issued is the
/// greater.
record Validity(Instant begin, Instant end) implements Comparable<Validity> {
  /// A week, and some hours by which authorities date certificates back.
  private static final Duration SHORT_LIFE = Duration.ofDays(7).plusHours(12);

  private static final Duration MAX_WARNING = Duration.ofDays(30);

  static Validity of(X509Certificate certificate) {
    return new Validity(
        certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  Duration length() {
    return Duration.between(begin, end);
  }

  boolean isShort() {
    return length().compareTo(SHORT_LIFE) <= 0;
  }

  /// Tools usually renew a certificate when a third of its life is left. With a quarter left, they
  /// have failed.
  Instant warnsAt() {
    return end.minus(Collections.min(List.of(length().dividedBy(4), MAX_WARNING)));
  }

  @Override
  public int compareTo(Validity other) {
    return begin.equals(other.begin) ? end.compareTo(other.end) : begin.compareTo(other.begin);
  }
}
