package dev.holdfast.dns.signer;

import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.signing.SignatureTimes;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/// A node's decrypted keys, the signatures that it has made, and the threads that make them. Safe
/// for use by several threads.
public final class Signer {

  /// Signatures for names that the zones do not have get one of so many parts of the memory, so
  /// that queries for random names displace no others.
  private static final int PARTS = 8;

  private static final long CHECK_LASTS_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Supplier<ClusterSecret> secret;
  private final InstantSource clock;
  private final SignatureCache ofZones;
  private final SignatureCache ofOtherNames;
  private final Map<SigningKey, PrivateKey> decrypted = new ConcurrentHashMap<>();
  private final LongAdder made = new LongAdder();

  /// Its threads end by themselves when they have no work.
  private final Executor threads = new ForkJoinPool(Runtime.getRuntime().availableProcessors());

  private volatile Optional<String> warning = Optional.empty();
  private volatile boolean troubled = true;
  private volatile long checkedNanos;

  /// @param clock only decides whether signatures are still valid; it has no part in them
  /// @param maxOctets of heap that signatures may take
  public Signer(Supplier<ClusterSecret> secret, InstantSource clock, long maxOctets) {
    this.secret = secret;
    this.clock = clock;
    this.ofZones = new SignatureCache(maxOctets - maxOctets / PARTS);
    this.ofOtherNames = new SignatureCache(maxOctets / PARTS);
  }

  /// A signer that can decrypt no key.
  public static Signer withoutSecret() {
    return new Signer(() -> ClusterSecret.NONE, InstantSource.system(), 0);
  }

  /// Why resolvers would not accept what this node can sign of `zone`, which has a signing.
  public Optional<SigningProblem> problem(Zone zone) {
    Signing signing = zone.signing().orElseThrow();
    for (SigningKey key : signing.keys()) {
      if (!canUse(key)) {
        return problem(
            SigningProblem.Kind.NO_SECRET,
            "the node lacks secret %s for the keys (secret_file)"
                .formatted(key.privateKey().secret()));
      }
    }
    SignatureTimes times = signing.times();
    Instant now = clock.instant();
    if (!now.isBefore(times.lastAnswer())) {
      return problem(
          SigningProblem.Kind.EXPIRED,
          "signatures end at %s: no leader renewed them, or the clock is ahead"
              .formatted(times.firstExpiration()));
    }
    return now.isBefore(times.lastInception())
        ? problem(
            SigningProblem.Kind.NOT_YET_VALID,
            "signatures begin at %s: the node's clock is behind".formatted(times.lastInception()))
        : Optional.empty();
  }

  private static Optional<SigningProblem> problem(SigningProblem.Kind kind, String text) {
    return Optional.of(new SigningProblem(kind, text));
  }

  /// Finds the problems of all zones, and drops keys that none has any more. To be called
  /// regularly: compiled answers are not checked otherwise.
  ///
  /// @param remark for clients of signed zones, about a fault that leaves answers valid
  public SortedMap<DomainName, SigningProblem> check(Zones zones, Optional<String> remark) {
    SortedMap<DomainName, SigningProblem> problems = new TreeMap<>();
    Set<SigningKey> used = new HashSet<>();
    for (Zone zone : zones.all()) {
      if (zone.signing().isPresent()) {
        used.addAll(zone.signing().get().keys());
        problem(zone).ifPresent(problem -> problems.put(zone.name(), problem));
      }
    }
    decrypted.keySet().retainAll(used);
    warning = remark;
    checkedNanos = System.nanoTime();
    troubled = !problems.isEmpty() || remark.isPresent();
    return problems;
  }

  /// Whether the last [#check] found a problem, had a remark, or is too old: the process may have
  /// been suspended.
  public boolean isTroubled() {
    return troubled || System.nanoTime() - checkedNanos > CHECK_LASTS_NANOS;
  }

  /// The remark of the last [#check].
  public Optional<String> warning() {
    return warning;
  }

  /// For work that waits for signatures: one thread for each processor.
  public Executor threads() {
    return threads;
  }

  /// Signatures computed since the start.
  public long made() {
    return made.sum();
  }

  /// Signatures in memory.
  public long kept() {
    return ofZones.size() + ofOtherNames.size();
  }

  /// Whether this node can decrypt `key`.
  public boolean canUse(SigningKey key) {
    return key(key).isPresent();
  }

  private Optional<PrivateKey> key(SigningKey key) {
    return Optional.ofNullable(
        decrypted.computeIfAbsent(key, _ -> secret.get().decrypt(key).orElse(null)));
  }

  /// The signature of `data`; null if it is not kept and `mayCompute` is false.
  ///
  /// @param ofZone whether the zone has the owner, so that the signature will be needed again
  byte[] signature(SigningKey key, byte[] data, boolean ofZone, boolean mayCompute) {
    MessageDigest sha256 = Digest.sha256();
    sha256.update(key.dnskey().rdata().toBytes());
    ByteBuffer sum = ByteBuffer.wrap(sha256.digest(data));
    SignatureCache.Hash hash = new SignatureCache.Hash(sum.getLong(), sum.getLong());
    SignatureCache cache = ofZone ? ofZones : ofOtherNames;
    byte[] signature = cache.find(hash);
    if (signature == null && mayCompute) {
      signature = key(key).orElseThrow().sign(data);
      made.increment();
      cache.add(hash, signature);
    }
    return signature;
  }
}
