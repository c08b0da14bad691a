package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.record.DomainName;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/// Receives zone transfers (AXFR) without reading their records.
final class WholeTransfer {

  private static final int BUFFER_BYTES = 1 << 18;
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int HEADER_OCTETS = 12;
  private static final int ANSWERS = 6;
  private static final int AXFR = 252;

  private WholeTransfer() {}

  /// Receives the whole zone, which ends after `records`. Returns the time in seconds.
  ///
  /// @throws WrongResultException if the server sends an error
  static double receive(InetSocketAddress server, DomainName zone, long records)
      throws IOException {
    long start = System.nanoTime();
    try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(request(zone));
      DataInputStream in =
          new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
      for (long received = 0; received < records; ) {
        byte[] message = in.readNBytes(in.readUnsignedShort());
        int answers = ByteBuffer.wrap(message).getShort(ANSWERS) & 0xffff;
        if (answers == 0) {
          throw new WrongResultException("%s refuses the transfer".formatted(server));
        }
        received += answers;
      }
    }
    return (System.nanoTime() - start) / 1e9;
  }

  private static byte[] request(DomainName zone) {
    byte[] name = zone.toWire();
    int length = HEADER_OCTETS + name.length + 4;
    return ByteBuffer.allocate(2 + length)
        .putShort((short) length)
        .putInt(0)
        .putShort((short) 1)
        .putShort((short) 0)
        .putInt(0)
        .put(name)
        .putShort((short) AXFR)
        .putShort((short) 1)
        .array();
  }
}
