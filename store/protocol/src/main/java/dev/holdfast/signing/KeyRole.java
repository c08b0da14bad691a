package dev.holdfast.signing;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// One of the two jobs of keys: to sign the records, or to be known to the parent. One key may have
/// both.
///
/// @param since when `key` became the only one with this job
public record KeyRole(SigningKey key, Instant since, Optional<Rollover> rollover) {

  /// The replacement of a key. The next key is published first. When all caches have it, it is
  /// switched on: it signs the records, or the CDS names it. When no cache needs the old key, that
  /// is removed.
  ///
  /// @param seenAt since when all servers have had the last step; for the switch of the key that
  ///   the parent knows, the parent's servers too
  /// @param recordTtl if the old key is compromised, the longest TTL of the records that it has
  ///   signed. Otherwise the rollover waits for the longest TTL that any record may have
  public record Rollover(
      SigningKey next,
      boolean switched,
      Optional<Instant> seenAt,
      @Since(Feature.MANUAL_KEY_STEPS) Optional<Duration> recordTtl) {}

  public static KeyRole of(SigningKey key, Instant since) {
    return new KeyRole(key, since, Optional.empty());
  }

  /// The key that does the job.
  public SigningKey active() {
    return rollover.filter(Rollover::switched).map(Rollover::next).orElse(key);
  }

  /// The keys that are published for it.
  public List<SigningKey> keys() {
    return rollover.map(it -> List.of(key, it.next())).orElse(List.of(key));
  }

  KeyRole with(SigningKey next, boolean switched, Optional<Instant> seenAt) {
    Optional<Duration> recordTtl = rollover.flatMap(Rollover::recordTtl);
    return new KeyRole(key, since, Optional.of(new Rollover(next, switched, seenAt, recordTtl)));
  }

  /// This role with a rollover that waits for `ttl`, or for a longer TTL that was noted before.
  KeyRole hurried(Duration ttl) {
    Rollover now = rollover.orElseThrow();
    Optional<Duration> longest =
        now.recordTtl().filter(it -> it.compareTo(ttl) > 0).or(() -> Optional.of(ttl));
    return new KeyRole(
        key, since, Optional.of(new Rollover(now.next(), now.switched(), now.seenAt(), longest)));
  }

  /// CancelGoesBack: this role on its way back to `old`. A key that was switched on is in caches,
  /// so it is rolled like any other.
  KeyRole backTo(SigningKey old, Instant now) {
    return active().equals(old)
        ? of(old, now)
        : of(active(), now).with(old, true, Optional.empty());
  }

  KeyRole delayed(Duration by) {
    return rollover
        .map(it -> with(it.next(), it.switched(), it.seenAt().map(at -> at.plus(by))))
        .orElse(this);
  }

  /// This role with the private parts of its keys taken from `others`, where they are.
  KeyRole encryptedAs(List<SigningKey> others) {
    return new KeyRole(
        same(key, others),
        since,
        rollover.map(it ->
            new Rollover(same(it.next(), others), it.switched(), it.seenAt(), it.recordTtl())));
  }

  static SigningKey same(SigningKey key, List<SigningKey> others) {
    return others.stream().filter(it -> it.dnskey().equals(key.dnskey())).findFirst().orElse(key);
  }
}
