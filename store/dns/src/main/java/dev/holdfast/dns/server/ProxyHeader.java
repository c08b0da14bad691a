package dev.holdfast.dns.server;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Reads the header of the PROXY protocol, version 2, with which a proxy states the address of its
/// client. One object reads many headers, so that reading allocates nothing.
final class ProxyHeader {
  /// The signature, the version and command, the address family, and the length of the rest.
  static final int FIXED_OCTETS = 16;

  private static final byte[] SIGNATURE =
      "\r\n\r\n\0\r\nQUIT\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] MAPPED_IPV4 = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};
  private static final int COMMAND_AT = 12;
  private static final int FAMILY_AT = 13;
  private static final int LENGTH_AT = 14;
  private static final int PORTS_OCTETS = 4;

  /// The command for the proxy's own requests, such as health checks.
  private static final int LOCAL = 0x20;

  private static final int PROXY = 0x21;
  private static final int TCP4 = 0x11;
  private static final int UDP4 = 0x12;
  private static final int TCP6 = 0x21;
  private static final int UDP6 = 0x22;

  private final byte[] ipv4 = new byte[4];
  private final byte[] ipv6 = new byte[16];
  private byte[] client = ipv4;
  private int port;

  static boolean mayBeginWith(byte first) {
    return first == SIGNATURE[0];
  }

  /// The length of the whole header, from its first [#FIXED_OCTETS], or -1 if the signature is
  /// wrong.
  static int length(byte[] octets) {
    return Arrays.equals(octets, 0, SIGNATURE.length, SIGNATURE, 0, SIGNATURE.length)
        ? FIXED_OCTETS + ((octets[LENGTH_AT] & 0xff) << 8 | octets[LENGTH_AT + 1] & 0xff)
        : -1;
  }

  /// Reads the header at the start of `octets`, and returns its length, or -1 if it is invalid or
  /// incomplete. Optional fields are skipped.
  ///
  /// A header for a client without an IP address is invalid, because that client would get the
  /// rights of the proxy.
  int read(byte[] octets, int available, byte[] proxy) {
    int length = available < FIXED_OCTETS ? -1 : length(octets);
    if (length < 0 || length > available) {
      return -1;
    }
    if (octets[COMMAND_AT] == LOCAL) {
      client = proxy;
      port = 0;
      return length;
    }
    int addressOctets =
        switch (octets[FAMILY_AT]) {
          case TCP4, UDP4 -> ipv4.length;
          case TCP6, UDP6 -> ipv6.length;
          default -> 0;
        };
    if (octets[COMMAND_AT] != PROXY
        || addressOctets == 0
        || length < FIXED_OCTETS + 2 * addressOctets + PORTS_OCTETS) {
      return -1;
    }
    boolean isIpv4 =
        addressOctets == ipv4.length
            || Arrays.equals(
                octets,
                FIXED_OCTETS,
                FIXED_OCTETS + MAPPED_IPV4.length,
                MAPPED_IPV4,
                0,
                MAPPED_IPV4.length);
    int portAt = FIXED_OCTETS + 2 * addressOctets;
    port = (octets[portAt] & 0xff) << 8 | octets[portAt + 1] & 0xff;
    client = isIpv4 ? ipv4 : ipv6;
    System.arraycopy(
        octets, FIXED_OCTETS + addressOctets - client.length, client, 0, client.length);
    return length;
  }

  /// The client of the last valid header, in 4 or 16 octets. The next header changes the array.
  byte[] client() {
    return client;
  }

  /// The client's port in the last valid header, or 0 if that header names no client.
  int port() {
    return port;
  }
}
