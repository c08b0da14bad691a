package dev.holdfast.dns.traffic;

import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import java.time.Instant;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/// Selects the requests of one thread that go to the traffic statistics and to dnstap. Any other
/// request costs one decrement.
///
/// The requests are divided into blocks. One request of each block is chosen at random, and counts
/// for the whole block. So a client cannot hide by the rhythm of its queries, and a total is wrong
/// by less than one block.
///
/// For dnstap, all blocks have the same size. For the statistics, the first [#EXACT] requests of
/// each second are blocks of their own, and later blocks grow with the number of requests in that
/// second. A second with 300 000 requests has about 2 200 samples.
public final class TrafficSampler {
  static final int EXACT = 1000;

  /// A block is this fraction of the second's earlier requests, so a total is right within 0.5 %.
  private static final int BLOCK_DIVISOR = 200;

  private static final long SECOND_NANOS = 1_000_000_000;

  private final SplittableRandom random = new SplittableRandom();
  private final Optional<ObjIntConsumer<DnsExchange>> lists;
  private final Optional<Tap> tap;
  private final Block listBlock = new Block();
  private final Block tapBlock = new Block();

  /// The number of the next chosen request. Requests are numbered from 1.
  private long due;

  private long countdown;
  private long second = Long.MIN_VALUE;
  private long requestsBeforeSecond;

  /// @param receiver gets one in `oneIn` requests; it must not block
  public record Tap(int oneIn, Consumer<DnsExchange> receiver) {}

  /// @param lists gets each sample with the number of requests for which it stands
  public TrafficSampler(Optional<ObjIntConsumer<DnsExchange>> lists, Optional<Tap> tap) {
    this.lists = lists;
    this.tap = tap;
    tap.ifPresent(it -> tapBlock.begin(0, it.oneIn()));
    schedule(0);
  }

  /// A sampler that selects nothing.
  public static TrafficSampler none() {
    return new TrafficSampler(Optional.empty(), Optional.empty());
  }

  /// Must be called before each request, or batch of requests, with the value of [System#nanoTime].
  public void advanceTo(long nanos) {
    if (nanos / SECOND_NANOS > second && lists.isPresent()) {
      second = nanos / SECOND_NANOS;
      requestsBeforeSecond = due - countdown;
      listBlock.begin(requestsBeforeSecond, 1);
      schedule(requestsBeforeSecond);
    }
  }

  /// Counts a request, and returns whether the caller must pass it to [#record].
  public boolean isDue() {
    return --countdown <= 0;
  }

  /// Passes on the request that is due, as soon as its reply is ready. The caller must not change
  /// the octets afterwards.
  ///
  /// @param startNanos the value of [System#nanoTime] when the server began to answer
  public void record(Client client, byte[] request, Reply reply, long startNanos) {
    int weight = listBlock.chosen == due ? listBlock.size : 0;
    boolean tapped = tapBlock.chosen == due;
    if (weight > 0) {
      long earlier = listBlock.end - requestsBeforeSecond;
      listBlock.begin(listBlock.end, earlier < EXACT ? 1 : (int) (earlier / BLOCK_DIVISOR));
    }
    if (tapped) {
      tapBlock.begin(tapBlock.end, tapBlock.size);
    }
    schedule(due);
    Consumer<Reply> deliver =
        ready -> {
          Instant now = Instant.now();
          DnsExchange exchange =
              new DnsExchange(
                  client, request, ready, now.minusNanos(System.nanoTime() - startNanos), now);
          if (weight > 0) {
            lists.orElseThrow().accept(exchange, weight);
          }
          if (tapped) {
            tap.orElseThrow().receiver().accept(exchange);
          }
        };
    if (reply instanceof Reply.Later later) {
      var _ = later.message().thenAccept(deliver);
    } else {
      deliver.accept(reply);
    }
  }

  private void schedule(long lastRequest) {
    due = Math.min(listBlock.chosen, tapBlock.chosen);
    countdown = due - lastRequest;
  }

  /// Consecutive requests, up to the one with the number `end`.
  private final class Block {
    private int size;
    private long end;
    private long chosen = Long.MAX_VALUE;

    void begin(long lastRequest, int requests) {
      size = requests;
      end = lastRequest + requests;
      chosen = end - random.nextInt(requests);
    }
  }
}
