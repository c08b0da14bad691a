package dev.holdfast.signing;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A second set of keys, which is coming or going while a zone changes its algorithm or its number
/// of keys (RFC 6781, section 4.1.4). Both sets sign all records throughout, because a resolver may
/// demand a signature of every algorithm among the zone's keys.
///
/// @param zsk equal to `ksk` where one key has both jobs
/// @param seenAt since when all servers have had this phase; for [Phase#REPLACED], the parent's
///   servers too
public record AlgorithmRollover(
    SigningKey ksk, SigningKey zsk, Phase phase, Optional<Instant> seenAt) {

  /// What the second set of keys does. The two sets change places after [#PUBLISHED].
  public enum Phase {
    /// The new keys sign the records, and are not published yet.
    SIGNING,
    /// The new keys are published.
    PUBLISHED,
    /// These are the old keys. The CDS names the new one.
    REPLACED,
    /// The old keys are not published any more, and sign the records while caches have them.
    WITHDRAWN
  }

  /// Whether these keys are among the zone's DNSKEY records.
  public boolean isPublished() {
    return phase == Phase.PUBLISHED || phase == Phase.REPLACED;
  }

  List<SigningKey> keys() {
    return List.of(ksk, zsk);
  }

  AlgorithmRollover in(Phase next) {
    return new AlgorithmRollover(ksk, zsk, next, Optional.empty());
  }

  AlgorithmRollover with(Optional<Instant> seen) {
    return new AlgorithmRollover(ksk, zsk, phase, seen);
  }

  AlgorithmRollover encryptedAs(List<SigningKey> others) {
    return new AlgorithmRollover(
        KeyRole.same(ksk, others), KeyRole.same(zsk, others), phase, seenAt);
  }
}
