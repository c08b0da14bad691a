package dev.holdfast.server.expiry;

import com.google.protobuf.Timestamp;
import dev.holdfast.server.translation.Times;
import dev.holdfast.v1.ExpiryKind;
import dev.holdfast.v1.KnownCertificate;
import java.time.Instant;

/// A certificate, and the first and the last time at which it was seen in use.
record CertificateUse(
    ExpiryKind kind, String name, Validity validity, Instant first, Instant last) {
  static CertificateUse of(KnownCertificate message) {
    return new CertificateUse(
        message.getKind(),
        message.getName(),
        new Validity(instant(message.getNotBefore()), instant(message.getNotAfter())),
        instant(message.getFirstUsedAt()),
        instant(message.getLastUsedAt()));
  }

  private static Instant instant(Timestamp time) {
    return Instant.ofEpochSecond(time.getSeconds());
  }

  KnownCertificate message() {
    return KnownCertificate.newBuilder()
        .setKind(kind)
        .setName(name)
        .setNotBefore(Times.message(validity.begin()))
        .setNotAfter(Times.message(validity.end()))
        .setFirstUsedAt(Times.message(first))
        .setLastUsedAt(Times.message(last))
        .build();
  }

  /// Joins two uses of the same certificate.
  CertificateUse with(CertificateUse other) {
    return new CertificateUse(
        kind,
        name,
        validity,
        first.isBefore(other.first) ? first : other.first,
        last.isAfter(other.last) ? last : other.last);
  }
}
