package dev.holdfast.signing;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Where a zone stands between unsigned and signed.
///
/// @param otherKeys keys of another signer, which are published too
/// @param earlierTtl how long caches may hold what was answered before this stage began
/// @param seenAt since when all servers have had this stage; for [Kind#ENDING], also none of the
///   parent's a DS
public record Stage(
    Kind kind, List<Dnskey> otherKeys, Duration earlierTtl, Optional<Instant> seenAt) {

  public static final int MOST_OTHER_KEYS = 8;

  static final Stage SIGNED = new Stage(Kind.SIGNED, List.of(), Duration.ZERO, Optional.empty());

  public enum Kind {
    /// Caches may still hold answers without our signatures, so the parent must wait with the DS.
    STARTING,
    /// The CDS names the key for the parent, and keys are rolled.
    SIGNED,
    /// Another signer answers for the zone too (RFC 8901). It would not know new keys, so none are
    /// rolled, and it publishes the CDS.
    SHARED,
    /// The CDS asks the parent to delete the DS (RFC 8078).
    ENDING
  }

  public Stage {
    otherKeys = otherKeys.stream().distinct().toList();
  }

  public static Stage of(Kind kind, List<Dnskey> otherKeys, Duration earlierTtl) {
    return new Stage(kind, otherKeys, earlierTtl, Optional.empty());
  }

  Stage with(Optional<Instant> seen) {
    return new Stage(kind, otherKeys, earlierTtl, seen);
  }
}
