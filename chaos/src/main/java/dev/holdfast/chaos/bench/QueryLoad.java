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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// Sends queries from many source ports, as resolvers do, and keeps a fixed number in flight.
///
/// One thread on one CPU must be faster than any server, or it would measure itself. So it checks
/// only the header of a response, and sends a small burst from each socket in turn: two system
/// calls for each query would cost as much as a fast server's answer. When the oldest burst is
/// answered, the next socket sends one.
final class QueryLoad {

  static final int PORTS = 128;

  private static final int BURST = 8;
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
  private final List<Socket> sockets = new ArrayList<>();
  private final int burst;
  private int next;
  private long lastResponseNanos = Long.MIN_VALUE;
  private long sent;
  private long answered;
  private long wrong;

  private QueryLoad(byte[][] queries, int inFlight) {
    this.queries = queries;
    this.inFlight = inFlight;
    this.burst = Math.min(inFlight, BURST);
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
    try (Arena memory = Arena.ofConfined()) {
      for (int i = 0; i < PORTS; i++) {
        Socket socket = LinuxSocket.newSocketDgram(SocketProtocolFamily.INET);
        sockets.add(socket);
        socket.connect(server);
        socket.setRawOpt(SOL_SOCKET, SO_RCVTIMEO, timeout());
        DatagramBatch.block(socket.intValue());
      }
      return exchange(new DatagramBatch(sockets.getFirst().intValue(), memory), duration);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } finally {
      sockets.forEach(QueryLoad::close);
    }
  }

  private Result exchange(DatagramBatch batch, Duration duration) {
    long start = System.nanoTime();
    long end = start + duration.toNanos();
    long now = start;
    long oldest = 0;
    long bursts = 0;
    while (now < end) {
      while ((bursts - oldest) * burst < inFlight) {
        sendBurst(batch, bursts++, now);
      }
      receiveBurst(batch, oldest++);
      now = System.nanoTime();
    }
    while (oldest < bursts) {
      receiveBurst(batch, oldest++);
    }
    // The last responses count too. At a slow server, they are several percent of all.
    double seconds = (Math.max(now, lastResponseNanos) - start) / 1e9;
    return new Result(answered, wrong, sent - answered - wrong, seconds, nanos);
  }

  private void useSocketOf(DatagramBatch batch, long burstNumber) {
    batch.use(sockets.get((int) (burstNumber % PORTS)).intValue());
  }

  /// Returns when all responses to a burst have come, or when no further one comes in time.
  private void receiveBurst(DatagramBatch batch, long number) {
    useSocketOf(batch, number);
    int missing = burst;
    while (missing > 0) {
      int received = receive(batch);
      if (received <= 0) {
        return;
      }
      missing -= received;
    }
  }

  private int receive(DatagramBatch batch) {
    int received = batch.receive();
    long now = System.nanoTime();
    for (int i = 0; i < received; i++) {
      int length = batch.copyReceived(i, response);
      boolean right = length > HEADER_OCTETS && Query.isAnswered(queries[0], response);
      lastResponseNanos = now;
      answered += right ? 1 : 0;
      wrong += right ? 0 : 1;
      int id = (response[0] & 0xff) << 8 | response[1] & 0xff;
      nanos.recordValue(Math.min(now - sentNanos[id], MAX_NANOS));
    }
    return received;
  }

  private void sendBurst(DatagramBatch batch, long number, long now) {
    useSocketOf(batch, number);
    for (int i = 0; i < burst; i++) {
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
