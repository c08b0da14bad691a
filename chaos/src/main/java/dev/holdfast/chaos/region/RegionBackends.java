package dev.holdfast.chaos.region;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// The backends of all pools: a web server at each of many loopback addresses, in this process. One
/// that has failed answers with status 503. One in each pool is slow, so that a planner with a
/// short timeout never finds it healthy.
final class RegionBackends implements AutoCloseable {

  /// How long a slow backend takes.
  static final Duration SLOWNESS = Duration.ofMillis(400);

  /// The addresses of backends that never fail begin so. Their checks are listed after all others.
  static final String STEADY = "127.99.";

  /// Pools that never fail share this many sets of addresses, and differ in the path of the check.
  private static final int STEADY_SETS = 20;

  private static final int SLOW = 3;
  private static final int BACKLOG = 16;
  private static final String HEALTHY =
      "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
  private static final String FAILED =
      "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

  private final int port;
  private final List<ServerSocket> servers = new ArrayList<>();
  private final Set<String> failed = ConcurrentHashMap.newKeySet();

  private RegionBackends(int port) {
    this.port = port;
  }

  /// Starts the backends of this many pools, all at the same port.
  static RegionBackends start(int pools, int steadyPools, int port) throws IOException {
    RegionBackends backends = new RegionBackends(port);
    try {
      for (int pool = 0; pool < pools; pool++) {
        for (int backend = 0; backend < PoolStates.BACKENDS; backend++) {
          backends.listen(address(pool, backend), backend == SLOW);
        }
      }
      for (int pool = 0; pool < Math.min(steadyPools, STEADY_SETS); pool++) {
        for (String address : steadyAddresses(pool)) {
          backends.listen(address, false);
        }
      }
      return backends;
    } catch (IOException problem) {
      backends.close();
      throw new IOException(
          "%d backends cannot listen on addresses such as %s: %s"
              .formatted(pools * PoolStates.BACKENDS, address(0, 0), problem.getMessage()),
          problem);
    }
  }

  /// Starts one more backend, which belongs to none of the pools.
  void add(String address) throws IOException {
    listen(address, false);
  }

  static String address(int pool, int backend) {
    return "127.%d.%d.%d".formatted(64 + (pool >> 8), pool & 0xff, 1 + backend);
  }

  static List<String> addresses(int pool) {
    return IntStream.range(0, PoolStates.BACKENDS)
        .mapToObj(backend -> address(pool, backend))
        .toList();
  }

  static List<String> steadyAddresses(int pool) {
    return IntStream.rangeClosed(1, PoolStates.BACKENDS)
        .mapToObj(backend -> STEADY + pool % STEADY_SETS + "." + backend)
        .toList();
  }

  int port() {
    return port;
  }

  /// Lets a backend fail or return.
  void set(String address, boolean fails) {
    if (fails) {
      failed.add(address);
    } else {
      failed.remove(address);
    }
  }

  boolean hasFailed(String address) {
    return failed.contains(address);
  }

  /// The address in a check such as `HTTP 127.64.0.1 port 8080, backend/`.
  static String addressIn(String check) {
    return check.split(" ")[1];
  }

  private void listen(String address, boolean isSlow) throws IOException {
    ServerSocket server = new ServerSocket();
    servers.add(server);
    server.setReuseAddress(true);
    server.bind(new InetSocketAddress(InetAddress.ofLiteral(address), port), BACKLOG);
    Thread.startVirtualThread(() -> accept(server, address, isSlow));
  }

  private void accept(ServerSocket server, String address, boolean isSlow) {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        Thread.startVirtualThread(() -> answer(client, address, isSlow));
      } catch (SocketException _) {
        // Closed.
      } catch (IOException problem) {
        throw new IllegalStateException("backend %s cannot answer".formatted(address), problem);
      }
    }
  }

  private void answer(Socket client, String address, boolean isSlow) {
    try (client;
        BufferedReader request =
            new BufferedReader(
                new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))) {
      String line = request.readLine();
      while (line != null && !line.isEmpty()) {
        line = request.readLine();
      }
      if (isSlow) {
        Thread.sleep(SLOWNESS);
      }
      String response = failed.contains(address) ? FAILED : HEALTHY;
      client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
    } catch (IOException _) {
      // The planner has ended the check.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    for (ServerSocket server : servers) {
      try {
        server.close();
      } catch (IOException _) {
        // It accepts nothing either way.
      }
    }
  }
}
