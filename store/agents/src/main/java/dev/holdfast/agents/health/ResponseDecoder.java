package dev.holdfast.agents.health;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.InvalidChunkTerminationException;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Runs Netty's HTTP decoder on a blocking stream, and reads no further than its caller asks.
///
/// Netty refuses every message that two parsers could read differently, which protects proxies from
/// request smuggling. A health check passes nothing on, and must not take a backend down whose
/// clients accept its responses. So this class hands Netty each line in a regular form:
///
/// | the backend sends | Netty gets |
/// |---|---|
/// | a line that ends with a bare LF, with spaces, or with the connection | that line with CRLF |
/// | a header line without a name or a colon, or a folded one | nothing |
/// | several lengths, or one that is no number | the last valid length, if there is one |
/// | the size of a chunk, with extensions | only the size |
/// | the last chunk | an empty trailer, without waiting for the real one |
///
/// The caller reads the [#status], then the [#headers], then the [#content] until it [#hasEnded].
/// After the headers of an interim response comes the next status.
final class ResponseDecoder extends HttpResponseDecoder {

  /// For all headers of one response. They are not kept, so they need no memory.
  static final int MAX_HEADER_BYTES = 1 << 20;

  /// For the status and for the size of a chunk. A longer header is cut off here.
  private static final int MAX_LINE = 8_192;

  private static final int BUFFER = 4_096;

  private static final Pattern HEADER = Pattern.compile("[!-9;-~]+:");
  private static final Pattern CHUNK_EXTENSIONS = Pattern.compile(" *+;.*", Pattern.DOTALL);
  private static final Pattern PLAIN_SIZE =
      Pattern.compile("0*(\\p{XDigit}{1,7}|[1-7]\\p{XDigit}{7})");
  private static final Pattern LAST_CHUNK = Pattern.compile("0+");

  /// The sizes that do not fit Netty's `int`. No check reads to the end of such a chunk.
  private static final Pattern HUGE_CHUNK =
      Pattern.compile("0*+(\\p{XDigit}{9,}|[89A-Fa-f]\\p{XDigit}{7})");

  private static final String NOT_HTTP = "the answer is not HTTP";
  private static final String NO_SIZE = "a chunk of the body lacks its size";

  private final InputStream in;
  private final List<Object> decoded = new ArrayList<>();

  /// The part of the body that [#content] has not returned yet, with one character for each byte.
  private final StringBuilder pending = new StringBuilder();

  /// Netty publishes a response only after its headers, which most checks do not wait for.
  private HttpResponse response;

  private boolean hasEnded;

  /// The bytes of the current chunk that can go to Netty together. A call for each byte would take
  /// a hundred times the CPU time.
  private int chunkLeft;

  ResponseDecoder(InputStream connection) {
    super(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(MAX_LINE)
            .setMaxHeaderSize(MAX_HEADER_BYTES)
            .setUseRfc9112TransferEncoding(false));
    in = new BufferedInputStream(connection, BUFFER);
  }

  @Override
  protected HttpMessage createMessage(String[] initialLine) {
    HttpResponse parsed = (HttpResponse) super.createMessage(initialLine);
    response =
        new DefaultHttpResponse(parsed.protocolVersion(), parsed.status(), new FramingHeaders());
    return response;
  }

  HttpResponseStatus status() throws IOException {
    String line = regular(line(in.read(), NOT_HTTP));
    if (!line.startsWith("HTTP/1.")) {
      throw new ProtocolException(NOT_HTTP);
    }
    hasEnded = false;
    decodeLine(line);
    return response.status();
  }

  void headers() throws IOException {
    int left = MAX_HEADER_BYTES;
    while (true) {
      StringBuilder start = new StringBuilder();
      for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
        if (start.length() < MAX_LINE) {
          start.append((char) next);
        }
        if (--left < 0) {
          throw new ProtocolException(
              "the headers of the response are longer than %d bytes".formatted(MAX_HEADER_BYTES));
        }
      }
      String line = regular(start);
      if (line.isEmpty()) {
        decodeLine(line);
        return;
      }
      if (HEADER.matcher(line).lookingAt()) {
        decodeLine(line);
      }
    }
  }

  boolean hasEnded() {
    return hasEnded;
  }

  /// The next part of the body, with one character for each byte. It may be empty.
  String content() throws IOException {
    boolean isChunked = HttpUtil.isTransferEncodingChunked(response);
    // Beyond the known data of a chunk, Netty shows that it wants a line by leaving a byte unread.
    byte[] bytes = new byte[isChunked ? Math.clamp(chunkLeft, 1, BUFFER) : BUFFER];
    int count = in.read(bytes);
    chunkLeft = Math.max(0, chunkLeft - count);
    if (count < 0) {
      if (isChunked || HttpUtil.isContentLengthSet(response)) {
        throw new ProtocolException("the connection was closed before the end of the body");
      }
      hasEnded = true;
    } else if (!decodeAll(Unpooled.wrappedBuffer(bytes, 0, count)) && isChunked) {
      decodeChunkLine(regular(line(Byte.toUnsignedInt(bytes[0]), NO_SIZE)));
    }
    String content = pending.toString();
    pending.setLength(0);
    return content;
  }

  /// @param line the size of a chunk, or the empty line after its data
  private void decodeChunkLine(String line) throws IOException {
    String size = CHUNK_EXTENSIONS.matcher(line).replaceFirst("");
    if (HUGE_CHUNK.matcher(size).matches()) {
      size = Integer.toHexString(Integer.MAX_VALUE);
    }
    decodeLine(size);
    chunkLeft = PLAIN_SIZE.matcher(size.strip()).matches() ? Integer.parseInt(size.strip(), 16) : 0;
    if (LAST_CHUNK.matcher(size).matches()) {
      decodeLine("");
    }
  }

  private void decodeLine(String line) throws IOException {
    var _ =
        decodeAll(Unpooled.wrappedBuffer((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1)));
  }

  /// @return whether Netty has taken all bytes
  private boolean decodeAll(ByteBuf bytes) throws IOException {
    try {
      // The decoder makes no use of a channel.
      decode(null, bytes, decoded);
      for (Object part : decoded) {
        take((HttpObject) part);
      }
      return !bytes.isReadable();
    } catch (ProtocolException invalid) {
      throw invalid;
    } catch (Exception failed) {
      throw new IOException("the response cannot be decoded: " + failed, failed);
    } finally {
      decoded.forEach(ReferenceCountUtil::release);
      decoded.clear();
    }
  }

  /// Netty's own messages are not used, because some repeat the response.
  private void take(HttpObject part) throws ProtocolException {
    if (part.decoderResult().isFailure()) {
      if (part instanceof HttpResponse) {
        throw new ProtocolException(NOT_HTTP);
      }
      throw new ProtocolException(
          part.decoderResult().cause() instanceof InvalidChunkTerminationException
              ? "a chunk of the body is longer than it says"
              : NO_SIZE);
    }
    if (part instanceof HttpContent content) {
      pending.append(content.content().toString(StandardCharsets.ISO_8859_1));
    }
    hasEnded |= part instanceof LastHttpContent;
  }

  /// The line that begins with the byte `first`.
  private CharSequence line(int first, String tooLong) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = first; next >= 0 && next != '\n'; next = in.read()) {
      if (line.length() == MAX_LINE) {
        throw new ProtocolException(tooLong);
      }
      line.append((char) next);
    }
    return line;
  }

  /// `line` without control characters, and without whitespace at its end.
  private static String regular(CharSequence line) {
    char[] text = line.toString().toCharArray();
    for (int i = 0; i < text.length; i++) {
      if (Character.isISOControl(text[i])) {
        text[i] = Character.isWhitespace(text[i]) ? ' ' : '?';
      }
    }
    return new String(text).stripTrailing();
  }

  /// Keeps only the headers that say where the body ends (RFC 9112, section 6.3).
  private static final class FramingHeaders extends DefaultHttpHeaders {
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");
    private static final Pattern CHUNKED = Pattern.compile("(?i)\\bchunked$");

    @Override
    public HttpHeaders add(CharSequence name, Object value) {
      if (HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name)
          && LENGTH.matcher(value.toString()).matches()) {
        return set(name, value);
      }
      if (HttpHeaderNames.TRANSFER_ENCODING.contentEqualsIgnoreCase(name)
          && CHUNKED.matcher(value.toString()).find()) {
        return set(name, HttpHeaderValues.CHUNKED);
      }
      return this;
    }
  }
}
