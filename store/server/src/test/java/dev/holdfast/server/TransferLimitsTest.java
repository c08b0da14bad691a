package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.PutRecordSetsRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// During transfers to many clients, or to clients that stop reading, the node keeps answering
/// queries and logs the reason of each closed connection.
@Tag("thorough")
class TransferLimitsTest {

  private static final int CONNECTIONS = 1_000;
  private static final int LARGE_NAMES = 2_000;
  private static final String LARGE = "large.example.";

  @RegisterExtension
  private static final OneNode ONE =
      new OneNode(file ->
          file.with("dns.connections", CONNECTIONS)
              .with("dns.connections_per_client", CONNECTIONS)
              .with("dns.idle_timeout", "8s")
              .withTransfers());

  @AutoClose private final LogLines log = LogLines.of(DnsServer.class);

  /// A small zone, and one that is larger than the buffers of a connection.
  @BeforeAll
  static void importZones() {
    ONE.planner().importZone(Planner.address("www.example.", "192.0.2.1"));
    new Planner(ONE.node(), LARGE).importZone();
    String text = ("\"" + "x".repeat(250) + "\" ").repeat(16).strip();
    for (int from = 0; from < LARGE_NAMES; from += 200) {
      PutRecordSetsRequest.Builder part = PutRecordSetsRequest.newBuilder();
      for (int i = from; i < from + 200; i++) {
        part.addRecordSets(Planner.set("text%d.%s".formatted(i, LARGE), "TXT", text));
      }
      ONE.node().recordSets().putRecordSets(part.build());
    }
  }

  /// A connection that has asked for a zone and read nothing yet.
  private record Transfer(Socket socket) implements AutoCloseable {

    static Transfer of(String zone) throws IOException {
      Socket socket = new Socket();
      socket.setReceiveBufferSize(4 << 10);
      socket.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
      socket.connect(new InetSocketAddress("127.0.0.1", ONE.config().self().dns().port()));
      byte[] query =
          Message.newQuery(Record.newRecord(Name.fromConstantString(zone), Type.AXFR, DClass.IN))
              .toWire();
      byte[] framed = new byte[2 + query.length];
      framed[1] = (byte) query.length;
      System.arraycopy(query, 0, framed, 2, query.length);
      socket.getOutputStream().write(framed);
      return new Transfer(socket);
    }

    Message next() throws IOException {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      return new Message(in.readNBytes(in.readUnsignedShort()));
    }

    /// The records of a zone that fits one message; none if the connection was closed.
    int records() {
      try {
        return next().getSection(Section.ANSWER).size();
      } catch (IOException closed) {
        return 0;
      }
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private void assertAnswersQueries() {
    assertThat(ONE.node().dig().values("www.example.", "A")).containsExactly("192.0.2.1");
  }

  private void awaitLine(String text) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(log.lines()).contains(text));
  }

  @Test
  void servesAThousandTransfersAtOnceAndClosesFurtherConnections() throws IOException {
    List<Transfer> transfers = new ArrayList<>();
    try {
      for (int i = 0; i < CONNECTIONS; i++) {
        transfers.add(Transfer.of("example."));
      }
      assertAnswersQueries();
      // A connection whose request has not been read yet could be replaced.
      assertThat(transfers.getLast().records()).isEqualTo(5);
      try (Transfer further = Transfer.of("example.")) {
        assertThat(further.records()).isZero();
      }

      assertThat(transfers.subList(0, CONNECTIONS - 1))
          .allSatisfy(transfer -> assertThat(transfer.records()).isEqualTo(5));
    } finally {
      for (Transfer transfer : transfers) {
        transfer.close();
      }
    }
    awaitLine("closed a new connection of 127.0.0.1: at most 1000 may be open, 1000 of one client");
  }

  @Test
  void closesTheConnectionOfAClientThatNeverReads() throws IOException {
    try (Transfer _ = Transfer.of(LARGE)) {
      assertAnswersQueries();

      awaitLine("stopped an incomplete transfer to 127.0.0.1: the client stopped reading");
    }
  }

  @Test
  void anAbortedTransferDoesNotAffectOthers() throws IOException {
    try (Transfer other = Transfer.of(LARGE)) {
      try (Transfer broken = Transfer.of(LARGE)) {
        assertThat(broken.next().getSection(Section.ANSWER)).isNotEmpty();
      }

      awaitLine("stopped an incomplete transfer to 127.0.0.1: the connection was closed");
      assertAnswersQueries();
      int records = 0;
      while (records < LARGE_NAMES + 4) {
        records += other.next().getSection(Section.ANSWER).size();
      }
      assertThat(records).isEqualTo(LARGE_NAMES + 4);
    }
  }
}
