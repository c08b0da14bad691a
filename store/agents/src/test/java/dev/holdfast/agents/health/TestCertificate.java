package dev.holdfast.agents.health;

import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// A new certificate for `www.example` and `*.apps.example`.
///
/// @param own for a server that presents it
/// @param trusted for a client that trusts it and no other
record TestCertificate(KeyManager[] own, TrustManager[] trusted) {

  private static final char[] PASSWORD = "changeit".toCharArray();

  static TestCertificate create(Path folder)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path file = folder.resolve("keys.p12");
    Program.of(
            JavaCommand.tool("keytool"),
            "-genkeypair",
            "-keyalg",
            "EC",
            "-dname",
            "CN=www.example",
            "-ext",
            "san=dns:www.example,dns:*.apps.example",
            "-alias",
            "backend",
            "-storetype",
            "PKCS12",
            "-storepass",
            new String(PASSWORD),
            "-keystore",
            file.toString())
        .output();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      keys.load(in, PASSWORD);
    }
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(keys, PASSWORD);
    TrustManagerFactory trusted =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trusted.init(keys);
    return new TestCertificate(own.getKeyManagers(), trusted.getTrustManagers());
  }

  /// Presents the certificate as a server, and trusts it as a client.
  SSLContext context() throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own, trusted, null);
    return context;
  }
}
