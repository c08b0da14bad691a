package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.PutRecordSetsRequest;
import java.io.DataInputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class FullTransferTest {

  @AutoClose
  private final TestCluster cluster = TestCluster.start(TestNodeFile.single().withTransfers());

  private final RunningNode node = cluster.leader();

  /// DNS answers follow the second of two quick changes only after some milliseconds.
  @Test
  void hasEveryChangeThatWasAcknowledgedBefore() throws Exception {
    new Planner(node, "example.").importZone();
    byte[] query =
        Message.newQuery(Record.newRecord(Name.fromString("example."), Type.AXFR, DClass.IN))
            .toWire();
    byte[] framed =
        ByteBuffer.allocate(2 + query.length).putShort((short) query.length).put(query).array();

    try (Socket socket = new Socket("127.0.0.1", node.config().self().dns().port())) {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      for (int i = 1; i <= 50; i++) {
        put("198.51.100.1");
        put("192.0.2." + i);
        socket.getOutputStream().write(framed);

        Message zone = new Message(in.readNBytes(in.readUnsignedShort()));
        assertThat(zone.getSection(Section.ANSWER))
            .extracting(Record::rdataToString)
            .contains("192.0.2." + i);
      }
    }
  }

  private void put(String address) {
    node.recordSets()
        .putRecordSets(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(Planner.set("www.example.", "A", address))
                .build());
  }
}
