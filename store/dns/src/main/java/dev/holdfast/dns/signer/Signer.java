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

  /// Signatures for names that do not exist in a zone have a separate cache, with one eighth of the
  /// memory. Queries for random names therefore cannot evict the signatures of real names.
  private static final int PARTS = 8;

  private static final long CHECK_VALID_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Supplier<ClusterSecret> secret;
  private final InstantSource clock;
  private final SignatureCache zoneCache;
  private final SignatureCache otherNamesCache;
  private final Map<SigningKey, PrivateKey> decrypted = new ConcurrentHashMap<>();
  private final LongAdder made = new LongAdder();

  /// Its threads end by themselves when they have no work.
  private final Executor threads = new ForkJoinPool(Runtime.getRuntime().availableProcessors());

  private final SigningQueue queue = new SigningQueue(threads);
  private volatile Optional<String> warning = Optional.empty();
  private volatile boolean degraded = true;
  private volatile long checkedNanos;

  /// @param clock decides whether signatures are valid at present. The times inside a signature
  ///   come from the zone, not from this clock
  /// @param maxBytes how many bytes of heap the cached signatures may take
  public Signer(Supplier<ClusterSecret> secret, InstantSource clock, long maxBytes) {
    this.secret = secret;
    this.clock = clock;
    this.zoneCache = new SignatureCache(maxBytes - maxBytes / PARTS);
    this.otherNamesCache = new SignatureCache(maxBytes / PARTS);
  }

  /// A signer that can decrypt no key.
  public static Signer withoutSecret() {
    return new Signer(() -> ClusterSecret.NONE, InstantSource.system(), 0);
  }

  /// Returns the reason why resolvers would reject this node's signatures of `zone`, if there is
  /// one. The zone must be one that the nodes sign.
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

  /// Returns the problems of all zones, and forgets the decrypted keys that no zone uses any more.
  /// The node must call it regularly, because compiled answers are sent without a check of their
  /// own only while the last check is recent and found nothing.
  ///
  /// @param remark a warning to add to signed answers, about a fault that leaves them valid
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
    degraded = !problems.isEmpty() || remark.isPresent();
    return problems;
  }

  /// Whether the last [#check] found a problem, had a remark, or is too old: the process may have
  /// been suspended.
  public boolean isDegraded() {
    return degraded || System.nanoTime() - checkedNanos > CHECK_VALID_NANOS;
  }

  /// The remark of the last [#check].
  public Optional<String> warning() {
    return warning;
  }

  /// The threads on which signatures are computed, one for each CPU.
  public Executor threads() {
    return threads;
  }

  public SigningQueue queue() {
    return queue;
  }

  /// How many signatures this node has computed since it started.
  public long made() {
    return made.sum();
  }

  /// How many signatures are cached.
  public long kept() {
    return zoneCache.size() + otherNamesCache.size();
  }

  /// Whether this node can decrypt `key`.
  public boolean canUse(SigningKey key) {
    return key(key).isPresent();
  }

  private Optional<PrivateKey> key(SigningKey key) {
    return Optional.ofNullable(
        decrypted.computeIfAbsent(key, _ -> secret.get().decrypt(key).orElse(null)));
  }

  /// Returns the signature of `data`, or null if it is not cached and `mayCompute` is false.
  ///
  /// @param nameExists whether the signed name exists in the zone, so that the signature will
  ///   probably be needed again, and may be part of a zone transfer
  byte[] signature(SigningKey key, byte[] data, boolean nameExists, boolean mayCompute) {
    MessageDigest sha256 = Digest.sha256();
    sha256.update(key.dnskey().rdata().toBytes());
    ByteBuffer sum = ByteBuffer.wrap(sha256.digest(data));
    SignatureCache.Hash hash = new SignatureCache.Hash(sum.getLong(), sum.getLong());
    SignatureCache cache = nameExists ? zoneCache : otherNamesCache;
    byte[] signature = cache.find(hash);
    if (signature == null && mayCompute) {
      PrivateKey plain = key(key).orElseThrow();
      signature = nameExists ? plain.sign(data) : plain.signFast(data);
      made.increment();
      cache.add(hash, signature);
    }
    return signature;
  }
}
