package dev.holdfast.wanted;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The health check of one backend. Names with equal checks share one probe and one health state.
public record HealthCheck(Target target, Options options) {

  /// The backend, as the plan files give it.
  public sealed interface Target {
    record Address(InetAddress address) implements Target {}

    /// The target of a CNAME. Planners may find different addresses for it, so they vote on the
    /// name.
    record Name(DomainName name) implements Target {}

    /// The addresses of one family at the target of an ALIAS. Nothing connects to them.
    record Lookup(DomainName name, RecordType type) implements Target {}
  }

  /// How a backend is checked.
  public enum Protocol {
    /// A GET request must return an expected status, by default one of 200 to 299.
    HTTP,
    /// As HTTP, over TLS with a valid certificate for the host.
    HTTPS,
    /// The port must accept a connection.
    TCP,
    /// `grpc.health.v1.Health/Check` must return SERVING.
    GRPC,
    /// As GRPC, over TLS with a valid certificate for the host.
    GRPCS,
    /// The lookup of an ALIAS must succeed.
    DNS
  }

  /// How often a backend is checked, and how many equal results in a row change its health.
  ///
  /// @param interval that of the planner if empty
  public record Schedule(Optional<Duration> interval, int rise, int fall) {

    public static final int RISE = 5;
    public static final int FALL = 3;
    public static final Schedule STANDARD = new Schedule(Optional.empty(), RISE, FALL);

    public Schedule {
      if (rise < 1
          || fall < 1
          || interval.filter(it -> !it.isPositive() || it.toDays() > MAX_DAYS).isPresent()) {
        throw new InvalidRecordException(
            "a check needs a rise and a fall of at least 1, and an interval of at most a year");
      }
    }

    @Override
    public String toString() {
      String counts = "rise " + rise + ", fall " + fall;
      return interval.map(time -> "every " + time.toMillis() + " ms, ").orElse("") + counts;
    }
  }

  /// The options of a record's checks, which are the same for all its addresses.
  ///
  /// @param host the name in the Host header and in TLS; empty where there is neither, or if it is
  ///   [#HOST_OF_BACKEND]
  /// @param path of the URL; with gRPC the name of the service; empty with TCP
  /// @param capacity where backends report their weights, if they do
  /// @param probe empty instead of [ProbeOptions#NONE]
  public record Options(
      Protocol protocol,
      int port,
      String host,
      String path,
      Schedule schedule,
      Optional<Capacity> capacity,
      @Since(Feature.PROBE_OPTIONS) Optional<ProbeOptions> probe) {

    /// Stands for the address or name of each backend.
    public static final String HOST_OF_BACKEND = "";

    public static final Options OF_LOOKUPS =
        new Options(
            Protocol.DNS,
            0,
            "",
            "",
            new Schedule(Optional.empty(), 1, Schedule.FALL),
            Optional.empty());

    public Options {
      probe = probe.filter(it -> !it.equals(ProbeOptions.NONE));
    }

    public Options(
        Protocol protocol,
        int port,
        String host,
        String path,
        Schedule schedule,
        Optional<Capacity> capacity) {
      this(protocol, port, host, path, schedule, capacity, Optional.empty());
    }

    public Options(Protocol protocol, int port, String host, String path) {
      this(protocol, port, host, path, Schedule.STANDARD, Optional.empty());
    }

    public ProbeOptions probeOptions() {
      return probe.orElse(ProbeOptions.NONE);
    }

    public Options with(ProbeOptions other) {
      return new Options(protocol, port, host, path, schedule, capacity, Optional.of(other));
    }

    public HealthCheck at(Rdata address) {
      Options own = onlyFor(address);
      return new HealthCheck(
          inetAddress(address), isForBackend() ? own.withHost(host(address)) : own);
    }

    public HealthCheck at(DomainName name) {
      String host = name.toString().replaceFirst("\\.$", "");
      Options own = probe.isEmpty() ? this : onlyFor(Rdata.of(name.toWire()));
      return new HealthCheck(new Target.Name(name), isForBackend() ? own.withHost(host) : own);
    }

    private Options onlyFor(Rdata backend) {
      return probeOptions().addresses().isEmpty() ? this : with(probeOptions().onlyFor(backend));
    }

    private boolean isForBackend() {
      return host.equals(HOST_OF_BACKEND) && (protocol != Protocol.TCP || capacity.isPresent());
    }

    private static String host(Rdata address) {
      return address.length() == V4_OCTETS
          ? Network.addressText(address)
          : "[" + Network.addressText(address) + "]";
    }

    private Options withHost(String own) {
      return new Options(
          protocol,
          port,
          own,
          path,
          schedule,
          capacity.map(it -> new Capacity(it.isSecure(), own, it.port(), it.path(), it.pointer())),
          probe);
    }

    /// The version of plan files is a digest of this text, which planners of all releases must
    /// agree on. So the text mentions a later component only if that is set.
    @Override
    public String toString() {
      return "Options[protocol="
          + protocol
          + ", port="
          + port
          + ", host="
          + host
          + ", path="
          + path
          + ", schedule="
          + schedule
          + ", capacity="
          + capacity
          + probe.map(it -> ", probe=" + it).orElse("")
          + "]";
    }
  }

  /// The most characters of a [#key].
  public static final int MAX_KEY = 1_000;

  private static final int MAX_DAYS = 366;
  private static final int V4_OCTETS = 4;

  public HealthCheck(InetAddress address, Options options) {
    this(new Target.Address(address), options);
  }

  /// The address that is checked in place of the backend's own.
  public Optional<Rdata> checkAddress() {
    List<ProbeOptions.CheckAddress> own = options.probeOptions().addresses();
    return own.isEmpty() ? Optional.empty() : Optional.of(own.getFirst().address());
  }

  /// The address to which the check connects.
  ///
  /// @throws IllegalStateException if the backend is a name, which has to be resolved first
  public InetAddress address() {
    Optional<Rdata> other = checkAddress();
    if (other.isPresent()) {
      return inetAddress(other.get());
    }
    if (target instanceof Target.Address(InetAddress address)) {
      return address;
    }
    throw new IllegalStateException(this + " is not the check of an address");
  }

  private static InetAddress inetAddress(Rdata address) {
    try {
      return InetAddress.getByAddress(address.toBytes());
    } catch (UnknownHostException impossible) {
      throw new IllegalArgumentException("not the data of an A or AAAA record", impossible);
    }
  }

  /// Leaves out options that seldom differ. With thousands of backends a planner calls this and
  /// [#key] so often that their time counts.
  @Override
  public int hashCode() {
    return 31 * (31 * target.hashCode() + options.host().hashCode())
        + options.path().hashCode()
        + options.port();
  }

  /// `HTTPS 192.0.2.1 port 443, www.example/_dns`. Different checks have different texts.
  @Override
  public String toString() {
    return CheckKey.of(this).text();
  }

  /// The text that identifies this check in reports. It is the same in all releases.
  public String key() {
    return CheckKey.of(this).boundedText();
  }
}
