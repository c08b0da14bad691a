package dev.holdfast.agents.health;

import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.HealthCheck;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.StandardConstants;

/// Runs one check over a connection of its own. Interrupting a virtual thread ends it early.
///
/// @param tls makes the connections of HTTPS checks, and reads certificates when first used
/// @param grpcTls the same for gRPC
record Probe(Supplier<SocketFactory> tls, Supplier<ChannelCredentials> grpcTls) {

  /// This process could not open a socket, which is no fault of the backend.
  static final class NoSocketException extends IOException {
    private static final long serialVersionUID = 1L;

    NoSocketException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /// An action on an open connection.
  private interface Use<T> {
    T apply(Socket socket) throws IOException;
  }

  /// Trusts the certificates that Java trusts.
  Probe() {
    this(SSLSocketFactory::getDefault, TlsChannelCredentials::create);
  }

  /// Also trusts further certificate authorities.
  static Probe trusting(TrustedAuthorities authorities) {
    SSLSocketFactory sockets = authorities.sockets();
    ChannelCredentials credentials =
        TlsChannelCredentials.newBuilder().trustManager(authorities.managers()).build();
    return new Probe(() -> sockets, () -> credentials);
  }

  /// Returns if the backend is healthy.
  ///
  /// @throws IOException with the reason if it is not
  void run(HealthCheck check) throws IOException {
    HealthCheck.Options options = check.options();
    switch (options.protocol()) {
      case TCP -> connect(check, options.port(), Optional.empty(), _ -> true);
      case HTTP, HTTPS -> {
        boolean isSecure = options.protocol() == HealthCheck.Protocol.HTTPS;
        HttpRequest request = new HttpRequest(options.host(), options.path());
        connect(
            check,
            options.port(),
            secureHost(isSecure, options.host()),
            socket -> {
              request.requireSuccess(socket);
              return true;
            });
      }
      case GRPC -> callGrpc(check, InsecureChannelCredentials.create());
      case GRPCS -> callGrpc(check, grpcTls.get());
      case DNS -> throw new IllegalArgumentException(check + " connects to no backend");
    }
  }

  /// gRPC reports a lack of sockets as it does a dead backend, so a socket is tried first.
  private static void callGrpc(HealthCheck check, ChannelCredentials credentials)
      throws IOException {
    open().close();
    GrpcProbe.run(check, credentials);
  }

  private static Socket open() throws IOException {
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      // Java takes the file descriptor when the first option is set.
      socket.setTcpNoDelay(true);
      return socket;
    } catch (IOException failed) {
      socket.close();
      throw new NoSocketException(failed);
    }
  }

  /// The weight that the backend reports.
  ///
  /// @throws IOException with the reason if it reports none that can be used
  int weight(HealthCheck check, Capacity capacity) throws IOException {
    HttpRequest request = new HttpRequest(capacity.host(), capacity.path());
    String answer =
        connect(
            check,
            capacity.port(),
            secureHost(capacity.isSecure(), capacity.host()),
            request::body);
    try {
      return CapacityAnswer.weight(answer, capacity.pointer());
    } catch (IllegalArgumentException unusable) {
      throw new IOException(unusable.getMessage(), unusable);
    }
  }

  private static Optional<String> secureHost(boolean isSecure, String host) {
    return Optional.of(host).filter(_ -> isSecure);
  }

  /// @param secureHost for which the backend must have a certificate; empty without TLS
  private <T> T connect(HealthCheck check, int port, Optional<String> secureHost, Use<T> use)
      throws IOException {
    try (Socket socket = open()) {
      socket.connect(new InetSocketAddress(check.address(), port));
      if (secureHost.isEmpty()) {
        return use.apply(socket);
      }
      try (Socket secure = secure(socket, secureHost.get(), port)) {
        return use.apply(secure);
      }
    }
  }

  private Socket secure(Socket socket, String host, int port) throws IOException {
    SSLSocketFactory factory = (SSLSocketFactory) tls.get();
    SSLSocket secure = (SSLSocket) factory.createSocket(socket, host, port, true);
    SSLParameters parameters = secure.getSSLParameters();
    if (host.contains("_")) {
      parameters.setServerNames(List.of(new AnyHostName(host)));
      secure.setSSLParameters(parameters);
      secure.startHandshake();
      CertificateName.requireFor(host, secure.getSession());
    } else {
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      secure.setSSLParameters(parameters);
    }
    return secure;
  }

  /// A host for TLS, also one with an underscore: [javax.net.ssl.SNIHostName] refuses those.
  private static final class AnyHostName extends SNIServerName {

    AnyHostName(String host) {
      super(StandardConstants.SNI_HOST_NAME, host.getBytes(StandardCharsets.US_ASCII));
    }
  }
}
