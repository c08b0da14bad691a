package dev.holdfast.server.config;

import dev.holdfast.access.Token;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A DNS server's address, as `192.0.2.53:53`. `key ns2` adds the id of the TSIG key that signs
/// messages to it, and `source 192.0.2.1` the local address from which they are sent.
public record KeyedAddress(HostPort address, Optional<String> key, Optional<InetAddress> source) {

  private static final Pattern KEY_FIRST =
      Pattern.compile(
          "(?<server>\\S+)(?:\\s+key\\b\\s*(?<key>.*?))?(?:\\s+source\\s+(?<source>\\S+))?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern SOURCE_FIRST =
      Pattern.compile(
          "(?<server>\\S+)\\s+source\\b\\s*(?<source>.*?)(?:\\s+key\\b\\s*(?<key>.*))?",
          Pattern.CASE_INSENSITIVE);

  /// @throws IllegalArgumentException if `text` is no such address; the message has the reason
  static KeyedAddress parse(String text) {
    Matcher form = SOURCE_FIRST.matcher(text.strip());
    if (!form.matches() && !form.usePattern(KEY_FIRST).matches()) {
      return new KeyedAddress(HostPort.parse(text), Optional.empty(), Optional.empty());
    }
    HostPort server = HostPort.parse(form.group("server"));
    return new KeyedAddress(
        server,
        Optional.ofNullable(form.group("key")).map(Token::idOfKey),
        Optional.ofNullable(form.group("source")).map(source -> source(source, server)));
  }

  private static InetAddress source(String text, HostPort server) {
    InetAddress source;
    try {
      source = InetAddress.ofLiteral(text);
    } catch (IllegalArgumentException noAddress) {
      throw new IllegalArgumentException(
          "the source '%s' is not an IP address; write an address of this node without a port, as in 'source 192.0.2.1'"
              .formatted(text),
          noAddress);
    }
    if (server.isLiteral()
        && !source.getClass().isInstance(server.toSocketAddress().getAddress())) {
      throw new IllegalArgumentException(
          "the source %s cannot reach %s; both must be IPv4, or both IPv6".formatted(text, server));
    }
    return source;
  }
}
