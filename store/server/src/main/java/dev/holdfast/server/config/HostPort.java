package dev.holdfast.server.config;

import dev.holdfast.contract.HostAndPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;

/// An address to listen at, as `127.0.0.1:7201`, `[::1]:7201` or `localhost:7201`.
public record HostPort(String host, int port) {

  private static final int MAX_PORT = 65_535;

  /// An IPv6 address may lack its brackets.
  ///
  /// @throws IllegalArgumentException if `given` is no host and port; the message has the reason
  public static HostPort parse(String given) {
    String text = HostAndPort.withBrackets(given);
    try {
      URI uri = new URI("port", text, null, null, null);
      boolean only =
          uri.getHost() != null && uri.getUserInfo() == null && uri.getAuthority().equals(text);
      if (only && uri.getPort() >= 1 && uri.getPort() <= MAX_PORT) {
        return new HostPort(withoutBrackets(uri.getHost()), uri.getPort());
      }
    } catch (URISyntaxException _) {
      // Reported below, like every other text that is no address.
    }
    throw new IllegalArgumentException(
        "'%s' is not a host and port; %s".formatted(given, remedy(given)));
  }

  private static String remedy(String invalid) {
    if (invalid.contains("://")) {
      return "leave out the scheme of the URL, as in 127.0.0.1:7201";
    }
    return invalid.contains("_")
        ? "a host name cannot contain '_', so use another name or the IP address"
        : "write one such as 127.0.0.1:7201";
  }

  private static String withoutBrackets(String host) {
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }

  /// Whether only this machine can reach it. Names other than `localhost` are not resolved: their
  /// addresses can change after the file was read.
  public boolean isLoopback() {
    if (host.equalsIgnoreCase("localhost")) {
      return true;
    }
    try {
      return isLiteral() && InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException notEvenALiteral) {
      return false;
    }
  }

  /// Whether it stands for all addresses of the machine.
  public boolean isWildcard() {
    return host.matches("[0:.]+");
  }

  public boolean isLiteral() {
    return host.indexOf(':') >= 0 || host.matches("[0-9.]+");
  }

  public static HostPort of(InetSocketAddress address) {
    return new HostPort(HostAndPort.host(address), address.getPort());
  }

  public InetSocketAddress toSocketAddress() {
    return new InetSocketAddress(host, port);
  }

  @Override
  public String toString() {
    return HostAndPort.withBrackets(host + ":" + port);
  }
}
