package dev.holdfast.client;

import dev.holdfast.tls.TlsFiles;
import java.util.Optional;

/// The client's certificate or token, and the certificate authority that it trusts.
///
/// @param tls the cluster's certificate authority, and the client's own certificate for mTLS if it
///   has one; empty for connections without TLS
/// @param token a bearer token, for clients without a certificate
public record Credentials(Optional<TlsFiles> tls, Optional<String> token) {

  /// No TLS and no token, for local nodes that require neither.
  public static final Credentials NONE = new Credentials(Optional.empty(), Optional.empty());

  /// Uses TLS with these files.
  public static Credentials of(TlsFiles files) {
    return new Credentials(Optional.of(files), Optional.empty());
  }

  public Credentials withToken(String shown) {
    return new Credentials(tls, Optional.of(shown));
  }

  /// Hides the token.
  @Override
  public String toString() {
    return "Credentials[tls=%s, token=%s]".formatted(tls, token.isPresent() ? "(hidden)" : "none");
  }
}
