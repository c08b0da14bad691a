package dev.holdfast.server.signing;

import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.dns.signer.PrivateKey;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.change.Changes;
import dev.holdfast.signing.SigningKey;
import java.util.Optional;
import java.util.function.Supplier;

/// Encrypts new keys, unless a member lacks the secret to read them. A member that does not answer
/// is ignored; it reports a missing secret itself when it returns.
public record KeyEncryption(Supplier<ClusterSecret> own, Supplier<MemberReports> members) {

  /// The secret for new keys of `zone`.
  ///
  /// @throws io.grpc.StatusRuntimeException if some member lacks it
  ClusterSecret secret(Changes changes, DomainName zone) {
    ClusterSecret secret = own.get();
    Optional<String> lack = lack(secret);
    if (lack.isPresent()) {
      throw refused(changes, zone, lack.get());
    }
    return secret;
  }

  private Optional<String> lack(ClusterSecret secret) {
    return secret.ids().isEmpty()
        ? Optional.of("the leader has none")
        : members
            .get()
            .lacking(secret.ids().getFirst())
            .map(node -> "node %s lacks the leader's".formatted(node));
  }

  PrivateKey decrypt(Changes changes, DomainName zone, SigningKey key) {
    return own.get()
        .decrypt(key)
        .orElseThrow(
            () -> refused(changes, zone, "this node lacks secret " + key.privateKey().secret()));
  }

  private static RuntimeException refused(Changes changes, DomainName zone, String lack) {
    return changes.refused(new Refusal.NoSecret(zone, lack));
  }

  /// Returns `add` with its TSIG key encrypted, if the cluster has a secret. Otherwise the leader
  /// encrypts the key later, once there is one.
  public Command.AddToken encrypted(Command.AddToken add, int format) {
    ClusterSecret secret = own.get();
    if (add.tsig().isEmpty()
        || !Feature.ENCRYPTED_TSIG_KEYS.isIn(format)

        // Encryption would hide from the check of formats that older members cannot use the key.
        || (add.secret().isPresent() && !Feature.IMPORTED_KEYS.isIn(format))
        || lack(secret).isPresent()) {
      return add;
    }
    byte[] key = add.keyBytes();
    return new Command.AddToken(
        add.token(),
        add.principal(),
        Digest.ofContent(key),
        add.tsig(),
        add.validFor(),
        Optional.of(NodeKeys.encrypt(secret, add.token(), key)),
        Optional.empty(),
        add.limit());
  }
}
