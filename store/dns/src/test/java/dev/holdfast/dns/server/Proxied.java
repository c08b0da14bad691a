package dev.holdfast.dns.server;

import dev.holdfast.dns.responder.Messages;
import dev.holdfast.record.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.xbill.DNS.Message;

/// Sends queries as a proxy does for `client`. The address is only written into the header.
record Proxied(DnsServer server, String client) {
  static final List<Network> LOOPBACK = List.of(Network.of("127.0.0.0/8"));
  static final String SIGNATURE = "0d0a0d0a000d0a515549540a";

  /// A header with one optional field.
  static byte[] header(String client) {
    byte[] address = InetAddress.ofLiteral(client).getAddress();
    return HexFormat.of()
        .parseHex(
            "%s21%s%04x%s%s30390035040001ff"
                .formatted(
                    SIGNATURE,
                    address.length == 4 ? "12" : "22",
                    2 * address.length + 8,
                    HexFormat.of().formatHex(address),
                    "00".repeat(address.length)));
  }

  static byte[] joined(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  Message overUdp(Message query) throws IOException {
    return Messages.read(
        DnsClient.overUdp(server.addresses().getFirst(), joined(header(client), query.toWire())));
  }

  Message overTcp(Message query) throws IOException {
    try (DnsClient.Connection connection =
        new DnsClient.Connection(server.addresses().getFirst())) {
      connection.sendRaw(joined(header(client), DnsClient.Connection.framed(query.toWire())));
      return connection.receive();
    }
  }
}
