package dev.holdfast.agents.health;

import dev.holdfast.wanted.ProbeOptions.StatusRange;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/// Compares the response to an [HttpRequest] with what a check expects. The response is read only
/// as far as the check needs it. No message repeats the body, because a server may echo the headers
/// of the request.
///
/// A [ProtocolException] means that the backend was reached, and its response is not acceptable.
final class ProbeResponse {

  private static final int MAX_INTERIM = 10;
  private static final int MAX_BODY = 65_536;

  private static volatile boolean isLoaded;

  private final ResponseDecoder decoder;
  private final HttpResponseStatus status;

  /// The body so far, with one character for each byte.
  private final StringBuilder body = new StringBuilder();

  private ProbeResponse(ResponseDecoder decoder, HttpResponseStatus status) {
    this.decoder = decoder;
    this.status = status;
  }

  /// Loads Netty's classes. On a busy machine that takes longer than a short timeout, so it must
  /// not be part of the first check.
  static void loadDecoder() throws IOException {
    if (!isLoaded) {
      byte[] sample = "HTTP/1.1 200 OK\r\n\r\nok".getBytes(StandardCharsets.US_ASCII);
      read(new ByteArrayInputStream(sample)).requireText("ok");
      isLoaded = true;
    }
  }

  /// Reads up to the final status.
  static ProbeResponse read(InputStream connection) throws IOException {
    ResponseDecoder decoder = new ResponseDecoder(connection);
    HttpResponseStatus status = decoder.status();
    for (int interim = 0; isInterim(status); interim++) {
      if (interim == MAX_INTERIM) {
        throw new ProtocolException("more than %d interim responses".formatted(MAX_INTERIM));
      }
      decoder.headers();
      status = decoder.status();
    }
    return new ProbeResponse(decoder, status);
  }

  /// A client must read past interim responses (RFC 9110, section 15.2). No HTTP follows a 101.
  private static boolean isInterim(HttpResponseStatus status) {
    return status.codeClass() == HttpStatusClass.INFORMATIONAL
        && !status.equals(HttpResponseStatus.SWITCHING_PROTOCOLS);
  }

  /// @param expected 200 to 299 if it is empty
  void requireStatus(List<StatusRange> expected) throws IOException {
    if (expected.isEmpty() && !StatusRange.SUCCESS.holds(status.code())) {
      boolean isRedirect = status.codeClass() == HttpStatusClass.REDIRECTION;
      throw new ProtocolException(
          statusText() + (isRedirect ? "; redirects are not followed" : ""));
    }
    if (!expected.isEmpty() && expected.stream().noneMatch(range -> range.holds(status.code()))) {
      throw new ProtocolException(
          "%s; expected %s"
              .formatted(
                  statusText(),
                  expected.stream().map(String::valueOf).collect(Collectors.joining(", "))));
    }
  }

  private String statusText() {
    return ("status " + status).stripTrailing();
  }

  /// Returns as soon as the body has `text` in UTF-8, even if the body never ends.
  void requireText(String text) throws IOException {
    String bytes = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    readBody(added -> body.indexOf(bytes, body.length() - added - bytes.length()) >= 0);
    int index = body.indexOf(bytes);
    if (index < 0 || index + bytes.length() > MAX_BODY) {
      throw new ProtocolException(
          body.length() > MAX_BODY
              ? "the first %d bytes of the body lack '%s'".formatted(MAX_BODY, text)
              : "the body lacks '%s'".formatted(text));
    }
  }

  String wholeBody() throws IOException {
    readBody(_ -> false);
    if (body.length() > MAX_BODY) {
      throw new ProtocolException("the answer is longer than %d bytes".formatted(MAX_BODY));
    }
    return new String(
        body.toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  /// Stops at the end of the body, beyond the limit, or when the body is enough.
  ///
  /// @param isEnough gets the number of bytes that were just added
  private void readBody(IntPredicate isEnough) throws IOException {
    decoder.headers();
    while (!decoder.hasEnded() && body.length() <= MAX_BODY) {
      String added = decoder.content();
      body.append(added);
      if (isEnough.test(added.length())) {
        return;
      }
    }
  }
}
