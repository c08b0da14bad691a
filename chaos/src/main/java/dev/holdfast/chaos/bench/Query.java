package dev.holdfast.chaos.bench;

import dev.holdfast.record.DomainName;
import java.nio.ByteBuffer;

/// Writes queries in wire format.
final class Query {

  private static final int PAYLOAD_OCTETS = 1232;
  private static final int DO = 0x8000;

  private Query() {}

  /// A query for the A records of `name`, with EDNS and the id 0.
  static byte[] forAddress(String name, boolean dnssecOk) {
    byte[] wire = DomainName.of(name).toWire();
    return ByteBuffer.allocate(12 + wire.length + 4 + 11)
        .putShort((short) 0)
        .putShort((short) 0)
        .putShort((short) 1)
        .putInt(0)
        .putShort((short) 1)
        .put(wire)
        .putShort((short) 1)
        .putShort((short) 1)
        .put((byte) 0)
        .putShort((short) 41)
        .putShort((short) PAYLOAD_OCTETS)
        .putInt(dnssecOk ? DO : 0)
        .array();
  }

  /// A query for the A records of `name` from a client in 10.`second`.`third`.0/24.
  static byte[] forClient(String name, int second, int third) {
    byte[] plain = forAddress(name, false);
    byte[] option = {0, 8, 0, 7, 0, 1, 24, 0, 10, (byte) second, (byte) third};
    return ByteBuffer.allocate(plain.length + option.length)
        .put(plain)
        .put(option)
        .putShort(plain.length - 2, (short) option.length)
        .array();
  }

  /// Whether `response` has addresses and, if `query` asks for it, one record more: the signature.
  static boolean isAnswered(byte[] query, byte[] response) {
    // A query with a client subnet has the scope, which is 0, where others have the DO bit.
    boolean dnssecOk = query[query.length - 4] != 0;
    return (response[3] & 0xf) == 0
        && response[7] > (dnssecOk ? LargeZone.ADDRESSES_PER_FAMILY : 0);
  }
}
