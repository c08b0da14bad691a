package dev.holdfast.server.powerdns;

import dev.holdfast.server.call.UnexpectedFailure;
import dev.holdfast.server.http.HttpExchange;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;

/// The body of a response, which may be a whole zone. It is sent in small parts, so the heap that a
/// reader takes does not depend on the zone's size.
///
/// Readers share the node's CPUs with writes and failovers, and a virtual thread keeps its CPU
/// until it blocks. So a part is written only in a turn, and there are fewer turns than CPUs. A
/// response gives up its turn while the client takes a part, so a slow client delays nobody.
final class ResponseBody extends Writer {

  /// Writes a body without waiting for anything.
  interface Content {
    void writeTo(ResponseBody body) throws IOException;
  }

  private static final int PART_CHARACTERS = 64 << 10;

  private final HttpExchange exchange;
  private final int status;
  private final Semaphore turns;
  private final StringBuilder part = new StringBuilder();
  private boolean hasBegun;

  private ResponseBody(HttpExchange exchange, int status, Semaphore turns) {
    this.exchange = exchange;
    this.status = status;
    this.turns = turns;
  }

  /// The turns that all responses of a node share.
  static Semaphore turns() {
    return new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);
  }

  static void send(HttpExchange exchange, int status, Semaphore turns, Content content)
      throws IOException {
    ResponseBody body = new ResponseBody(exchange, status, turns);
    turns.acquireUninterruptibly();
    try {
      content.writeTo(body);
    } catch (RuntimeException failed) {
      // Only a broken connection tells the client that the body is incomplete.
      throw new IOException(UnexpectedFailure.explain(exchange.request().uri().getPath(), failed));
    } finally {
      turns.release();
    }
    if (body.hasBegun) {
      exchange.write(body.take());
    } else {
      exchange.respond(status, body.take());
    }
  }

  /// Lets the waiting responses go first. Work that writes little must call this now and then.
  void pause() {
    turns.release();
    Thread.yield();
    turns.acquireUninterruptibly();
  }

  @Override
  public void write(int character) {
    part.append((char) character);
  }

  @Override
  public void write(String text, int offset, int length) throws IOException {
    if (length == text.length()) {
      part.append(text);
    } else {
      part.append(text, offset, offset + length);
    }
    if (part.length() >= PART_CHARACTERS) {
      sendPart();
    }
  }

  @Override
  public void write(char[] text, int offset, int length) throws IOException {
    write(new String(text, offset, length));
  }

  private void sendPart() throws IOException {
    byte[] bytes = take();
    turns.release();
    try {
      if (!hasBegun) {
        hasBegun = true;
        exchange.begin(status);
      }
      exchange.write(bytes);
    } finally {
      turns.acquireUninterruptibly();
    }
  }

  private byte[] take() {
    byte[] bytes = part.toString().getBytes(StandardCharsets.UTF_8);
    part.setLength(0);
    return bytes;
  }

  @Override
  public void flush() {
    // Parts are sent when they are full.
  }

  @Override
  public void close() {
    // The last part is sent after the turn.
  }
}
