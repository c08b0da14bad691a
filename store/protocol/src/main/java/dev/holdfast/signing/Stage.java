package dev.holdfast.signing;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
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
/// @param commonCds whether a shared zone has a CDS for the key-signing keys of both signers
public record Stage(
    Kind kind,
    List<Dnskey> otherKeys,
    Duration earlierTtl,
    Optional<Instant> seenAt,
    @Since(Feature.SIGNER_MIGRATION) boolean commonCds) {

  public static final int MAX_OTHER_KEYS = 8;

  static final Stage SIGNED = of(Kind.SIGNED, List.of(), Duration.ZERO);

  public enum Kind {
    /// Caches may still hold answers without our signatures, so the parent must wait with the DS.
    STARTING,
    /// The CDS names the key for the parent, and keys are rolled.
    SIGNED,
    /// Another signer answers for the zone too (RFC 8901). It would not know new keys, so none are
    /// rolled.
    SHARED,
    /// The CDS asks the parent to delete the DS (RFC 8078).
    ENDING
  }

  public Stage {
    otherKeys = otherKeys.stream().distinct().toList();
  }

  public static Stage of(Kind kind, List<Dnskey> otherKeys, Duration earlierTtl) {
    return new Stage(kind, otherKeys, earlierTtl, Optional.empty(), false);
  }

  /// This stage with a wait that began at `seen`, or has not begun.
  public Stage with(Optional<Instant> seen) {
    return new Stage(kind, otherKeys, earlierTtl, seen, commonCds);
  }

  Stage withCommonCds(boolean published) {
    return new Stage(kind, otherKeys, earlierTtl, seenAt, published);
  }
}
