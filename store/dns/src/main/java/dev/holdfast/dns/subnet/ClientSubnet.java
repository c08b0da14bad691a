package dev.holdfast.dns.subnet;

import dev.holdfast.record.Network;

/// The network for which a query is answered: that of its EDNS Client Subnet option, or its sender.
///
/// @param high the first 64 bits of the address; an IPv4 address fills the upper half
/// @param low the last 64 bits of an IPv6 address
/// @param bits the prefix length; all bits behind it are 0
public record ClientSubnet(boolean isV6, long high, long low, int bits) {
  /// The octets of a client subnet option before its address: the family (2), the source prefix
  /// length (1) and the scope prefix length (1).
  private static final int HEAD_OCTETS = 4;

  private static final int SOURCE_AT = 2;

  /// The offset of the scope prefix length in the option's data.
  public static final int SCOPE_AT = 3;

  private static final long MAPPED_IPV4 = 0xffff;

  public static ClientSubnet of(Network network) {
    return of(network.base().toBytes(), network.prefixBits());
  }

  static ClientSubnet of(byte[] address, int bits) {
    return read(address.length == 16, address, 0, address.length, bits);
  }

  /// The sender of a query. A socket for both families reports an IPv4 sender as `::ffff:a.b.c.d`.
  ///
  /// @param address 4 or 16 octets
  public static ClientSubnet ofSender(byte[] address) {
    ClientSubnet sender = of(address, 8 * address.length);
    return sender.isV6 && sender.high == 0 && sender.low >>> 32 == MAPPED_IPV4
        ? new ClientSubnet(false, sender.low << 32, 0, 32)
        : sender;
  }

  /// Whether the `length` octets at `at` are the data of a valid option in a query (RFC 7871,
  /// section 6). The family may be 0 if there is no address, because `dig +subnet=0` sends that.
  public static boolean isValidOption(byte[] message, int at, int length) {
    if (length < HEAD_OCTETS || message[at] != 0 || message[at + SCOPE_AT] != 0) {
      return false;
    }
    int mostBits =
        switch (message[at + 1]) {
          case 0 -> 0;
          case 1 -> 32;
          case 2 -> 128;
          default -> -1;
        };
    int bits = message[at + SOURCE_AT] & 0xff;
    return bits <= mostBits
        && length == HEAD_OCTETS + Math.ceilDiv(bits, 8)
        && (bits % 8 == 0 || (message[at + length - 1] & 0xff >> bits % 8) == 0);
  }

  /// Whether the valid option whose data begins at `at` has an address. A client sends none to keep
  /// its subnet private, and the resolver's address then decides.
  public static boolean hasAddress(byte[] message, int at) {
    return message[at + SOURCE_AT] != 0;
  }

  /// The subnet in the valid option whose data begins at `at`.
  public static ClientSubnet ofOption(byte[] message, int at) {
    int bits = message[at + SOURCE_AT] & 0xff;
    return read(message[at + 1] == 2, message, at + HEAD_OCTETS, Math.ceilDiv(bits, 8), bits);
  }

  /// How many leading bits the first addresses of both subnets have in common.
  int bitsSharedWith(ClientSubnet other) {
    return high == other.high
        ? Long.SIZE + Long.numberOfLeadingZeros(low ^ other.low)
        : Long.numberOfLeadingZeros(high ^ other.high);
  }

  private static ClientSubnet read(boolean isV6, byte[] octets, int at, int length, int bits) {
    return new ClientSubnet(isV6, word(octets, at, length), word(octets, at + 8, length - 8), bits);
  }

  private static long word(byte[] octets, int at, int length) {
    long word = 0;
    for (int i = 0; i < Math.min(length, 8); i++) {
      word |= (octets[at + i] & 0xffL) << 56 - 8 * i;
    }
    return word;
  }
}
