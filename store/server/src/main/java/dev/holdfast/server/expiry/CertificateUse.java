package dev.holdfast.server.expiry;

import com.google.protobuf.Timestamp;
import dev.holdfast.contract.TimeMessages;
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
        .setNotBefore(TimeMessages.message(validity.begin()))
        .setNotAfter(TimeMessages.message(validity.end()))
        .setFirstUsedAt(TimeMessages.message(first))
        .setLastUsedAt(TimeMessages.message(last))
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
