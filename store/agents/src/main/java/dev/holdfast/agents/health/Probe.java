package dev.holdfast.agents.health;

import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.ProbeOptions;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/// Runs one check over a connection of its own. Interrupting a virtual thread ends it early.
///
/// @param authorities those that are trusted at the moment
/// @param environment the variables from which headers can take their values
record Probe(
    Supplier<TrustedAuthorities> authorities, Map<String, String> environment, Routes routes) {

  /// An action on the response to a request.
  private interface Use<T> {
    T apply(ProbeResponse response) throws IOException;
  }

  /// Trusts the certificates that Java trusts.
  Probe() {
    this(() -> TrustedAuthorities.OF_JAVA);
  }

  Probe(Supplier<TrustedAuthorities> authorities) {
    this(authorities, System.getenv(), Routes::ofKernel);
  }

  /// Returns if the backend is healthy.
  ///
  /// @throws IOException with the reason if it is not
  void run(HealthCheck check) throws IOException, NotCheckedException {
    HealthCheck.Options options = check.options();
    switch (options.protocol()) {
      case TCP -> connect(check, options.port()).close();
      case HTTP -> requestHealth(check, false);
      case HTTPS -> requestHealth(check, true);
      case GRPC -> callGrpc(check, InsecureChannelCredentials.create());
      case GRPCS ->
          callGrpc(check, GrpcProbe.withServerName(trusted(check).grpc().get(), options.host()));
      case DNS -> throw new IllegalArgumentException(check + " connects to no backend");
    }
  }

  private void requestHealth(HealthCheck check, boolean isSecure)
      throws IOException, NotCheckedException {
    HealthCheck.Options options = check.options();
    ProbeOptions expected = options.probeOptions();
    var _ =
        send(
            check,
            new HttpRequest(
                isSecure, options.host(), options.port(), options.path(), headers(expected)),
            response -> {
              response.requireStatus(expected.statuses());
              if (!expected.body().isEmpty()) {
                response.requireText(expected.body());
              }
              return true;
            });
  }

  /// gRPC reports a lack of sockets as it does a dead backend, so a socket is tried first.
  private void callGrpc(HealthCheck check, ChannelCredentials credentials)
      throws IOException, NotCheckedException {
    open().close();
    GrpcProbe.run(check, credentials, headers(check.options().probeOptions().withoutHostHeader()));
  }

  /// The weight that the backend reports.
  ///
  /// @throws IOException with the reason if it reports none that can be used
  int weight(HealthCheck check, Capacity capacity) throws IOException, NotCheckedException {
    String answer =
        send(
            check,
            new HttpRequest(
                capacity.isSecure(),
                capacity.host(),
                capacity.port(),
                capacity.path(),
                headers(check.options().probeOptions())),
            response -> {
              response.requireStatus(List.of());
              return response.wholeBody();
            });
    try {
      return CapacityAnswer.weight(answer, capacity.pointer());
    } catch (IllegalArgumentException unusable) {
      throw new IOException(unusable.getMessage(), unusable);
    }
  }

  private Map<String, String> headers(ProbeOptions options) throws NotCheckedException {
    Map<String, String> values = new LinkedHashMap<>();
    for (ProbeOptions.Header header : options.headers()) {
      values.put(header.name(), header.isVariable() ? variable(header.value()) : header.value());
    }
    return values;
  }

  /// A secret that comes from a file often ends with a line break.
  private String variable(String name) throws NotCheckedException {
    String value = environment.getOrDefault(name, "").strip();
    if (value.isEmpty() || !ProbeOptions.Header.isValue(value)) {
      throw new NotCheckedException(
          "the planner's environment variable %s is %s. Set it, and restart the planner"
              .formatted(name, value.isEmpty() ? "not set" : "not one line of printable ASCII"));
    }
    return value;
  }

  private <T> T send(HealthCheck check, HttpRequest request, Use<T> use)
      throws IOException, NotCheckedException {
    try (Socket socket = connect(check, request.port())) {
      if (!request.isSecure()) {
        return use.apply(request.send(socket));
      }
      try (Socket secure = secure(socket, check, request)) {
        return use.apply(request.send(secure));
      }
    }
  }

  private static SocketChannel open() throws NotCheckedException {
    try {
      return SocketChannel.open();
    } catch (IOException failed) {
      throw NotCheckedException.withoutSocket(failed);
    }
  }

  /// Java throws the same [BindException] if this machine lacks a local port, and if an IPv6 router
  /// replies "administratively prohibited". So the connection is made in two steps: the first fails
  /// only for local causes, and the second only after a packet was sent.
  private Socket connect(HealthCheck check, int port) throws IOException, NotCheckedException {
    SocketChannel channel = open();
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
      beginConnection(channel, new InetSocketAddress(check.address(), port));
      channel.configureBlocking(true);
      finishConnection(channel);
      return channel.socket();
    } finally {
      if (!channel.isConnected()) {
        channel.close();
      }
    }
  }

  private void beginConnection(SocketChannel channel, InetSocketAddress backend)
      throws IOException, NotCheckedException {
    try {
      channel.connect(backend);
    } catch (BindException local) {
      if (!routes.leadTo(backend.getAddress())) {
        // The caller decides whether a missing route counts.
        throw local;
      }
      throw new NotCheckedException(
          "the planner's machine has no local address or port for the connection, or forbids it: "
              + local.getMessage());
    }
  }

  private static void finishConnection(SocketChannel channel) throws IOException {
    try {
      channel.finishConnect();
    } catch (BindException reply) {
      throw new IOException("the network prohibits the connection: " + reply.getMessage(), reply);
    }
  }

  private TrustedAuthorities trusted(HealthCheck check) {
    return check.options().probeOptions().skipsTlsVerification()
        ? TrustedAuthorities.anyone()
        : authorities.get();
  }

  private Socket secure(Socket socket, HealthCheck check, HttpRequest request) throws IOException {
    String host = request.host();
    SSLSocketFactory factory = (SSLSocketFactory) trusted(check).sockets().get();
    SSLSocket secure = (SSLSocket) factory.createSocket(socket, host, request.port(), true);
    SSLParameters parameters = secure.getSSLParameters();
    boolean hasUnderscore = host.contains("_");
    if (hasUnderscore || ServerName.hasOneLabel(host)) {
      parameters.setServerNames(List.of(new ServerName(host)));
    }
    if (!hasUnderscore) {
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    secure.setSSLParameters(parameters);
    try {
      secure.startHandshake();
    } catch (SSLException failed) {
      throw new SSLException(TlsFailure.reason(failed, host).orElseThrow(), failed);
    }
    if (hasUnderscore && !check.options().probeOptions().skipsTlsVerification()) {
      CertificateName.requireFor(host, secure.getSession());
    }
    return secure;
  }
}
