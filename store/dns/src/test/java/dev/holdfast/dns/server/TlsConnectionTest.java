package dev.holdfast.dns.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.server.DnsClient.Connection;
import dev.holdfast.dns.update.UpdateText;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.testing.SelfSignedCertificate;
import dev.holdfast.zone.Zones;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Message;

/// DNS over TLS (RFC 7858): TLS clients get the same answers as over TCP, and other clients get
/// none.
class TlsConnectionTest {

  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration SHORT = Duration.ofMillis(500);

  private static final Zones ZONES =
      TestZones.of(
          """
          $ORIGIN example.
          $TTL 600
          @ SOA ns1.example.org. hostmaster 42 7200 900 1209600 300
          @ NS ns1.example.org.
          www A 192.0.2.80
          $GENERATE 0-1999 huge AAAA 2001:db8::${0,1,x}
          """);

  @TempDir private static Path directory;

  private static SSLContext context;

  private final CountingListener counts = new CountingListener();

  /// A context that shows, and trusts, one certificate of its own making.
  @BeforeAll
  static void makeCertificate() throws IOException, InterruptedException, GeneralSecurityException {
    context = SelfSignedCertificate.create(directory, "front").context();
  }

  private DnsServer start(Duration idleTimeout) {
    InetSocketAddress anywhere = new InetSocketAddress("127.0.0.1", 0);
    return DnsServer.start(
        DnsServerOptions.builder(anywhere)
            .connections(new ConnectionLimits(512, 512, idleTimeout))
            .tls(Optional.of(new DnsServerTls(anywhere, context, _ -> Optional.empty())))
            .build(),
        () -> ZONES,
        AnswerPolicy.ALWAYS,
        counts);
  }

  private static SSLSocket connect(DnsServer front, String... protocols) throws IOException {
    InetSocketAddress server = front.tlsAddress().orElseThrow();
    SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket(server.getAddress(), server.getPort());
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(protocols);
    socket.setSSLParameters(parameters);
    socket.setSoTimeout(DnsClient.TIMEOUT_MILLIS);
    return socket;
  }

  @Test
  void answersPipelinedQueriesInOrder() throws IOException {
    try (DnsServer front = start(LONG);
        Connection connection = new Connection(connect(front))) {
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      for (int id = 0; id < 100; id++) {
        all.writeBytes(
            Connection.framed(query(id, id % 10 == 0 ? "huge.example. AAAA" : "www.example. A")));
      }

      connection.sendRaw(all.toByteArray());

      for (int id = 0; id < 100; id++) {
        assertThat(connection.receive().getHeader().getID()).isEqualTo(id);
      }
      assertThat(counts.count("TLS NOERROR")).isEqualTo(100);
    }
  }

  @Test
  void selectsDnsOverTlsAmongOfferedProtocols() throws IOException {
    try (DnsServer front = start(LONG);
        SSLSocket socket = connect(front, "h2", "dot")) {
      socket.startHandshake();

      assertThat(socket.getApplicationProtocol()).isEqualTo("dot");
    }
  }

  @Test
  void refusesClientsThatOfferOnlyOtherProtocols() throws IOException {
    try (DnsServer front = start(LONG);
        SSLSocket socket = connect(front, "h2")) {
      assertThatThrownBy(socket::startHandshake).isInstanceOf(SSLException.class);
    }
  }

  @Test
  void doesNotAnswerClientsWithoutTls() throws IOException {
    try (DnsServer front = start(LONG)) {
      InetSocketAddress server = front.tlsAddress().orElseThrow();
      try (Socket plain = new Socket(server.getAddress(), server.getPort())) {
        plain.setSoTimeout(DnsClient.TIMEOUT_MILLIS);
        plain.getOutputStream().write(Connection.framed(query(7, "www.example. A")));

        // An alert of TLS may come first; a response has its id in its third and fourth octet.
        byte[] received = plain.getInputStream().readNBytes(4);
        assertThat(received.length < 4 || received[2] != 0 || received[3] != 7).isTrue();
      }
      try (Connection connection = new Connection(connect(front))) {
        connection.send(query(8, "www.example. A"));
        assertThat(connection.receive().getHeader().getID()).isEqualTo(8);
      }
    }
  }

  @Test
  void closesConnectionsThatSendNothing() throws IOException {
    try (DnsServer front = start(SHORT)) {
      InetSocketAddress server = front.tlsAddress().orElseThrow();
      try (Connection silent = new Connection(new Socket(server.getAddress(), server.getPort()))) {
        assertThat(silent.isClosedByServer()).isTrue();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"false, TLS 10.0.0.1 ns2", "true, TLS 10.0.0.1 nobody"})
  void aCertificateCountsOnlyIfTheProxyPassesTlsThrough(boolean isHeaderInsideTls, String expected)
      throws IOException {
    InetSocketAddress anywhere = new InetSocketAddress("127.0.0.1", 0);
    List<String> clients = new CopyOnWriteArrayList<>();
    DnsServerOptions options =
        DnsServerOptions.builder(anywhere)
            .proxies(Proxied.LOOPBACK)
            .connections(new ConnectionLimits(8, 8, LONG))
            .tls(Optional.of(new DnsServerTls(anywhere, context, _ -> Optional.of("ns2"))))
            .updates((request, client) -> {
              clients.add(
                  "%s %s %s"
                      .formatted(
                          client.transport(),
                          client.address().getHostAddress(),
                          client.caller().get().orElse("nobody")));
              return CompletableFuture.completedFuture(
                  new Reply.Message(request, Rcode.NOERROR, false));
            })
            .build();
    try (DnsServer front = DnsServer.start(options, () -> ZONES, AnswerPolicy.ALWAYS, counts);
        Socket plain = new Socket("127.0.0.1", front.tlsAddress().orElseThrow().getPort());
        Socket tls =
            context.getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), true);
        Connection connection = new Connection(tls)) {
      (isHeaderInsideTls ? tls : plain).getOutputStream().write(Proxied.header("10.0.0.1"));
      connection.send(UpdateText.message("example.", "add www.example. 60 A 192.0.2.1").toWire());
      connection.receive();

      assertThat(clients).containsExactly(expected);
    }
  }

  private static byte[] query(int id, String question) {
    Message query = Messages.query(question);
    query.getHeader().setID(id);
    return query.toWire();
  }
}
