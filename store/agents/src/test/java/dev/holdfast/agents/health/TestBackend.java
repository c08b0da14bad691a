package dev.holdfast.agents.health;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

/// A web server on loopback whose status a test sets.
public final class TestBackend implements AutoCloseable {

  private static final int UNLIMITED = 1_000_000_000;

  private final HttpServer server;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Semaphore responses = new Semaphore(UNLIMITED);
  private volatile int status = 200;
  private volatile String body = "";

  /// @param port 0 for any that is free
  public TestBackend(String address, int port) throws IOException {
    server = HttpServer.create(new InetSocketAddress(address, port), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    requests.add(
        exchange.getRequestHeaders().getFirst("Host") + exchange.getRequestURI().getPath());
    responses.acquireUninterruptibly();
    exchange.getResponseHeaders().set("Location", "/moved");
    byte[] octets = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, octets.length == 0 ? -1 : octets.length);
    exchange.getResponseBody().write(octets);
    exchange.close();
  }

  public int port() {
    return server.getAddress().getPort();
  }

  public void answerWith(int newStatus) {
    status = newStatus;
  }

  public void answerWith(String newBody) {
    body = newBody;
  }

  /// Answers so many more requests, and lets the later ones wait.
  void answerOnly(int count) {
    responses.drainPermits();
    responses.release(count);
  }

  void answerAll() {
    answerOnly(UNLIMITED);
  }

  /// Host and path of each request.
  public List<String> requests() {
    return requests;
  }

  @Override
  public void close() {
    answerAll();
    server.stop(0);
  }
}
