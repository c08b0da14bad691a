package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.zonefile.ZoneGenerator;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.StatusRequest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// The parts of the DNS benchmark that need a signed zone.
record SignedLoad(InetSocketAddress node, int endpoints) {

  private static final int IN_FLIGHT = 64;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// Has the node sign the zone, and returns it as a zone file for other servers.
  String sign(HoldfastClient client, int algorithm) throws IOException, InterruptedException {
    String apex = LargeZone.APEX.toString();
    long revision =
        client
            .signing()
            .sign(SignZoneRequest.newBuilder().setZone(apex).setAlgorithm(algorithm).build())
            .getHeader()
            .getRevision();
    awaitDns(client, revision);
    try {
      ZoneTransferIn transfer = ZoneTransferIn.newAXFR(Name.fromString(apex), node, null);
      transfer.run();
      List<Record> records = transfer.getAXFR();
      return records.subList(0, records.size() - 1).stream()
          .map(record -> record + "\n")
          .collect(Collectors.joining());
    } catch (ZoneTransferException refused) {
      throw new IOException("the signed zone cannot be transferred", refused);
    }
  }

  /// Waits until DNS answers with all that the store has.
  static void awaitDns(HoldfastClient client) throws InterruptedException {
    awaitDns(client, client.cluster().status(StatusRequest.getDefaultInstance()).getRevision());
  }

  private static void awaitDns(HoldfastClient client, long revision) throws InterruptedException {
    while (client.cluster().status(StatusRequest.getDefaultInstance()).getDnsRevision()
        < revision) {
      Thread.sleep(1);
    }
  }

  /// The time in which every name is answered once, with its signature.
  Duration askAll() throws IOException {
    byte[][] queries = new byte[endpoints][];
    Arrays.setAll(
        queries, i -> Query.forAddress(ZoneGenerator.owner(i) + "." + LargeZone.APEX, true));
    byte[] response = new byte[2048];
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(node);
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      long begin = System.nanoTime();
      for (int sent = 0, answered = 0; answered < endpoints; answered++) {
        for (; sent < Math.min(endpoints, answered + IN_FLIGHT); sent++) {
          socket.send(new DatagramPacket(queries[sent], queries[sent].length));
        }
        socket.receive(new DatagramPacket(response, response.length));
        if (!Query.isAnswered(queries[answered], response)) {
          throw new WrongResultException("an answer has no signature");
        }
      }
      return Duration.ofNanos(System.nanoTime() - begin);
    }
  }
}
