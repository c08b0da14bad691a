package dev.holdfast.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/// Checks whether an address speaks TLS. A TLS port closes a plaintext connection without a reason,
/// so the reason has to be found this way.
public final class TlsProbe {

  private static final int TIMEOUT_MILLIS = 1000;

  /// The first byte of a TLS server's reply to a ClientHello: a handshake record or an alert.
  private static final int HANDSHAKE = 22;

  private static final int ALERT = 21;

  private TlsProbe() {}

  /// Whether `address` answers a TLS ClientHello with TLS. No certificate is trusted, and nothing
  /// else is sent.
  ///
  /// @param address `host:port`
  public static boolean isAnswered(String address) {
    try (Socket socket = new Socket()) {
      int colon = address.lastIndexOf(':');
      socket.connect(
          new InetSocketAddress(
              address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
          TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(greeting());
      int first = socket.getInputStream().read();
      return first == HANDSHAKE || first == ALERT;
    } catch (IOException | IllegalArgumentException | NoSuchAlgorithmException unusable) {
      return false;
    }
  }

  private static byte[] greeting() throws IOException, NoSuchAlgorithmException {
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer greeting = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), greeting);
    byte[] octets = new byte[greeting.flip().remaining()];
    greeting.get(octets);
    return octets;
  }
}
