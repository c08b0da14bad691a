package dev.holdfast.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// An HTTP proxy whose tunnels all lead to one port on loopback. It refuses the password `wrong`.
final class TunnelProxy implements AutoCloseable {

  private static final String AUTHORIZATION = "Proxy-Authorization: Basic ";

  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
  private final AtomicReference<String> lastUser = new AtomicReference<>();

  TunnelProxy(int targetPort) throws IOException {
    Thread.ofVirtual()
        .start(() -> {
          while (!server.isClosed()) {
            try (Socket client = server.accept()) {
              serve(client, targetPort);
            } catch (IOException closed) {
              System.out.println("A connection of the proxy has ended: " + closed);
            }
          }
        });
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /// Returns and forgets `user:password` of the last request, or `anonymous` if it had none.
  Optional<String> takeUser() {
    return Optional.ofNullable(lastUser.getAndSet(null));
  }

  private void serve(Socket client, int targetPort) throws IOException {
    var head = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
    String user = "anonymous";
    for (String line = head.readLine(); line != null && !line.isEmpty(); line = head.readLine()) {
      if (line.startsWith(AUTHORIZATION)) {
        user =
            new String(Base64.getDecoder().decode(line.substring(AUTHORIZATION.length())), UTF_8);
      }
    }
    lastUser.set(user);
    if (user.endsWith(":wrong")) {
      client
          .getOutputStream()
          .write(
              "HTTP/1.1 407 Refused\r\nProxy-Authenticate: Basic realm=\"test\"\r\nContent-Length: 0\r\n\r\n"
                  .getBytes(UTF_8));
      return;
    }
    try (Socket target = new Socket(server.getInetAddress(), targetPort)) {
      client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
      Thread.ofVirtual().start(() -> copy(target, client));
      copy(client, target);
    }
  }

  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      System.out.println("A tunnel has ended: " + closed);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
