package dev.holdfast.agents.health;

import dev.holdfast.record.Rdata;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;

/// What is checked at a backend. Equal checks of several names are one.
public record HealthCheck(InetAddress address, Options options) {

  /// How a backend is checked.
  public enum Protocol {
    /// A GET request must return a status of 200 to 299.
    HTTP,
    /// As HTTP, over TLS with a valid certificate for the host.
    HTTPS,
    /// The port must accept a connection.
    TCP,
    /// `grpc.health.v1.Health/Check` must return SERVING.
    GRPC,
    /// As GRPC, over TLS with a valid certificate for the host.
    GRPCS
  }

  /// How often a backend is checked, and how many equal results in a row change its health.
  ///
  /// @param interval that of the planner if empty
  public record Schedule(Optional<Duration> interval, int rise, int fall) {

    public static final int RISE = 5;
    public static final int FALL = 3;
    public static final Schedule STANDARD = new Schedule(Optional.empty(), RISE, FALL);

    @Override
    public String toString() {
      String counts = "rise %d, fall %d".formatted(rise, fall);
      return interval.map(time -> "every %d ms, ".formatted(time.toMillis())).orElse("") + counts;
    }
  }

  /// The options of a record's checks, which are the same for all its addresses.
  ///
  /// @param host the name in the Host header and in TLS; empty where there is neither
  /// @param path of the URL; with gRPC the name of the service; empty with TCP
  /// @param capacity where backends report their weights, if they do
  public record Options(
      Protocol protocol,
      int port,
      String host,
      String path,
      Schedule schedule,
      Optional<Capacity> capacity) {

    Options(Protocol protocol, int port, String host, String path) {
      this(protocol, port, host, path, Schedule.STANDARD, Optional.empty());
    }

    HealthCheck at(Rdata address) {
      return new HealthCheck(inetAddress(address), this);
    }
  }

  private static InetAddress inetAddress(Rdata address) {
    try {
      return InetAddress.getByAddress(address.toBytes());
    } catch (UnknownHostException impossible) {
      throw new IllegalArgumentException("not the data of an A or AAAA record", impossible);
    }
  }

  /// Leaves out options that seldom differ. With thousands of backends a planner calls this and
  /// [#toString] so often that their time counts.
  @Override
  public int hashCode() {
    return 31 * (31 * address.hashCode() + options.host().hashCode())
        + options.path().hashCode()
        + options.port();
  }

  /// `HTTPS 192.0.2.1 port 443, www.example/_dns`. Different checks have different texts.
  @Override
  public String toString() {
    String target =
        switch (options.protocol()) {
          case TCP -> "";
          case HTTP, HTTPS -> ", " + options.host() + options.path();
          case GRPC, GRPCS -> ", " + options.host() + ", service '" + options.path() + "'";
        };
    return options.protocol()
        + " "
        + address.getHostAddress()
        + " port "
        + options.port()
        + target
        + (options.schedule().equals(Schedule.STANDARD) ? "" : ", " + options.schedule())
        + options.capacity().map(source -> ", " + source).orElse("");
  }
}
