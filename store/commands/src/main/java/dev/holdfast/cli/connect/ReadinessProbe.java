package dev.holdfast.cli.connect;

import dev.holdfast.tls.ReloadingTls;
import dev.holdfast.tls.TlsFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/// Asks single nodes at their HTTP ports whether they are ready.
public final class ReadinessProbe {

  /// What a node must be ready for.
  public enum Service {
    ALL("/readyz"),
    DNS("/readyz/dns");

    private final String path;

    Service(String path) {
      this.path = path;
    }
  }

  private final Optional<SSLSocketFactory> tls;
  private final int timeoutMillis;

  /// @param tls absent for nodes without TLS
  /// @param timeout for the connection, and again for the response
  public ReadinessProbe(Optional<TlsFiles> tls, Duration timeout) {
    this.tls = tls.map(ReadinessProbe::sockets);
    this.timeoutMillis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
  }

  private static SSLSocketFactory sockets(TlsFiles files) {
    try (ReloadingTls own = ReloadingTls.open(files)) {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          files.own().isPresent() ? new KeyManager[] {own.keyManager()} : new KeyManager[0],
          new TrustManager[] {own.trustManager()},
          null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("this Java platform has no TLS", impossible);
    }
  }

  /// Returns the node's response if the node is not ready, and nothing if it is.
  ///
  /// @param address the node's HTTP address, as `HOST:PORT`
  /// @throws IOException if the node does not answer
  public Optional<String> whyNotReady(String address, Service service) throws IOException {
    URI url = URI.create((tls.isPresent() ? "https://" : "http://") + address + service.path);
    HttpURLConnection page = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
    if (page instanceof HttpsURLConnection secured) {
      tls.ifPresent(secured::setSSLSocketFactory);
    }
    page.setInstanceFollowRedirects(false);
    page.setConnectTimeout(timeoutMillis);
    page.setReadTimeout(timeoutMillis);
    int status = page.getResponseCode();
    if (status == HttpURLConnection.HTTP_OK) {
      return Optional.empty();
    }
    if (status != HttpURLConnection.HTTP_UNAVAILABLE) {
      throw new IOException("the response to %s is not that of a node".formatted(url));
    }
    try (InputStream body = page.getErrorStream()) {
      return Optional.of(
          body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8).strip());
    }
  }
}
