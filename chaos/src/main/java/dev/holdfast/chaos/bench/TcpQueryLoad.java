package dev.holdfast.chaos.bench;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// Sends queries over one TCP connection without waiting for each response (RFC 7766): a fixed
/// number at first, and then as many as responses have come.
final class TcpQueryLoad {

  private static final int BUFFER_BYTES = 1 << 16;
  private static final int TIMEOUT_MILLIS = 10_000;

  private final byte[][] queries;
  private final ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);
  private final byte[] in = new byte[BUFFER_BYTES];
  private int read;
  private int next;
  private long answered;
  private long wrong;

  private TcpQueryLoad(byte[][] queries) {
    this.queries = queries;
    this.next = ThreadLocalRandom.current().nextInt(queries.length);
  }

  static QueryLoad.Result run(
      InetSocketAddress server, byte[][] queries, int inFlight, Duration duration) {
    return new TcpQueryLoad(queries).run(server, inFlight, duration);
  }

  private QueryLoad.Result run(InetSocketAddress server, int inFlight, Duration duration) {
    try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      long start = System.nanoTime();
      long now = start;
      send(socket.getOutputStream(), inFlight);
      while (now - start < duration.toNanos()) {
        send(socket.getOutputStream(), receive(socket));
        now = System.nanoTime();
      }
      double seconds = (now - start) / (double) TimeUnit.SECONDS.toNanos(1);
      return new QueryLoad.Result(answered, wrong, 0, seconds, new Histogram(3));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void send(OutputStream stream, int count) throws IOException {
    out.clear();
    for (int i = 0; i < count; i++) {
      byte[] query = queries[next];
      next = next + 1 < queries.length ? next + 1 : 0;
      out.putShort((short) query.length).put(query);
    }
    stream.write(out.array(), 0, out.position());
  }

  /// Reads what there is, and returns how many responses it ends.
  private int receive(Socket socket) throws IOException {
    int more = socket.getInputStream().read(in, read, in.length - read);
    if (more < 0) {
      throw new IOException("the server closed the connection");
    }
    read += more;
    int at = 0;
    int responses = 0;
    while (at + 2 <= read) {
      int length = (in[at] & 0xff) << 8 | in[at + 1] & 0xff;
      if (at + 2 + length > read) {
        break;
      }
      boolean right = (in[at + 5] & 0xf) == 0 && in[at + 9] > 0;
      answered += right ? 1 : 0;
      wrong += right ? 0 : 1;
      at += 2 + length;
      responses++;
    }
    System.arraycopy(in, at, in, 0, read - at);
    read -= at;
    return responses;
  }
}
