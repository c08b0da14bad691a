package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Rcode;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// What the server does in reply to a request.
public sealed interface Reply {

  /// Send these octets.
  ///
  /// @param truncated whether the answer was too long for the client, which must repeat the query
  ///   over TCP
  record Message(byte[] octets, Rcode rcode, boolean truncated) implements Reply {}

  /// Send nothing, because of a [RateLimit].
  record Limited() implements Reply {}

  /// Send a message once it is ready: an update waits for the other nodes, an answer for its
  /// signatures.
  record Later(CompletableFuture<Message> message) implements Reply {}

  /// Send all these messages, each as soon as the client has read the ones before.
  ///
  /// @param threads the threads that build the messages, if that is too slow for the connection's
  ///   own thread
  record Stream(Iterator<byte[]> messages, Optional<Executor> threads) implements Reply {}

  /// Send nothing.
  record Silence() implements Reply {}

  Silence SILENCE = new Silence();
  Limited LIMITED = new Limited();
}
