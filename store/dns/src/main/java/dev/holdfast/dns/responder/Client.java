package dev.holdfast.dns.responder;

import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Supplier;

/// The sender of a request.
///
/// @param port the source port, or 0 if it is unknown
/// @param caller returns the principal in the client's TLS certificate, if it has one that is still
///   valid
public record Client(
    Transport transport, InetAddress address, int port, Supplier<Optional<String>> caller) {

  /// A client without a certificate.
  public Client(Transport transport, InetAddress address, int port) {
    this(transport, address, port, Optional::empty);
  }
}
