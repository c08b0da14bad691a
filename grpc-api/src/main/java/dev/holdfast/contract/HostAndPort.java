package dev.holdfast.contract;

import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The text of an address with a port: `192.0.2.1:7201`, `node-1.example:7201`,
/// `[2001:db8::1]:7201`.
public final class HostAndPort {

  private static final int MAX_PORT = 0xffff;
  private static final Pattern FORM =
      Pattern.compile("(\\[[^\\[\\]\\s]+]|[^\\[\\]\\s:/]+):([0-9]{1,5})");

  private HostAndPort() {}

  /// Normalizes `given`. An IPv6 address may lack its brackets, because the port is required and so
  /// always follows the last colon.
  ///
  /// @throws IllegalArgumentException if it is not a host and a port
  public static String of(String given) {
    String text = withBrackets(given);
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()
        || Integer.parseInt(parts.group(2)) > MAX_PORT
        || (text.startsWith("[") && !NetUtil.isValidIpV6Address(parts.group(1)))) {
      throw new IllegalArgumentException(
          "'%s' is not a node's address; write host:port, such as 10.0.0.1:7201 or [2001:db8::1]:7201"
              .formatted(given));
    }
    return text;
  }

  /// Sets the part before the last colon in brackets, if it has colons too.
  public static String withBrackets(String text) {
    int port = text.lastIndexOf(':');
    return text.indexOf(':') < port && !text.startsWith("[")
        ? "[%s]%s".formatted(text.substring(0, port), text.substring(port))
        : text;
  }

  public static String of(InetSocketAddress address) {
    return withBrackets(host(address) + ":" + address.getPort());
  }

  /// The name or address, without brackets.
  public static String host(InetSocketAddress address) {
    String host = address.getHostString();
    return host.indexOf(':') >= 0 && !address.isUnresolved() ? text(address.getAddress()) : host;
  }

  /// An address in its short form: `::1`, not `0:0:0:0:0:0:0:1`.
  public static String text(InetAddress address) {
    return NetUtil.toAddressString(address);
  }
}
