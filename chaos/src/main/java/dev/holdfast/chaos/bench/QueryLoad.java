package dev.holdfast.chaos.bench;

import dev.holdfast.dns.server.DatagramBatch;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.LinuxSocket;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// Sends queries from one socket: a fixed number at first, and then one for each response.
///
/// One thread on one CPU must be faster than any server, so it sends and receives in batches and
/// checks only the header of a response.
final class QueryLoad {

  private static final int IDS = 1 << 16;
  private static final int HEADER_OCTETS = 12;
  private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

  /// Queries without a response for this time are lost.
  private static final int TIMEOUT_SECONDS = 1;

  private static final int SOL_SOCKET = 1;
  private static final int SO_RCVTIMEO = 20;

  private final byte[][] queries;
  private final int inFlight;
  private final long[] sentNanos = new long[IDS];
  private final byte[] response = new byte[2048];
  private final Histogram nanos = new Histogram(MAX_NANOS, 3);
  private int next;
  private long sent;
  private long answered;
  private long wrong;

  private QueryLoad(byte[][] queries, int inFlight) {
    this.queries = queries;
    this.inFlight = inFlight;
    this.next = ThreadLocalRandom.current().nextInt(queries.length);
  }

  /// @param wrong responses with an error or without an answer
  /// @param lost queries without a response
  record Result(long answered, long wrong, long lost, double seconds, Histogram nanos) {
    double perSecond() {
      return answered / seconds;
    }
  }

  /// Sends `queries` in turn, from any of them on, for `duration`, and then waits for the last
  /// responses.
  static Result run(InetSocketAddress server, byte[][] queries, int inFlight, Duration duration) {
    return new QueryLoad(queries, inFlight).run(server, duration);
  }

  private Result run(InetSocketAddress server, Duration duration) {
    Epoll.ensureAvailability();
    Socket socket = LinuxSocket.newSocketDgram(SocketProtocolFamily.INET);
    try (Arena memory = Arena.ofConfined()) {
      socket.connect(server);
      socket.setRawOpt(SOL_SOCKET, SO_RCVTIMEO, timeout());
      DatagramBatch.block(socket.intValue());
      DatagramBatch batch = new DatagramBatch(socket.intValue(), memory);
      long start = System.nanoTime();
      long end = start + duration.toNanos();
      long now = start;
      while (now < end) {
        for (int i = 0; i < inFlight; i += DatagramBatch.SIZE) {
          send(batch, Math.min(inFlight - i, DatagramBatch.SIZE), now);
        }
        now = exchange(batch, end);
      }
      double seconds = (now - start) / 1e9;
      long counted = answered;
      while (answered + wrong < sent && receive(batch) > 0) {
        // Only the responses still under way are wanted.
      }
      return new Result(counted, wrong, sent - answered - wrong, seconds, nanos);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } finally {
      close(socket);
    }
  }

  /// Replaces each response by a query until `end`, or until no response comes.
  private long exchange(DatagramBatch batch, long end) {
    while (true) {
      int received = receive(batch);
      long now = System.nanoTime();
      if (received <= 0 || now >= end) {
        return now;
      }
      send(batch, received, now);
    }
  }

  private int receive(DatagramBatch batch) {
    int received = batch.receive();
    long now = System.nanoTime();
    for (int i = 0; i < received; i++) {
      int length = batch.copyReceived(i, response);
      boolean right = length > HEADER_OCTETS && Query.isAnswered(queries[0], response);
      answered += right ? 1 : 0;
      wrong += right ? 0 : 1;
      int id = (response[0] & 0xff) << 8 | response[1] & 0xff;
      nanos.recordValue(Math.min(now - sentNanos[id], MAX_NANOS));
    }
    return received;
  }

  private void send(DatagramBatch batch, int count, long now) {
    for (int i = 0; i < count; i++) {
      add(batch, now);
    }
    batch.send();
  }

  private void add(DatagramBatch batch, long now) {
    int id = (int) sent % IDS;
    byte[] query = queries[next];
    next = next + 1 < queries.length ? next + 1 : 0;
    query[0] = (byte) (id >>> 8);
    query[1] = (byte) id;
    sentNanos[id] = now;
    batch.addRequest(query, query.length);
    sent++;
  }

  private static ByteBuffer timeout() {
    return ByteBuffer.allocateDirect(16)
        .order(ByteOrder.nativeOrder())
        .putLong(TIMEOUT_SECONDS)
        .putLong(0)
        .flip();
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
