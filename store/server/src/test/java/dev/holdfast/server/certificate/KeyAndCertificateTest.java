package dev.holdfast.server.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.tls.ReloadingTls;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.tls.UnusableTlsException;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECPrivateKeySpec;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A key is accepted only with its own certificate, whatever form its file has.
class KeyAndCertificateTest {

  private static final Duration DAY = Duration.ofDays(1);

  @TempDir private Path directory;

  @BeforeEach
  void issue() throws Exception {
    CertificateAuthority authority = CertificateAuthority.create("main", DAY);
    authority.write(directory);
    IssuedCertificate ada = authority.caller("ada", DAY);
    ada.write(directory, "ada");
    new IssuedCertificate(ada.certificate(), withoutPublicKey(ada.key())).write(directory, "short");
    IssuedCertificate ben = authority.caller("ben", DAY);
    ben.write(directory, "ben");
    new IssuedCertificate(ben.certificate(), withoutPublicKey(ben.key())).write(directory, "other");
  }

  /// As Java writes keys.
  private static PrivateKey withoutPublicKey(PrivateKey key) throws Exception {
    ECPrivateKey elliptic = (ECPrivateKey) key;
    return KeyFactory.getInstance("EC")
        .generatePrivate(new ECPrivateKeySpec(elliptic.getS(), elliptic.getParams()));
  }

  private TlsFiles files(String certificate, String key) {
    return TlsFiles.of(
        directory.resolve("ca.crt"),
        directory.resolve(certificate + ".crt"),
        directory.resolve(key + ".key"));
  }

  @Test
  void theKeyOfACertificateIsAccepted() {
    for (String key : new String[] {"ada", "short"}) {
      try (ReloadingTls opened = ReloadingTls.open(files("ada", key))) {
        assertThat(opened.hasOwn()).isTrue();
      }
    }
  }

  @Test
  void theKeyOfAnotherCertificateIsRefused() {
    for (String key : new String[] {"ben", "other"}) {
      assertThatThrownBy(() -> ReloadingTls.open(files("ada", key)))
          .isInstanceOf(UnusableTlsException.class)
          .hasMessageContaining("%s.key does not belong to the certificate in", key)
          .hasMessageEndingWith("ada.crt");
    }
  }
}
