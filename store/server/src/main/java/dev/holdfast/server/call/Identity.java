package dev.holdfast.server.call;

import java.time.Instant;
import java.util.Optional;

/// The caller of a call.
public sealed interface Identity {

  /// A caller without a certificate, token or name.
  record Anonymous() implements Identity {}

  /// Another node of the cluster that calls on its own behalf.
  record Node(String id) implements Identity {}

  /// A caller with a name. The name is proved by a certificate or a token, or vouched for by the
  /// node that forwarded the call. A node without TLS may also accept it without proof.
  ///
  /// @param until when the certificate or token expires, if it does
  /// @param token the id of the token that proved it, if one did
  /// @param forwardedBy the node whose certificate vouches for the name, if one does
  record Named(
      String name, Optional<Instant> until, Optional<String> token, Optional<String> forwardedBy)
      implements Identity {}

  static Named named(String name) {
    return new Named(name, Optional.empty(), Optional.empty(), Optional.empty());
  }
}
