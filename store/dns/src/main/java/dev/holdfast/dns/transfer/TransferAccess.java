package dev.holdfast.dns.transfer;

import dev.holdfast.record.DomainName;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Decides which clients may transfer a zone and when, and logs the requests that fail.
@FunctionalInterface
public interface TransferAccess {

  /// Returns the reason why the client may not transfer `zone`, or empty if it may.
  ///
  /// @param caller the name that the client has proved with a TSIG signature or a certificate
  Optional<String> refusal(DomainName zone, InetAddress client, Optional<String> caller);

  /// Completes when a full transfer may begin. Its request names no serial, so a node that is
  /// behind the others cannot see that it would take the client back to an older zone.
  default CompletableFuture<Void> beforeFullTransfer() {
    return CompletableFuture.completedFuture(null);
  }

  /// Called for each request that gets an error. Anybody can cause many such calls.
  default void failed(DomainName zone, InetAddress client, String reason) {}
}
