package dev.holdfast.agents.health;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// A GET request over an open connection. The JDK's HTTP client cannot connect to an address and
/// check the certificate for another name.
record HttpRequest(String host, String path) {

  private static final int MAX_LINE = 4096;
  private static final int MAX_HEADERS = 100;
  private static final int MAX_INTERIM = 10;
  private static final int MAX_BODY = 65_536;
  private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] [0-9]{3}( .*)?");

  /// Returns if the status is one of success. Nothing more is read.
  ///
  /// @throws IOException with the reason if it is not
  void requireSuccess(Socket socket) throws IOException {
    send(socket, "HTTP/1.1");
  }

  /// The body of a successful answer. HTTP/1.0 has it in one piece, up to the end of the
  /// connection.
  String body(Socket socket) throws IOException {
    InputStream in = send(socket, "HTTP/1.0");
    skipHeaders(in);
    byte[] body = in.readNBytes(MAX_BODY + 1);
    if (body.length > MAX_BODY) {
      throw new IOException("the answer is longer than %d bytes".formatted(MAX_BODY));
    }
    return new String(body, StandardCharsets.UTF_8);
  }

  private InputStream send(Socket socket, String version) throws IOException {
    String request =
        "GET %s %s\r\nHost: %s\r\nUser-Agent: holdfast\r\nAccept: */*\r\nConnection: close\r\n\r\n"
            .formatted(path, version, host);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    InputStream in = new BufferedInputStream(socket.getInputStream(), MAX_LINE);
    String code = status(in);
    // A client must read past interim responses (RFC 9110, section 15.2). No HTTP follows a 101.
    for (int interim = 0; code.startsWith("1") && !code.startsWith("101"); interim++) {
      if (interim == MAX_INTERIM) {
        throw new IOException("more than %d interim responses".formatted(MAX_INTERIM));
      }
      skipHeaders(in);
      code = status(in);
    }
    if (!code.startsWith("2")) {
      throw new IOException(
          "status " + code + (code.startsWith("3") ? "; redirects are not followed" : ""));
    }
    return in;
  }

  /// The status code, with the text that follows it.
  private static String status(InputStream in) throws IOException {
    String status = line(in);
    if (!STATUS_LINE.matcher(status).matches()) {
      throw new IOException("the answer is not HTTP");
    }
    return status.substring("HTTP/1.1 ".length());
  }

  private static void skipHeaders(InputStream in) throws IOException {
    for (int headers = 0; !line(in).isEmpty(); headers++) {
      if (headers == MAX_HEADERS) {
        throw new IOException("the answer has more than %d headers".formatted(MAX_HEADERS));
      }
    }
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      if (line.length() == MAX_LINE) {
        throw new IOException("the answer is not HTTP");
      }
      line.append((char) next);
    }
    return line.toString().stripTrailing();
  }
}
