package dev.holdfast.dns.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.TestTimeouts;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.LinuxSocket;
import io.netty.channel.socket.SocketProtocolFamily;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// This needs Linux, so only the slower tests include it.
@Tag("thorough")
class DatagramBatchTest {

  /// An IPv6 socket on all addresses also receives datagrams from IPv4 ones.
  @ParameterizedTest
  @CsvSource({"127.0.0.1, 127.0.0.1", "::1, ::1", "::, ::1", "::, 127.0.0.1"})
  void answersAllDatagramsThatArriveTogether(String listening, String called) throws IOException {
    Epoll.ensureAvailability();
    InetAddress address = InetAddress.ofLiteral(listening);
    LinuxSocket server =
        LinuxSocket.newSocketDgram(
            address instanceof Inet4Address
                ? SocketProtocolFamily.INET
                : SocketProtocolFamily.INET6);
    try (Arena memory = Arena.ofConfined();
        DatagramSocket client =
            new DatagramSocket(new InetSocketAddress(InetAddress.ofLiteral(called), 0))) {
      server.bind(new InetSocketAddress(address, 0));
      client.connect(InetAddress.ofLiteral(called), server.localAddress().getPort());
      client.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
      for (byte i = 0; i < DatagramBatch.SIZE; i++) {
        client.send(new DatagramPacket(new byte[] {i}, 1));
      }
      DatagramBatch batch = new DatagramBatch(server.intValue(), memory);

      assertThat(batch.receive()).isEqualTo(DatagramBatch.SIZE);
      for (byte i = 0; i < DatagramBatch.SIZE; i++) {
        assertThat(batch.sender(i)).isEqualTo(client.getLocalAddress().getAddress());
        batch.addResponse(i, new byte[] {i, i}, 2);
      }
      assertThat(batch.send()).isZero();

      for (byte i = 0; i < DatagramBatch.SIZE; i++) {
        DatagramPacket response = new DatagramPacket(new byte[3], 3);
        client.receive(response);
        assertThat(response.getLength()).isEqualTo(2);
        assertThat(response.getData()[1]).isEqualTo(i);
      }

      assertThat(batch.lateResponse(0).test(new byte[3])).isTrue();
      DatagramPacket late = new DatagramPacket(new byte[4], 4);
      client.receive(late);
      assertThat(late.getLength()).isEqualTo(3);
    } finally {
      server.close();
    }
  }
}
