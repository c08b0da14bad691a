package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.measure.WrongResultException;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;

/// Asks servers for the A records of a name, and compares the addresses with the expected ones.
final class AddressProbe implements AutoCloseable {

  private static final int RESPONSE_TIMEOUT_MILLIS = 500;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /// Without a pause, the probe would take a CPU from the servers that it waits for.
  private static final Duration PAUSE = Duration.ofNanos(200_000);

  private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
  private final byte[] response = new byte[2048];
  private short id;

  AddressProbe() throws IOException {
    socket.setSoTimeout(RESPONSE_TIMEOUT_MILLIS);
  }

  /// Checks the first response of `server` for each name.
  ///
  /// @throws WrongResultException if a response has other addresses, or none comes
  void check(InetSocketAddress server, Map<String, List<String>> addressesByName)
      throws IOException {
    for (Map.Entry<String, List<String>> expected : addressesByName.entrySet()) {
      long deadline = System.nanoTime() + TIMEOUT.toNanos();
      Set<String> answer = null;
      while (answer == null && System.nanoTime() < deadline) {
        answer = ask(List.of(server), expected.getKey()).get(server);
      }
      if (!Set.copyOf(expected.getValue()).equals(answer)) {
        throw new WrongResultException(
            "The server at %s answers %s with %s instead of %s, so the measurement is not valid."
                .formatted(
                    server,
                    expected.getKey(),
                    answer == null ? "no response" : answer,
                    expected.getValue()));
      }
    }
  }

  /// Returns as soon as each of `servers` has answered `name` with exactly `address`.
  ///
  /// @throws WrongResultException if that takes a minute
  void await(List<InetSocketAddress> servers, String name, String address) throws IOException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    List<InetSocketAddress> behind = servers;
    while (true) {
      Map<InetSocketAddress, Set<String>> answers = ask(behind, name);
      behind = behind.stream().filter(it -> !Set.of(address).equals(answers.get(it))).toList();
      if (behind.isEmpty()) {
        return;
      }
      if (System.nanoTime() > deadline) {
        throw new WrongResultException(
            "After %d s, the servers at %s still do not answer %s with %s."
                .formatted(TIMEOUT.toSeconds(), behind, name, address));
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  /// Asks all servers at the same time. The result omits those that do not respond in time.
  private Map<InetSocketAddress, Set<String>> ask(List<InetSocketAddress> servers, String name)
      throws IOException {
    byte[] query = Query.forAddress(name, false);
    id++;
    query[0] = (byte) (id >>> 8);
    query[1] = (byte) id;
    for (InetSocketAddress server : servers) {
      socket.send(new DatagramPacket(query, query.length, server));
    }
    Map<InetSocketAddress, Set<String>> answers = new HashMap<>();
    try {
      while (answers.size() < servers.size()) {
        DatagramPacket packet = new DatagramPacket(response, response.length);
        socket.receive(packet);
        Message message = new Message(Arrays.copyOf(response, packet.getLength()));
        if ((short) message.getHeader().getID() == id) {
          answers.put((InetSocketAddress) packet.getSocketAddress(), addresses(message));
        }
      }
    } catch (SocketTimeoutException _) {
      // The caller asks again.
    }
    return answers;
  }

  private static Set<String> addresses(Message message) {
    return message.getSection(Section.ANSWER).stream()
        .filter(ARecord.class::isInstance)
        .map(record -> ((ARecord) record).getAddress().getHostAddress())
        .collect(Collectors.toSet());
  }

  @Override
  public void close() {
    socket.close();
  }
}
