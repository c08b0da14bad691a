package dev.holdfast.agents.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.testing.TestTimeouts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Transfers from BIND. It needs `named` on the PATH.
@Tag("thorough")
class PrimaryServerTest {

  private static final DomainName ZONE = DomainName.of("example.");

  @TempDir Path directory;

  private NameServer bind;

  @BeforeEach
  void start() throws Exception {
    bind =
        NameServer.start(
            NameServer.Kind.BIND,
            directory,
            List.of("example."),
            "api 30 A 192.0.2.1\nodd TYPE65280 \\# 2 abcd\ntext TXT \"a;b\" \"c\\\"d\"");
  }

  @AfterEach
  void stop() {
    bind.close();
  }

  private PrimaryServer primary(String key) throws IOException {
    Path file = Files.writeString(directory.resolve("key"), key);
    return new PrimaryServer(bind.address(), Optional.of(TsigKey.read(file)));
  }

  private void update(String name, String address) throws IOException {
    Update update = new Update(Name.fromConstantString("example."));
    update.replace(Name.fromConstantString(name), Type.A, 60, address);
    SimpleResolver resolver = new SimpleResolver(bind.address());
    resolver.setTimeout(TestTimeouts.WAIT);
    resolver.setTCP(true);
    resolver.setTSIGKey(TsigKey.read(directory.resolve("key")).tsig());
    assertThat(resolver.send(update).getRcode()).isZero();
  }

  @Test
  void readsTheWholeZone() throws IOException {
    TransferredZone zone = primary(NameServer.KEY).transfer(ZONE);

    assertThat(zone.serial()).isEqualTo(1);
    assertThat(zone.records())
        .containsExactly(
            "api.example. 30 A 192.0.2.1",
            "example. 60 NS ns1.test.",
            "odd.example. 60 TYPE65280 \\# 2 abcd",
            "text.example. 60 TXT \"a;b\" \"c\\\"d\"");
    assertThat(zone.toFile("bind").endpoints()).hasSize(4);
  }

  @Test
  void readsOnlyTheChangesOfAZoneThatItHas() throws IOException {
    PrimaryServer primary = primary(NameServer.KEY);
    TransferredZone first = primary.transfer(ZONE);
    update("api.example.", "192.0.2.2");
    update("new.example.", "192.0.2.3");

    TransferredZone second = primary.refresh(first);

    assertThat(second.serial()).isEqualTo(3);
    assertThat(second.records())
        .contains("api.example. 60 A 192.0.2.2", "new.example. 60 A 192.0.2.3")
        .doesNotContain("api.example. 30 A 192.0.2.1")
        .isEqualTo(primary.transfer(ZONE).records());
    assertThat(primary.refresh(second)).isEqualTo(second);
  }

  @Test
  void reportsTheCauseOfARefusal() throws IOException {
    assertThatThrownBy(() -> new PrimaryServer(bind.address(), Optional.empty()).transfer(ZONE))
        .hasMessageContaining("refused the transfer (REFUSED)")
        .hasMessageContaining("Allow transfers there for this machine's address");
    assertThatThrownBy(() -> primary(NameServer.KEY.replace("\"holdfast\"", "\"o\"")).soa(ZONE))
        .hasMessageContaining("does not have the key o.");
    assertThatThrownBy(() -> primary(NameServer.KEY.replace("aG9s", "AAAA")).soa(ZONE))
        .hasMessageContaining("another secret for the key holdfast");
    assertThatThrownBy(() -> primary(NameServer.KEY).transfer(DomainName.of("example.org.")))
        .hasMessageContaining("Zone example.org. at 127.0.0.1:");
  }

  @Test
  void reportsAServerThatIsAwayOrBreaksTheConnection() throws Exception {
    PrimaryServer away =
        new PrimaryServer(new InetSocketAddress("127.0.0.1", FreePorts.next()), Optional.empty());
    assertThatThrownBy(() -> away.transfer(ZONE))
        .isInstanceOfSatisfying(
            PrimaryException.class, failure -> assertThat(failure.isUnreachable()).isTrue());
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread thread = Thread.ofVirtual().start(() -> cutOff(proxy));
      PrimaryServer broken =
          new PrimaryServer(
              new InetSocketAddress("127.0.0.1", proxy.getLocalPort()),
              primary(NameServer.KEY).key());
      assertThatThrownBy(() -> broken.transfer(ZONE))
          .hasMessageContaining("no complete answer")
          .isInstanceOf(PrimaryException.class);
      thread.join();
    }
  }

  /// Passes on the answer to the query for the SOA, and half of the transfer.
  private void cutOff(ServerSocket proxy) {
    for (int part = 1; part <= 2; part++) {
      try (Socket client = proxy.accept();
          Socket server = new Socket("127.0.0.1", bind.address().getPort())) {
        copy(client, server, 1);
        copy(server, client, part);
      } catch (IOException failed) {
        throw new IllegalStateException(failed);
      }
    }
  }

  private static void copy(Socket from, Socket to, int part) throws IOException {
    DataInputStream in = new DataInputStream(from.getInputStream());
    byte[] message = new byte[in.readUnsignedShort()];
    in.readFully(message);
    DataOutputStream out = new DataOutputStream(to.getOutputStream());
    out.writeShort(message.length);
    out.write(message, 0, message.length / part);
  }
}
