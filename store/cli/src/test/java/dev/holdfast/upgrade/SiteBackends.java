package dev.holdfast.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.holdfast.server.certificate.IssuedCertificate;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import javax.net.ServerSocketFactory;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// The backends of the site, which record what the health checks send.
final class SiteBackends implements AutoCloseable {

  private static final List<String> ADDRESSES =
      List.of("127.0.1.1", "127.0.1.2", "127.0.1.3", "127.0.1.4");

  private final Path directory;
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final List<Server> grpcServers = new ArrayList<>();
  private final Map<String, Set<String>> requests = new ConcurrentHashMap<>();

  private interface Handler {
    void handle(Socket connection) throws IOException;
  }

  SiteBackends(SiteFiles files, Path directory) throws Exception {
    this.directory = directory;
    Path certificates = directory.resolve("backend-ca");
    ServerSocketFactory plain = ServerSocketFactory.getDefault();
    ServerSocketFactory tls = tls(IssuedCertificate.read(certificates, "backend"));
    for (String address : ADDRESSES) {
      listen(plain, address, files.port("web"), it -> answerHttp("http://" + address, it));
      listen(tls, address, files.port("tls"), it -> answerHttp("https://" + address, it));
      listen(plain, address, files.port("tcp"), it -> readAll("tcp://" + address, it));
    }
    String first = ADDRESSES.getFirst();
    serveGrpc(
        "grpc://" + first,
        NettyServerBuilder.forAddress(new InetSocketAddress(first, files.port("rpc"))));
    serveGrpc(
        "grpcs://" + first,
        NettyServerBuilder.forAddress(new InetSocketAddress(first, files.port("rpcs")))
            .useTransportSecurity(
                certificates.resolve("backend.crt").toFile(),
                certificates.resolve("backend.key").toFile()));
  }

  /// For each part of a check, such as `http://127.0.1.1/www header host`, all values that it had.
  Map<String, String> requests() {
    Map<String, String> all = new TreeMap<>();
    requests.forEach((part, values) -> all.put(part, String.join(" | ", values)));
    return all;
  }

  /// The checks that have arrived, without their parts.
  Set<String> checks() {
    return Set.copyOf(requests.keySet().stream().map(part -> part.split(" ")[0]).toList());
  }

  private void record(String check, String part, String value) {
    requests.computeIfAbsent(check + " " + part, _ -> new ConcurrentSkipListSet<>()).add(value);
  }

  private static ServerSocketFactory tls(IssuedCertificate own) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("backend", own.key(), new char[0], new Certificate[] {own.certificate()});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context.getServerSocketFactory();
  }

  private void listen(ServerSocketFactory factory, String address, int port, Handler handler)
      throws IOException {
    ServerSocket listener = factory.createServerSocket(port, 128, InetAddress.getByName(address));
    listeners.add(listener);
    Thread.startVirtualThread(() -> {
      try {
        while (true) {
          Socket connection = listener.accept();
          Thread.startVirtualThread(() -> serve(connection, handler));
        }
      } catch (IOException _) {
        // The listener was closed.
      }
    });
  }

  private static void serve(Socket connection, Handler handler) {
    try (connection) {
      handler.handle(connection);
    } catch (IOException _) {
      // The planner was stopped during the check.
    }
  }

  private void readAll(String check, Socket connection) throws IOException {
    record(check, "connection", "opened");
    byte[] sent = connection.getInputStream().readAllBytes();
    if (sent.length > 0) {
      record(check, "data", new String(sent, ISO_8859_1));
    }
  }

  private void answerHttp(String origin, Socket connection) throws IOException {
    var in = new BufferedReader(new InputStreamReader(connection.getInputStream(), ISO_8859_1));
    List<String> head = new ArrayList<>();
    for (String line = in.readLine(); !"".equals(line); line = in.readLine()) {
      if (line == null) {
        return;
      }
      head.add(line);
    }
    String check = origin + head.getFirst().split(" ")[1];
    record(check, "request line", head.getFirst());
    for (String header : head.subList(1, head.size())) {
      String[] parts = header.split(":", 2);
      record(check, "header " + parts[0].toLowerCase(Locale.ROOT), parts[1].strip());
    }
    if (connection instanceof SSLSocket tls) {
      ((ExtendedSSLSession) tls.getSession())
          .getRequestedServerNames()
          .forEach(name -> record(check, "SNI", ((SNIHostName) name).getAsciiName()));
    }

    String address = connection.getLocalAddress().getHostAddress();
    String status = Files.exists(directory.resolve("down/" + address)) ? "503 Down" : "200 OK";
    String body = "{\"free\": %d}".formatted(address.equals(ADDRESSES.getFirst()) ? 100 : 300);
    connection
        .getOutputStream()
        .write(
            "HTTP/1.1 %s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s"
                .formatted(status, body.length(), body)
                .getBytes(ISO_8859_1));
  }

  private void serveGrpc(String check, NettyServerBuilder server) throws IOException {
    HealthGrpc.HealthImplBase health =
        new HealthGrpc.HealthImplBase() {
          @Override
          public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> reply) {
            record(check, "service", request.getService());
            reply.onNext(
                HealthCheckResponse.newBuilder()
                    .setStatus(HealthCheckResponse.ServingStatus.SERVING)
                    .build());
            reply.onCompleted();
          }
        };
    ServerInterceptor recorder =
        new ServerInterceptor() {
          @Override
          public <Q, R> ServerCall.Listener<Q> interceptCall(
              ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            record(check, "authority", call.getAuthority());
            record(check, "metadata keys", headers.keys().stream().sorted().toList().toString());
            return next.startCall(call, headers);
          }
        };
    grpcServers.add(
        server.addService(ServerInterceptors.intercept(health, recorder)).build().start());
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
    try {
      // The next run of the site listens at the same ports.
      for (Server server : grpcServers) {
        server.shutdownNow().awaitTermination();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
