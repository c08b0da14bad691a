package dev.holdfast.chaos.net;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/// Connects to a process in another network namespace.
final class NamespaceClient {

  private static final int PORT = 9;
  private static final int TIMEOUT_MILLIS = 500;

  /// At this rate the host's data takes 2 seconds.
  private static final int KILOBITS = 500;

  private static final int BYTES = 125_000;
  private static final int LONG_MILLIS = 1000;

  /// Each delay is drawn from zero up to this time, and must not be short by chance.
  private static final Duration DELAY = Duration.ofDays(1);

  private NamespaceClient() {}

  public static void main(String[] arguments) throws Exception {
    try (Network network = Network.here()) {
      ChildProcess host = start(network, "a", Host.class);
      host.output().readLine();
      if (arguments[0].equals("stay")) {
        System.out.println("ready");
        host.waitFor();
      }
      visit(network);
      host.kill();
    }
  }

  private static ChildProcess start(Network network, String where, Class<?> program)
      throws IOException {
    List<String> command = JavaCommand.of(List.of(), program, List.of(network.host("a")));
    return Program.of(network.at(where, command)).start();
  }

  private static void visit(Network network) throws Exception {
    String host = network.host("a");
    System.out.println("connects at first: " + soon(() -> connects(host)));
    Network.Obstacle cut = network.cut("a");
    System.out.println("connects during a cut: " + connects(host));
    cut.close();
    System.out.println("connects after the cut: " + soon(() -> connects(host)));
    Network.Obstacle loss = network.lose(Network.CLIENTS, "a", 100);
    System.out.println("connects during packet loss: " + connects(host));
    loss.close();
    System.out.println("connects after the loss: " + soon(() -> connects(host)));
    Network.Obstacle narrow = network.narrow("a", KILOBITS);
    System.out.println("is fast with little bandwidth: " + isFast(host));
    narrow.close();
    System.out.println("is fast with full bandwidth: " + soon(() -> isFast(host)));
    Network.Obstacle delay = network.delay(Map.of("a", PORT, "b", PORT), DELAY);
    System.out.println("is fast during a delay: " + isFastAtNeighbour(network));
    delay.close();
    System.out.println("is fast after the delay: " + soon(() -> isFastAtNeighbour(network)));
  }

  /// Repeats a probe that must succeed. The kernel takes up to a second to bring a bridge up, and
  /// another to repeat an ARP request, and a busy machine can delay any single attempt.
  private static boolean soon(Callable<Boolean> probe) throws Exception {
    long deadline = System.nanoTime() + TestTimeouts.WAIT.toNanos();
    while (!probe.call()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean isFastAtNeighbour(Network network) throws IOException {
    return Boolean.parseBoolean(start(network, "b", Neighbour.class).output().readLine());
  }

  /// Whether a large response arrives within [#LONG_MILLIS].
  private static boolean isFast(String host) throws IOException {
    long begun = System.nanoTime();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, PORT), TIMEOUT_MILLIS);
      socket.setSoTimeout(LONG_MILLIS);
      socket.getInputStream().readAllBytes();
    } catch (SocketTimeoutException _) {
      return false;
    }
    return (System.nanoTime() - begun) / 1_000_000 < LONG_MILLIS;
  }

  private static boolean connects(String host) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, PORT), TIMEOUT_MILLIS);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /// Accepts connections.
  static final class Host {

    private Host() {}

    public static void main(String[] arguments) throws IOException {
      try (ServerSocket listening = new ServerSocket()) {
        listening.bind(new InetSocketAddress(arguments[0], PORT));
        System.out.println("listening");
        while (true) {
          try (Socket caller = listening.accept()) {
            caller.getOutputStream().write(new byte[BYTES]);
          } catch (IOException gone) {
            // The caller only checks that the connection works.
          }
        }
      }
    }
  }

  /// Receives data from the host within a second, or not.
  static final class Neighbour {

    private Neighbour() {}

    public static void main(String[] arguments) throws IOException {
      System.out.println(isFast(arguments[0]));
    }
  }
}
