package dev.holdfast.replica.port;

import dev.holdfast.connection.OpenConnections;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Limits the connections of a gRPC port, before TLS and gRPC see them. A new connection may
/// replace another one only as long as the client of the other one has sent nothing.
///
/// The Raft port and the port of the API run on two copies of Netty that share no type. So each
/// port has its own Netty handler, which passes its connections to this class.
public final class GrpcConnectionLimit {

  /// How long a client may take to finish its handshake.
  public static final Duration HANDSHAKE = Duration.ofSeconds(10);

  private final OpenConnections open;

  public GrpcConnectionLimit(int total, int perClient) {
    this(new OpenConnections(total, perClient));
  }

  /// @param open may also count connections of another port
  public GrpcConnectionLimit(OpenConnections open) {
    this.open = open;
  }

  /// Counts a new connection. Returns false if the caller has to close it instead.
  ///
  /// @param client as Netty reports it, which is null if the client has already gone
  /// @param close closes the connection without waiting
  /// @param onClose registers a callback for the end of the connection
  /// @param onFirstOctets registers a callback for the first data from the client
  public boolean admit(
      SocketAddress client,
      Runnable close,
      Consumer<Runnable> onClose,
      Consumer<Runnable> onFirstOctets) {
    Optional<OpenConnections.Connection> counted =
        client instanceof InetSocketAddress from
            ? open.add(from.getAddress(), close)
            : Optional.empty();
    counted.ifPresent(connection -> {
      onClose.accept(connection::closed);
      onFirstOctets.accept(connection::busy);
    });
    return counted.isPresent();
  }
}
