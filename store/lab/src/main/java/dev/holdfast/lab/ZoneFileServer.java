package dev.holdfast.lab;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Another authoritative name server on a loopback port, which answers from one zone file with one
/// thread.
public final class ZoneFileServer implements AutoCloseable {

  /// The programs, which have to be on the PATH.
  public enum Kind {
    GDNSD("gdnsd"),
    KNOT("knotd"),
    NSD("nsd"),
    BIND("named"),
    POWERDNS("pdns_server");

    private final String program;

    Kind(String program) {
      this.program = program;
    }

    public String program() {
      return program;
    }

    private List<String> arguments(Path directory) {
      String configuration = directory.resolve("config").toString();
      return switch (this) {
        case GDNSD -> List.of("-c", directory.toString(), "start");
        case KNOT -> List.of("-c", configuration);
        case NSD -> List.of("-d", "-c", configuration);
        case BIND -> List.of("-g", "-n", "1", "-c", configuration);
        case POWERDNS -> List.of("--config-dir=" + directory);
      };
    }

    private String configuration() {
      return switch (this) {
        case GDNSD ->
            """
            options => {
              listen => "127.0.0.1:%2$d", udp_threads => 1, tcp_threads => 1,
              run_dir => "%1$s/run", state_dir => "%1$s/state"
            }
            """;
        case POWERDNS ->
            """
            launch=gsqlite3
            gsqlite3-database=%1$s/database
            gsqlite3-dnssec=yes
            local-address=127.0.0.1
            local-port=%2$d
            socket-dir=%1$s
            security-poll-suffix=
            receiver-threads=1
            distributor-threads=1
            cache-ttl=3600
            """;
        case KNOT ->
            """
            server:
              listen: 127.0.0.1@%2$d
              rundir: "%1$s"
              udp-workers: 1
              tcp-workers: 1
            control:
              listen: "%1$s/knot.sock"
            database:
              storage: "%1$s"
            acl:
              - id: here
                address: 127.0.0.1
                action: transfer
            zone:
              - domain: "%3$s"
                acl: here
                storage: "%1$s/zones"
                file: "%3$s"
                zonefile-sync: -1
                journal-content: none
            """;
        case NSD ->
            """
            server:
              ip-address: 127.0.0.1@%2$d
              server-count: 1
              username: ""
              chroot: ""
              zonesdir: "%1$s/zones"
              database: ""
              pidfile: "%1$s/nsd.pid"
              xfrdfile: "%1$s/xfrd.state"
              xfrdir: "%1$s"
              zonelistfile: "%1$s/zone.list"
              rrl-ratelimit: 0
            remote-control:
              control-enable: no
            zone:
              name: "%3$s"
              zonefile: "%3$s"
              provide-xfr: 127.0.0.1 NOKEY
            """;
        case BIND ->
            """
            options {
              directory "%1$s";
              pid-file "%1$s/named.pid";
              session-keyfile "%1$s/session.key";
              lock-file none;
              listen-on port %2$d { 127.0.0.1; };
              listen-on-v6 { none; };
              recursion no;
              notify no;
              allow-transfer { any; };
              dnssec-validation no;
              minimal-any yes;
              zero-no-soa-ttl no;
              edns-udp-size 1232;
              max-udp-size 1232;
              check-names primary ignore;
            };
            controls { };
            zone "%3$s" { type primary; file "%1$s/zones/%3$s"; check-integrity no; };
            """;
      };
    }
  }

  private final ChildProcess process;
  private final InetSocketAddress address;

  /// What follows in the configuration for each zone after the first one.
  private static String anotherZone(Kind kind) {
    return switch (kind) {
      case GDNSD, POWERDNS -> "";
      case KNOT ->
          """
            - domain: "%3$s"
              acl: here
              storage: "%1$s/zones"
              file: "%3$s"
              zonefile-sync: -1
              journal-content: none
          """;
      case NSD ->
          """
          zone:
            name: "%3$s"
            zonefile: "%3$s"
            provide-xfr: 127.0.0.1 NOKEY
          """;
      case BIND ->
          """
          zone "%3$s" { type primary; file "%1$s/zones/%3$s"; check-integrity no; };
          """;
    };
  }

  private ZoneFileServer(ChildProcess process, InetSocketAddress address) {
    this.process = process;
    this.address = address;
  }

  /// @param directory for all files of the server
  /// @param apex the zone's name
  /// @param launcher stands before the program on its command line, such as `taskset`
  public static ZoneFileServer start(
      Kind kind, Path directory, String apex, String zoneText, List<String> launcher)
      throws IOException {
    return start(kind, directory, new TreeMap<>(Map.of(apex, zoneText)), launcher);
  }

  /// The same with several zones, by name.
  public static ZoneFileServer start(
      Kind kind, Path directory, SortedMap<String, String> zones, List<String> launcher)
      throws IOException {
    return start(kind, directory, zones, "", launcher);
  }

  /// Starts gdnsd with `plugins` at the end of its configuration.
  public static ZoneFileServer gdnsd(
      Path directory, String apex, String zoneText, String plugins, List<String> launcher)
      throws IOException {
    return start(Kind.GDNSD, directory, new TreeMap<>(Map.of(apex, zoneText)), plugins, launcher);
  }

  /// Starts PowerDNS without zones. It adds each zone for which `primary` sends a NOTIFY, if the
  /// zone has `nameServer` among its NS records. It reaches its primaries only at port 53.
  public static ZoneFileServer autosecondary(
      Path directory, int port, String primary, String nameServer, List<String> launcher)
      throws IOException, InterruptedException {
    Files.createDirectories(directory);
    Files.writeString(
        directory.resolve("pdns.conf"),
        Kind.POWERDNS.configuration().formatted(directory, port)
            + "secondary=yes\nautosecondary=yes\nxfr-cycle-interval=1\n");
    new PowerDnsDatabase(directory).createFor(primary, nameServer);
    return launch(Kind.POWERDNS, directory, port, launcher);
  }

  private static ZoneFileServer start(
      Kind kind,
      Path directory,
      SortedMap<String, String> zones,
      String more,
      List<String> launcher)
      throws IOException {
    int port = FreePorts.next();
    Files.createDirectories(directory.resolve("zones"));
    StringBuilder configuration = new StringBuilder();
    for (Map.Entry<String, String> entry : zones.entrySet()) {
      String zone = entry.getKey().replaceFirst("\\.$", "");
      Files.writeString(directory.resolve("zones").resolve(zone), entry.getValue());
      configuration.append(
          (configuration.isEmpty() ? kind.configuration() : anotherZone(kind))
              .formatted(directory, port, zone));
    }
    Files.writeString(directory.resolve("config"), configuration.append(more));
    if (kind == Kind.POWERDNS) {
      Files.move(directory.resolve("config"), directory.resolve("pdns.conf"));
      new PowerDnsDatabase(directory).load(zones);
    }
    return launch(kind, directory, port, launcher);
  }

  private static ZoneFileServer launch(Kind kind, Path directory, int port, List<String> launcher)
      throws IOException {
    List<String> command = new ArrayList<>(launcher);
    command.add(kind.program());
    command.addAll(kind.arguments(directory));
    return new ZoneFileServer(
        Program.of(command).logTo(directory.resolve("log")).start(),
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  public InetSocketAddress address() {
    return address;
  }

  public ChildProcess process() {
    return process;
  }

  /// What the server has printed.
  public String printed() throws IOException {
    return process.printed();
  }

  @Override
  public void close() {
    process.close();
  }
}
