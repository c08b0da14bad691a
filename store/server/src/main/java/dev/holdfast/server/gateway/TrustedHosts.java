package dev.holdfast.server.gateway;

import dev.holdfast.contract.Failure;
import java.util.Set;

/// Stops other sites that have their own name resolve to a node's address (DNS rebinding). To a
/// browser their scripts would be the console's own. With TLS the certificate prevents it.
///
/// @param configured name or address of the HTTP port
record TrustedHosts(String configured, boolean isProtected) {

  /// @param host the header of that name
  void require(String host) {
    String name = host.replaceFirst(":[0-9]*$", "");
    boolean isAddress = name.startsWith("[") || name.matches("[0-9.]+");
    if (!isProtected && !isAddress && !Set.of("localhost", configured).contains(name)) {
      throw new Failure.InvalidInput(
              "header Host",
              "is %s; without TLS, open the console by the node's IP address or as %s"
                  .formatted(name, configured))
          .toException();
    }
  }
}
