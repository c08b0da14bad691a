package dev.holdfast.server.signing;

import dev.holdfast.dns.signer.Algorithm;
import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.dns.signer.PrivateKey;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/// Makes encrypted keys for one zone. No generated key has the tag of another key of that zone,
/// because some resolvers try only the first key with the tag of a signature.
public final class NewKeys {

  private final ClusterSecret secret;
  private final Algorithm algorithm;
  private final Set<Integer> tags = new HashSet<>();

  /// @param present the keys that the zone has already
  public NewKeys(ClusterSecret secret, Algorithm algorithm, Stream<Dnskey> present) {
    this.secret = secret;
    this.algorithm = algorithm;
    present.map(Dnskey::tag).forEach(tags::add);
  }

  /// For a zone that the nodes sign already.
  public static NewKeys of(ClusterSecret secret, Algorithm algorithm, Signing signing) {
    return new NewKeys(secret, algorithm, signing.allKeys());
  }

  /// The algorithm of the zone's active keys.
  public static Algorithm algorithm(Signing signing) {
    return Algorithm.of(signing.ksk().key().dnskey().algorithm()).orElseThrow();
  }

  /// @param flags [Dnskey#KSK] or [Dnskey#ZSK]
  public SigningKey random(int flags) {
    PrivateKey key;
    do {
      key = PrivateKey.random(algorithm);
    } while (isTaken(key.dnskey(flags).tag()));
    return given(key, flags);
  }

  /// The tag of a key's [Signing#twin] is lower by one.
  private boolean isTaken(int tag) {
    return tags.stream().anyMatch(other -> Math.abs(other - tag) <= 1);
  }

  /// Encrypts a key of an earlier signer.
  public SigningKey given(PrivateKey key, int flags) {
    tags.add(key.dnskey(flags).tag());
    return secret.encrypt(key, flags);
  }
}
