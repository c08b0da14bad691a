package dev.holdfast.agents.health;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/// The certificate authorities (CAs) that health checks trust.
///
/// @param sockets makes the connections of HTTPS checks
/// @param grpc the same for gRPC
record TrustedAuthorities(Supplier<SocketFactory> sockets, Supplier<ChannelCredentials> grpc) {

  /// Reads Java's certificates only when a check needs them.
  static final TrustedAuthorities OF_JAVA =
      new TrustedAuthorities(SSLSocketFactory::getDefault, TlsChannelCredentials::create);

  /// For the checks that skip verification. They have TLS sessions of their own, so no other check
  /// can resume one that was never verified.
  static TrustedAuthorities anyone() {
    return AnyCertificate.TRUSTED;
  }

  static TrustedAuthorities of(TrustManager... managers) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managers, null);
      SocketFactory sockets = context.getSocketFactory();
      ChannelCredentials grpc = TlsChannelCredentials.newBuilder().trustManager(managers).build();
      return new TrustedAuthorities(() -> sockets, () -> grpc);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /// Trusts the authorities that Java trusts, and a company's own.
  ///
  /// @param pem the contents of `file`
  /// @throws IOException if it has no certificates
  static TrustManager[] managers(Path file, byte[] pem) throws IOException {
    List<Certificate> all = new ArrayList<>(parse(file, pem));
    try {
      for (TrustManager manager : managers(null)) {
        if (manager instanceof X509TrustManager usual) {
          all.addAll(List.<X509Certificate>of(usual.getAcceptedIssuers()));
        }
      }
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (int i = 0; i < all.size(); i++) {
        store.setCertificateEntry("authority-" + i, all.get(i));
      }
      return managers(store);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /// @param store null for the authorities that Java trusts
  private static TrustManager[] managers(KeyStore store) throws GeneralSecurityException {
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  private static Collection<? extends Certificate> parse(Path file, byte[] pem) throws IOException {
    try {
      Collection<? extends Certificate> found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem));
      if (!found.isEmpty()) {
        return found;
      }
    } catch (CertificateException _) {
      // Reported below.
    }
    throw new IOException(
        "%s has no certificates. Give the CA certificates, in PEM format.".formatted(file));
  }

  /// Java would still compare the host name for a plain [X509TrustManager].
  private static final class AnyCertificate extends X509ExtendedTrustManager {
    static final TrustedAuthorities TRUSTED = of(new AnyCertificate());

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      throw new CertificateException("a health check accepts no connections");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
        throws CertificateException {
      checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
