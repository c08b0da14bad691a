package dev.holdfast.dns.server;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/// The address and certificate for DNS over TLS (RFC 7858).
///
/// @param address port 0 selects a free port
/// @param context used for each connection, so its key manager may change the certificate at any
///   time
/// @param callers returns the principal that a connection's certificate names, if there is a valid
///   one
public record DnsServerTls(
    InetSocketAddress address, SSLContext context, Function<SSLSession, Optional<String>> callers) {

  /// The ALPN name of DNS over TLS, for clients that offer several protocols on one port (RFC 7858,
  /// section 3.1).
  private static final String PROTOCOL = "dot";

  /// Creates the server's side of one connection. A client certificate is optional, because only
  /// zone transfers may need one.
  SSLEngine engine() {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setWantClientAuth(true);
    parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
    parameters.setApplicationProtocols(new String[] {PROTOCOL});
    engine.setSSLParameters(parameters);
    return engine;
  }
}
