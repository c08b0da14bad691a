package dev.holdfast.dns.dnstap;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.traffic.DnsExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Queues requests with their responses, and writes them to a [DnstapOutput] on a thread of its
/// own.
public final class DnstapWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DnstapWriter.class);

  static final int QUEUE_BYTES = 4 << 20;

  /// The heap that a queued exchange needs besides its two messages.
  private static final int OVERHEAD_BYTES = 256;

  private static final int BATCH_BYTES = 64 << 10;

  /// The writer polls its queue, because waking it would cost an answering thread a system call.
  private static final Duration POLL = Duration.ofMillis(20);

  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final DnstapOutput output;
  private final DnstapEncoder encoder;
  private final Queue<DnsExchange> queue = new ConcurrentLinkedQueue<>();
  private final Semaphore freeBytes = new Semaphore(QUEUE_BYTES);
  private final LongAdder written = new LongAdder();
  private final LongAdder lost = new LongAdder();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread =
      RepeatedWork.thread("dnstap", () -> closing.getCount() > 0, this::writeOrWait);
  private volatile boolean connected;
  private final LogLimit failureLines = LogLimit.oncePerMinute();

  private DnstapWriter(DnstapOutput output, DnstapEncoder encoder) {
    this.output = output;
    this.encoder = encoder;
  }

  /// Returns at once. If the output cannot be opened, the writer tries again every second.
  ///
  /// @param identity the name of the server in each message
  /// @param version the name and version of its software
  public static DnstapWriter start(DnstapOutput output, String identity, String version) {
    DnstapWriter writer = new DnstapWriter(output, new DnstapEncoder(identity, version));
    writer.thread.start();
    return writer;
  }

  /// Queues the messages of an exchange, or counts them as lost if the queue is full. It never
  /// blocks.
  public void offer(DnsExchange exchange) {
    if (exchange.reply() instanceof Reply.Silence) {
      // The message was no request.
      return;
    }
    if (freeBytes.tryAcquire(bytes(exchange))) {
      queue.add(detached(exchange));
    } else {
      lost.add(messages(exchange));
    }
  }

  /// A queued exchange must keep neither the TLS session of its client in memory, nor the zone of a
  /// transfer.
  private static DnsExchange detached(DnsExchange exchange) {
    Client client = exchange.client();
    return new DnsExchange(
        new Client(client.transport(), client.address(), client.port()),
        exchange.request(),
        exchange.reply() instanceof Reply.Stream ? Reply.SILENCE : exchange.reply(),
        exchange.receivedAt(),
        exchange.repliedAt());
  }

  private static int bytes(DnsExchange exchange) {
    return OVERHEAD_BYTES
        + exchange.request().length
        + (exchange.reply() instanceof Reply.Message response ? response.octets().length : 0);
  }

  private static int messages(DnsExchange exchange) {
    return exchange.reply() instanceof Reply.Message ? 2 : 1;
  }

  private DnsExchange take() {
    DnsExchange exchange = queue.remove();
    freeBytes.release(bytes(exchange));
    return exchange;
  }

  private void writeOrWait() throws InterruptedException {
    try {
      writeStream();
    } catch (IOException failed) {
      failureLines.log(leftOut ->
          LOG.warn(
              "Cannot write dnstap to {}: {}. Messages are lost until it works again; check the path or address, the permissions, and the reader or the disk{}",
              output,
              failed.toString(),
              leftOut));
      for (int queued = queue.size(); queued > 0; queued--) {
        lost.add(messages(take()));
      }
      var _ = closing.await(RETRY.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void writeStream() throws IOException, InterruptedException {
    try {
      output.open();
      connected = true;
      boolean isLast = false;
      while (!isLast) {
        isLast = closing.await(POLL.toNanos(), TimeUnit.NANOSECONDS);
        while (!queue.isEmpty()) {
          writeBatch();
        }
      }
      output.finish();
    } finally {
      connected = false;
      output.close();
    }
  }

  private void writeBatch() throws IOException {
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    int messages = 0;
    while (frames.size() < BATCH_BYTES && !queue.isEmpty()) {
      DnsExchange exchange = take();
      messages += messages(exchange);
      frames.writeBytes(FrameStreams.data(encoder.query(exchange)));
      if (exchange.reply() instanceof Reply.Message response) {
        frames.writeBytes(FrameStreams.data(encoder.response(exchange, response)));
      }
    }
    try {
      output.write(frames.toByteArray());
      written.add(messages);
    } catch (IOException failed) {
      lost.add(messages);
      throw failed;
    }
  }

  /// How many messages the file or socket has accepted.
  public long written() {
    return written.sum();
  }

  /// How many messages were dropped, because the output was too slow or did not work.
  public long lost() {
    return lost.sum();
  }

  /// Whether the file is open, or the reader has accepted the stream.
  public boolean isConnected() {
    return connected;
  }

  /// Writes the queued messages and ends the stream, unless the output hangs.
  @Override
  public void close() {
    closing.countDown();
    try {
      thread.join(CLOSE_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    // An interrupt closes the channel on which the thread is blocked.
    thread.interrupt();
  }
}
