package dev.holdfast.signing;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// How a zone is signed.
///
/// @param validity of a new signature. The TTLs of the answers follow from it
/// @param propagation added to every wait, for servers that the nodes cannot ask
/// @param zskLifetime after which the zone-signing key is rolled; zero for never
/// @param kskLifetime the same for the key that the parent knows
/// @param nsec3 whether secondaries get NSEC3 records instead of NSEC
/// @param parentServers addresses with ports, which are asked for the DS; none to find them
/// @param dsTtl the TTL of the parent's DS records, if an operator has stated it
/// @param ignoresTargets whether the CDS may appear although external providers, which get no
///   signatures, hold names of the zone
/// @param nxdomain whether all clients get NXDOMAIN for a name that does not exist
/// @param longerValidity the longest earlier validity of the zone, if it was longer than `validity`
public record SigningPolicy(
    Duration validity,
    Duration propagation,
    Duration zskLifetime,
    Duration kskLifetime,
    boolean nsec3,
    List<String> parentServers,
    @Since(Feature.DS_CHECKS) Optional<Duration> dsTtl,
    @Since(Feature.SIGNING_OPTIONS) boolean ignoresTargets,
    @Since(Feature.SIGNING_OPTIONS) boolean nxdomain,
    @Since(Feature.SIGNING_OPTIONS) Optional<Duration> longerValidity) {

  public static final Duration MIN_VALIDITY = Duration.ofMinutes(1);
  public static final Duration MAX_VALIDITY = Duration.ofDays(180);
  public static final Duration MAX_PROPAGATION = Duration.ofDays(30);
  public static final Duration MAX_LIFETIME = Duration.ofDays(3650);
  public static final int MAX_PARENT_SERVERS = 32;

  /// No resolver keeps a record longer (RFC 8767, section 4).
  public static final Duration MAX_CACHED = Duration.ofDays(7);

  /// What a DS record with an unknown TTL counts as. Registries use up to one day.
  public static final Duration UNKNOWN_DS_TTL = Duration.ofDays(2);

  /// The key that the parent knows is rolled on request only: most parents need a person for that.
  public static final SigningPolicy DEFAULT =
      new SigningPolicy(
          Duration.ofDays(14),
          Duration.ofMinutes(5),
          Duration.ofDays(90),
          Duration.ZERO,
          false,
          List.of());

  public SigningPolicy {
    check("the validity of signatures", validity, MIN_VALIDITY, MAX_VALIDITY);
    check("the propagation delay", propagation, Duration.ZERO, MAX_PROPAGATION);
    check("the lifetime of a key", zskLifetime, Duration.ZERO, MAX_LIFETIME);
    check("the lifetime of a key", kskLifetime, Duration.ZERO, MAX_LIFETIME);
    parentServers = List.copyOf(parentServers);
    if (parentServers.size() > MAX_PARENT_SERVERS) {
      throw new IllegalArgumentException(
          "%d servers of the parent are more than %d"
              .formatted(parentServers.size(), MAX_PARENT_SERVERS));
    }
  }

  /// A policy with the settings that format 5 has.
  public SigningPolicy(
      Duration validity,
      Duration propagation,
      Duration zskLifetime,
      Duration kskLifetime,
      boolean nsec3,
      List<String> parentServers) {
    this(
        validity,
        propagation,
        zskLifetime,
        kskLifetime,
        nsec3,
        parentServers,
        Optional.empty(),
        false,
        false,
        Optional.empty());
  }

  /// This policy with the TTL that an operator states, if there is one.
  public SigningPolicy stating(Optional<Duration> ttl) {
    return new SigningPolicy(
        validity,
        propagation,
        zskLifetime,
        kskLifetime,
        nsec3,
        parentServers,
        ttl.or(() -> dsTtl),
        ignoresTargets,
        nxdomain,
        longerValidity);
  }

  /// This policy as the successor of `before`.
  public SigningPolicy after(SigningPolicy before) {
    return new SigningPolicy(
        validity,
        propagation,
        zskLifetime,
        kskLifetime,
        nsec3,
        parentServers,
        dsTtl,
        ignoresTargets,
        nxdomain,
        Optional.of(before.longestValidity()).filter(longest -> longest.compareTo(validity) > 0));
  }

  private Duration longestValidity() {
    return longerValidity.orElse(validity);
  }

  private static void check(String what, Duration value, Duration least, Duration most) {
    if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
      throw new IllegalArgumentException(
          "%s must be %d s to %d days".formatted(what, least.toSeconds(), most.toDays()));
    }
  }

  /// The TTL of DNSKEY, CDS and CDNSKEY records.
  public int keyTtlSeconds() {
    return keyTtlSeconds(validity);
  }

  private static int keyTtlSeconds(Duration validity) {
    return (int) Math.min(Duration.ofHours(1).toSeconds(), validity.toSeconds() / 8);
  }

  /// Signed records are answered with this TTL at most. So no cache holds a signature that has
  /// expired, and an old key is needed for a known time, whatever TTLs the zone has or had.
  public int longestTtlSeconds() {
    return longestTtlSeconds(validity);
  }

  private static int longestTtlSeconds(Duration validity) {
    return (int) Math.min(MAX_CACHED.toSeconds(), validity.toSeconds() / 2);
  }

  /// PastValidityCounts: how long a cache may have the keys. A server that is behind may still
  /// answer with the TTL of a validity that was shortened.
  public int keysCachedSeconds() {
    return keyTtlSeconds(longestValidity());
  }

  /// PastValidityCounts: the same for signed records.
  public int recordsCachedSeconds() {
    return longestTtlSeconds(longestValidity());
  }
}
