package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.Program;
import dev.holdfast.testing.dns.SecondaryServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Knot as the primary server of one zone, which it signs with the keys that it is given.
final class KnotSigner implements AutoCloseable {

  private static final String CONFIGURATION =
      """
      acl:
        - id: changes
          address: 127.0.0.1
          action: update
      policy:
        - id: by-hand
          manual: on
          dnskey-ttl: %d
          cds-cdnskey-publish: none
          nsec3: %s
      zone:
        - domain: %s
          file: %s
          acl: [here, changes]
          zonefile-sync: -1
          dnssec-signing: on
          dnssec-policy: by-hand
      """;

  private final String zone;
  private final Path directory;
  private SecondaryServer server;

  KnotSigner(String zone, Path directory) throws IOException {
    this.zone = zone;
    this.directory = Files.createDirectories(directory);
  }

  /// Creates a key, and returns the file with its private part.
  Path generate(int algorithm, boolean ksk) throws IOException, InterruptedException {
    String size = algorithm == 8 ? "2048" : "256";
    String id = keymgr("generate algorithm=%d size=%s ksk=%s".formatted(algorithm, size, ksk));
    return directory.resolve("keys/keys/" + id.strip() + ".pem");
  }

  String keymgr(String command) throws IOException, InterruptedException {
    return Program.of("keymgr -D keys %s %s".formatted(zone, command).split(" ", -1))
        .in(directory)
        .output();
  }

  /// The value of the DS record with SHA-256 for its key-signing key.
  String ds() throws IOException, InterruptedException {
    return keymgr("ds").lines().findFirst().orElseThrow().replaceFirst(".* DS ", "");
  }

  void start(Path zoneFile, boolean nsec3) throws IOException {
    server =
        SecondaryServer.start(
            SecondaryServer.Kind.KNOT,
            directory,
            FreePorts.next(),
            CONFIGURATION.formatted(ManualZone.TTL, nsec3 ? "on" : "off", zone, zoneFile));
    await()
        .atMost(ManualZone.TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(keys(address(), zone)).as(server.printed()).isNotEmpty());
  }

  InetSocketAddress address() {
    return server.address();
  }

  /// Adds the key of another signer to the DNSKEY records, and returns Knot's id of it.
  String publish(String dnskey) throws IOException, InterruptedException {
    Files.writeString(directory.resolve("other.key"), "%s IN DNSKEY %s%n".formatted(zone, dnskey));
    String id = keymgr("import-pub other.key").lines().findFirst().orElseThrow();
    loadKeys();
    return id;
  }

  void withdraw(String id) throws IOException, InterruptedException {
    keymgr("delete " + id);
    loadKeys();
  }

  private void loadKeys() throws IOException, InterruptedException {
    Program.of("knotc", "-b", "-t", "60", "-c", "config", "zone-keys-load", zone)
        .in(directory)
        .output();
  }

  /// Replaces a record set by a dynamic update, as a registrar does it for a customer.
  void replace(String name, int type, int ttl, List<String> values) throws IOException {
    Update update = new Update(Name.fromString(zone));
    update.delete(Name.fromString(name), type);
    for (String value : values) {
      update.add(Name.fromString(name), type, ttl, value);
    }
    assertThat(send(address(), update).getRcode()).as(server.printed()).isEqualTo(Rcode.NOERROR);
  }

  /// The values of the DNSKEY records that any server has for `zone`.
  static List<String> keys(InetSocketAddress server, String zone) throws IOException {
    return ask(server, zone, Type.DNSKEY);
  }

  static List<String> ask(InetSocketAddress server, String name, int type) throws IOException {
    Record question = Record.newRecord(Name.fromString(name), type, DClass.IN);
    return send(server, Message.newQuery(question)).getSection(Section.ANSWER).stream()
        .map(Record::rdataToString)
        .toList();
  }

  private static Message send(InetSocketAddress server, Message message) throws IOException {
    SimpleResolver connection = new SimpleResolver(server);
    connection.setTCP(true);
    connection.setTimeout(Duration.ofMinutes(1));
    return connection.send(message);
  }

  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
  }
}
