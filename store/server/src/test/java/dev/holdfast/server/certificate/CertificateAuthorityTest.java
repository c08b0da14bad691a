package dev.holdfast.server.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import dev.holdfast.tls.PeerNames;
import dev.holdfast.tls.Pem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// OpenSSL checks the certificates, because it is stricter than Java.
@Tag("thorough")
class CertificateAuthorityTest {

  private static final Duration DAY = Duration.ofDays(1);

  @TempDir private Path directory;

  private String openssl(String... arguments) throws Exception {
    List<String> command = Stream.concat(Stream.of("openssl"), Arrays.stream(arguments)).toList();
    return Program.of(command).in(directory).output();
  }

  private String verified(String certificate, String purpose) throws Exception {
    return openssl("verify", "-x509_strict", "-CAfile", "ca.crt", "-purpose", purpose, certificate);
  }

  @Test
  void openSslAcceptsItsCertificates() throws Exception {
    CertificateAuthority authority = CertificateAuthority.create("main", Duration.ofDays(20_000));
    authority.write(directory);
    authority
        .node("main", "n1", List.of("ns1.example.net", "192.0.2.1", "2001:db8::1"), DAY)
        .write(directory, "n1");
    authority.caller("ada", DAY).write(directory, "ada");

    assertThat(verified("n1.crt", "sslserver")).contains("n1.crt: OK");
    assertThat(verified("ada.crt", "sslclient")).contains("ada.crt: OK");
    assertThat(openssl("x509", "-in", "n1.crt", "-noout", "-ext", "subjectAltName"))
        .contains(
            "URI:holdfast://main/node/n1, DNS:main.holdfast.internal, DNS:ns1.example.net,"
                + " IP Address:192.0.2.1, IP Address:2001:DB8:0:0:0:0:0:1");
  }

  @Test
  void itsKeysContainThePublicKey() throws Exception {
    CertificateAuthority.create("main", DAY).caller("ada", DAY).write(directory, "ada");

    assertThat(openssl("pkey", "-in", "ada.key", "-noout", "-check")).contains("Key is valid");
    assertThat(openssl("pkey", "-in", "ada.key", "-pubout"))
        .isEqualTo(openssl("x509", "-in", "ada.crt", "-noout", "-pubkey"));
    byte[] key = Pem.privateKey(directory.resolve("ada.key")).getEncoded();
    byte[] inCertificate =
        Pem.certificates(directory.resolve("ada.crt")).getFirst().getPublicKey().getEncoded();
    assertThat(key)
        .endsWith(
            Arrays.copyOfRange(inCertificate, inCertificate.length - 65, inCertificate.length));
  }

  @Test
  void keepsUnusualNames() {
    CertificateAuthority authority = CertificateAuthority.create("größe, \"eu\"", DAY);

    assertThat(authority.cluster()).isEqualTo("größe, \"eu\"");
    assertThat(PeerNames.callerOf(authority.caller("a+b=c; \\d", DAY).certificate()))
        .contains("a+b=c; \\d");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa:2048", "ec:parameters"})
  void signsWithTheKeyOfAnotherAuthority(String key) throws Exception {
    openssl("ecparam", "-name", "secp384r1", "-out", "parameters");
    openssl(
        "req",
        "-x509",
        "-nodes",
        "-newkey",
        key,
        "-subj",
        "/O=Example Org/CN=root",
        "-addext",
        "keyUsage=keyCertSign",
        "-keyout",
        "ca.key",
        "-out",
        "ca.crt");

    CertificateAuthority.load(directory).caller("ada", DAY).write(directory, "ada");

    assertThat(verified("ada.crt", "sslclient")).contains("ada.crt: OK");
  }
}
