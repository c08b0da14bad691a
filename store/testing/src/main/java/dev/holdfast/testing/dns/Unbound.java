package dev.holdfast.testing.dns;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The validating resolver `unbound` on a loopback port, which asks one server for everything.
public final class Unbound implements AutoCloseable {

  /// The source address keeps it from sending anything to other machines. The long timeouts are for
  /// servers on a busy machine.
  private static final String CONFIGURATION =
      """
      server:
        interface: 127.0.0.1
        port: %d
        outgoing-interface: 127.0.0.1
        do-ip6: no
        do-not-query-localhost: no
        do-daemonize: no
        use-syslog: no
        chroot: ""
        username: ""
        pidfile: ""
        directory: "%s"
        num-threads: 1
        infra-cache-min-rtt: 2000
        aggressive-nsec: no
        log-servfail: yes
        val-log-level: 2
        module-config: "validator iterator"
        trust-anchor-file: "%s"
      """;

  /// After a failed validation, unbound would otherwise fetch the records and keys again, which
  /// hides a step that came too early.
  private static final String STRICT =
      """
        local-zone: "test." nodefault
        val-max-restart: 0
        val-bogus-ttl: 1
        harden-algo-downgrade: yes
      remote-control:
        control-enable: yes
        control-interface: "%s"
      """;

  /// Names outside the zone are also asked for here, and not at the root servers.
  private static final String SERVER =
      """
      stub-zone:
        name: "%s"
        stub-addr: 127.0.0.1@%d
      """;

  private final ChildProcess process;
  private final InetSocketAddress address;
  private final Path file;

  private Unbound(ChildProcess process, InetSocketAddress address, Path file) {
    this.process = process;
    this.address = address;
    this.file = file;
  }

  /// @param anchor a file with the DNSKEY record that is trusted
  public static Unbound before(InetSocketAddress server, String zone, Path anchor, Path directory)
      throws IOException {
    return before(server, server, zone, anchor, directory);
  }

  /// @param parent is asked for the zone one label above, and for all other names
  public static Unbound before(
      InetSocketAddress parent, InetSocketAddress server, String zone, Path anchor, Path directory)
      throws IOException {
    String above = zone.substring(zone.indexOf('.') + 1);
    return start(
        anchor,
        directory,
        SERVER.formatted(".", parent.getPort())
            + (above.isEmpty() ? "" : SERVER.formatted(above, parent.getPort()))
            + SERVER.formatted(zone, server.getPort()));
  }

  /// A resolver that validates each answer only once, with the keys that it has cached. It asks
  /// `server` for the zone `test.` and all other names, until [#useServers] names other servers.
  public static Unbound strict(InetSocketAddress server, Path anchor, Path directory)
      throws IOException {
    return start(
        anchor,
        directory,
        STRICT.formatted(directory.resolve("control"))
            + SERVER.formatted(".", server.getPort())
            + SERVER.formatted("test.", server.getPort()));
  }

  private static Unbound start(Path anchor, Path directory, String rest) throws IOException {
    Files.createDirectories(directory);
    int port = FreePorts.next();
    Path file =
        Files.writeString(
            directory.resolve("unbound.conf"),
            CONFIGURATION.formatted(port, directory, anchor) + rest);
    ChildProcess process =
        Program.of("unbound", "-d", "-c", file.toString()).logTo(directory.resolve("log")).start();
    return new Unbound(
        process, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), file);
  }

  /// Lets a [#strict] resolver ask these servers for `zone`. Its cache stays as it is.
  ///
  /// @throws IOException if the resolver has not finished starting
  public void useServers(String zone, List<InetSocketAddress> servers)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("unbound-control", "-c", file.toString(), "stub_add", zone));
    servers.forEach(server -> command.add("127.0.0.1@" + server.getPort()));
    Program.of(command).output();
  }

  public InetSocketAddress address() {
    return address;
  }

  /// The resolver's log, which gives the reason when it could not answer or validate.
  public String log() throws IOException {
    return process.printed();
  }

  @Override
  public void close() {
    process.close();
  }
}
