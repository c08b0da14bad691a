package dev.holdfast.server.http;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.server.http.ReceivedRequest.Content;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// The body of a request as it arrives. One that is too large is not kept. It is still read to its
/// end, because many clients look for the response only after they have sent everything.
final class RequestBody {

  /// JSON is longer than the message, whose own limit the interceptors check.
  private static final int LIMIT = 2 * Limits.REQUEST_OCTETS;

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /// The limit on the bytes that the bodies of all connections hold together.
  static final class Quota {

    /// Bodies are held before their callers are known, so they get a small part of the heap.
    private static final int HEAP_PART = 16;

    private final long limit = Math.max(LIMIT, Runtime.getRuntime().maxMemory() / HEAP_PART);
    private final AtomicLong held = new AtomicLong();

    private boolean take(int octets) {
      if (held.addAndGet(octets) <= limit) {
        return true;
      }
      held.addAndGet(-octets);
      return false;
    }
  }

  private final Quota quota;
  private ByteArrayOutputStream octets = new ByteArrayOutputStream();
  private Optional<Failure> excess = Optional.empty();

  RequestBody(Quota quota) {
    this.quota = quota;
  }

  /// Drops the body in advance if its announced length is too large.
  void expect(long length) {
    if (length > LIMIT) {
      drop(new Failure.OverLimit("request", LIMIT + " bytes", length + " bytes"));
    }
  }

  boolean isDropped() {
    return excess.isPresent();
  }

  void add(ByteBuf part) {
    int more = part.readableBytes();
    if (excess.isPresent() || more == 0) {
      return;
    }
    if (octets.size() + more > LIMIT) {
      drop(new Failure.OverLimit("request", LIMIT + " bytes", "more"));
    } else if (quota.take(more)) {
      octets.writeBytes(ByteBufUtil.getBytes(part));
    } else {
      drop(
          new Failure.OverLimit(
              "requests over HTTP", quota.limit + " bytes", "more", Optional.of(RETRY_AFTER)));
    }
  }

  private void drop(Failure reason) {
    release();
    excess = Optional.of(reason);
  }

  /// Returns the body's bytes to the quota. Called when the request has been answered or its
  /// connection has ended.
  void release() {
    quota.held.addAndGet(-octets.size());
    octets = new ByteArrayOutputStream();
  }

  Content content() {
    return excess
        .<Content>map(Content.Dropped::new)
        .orElseGet(() -> new Content.Whole(octets.toByteArray()));
  }
}
