package dev.holdfast.testing.dns;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/// The validating resolver `unbound` on a loopback port, which asks one server for everything.
public final class Unbound implements AutoCloseable {

  /// The source address keeps it from sending anything to other machines.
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
        aggressive-nsec: no
        log-servfail: yes
        val-log-level: 2
        module-config: "validator iterator"
        trust-anchor-file: "%s"
      remote-control:
        control-enable: no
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

  private Unbound(ChildProcess process, InetSocketAddress address) {
    this.process = process;
    this.address = address;
  }

  /// @param anchor a file with the DNSKEY record that is trusted
  public static Unbound before(InetSocketAddress server, String zone, Path anchor, Path folder)
      throws IOException {
    return before(server, server, zone, anchor, folder);
  }

  /// @param parent is asked for the zone one label above, and for all other names
  public static Unbound before(
      InetSocketAddress parent, InetSocketAddress server, String zone, Path anchor, Path folder)
      throws IOException {
    Files.createDirectories(folder);
    int port = FreePorts.next();
    String above = zone.substring(zone.indexOf('.') + 1);
    Path file =
        Files.writeString(
            folder.resolve("unbound.conf"),
            CONFIGURATION.formatted(port, folder, anchor)
                + SERVER.formatted(".", parent.getPort())
                + (above.isEmpty() ? "" : SERVER.formatted(above, parent.getPort()))
                + SERVER.formatted(zone, server.getPort()));
    ChildProcess process =
        Program.of("unbound", "-d", "-c", file.toString()).logTo(folder.resolve("log")).start();
    return new Unbound(process, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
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
