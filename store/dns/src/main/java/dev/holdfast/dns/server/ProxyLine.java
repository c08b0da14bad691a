package dev.holdfast.dns.server;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the header of the PROXY protocol, version 1, which nginx sends over TCP. It is one line,
/// such as `PROXY TCP4 192.0.2.7 10.0.0.9 40112 53`.
final class ProxyLine {
  /// The protocol's limit for the line, including its CRLF.
  static final int MAX_OCTETS = 107;

  private static final int MAX_PORT = 65_535;
  private static final Pattern LINE =
      Pattern.compile(
          "PROXY TCP(?<family>[46]) (?<client>[0-9a-fA-F:.]+) [0-9a-fA-F:.]+ (?<port>[0-9]{1,5}) [0-9]{1,5}\r\n");

  private ProxyLine() {}

  static boolean mayBeginWith(byte first) {
    return first == 'P';
  }

  /// Returns the client that `line` names, or empty if the line is invalid. `PROXY UNKNOWN` is
  /// invalid too, because that client would get the rights of the proxy.
  static Optional<InetSocketAddress> client(byte[] line) {
    Matcher fields = LINE.matcher(new String(line, StandardCharsets.ISO_8859_1));
    if (!fields.matches()) {
      return Optional.empty();
    }
    String address = fields.group("client");
    int port = Integer.parseInt(fields.group("port"));
    boolean isValid =
        fields.group("family").equals("4")
            ? NetUtil.isValidIpV4Address(address)
            : NetUtil.isValidIpV6Address(address);
    return isValid && port <= MAX_PORT
        ? Optional.of(
            new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(address), port))
        : Optional.empty();
  }
}
