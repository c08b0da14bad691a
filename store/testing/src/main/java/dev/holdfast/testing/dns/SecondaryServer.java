package dev.holdfast.testing.dns;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// BIND, Knot or NSD on a loopback port, as a secondary of servers on this machine.
public final class SecondaryServer implements AutoCloseable {

  /// The programs, which have to be on the PATH.
  public enum Kind {
    BIND("named", "-g", "-n", "1", "-c"),
    KNOT("knotd", "-c"),
    NSD("nsd", "-d", "-c");

    private final List<String> command;

    Kind(String... command) {
      this.command = List.of(command);
    }

    private String configuration() {
      return switch (this) {
        case BIND ->
            """
            options {
              directory "%1$s"; pid-file "%1$s/named.pid"; session-keyfile "%1$s/session.key";
              lock-file none; listen-on port %2$d { 127.0.0.1; }; listen-on-v6 port %2$d { ::1; };
              recursion no; notify no; dnssec-validation no; min-refresh-time 1;
              min-retry-time 1; max-retry-time 1; allow-notify { 127.0.0.1; ::1; };
            };
            controls { };
            """;
        case KNOT ->
            """
            server:
              rundir: "%1$s"
              listen: 127.0.0.1@%2$d
            control:
              listen: "%1$s/knot.sock"
            database:
              storage: "%1$s"
            acl:
              - id: here
                address: 127.0.0.1
                action: [notify, transfer]
            """;
        case NSD ->
            """
            server:
              ip-address: 127.0.0.1@%2$d
              server-count: 1
              username: ""
              chroot: ""
              zonesdir: "%1$s"
              database: ""
              pidfile: "%1$s/nsd.pid"
              xfrdfile: "%1$s/xfrd.state"
              xfrdir: "%1$s"
              zonelistfile: "%1$s/zone.list"
              xfrd-reload-timeout: 0
              rrl-ratelimit: 0
            remote-control:
              control-enable: no
            """;
      };
    }

    private String zone(String apex, List<InetSocketAddress> primaries) {
      return switch (this) {
        case BIND ->
            "zone \"%s\" { type secondary; file \"%szone\"; primaries { %s }; };%n"
                .formatted(apex, apex, joined(primaries, "127.0.0.1 port %d;", " "));
        case KNOT ->
            """
            remote:
            %s
            zone:
              - domain: "%s"
                master: [%s]
                acl: here
                zonefile-sync: -1
                refresh-min-interval: 2
                retry-max-interval: 1
            """
                .formatted(
                    joined(primaries, "  - id: p%1$d\n    address: 127.0.0.1@%1$d", "\n"),
                    apex,
                    joined(primaries, "p%d", ", "));
        case NSD ->
            """
            zone:
              name: "%s"
              allow-notify: 127.0.0.1 NOKEY
              provide-xfr: 127.0.0.1 NOKEY
              max-refresh-time: 2
              max-retry-time: 1
            %s
            """
                .formatted(apex, joined(primaries, "  request-xfr: 127.0.0.1@%d NOKEY", "\n"));
      };
    }

    private static String joined(
        List<InetSocketAddress> primaries, String format, String separator) {
      return primaries.stream()
          .map(primary -> format.formatted(primary.getPort()))
          .collect(Collectors.joining(separator));
    }
  }

  private final Kind kind;
  private final Path directory;
  private final InetSocketAddress address;
  private ChildProcess process;

  private SecondaryServer(Kind kind, Path directory, InetSocketAddress address) {
    this.kind = kind;
    this.directory = directory;
    this.address = address;
  }

  /// @param directory for all files of the server
  /// @param port free, so that the primaries can know it before
  public static SecondaryServer start(
      Kind kind, Path directory, int port, String apex, List<InetSocketAddress> primaries)
      throws IOException {
    return start(kind, directory, port, kind.zone(apex, primaries));
  }

  /// @param zones the rest of the configuration, in the server's format
  public static SecondaryServer start(Kind kind, Path directory, int port, String zones)
      throws IOException {
    Files.createDirectories(directory);
    Files.writeString(
        directory.resolve("config"), kind.configuration().formatted(directory, port) + zones);
    SecondaryServer server =
        new SecondaryServer(kind, directory, new InetSocketAddress("127.0.0.1", port));
    server.start();
    return server;
  }

  /// Starts the process, with the data that it had.
  public void start() throws IOException {
    List<String> command = new ArrayList<>(kind.command);
    command.add(directory.resolve("config").toString());
    process = Program.of(command).logTo(directory.resolve("log")).start();
  }

  public Kind kind() {
    return kind;
  }

  public InetSocketAddress address() {
    return address;
  }

  /// What the server has printed.
  public String printed() throws IOException {
    return process.printed();
  }

  /// Stops the server; [#start] starts it again.
  public void stop() {
    process.close();
  }

  @Override
  public void close() {
    stop();
  }
}
