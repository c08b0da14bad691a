package dev.holdfast.server.certificate;

import dev.holdfast.file.AtomicFile;
import dev.holdfast.tls.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;

/// A certificate and its private key.
public record IssuedCertificate(X509Certificate certificate, PrivateKey key) {

  public static final String CERTIFICATE = ".crt";
  public static final String KEY = ".key";

  private static final String LABEL = "CERTIFICATE";

  /// Reads `NAME.crt` and `NAME.key` in `directory`.
  ///
  /// @throws dev.holdfast.tls.UnusableTlsException if one of them is missing or unreadable
  public static IssuedCertificate read(Path directory, String name) {
    return new IssuedCertificate(
        Pem.certificates(directory.resolve(name + CERTIFICATE)).getFirst(),
        Pem.privateKey(directory.resolve(name + KEY)));
  }

  /// Replaces `NAME.crt` in `directory` atomically. The key file stays, so this certificate must be
  /// for the same key.
  public void replace(Path directory, String name) throws IOException {
    String text = PemFiles.text(LABEL, encoded());
    AtomicFile.replace(
        directory.resolve(name + CERTIFICATE), AtomicFile.utf8(out -> out.write(text)));
  }

  /// Writes both into `directory`, as `NAME.crt` and `NAME.key`.
  ///
  /// @throws java.nio.file.FileAlreadyExistsException if one of them is there
  public void write(Path directory, String name) throws IOException {
    PemFiles.writeNew(directory.resolve(name + KEY), "PRIVATE KEY", key.getEncoded(), true);
    PemFiles.writeNew(directory.resolve(name + CERTIFICATE), LABEL, encoded(), false);
  }

  private byte[] encoded() {
    try {
      return certificate.getEncoded();
    } catch (CertificateEncodingException impossible) {
      throw new IllegalStateException("a certificate that was read has an encoding", impossible);
    }
  }

  /// Never shows the key.
  @Override
  public String toString() {
    return "Issued[%s]".formatted(certificate.getSubjectX500Principal());
  }
}
