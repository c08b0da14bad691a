package dev.holdfast.agents.health;

import dev.holdfast.wanted.ProbeOptions.Header;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// A GET request over an open connection. The JDK's HTTP client cannot connect to an address and
/// check the certificate for another name.
///
/// @param host the name for TLS, and for the header `Host` unless `headers` has that
/// @param headers by name; they must be valid as in [Header]
record HttpRequest(
    boolean isSecure, String host, int port, String path, Map<String, String> headers) {

  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  ProbeResponse send(Socket socket) throws IOException {
    StringBuilder request = new StringBuilder("GET " + path + " HTTP/1.1\r\n");
    add(request, Header.HOST, headers.getOrDefault(Header.HOST, authority()));
    addUnlessGiven(request, "User-Agent", "holdfast");
    addUnlessGiven(request, "Accept", "*/*");
    headers.forEach((name, value) -> {
      if (!name.equals(Header.HOST)) {
        add(request, name, value);
      }
    });
    request.append("Connection: close\r\n\r\n");
    socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.US_ASCII));
    return ProbeResponse.read(socket.getInputStream());
  }

  /// Like curl and browsers, it leaves out the default port (RFC 9110, section 4.2.3).
  private String authority() {
    return port == (isSecure ? HTTPS_PORT : HTTP_PORT) ? host : host + ":" + port;
  }

  private void addUnlessGiven(StringBuilder request, String name, String value) {
    if (headers.keySet().stream().noneMatch(name::equalsIgnoreCase)) {
      add(request, name, value);
    }
  }

  private static void add(StringBuilder request, String name, String value) {
    request.append(name).append(": ").append(value).append("\r\n");
  }
}
