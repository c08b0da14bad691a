package dev.holdfast.agents.health;

import dev.holdfast.wanted.ProbeOptions.StatusRange;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The response to an [HttpRequest]. It is read only as far as a check needs it, and every part has
/// a limit. No message repeats the body, because a server may echo the headers of the request.
///
/// A [ProtocolException] means that the backend was reached, and its response is not acceptable.
final class HttpResponse {

  private static final int MAX_LINE = 8_192;
  private static final int MAX_HEADERS = 100;
  private static final int MAX_INTERIM = 10;
  private static final int MAX_BODY = 65_536;
  private static final int BUFFER = 4_096;

  private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] [0-9]{3}( .*)?");
  private static final Pattern LENGTH = Pattern.compile("content-length:\\s*([0-9]{1,18})");
  private static final Pattern CHUNKED = Pattern.compile("transfer-encoding:.*\\bchunked");
  private static final Pattern CHUNK_SIZE = Pattern.compile("([0-9A-Fa-f]{1,15})\\s*(;.*)?");

  /// The length of a body that ends with the connection.
  private static final long UNTIL_CLOSED = Long.MAX_VALUE;

  private final InputStream in;

  /// The status code, with the text that follows it.
  private final String status;

  /// The body so far, with one character for each byte.
  private final StringBuilder body = new StringBuilder();

  private HttpResponse(InputStream in, String status) {
    this.in = in;
    this.status = status;
  }

  /// Reads up to the final status.
  static HttpResponse read(InputStream connection) throws IOException {
    InputStream in = new BufferedInputStream(connection, BUFFER);
    HttpResponse response = new HttpResponse(in, status(in));
    // A client must read past interim responses (RFC 9110, section 15.2). No HTTP follows a 101.
    for (int interim = 0; response.code() / 100 == 1 && response.code() != 101; interim++) {
      if (interim == MAX_INTERIM) {
        throw new ProtocolException("more than %d interim responses".formatted(MAX_INTERIM));
      }
      var _ = response.readHeaders();
      response = new HttpResponse(in, status(in));
    }
    return response;
  }

  private int code() {
    return Integer.parseInt(status, 0, 3, 10);
  }

  /// @param expected 200 to 299 if it is empty
  void requireStatus(List<StatusRange> expected) throws IOException {
    if (expected.isEmpty() && !StatusRange.SUCCESS.holds(code())) {
      throw new ProtocolException(
          "status " + status + (code() / 100 == 3 ? "; redirects are not followed" : ""));
    }
    if (!expected.isEmpty() && expected.stream().noneMatch(range -> range.holds(code()))) {
      throw new ProtocolException(
          "status %s; expected %s"
              .formatted(
                  status,
                  expected.stream().map(String::valueOf).collect(Collectors.joining(", "))));
    }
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

  /// How the end of a body is found (RFC 9112, section 6.3).
  private record Framing(boolean isChunked, long length) {}

  private Framing readHeaders() throws IOException {
    boolean isChunked = false;
    long length = UNTIL_CLOSED;
    for (int count = 0; count <= MAX_HEADERS; count++) {
      String header = line(in).toLowerCase(Locale.ROOT);
      if (header.isEmpty()) {
        return code() == 204 || code() == 304
            ? new Framing(false, 0)
            : new Framing(isChunked, length);
      }
      isChunked |= CHUNKED.matcher(header).matches();
      Matcher stated = LENGTH.matcher(header);
      length = stated.matches() ? Long.parseLong(stated.group(1)) : length;
    }
    throw new ProtocolException("the answer has more than %d headers".formatted(MAX_HEADERS));
  }

  /// Stops at the end of the body, one byte after the limit, or when the body is enough.
  ///
  /// @param isEnough gets the number of bytes that were just added
  private void readBody(IntPredicate isEnough) throws IOException {
    Framing framing = readHeaders();
    byte[] buffer = new byte[BUFFER];
    long left = framing.isChunked() ? chunkSize() : framing.length();
    while (left > 0) {
      int most = Math.min(buffer.length, MAX_BODY + 1 - body.length());
      int count = in.read(buffer, 0, (int) Math.min(most, left));
      if (count < 0) {
        if (framing.isChunked() || framing.length() != UNTIL_CLOSED) {
          throw new ProtocolException("the connection was closed before the end of the body");
        }
        return;
      }
      body.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
      if (isEnough.test(count) || body.length() > MAX_BODY) {
        return;
      }
      left -= count;
      if (left == 0 && framing.isChunked()) {
        if (!line(in).isEmpty()) {
          throw new ProtocolException("a chunk of the body is longer than it says");
        }
        left = chunkSize();
      }
    }
  }

  private long chunkSize() throws IOException {
    Matcher size = CHUNK_SIZE.matcher(line(in));
    if (!size.matches()) {
      throw new ProtocolException("a chunk of the body lacks its size");
    }
    return Long.parseLong(size.group(1), 16);
  }

  private static String status(InputStream in) throws IOException {
    String status = line(in);
    if (!STATUS_LINE.matcher(status).matches()) {
      throw new ProtocolException("the answer is not HTTP");
    }
    return status.substring("HTTP/1.1 ".length());
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      if (line.length() == MAX_LINE) {
        throw new ProtocolException("the answer is not HTTP");
      }
      line.append((char) next);
    }
    return line.toString().stripTrailing();
  }
}
