package dev.holdfast.chaos.net;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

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
    print("open", network);
    Network.Obstacle cut = network.cut("a");
    print("cut", network);
    cut.close();
    print("plugged", network);
    Network.Obstacle loss = network.lose(Network.CLIENTS, "a", 100);
    print("lost towards", network);
    loss.close();
    print("restored", network);
    long direct = exchange(network.host("a"));
    Network.Obstacle narrow = network.narrow("a", KILOBITS);
    System.out.println("narrow: " + (exchange(network.host("a")) > direct + LONG_MILLIS));
    narrow.close();
    System.out.println("wide: " + (exchange(network.host("a")) < LONG_MILLIS));
    Network.Obstacle delay = network.delay(Map.of("a", PORT, "b", PORT), DELAY);
    System.out.println("late: " + neighbour(network));
    delay.close();
    System.out.println("late no more: " + neighbour(network));
  }

  /// The neighbour's result.
  private static String neighbour(Network network) throws IOException {
    return start(network, "b", Neighbour.class).output().readLine();
  }

  /// The time in milliseconds to receive a large response.
  private static long exchange(String host) throws IOException {
    long begun = System.nanoTime();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, PORT), TIMEOUT_MILLIS);
      socket.setSoTimeout(LONG_MILLIS);
      socket.getInputStream().readAllBytes();
    }
    return (System.nanoTime() - begun) / 1_000_000;
  }

  private static void print(String when, Network network) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(network.host("a"), PORT), TIMEOUT_MILLIS);
      System.out.println(when + ": heard");
    } catch (IOException silent) {
      System.out.println(when + ": silence");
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
      try {
        System.out.println(exchange(arguments[0]) < LONG_MILLIS ? "prompt" : "late");
      } catch (SocketTimeoutException _) {
        System.out.println("late");
      }
    }
  }
}
