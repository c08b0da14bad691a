package dev.holdfast.testing;

import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.StringJoiner;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// A certificate for a server that a test starts. Nodes and their callers get theirs from the
/// product's `CertificateAuthority` instead.
public final class SelfSignedCertificate {

  /// The name of the PKCS #12 file with the key and the certificate.
  public static final String FILE = "keys.p12";

  public static final String PASSWORD = "changeit";

  private final KeyManagerFactory own;
  private final TrustManagerFactory trusted;

  private SelfSignedCertificate(KeyStore keys) throws GeneralSecurityException {
    own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(keys, PASSWORD.toCharArray());
    trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trusted.init(keys);
  }

  /// Writes a new certificate for `host` to [#FILE] in `directory`.
  ///
  /// @param otherNames in the form of `keytool`, such as `dns:*.example` or `ip:127.0.0.1`
  public static SelfSignedCertificate create(Path directory, String host, String... otherNames)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path file = directory.resolve(FILE);
    StringJoiner names = new StringJoiner(",").add("dns:" + host);
    List.of(otherNames).forEach(names::add);
    Program.of(
            JavaCommand.tool("keytool"),
            "-genkeypair",
            "-keyalg",
            "EC",
            "-dname",
            "CN=" + host,
            "-ext",
            "san=" + names,
            "-storetype",
            "PKCS12",
            "-storepass",
            PASSWORD,
            "-keystore",
            file.toString())
        .output();
    return new SelfSignedCertificate(KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray()));
  }

  /// For a server that presents the certificate.
  public KeyManager[] own() {
    return own.getKeyManagers();
  }

  /// For a client that trusts this certificate and no other.
  public TrustManager[] trusted() {
    return trusted.getTrustManagers();
  }

  /// Presents the certificate as a server, and trusts it as a client.
  public SSLContext context() throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own(), trusted(), null);
    return context;
  }
}
