package dev.holdfast.chaos.rollout;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// A web server on a loopback address, for a gate or a backend.
final class LoopbackServer implements AutoCloseable {

  /// @param status 0 to close the connection without an answer
  record Reply(int status, String text) {
    static final Reply NONE = new Reply(0, "");
  }

  interface Responder {
    Reply reply() throws InterruptedException;
  }

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpServer server;

  /// @param port 0 for any free one
  LoopbackServer(String address, int port, Responder responder) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(address), port), 0);
    server.setExecutor(threads);
    server.createContext("/", exchange -> answer(exchange, responder));
    server.start();
  }

  private static void answer(HttpExchange exchange, Responder responder) throws IOException {
    try (exchange) {
      Reply reply = responder.reply();
      if (reply.status() != 0) {
        byte[] body = reply.text().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(reply.status(), body.length);
        exchange.getResponseBody().write(body);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  int port() {
    return server.getAddress().getPort();
  }

  /// A request for a policy that has this server as its gate.
  SetRollOutPolicyRequest asGateOf(String zone, List<Integer> percents, int waitSeconds) {
    var request = SetRollOutPolicyRequest.newBuilder().setZone(zone);
    request
        .getPolicyBuilder()
        .addAllStagePercents(percents)
        .setGate(GateKind.GATE_KIND_HTTP)
        .setGateUrl(
            "http://%s:%d/".formatted(server.getAddress().getAddress().getHostAddress(), port()))
        .getWaitBuilder()
        .setSeconds(waitSeconds);
    return request.build();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
