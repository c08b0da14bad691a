package dev.holdfast.drain;

import dev.holdfast.record.Network;

/// Reads the networks of drains and variants as operators write them.
public final class NetworkText {

  private NetworkText() {}

  /// Reads a network, or a single address as a network of its own. The short forms of IPv4
  /// addresses are refused, because `192.0.2` would mean `192.0.0.2`.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static Network parse(String text) {
    boolean isV6 = text.contains(":");
    if (!isV6 && !text.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}(/.*)?")) {
      throw new IllegalArgumentException(
          "'%s' is no network or address; write it like 192.0.2.0/24, 192.0.2.7 or 2001:db8::/48"
              .formatted(text));
    }
    return Network.of(text.contains("/") ? text : text + (isV6 ? "/128" : "/32"));
  }
}
