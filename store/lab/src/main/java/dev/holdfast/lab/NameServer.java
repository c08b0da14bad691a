package dev.holdfast.lab;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// BIND, Knot or PowerDNS on a loopback port, as a primary that takes updates and transfers with
/// one key. It sends nothing to other servers.
public final class NameServer implements AutoCloseable {

  /// The key in BIND's format; its name is `holdfast`.
  public static final String KEY =
      """
      key "holdfast" {
        algorithm hmac-sha256;
        secret "aG9sZGZhc3QtdGVzdC1rZXktb2YtMzItb2N0ZXRzISE=";
      };
      """;

  /// The key's secret, in Base64.
  public static String secret() {
    return KEY.split("secret \"|\";")[1];
  }

  /// The programs, which have to be on the PATH.
  public enum Kind {
    BIND,
    KNOT,
    POWERDNS;

    private List<String> command(Path configuration) {
      return switch (this) {
        case BIND -> List.of("named", "-g", "-c", configuration.toString());
        case KNOT -> List.of("knotd", "-c", configuration.toString());
        case POWERDNS -> List.of("pdns_server", "--config-dir=" + configuration.getParent());
      };
    }

    /// The text that the server logs when it is ready to answer for all its zones.
    private String ready() {
      return switch (this) {
        case BIND -> "all zones loaded";
        case KNOT -> "server started";
        case POWERDNS -> "ready to distribute questions";
      };
    }

    private String fileName() {
      return this == POWERDNS ? "pdns.conf" : "conf";
    }

    private String configuration(Path directory, int port, List<String> zones) {
      if (this == POWERDNS) {
        return POWERDNS_OPTIONS.formatted(directory, port);
      }
      StringBuilder text =
          new StringBuilder(
              switch (this) {
                case BIND -> KEY + BIND_OPTIONS.formatted(directory, port);
                case KNOT -> KNOT_OPTIONS.formatted(directory, port);
                case POWERDNS -> "";
              });
      for (String zone : zones) {
        text.append(
            switch (this) {
              case BIND -> BIND_ZONE.formatted(zone);
              case KNOT -> KNOT_ZONE.formatted(zone);
              case POWERDNS -> "";
            });
      }
      return text.toString();
    }
  }

  private static final String BIND_OPTIONS =
      """
      options {
        directory "%1$s";
        pid-file "%1$s/named.pid";
        session-keyfile "%1$s/session.key";
        lock-file none;
        listen-on port %2$d { 127.0.0.1; };
        listen-on-v6 port %2$d { ::1; };
        recursion no;
        notify no;
        dnssec-validation no;
      };
      controls { };
      """;

  private static final String BIND_ZONE =
      """
      zone "%1$s" {
        type primary;
        file "%1$szone";
        allow-update { key holdfast; };
        allow-transfer { key holdfast; };
      };
      """;

  private static final String KNOT_OPTIONS =
      """
      server:
        rundir: "%1$s"
        listen: 127.0.0.1@%2$d
      control:
        listen: "%1$s/knot.sock"
      database:
        storage: "%1$s"
      key:
        - id: holdfast
          algorithm: hmac-sha256
          secret: aG9sZGZhc3QtdGVzdC1rZXktb2YtMzItb2N0ZXRzISE=
      acl:
        - id: holdfast
          key: holdfast
          action: [update, transfer]
      template:
        - id: default
          storage: "%1$s"
          acl: holdfast
      zone:
      """;

  private static final String KNOT_ZONE =
      """
        - domain: "%1$s"
          file: "%1$szone"
      """;

  private static final String POWERDNS_OPTIONS =
      """
      launch=gsqlite3
      gsqlite3-database=%1$s/database
      gsqlite3-dnssec=no
      local-address=127.0.0.1
      local-port=%2$d
      socket-dir=%1$s
      daemon=no
      guardian=no
      security-poll-suffix=
      dnsupdate=yes
      allow-dnsupdate-from=127.0.0.0/8
      cache-ttl=0
      query-cache-ttl=0
      negquery-cache-ttl=0
      """;

  private static final Duration START = Duration.ofSeconds(60);

  private final Kind kind;
  private final Path directory;
  private final InetSocketAddress address;
  private ChildProcess process;

  private NameServer(Kind kind, Path directory, InetSocketAddress address) {
    this.kind = kind;
    this.directory = directory;
    this.address = address;
  }

  /// Starts a server with zones that hold their SOA, one name server and `records`.
  ///
  /// @param records lines of a zone file, with names relative to each zone
  public static NameServer start(Kind kind, Path directory, List<String> zones, String records)
      throws IOException, InterruptedException {
    for (String zone : zones) {
      Files.writeString(
          directory.resolve(zone + "zone"),
          """
          $ORIGIN %s
          $TTL 60
          @ SOA ns1.test. hostmaster.test. 1 60 60 60 60
          @ NS ns1.test.
          %s
          """
              .formatted(zone, records));
    }
    int port = FreePorts.next();
    Files.writeString(
        directory.resolve(kind.fileName()), kind.configuration(directory, port, zones));
    if (kind == Kind.POWERDNS) {
      new PowerDnsDatabase(directory).create(zones);
    }
    NameServer server = new NameServer(kind, directory, new InetSocketAddress("127.0.0.1", port));
    server.run();
    return server;
  }

  /// Starts the server again with another text in its configuration.
  public void reconfigure(String old, String next) throws IOException, InterruptedException {
    Path file = directory.resolve(kind.fileName());
    String text = Files.readString(file);
    if (!text.contains(old)) {
      throw new IllegalArgumentException("The configuration has no '%s'.".formatted(old));
    }
    Files.writeString(file, text.replace(old, next));
    restart();
  }

  /// Ends the process as a crash does, and starts it again.
  public void restart() throws IOException, InterruptedException {
    stop();
    run();
  }

  /// Ends the process as a crash does.
  public void stop() {
    process.kill();
  }

  /// Suspends the process for a while with SIGSTOP.
  public void pause(long millis) throws IOException, InterruptedException {
    process.pause();
    try {
      Thread.sleep(millis);
    } finally {
      process.resume();
    }
  }

  /// Starts the process after [#stop].
  public void run() throws IOException, InterruptedException {
    Path log = directory.resolve("log");
    Files.deleteIfExists(log);
    process = Program.of(kind.command(directory.resolve(kind.fileName()))).logTo(log).start();
    await(kind.ready());
  }

  private void await(String line) throws IOException, InterruptedException {
    long until = System.nanoTime() + START.toNanos();
    while (!process.printed().contains(line)) {
      if (!process.isAlive() || System.nanoTime() > until) {
        close();
        throw new IllegalStateException("The server did not start:\n" + process.printed());
      }
      process.endsWithin(Duration.ofMillis(20));
    }
  }

  public InetSocketAddress address() {
    return address;
  }

  @Override
  public void close() {
    process.close();
  }
}
