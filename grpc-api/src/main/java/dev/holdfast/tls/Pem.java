package dev.holdfast.tls;

import io.grpc.util.CertificateUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;

/// Reads certificates and private keys from PEM files.
public final class Pem {

  private static final String KEY_BEGINS = "-----BEGIN PRIVATE KEY-----";
  private static final String CERTIFICATE_BEGINS = "-----BEGIN CERTIFICATE-----";

  /// The three bytes of UTF-8's mark, as [#text] reads them.
  private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

  private Pem() {}

  /// @throws UnusableTlsException if there is none in it
  public static List<X509Certificate> certificates(Path file) {
    byte[] octets = octets(file);
    if (!text(octets).contains(CERTIFICATE_BEGINS)) {
      throw new UnusableTlsException(
          "%s has no certificate: the line '%s' is missing".formatted(file, CERTIFICATE_BEGINS));
    }
    try {
      return List.of(CertificateUtils.getX509Certificates(new ByteArrayInputStream(octets)));
    } catch (GeneralSecurityException garbled) {
      throw new UnusableTlsException(
          "the certificate in %s cannot be read: %s".formatted(file, garbled.getMessage()),
          garbled);
    }
  }

  /// @throws UnusableTlsException if there is none in it, or it is locked with a password
  public static PrivateKey privateKey(Path file) {
    byte[] octets = octets(file);
    if (!text(octets).contains(KEY_BEGINS)) {
      throw new UnusableTlsException(
          ("%s has no PKCS#8 key without a password: the line '%s' is missing. Convert the key with"
                  + " 'openssl pkcs8 -topk8 -nocrypt'")
              .formatted(file, KEY_BEGINS));
    }
    try {
      return CertificateUtils.getPrivateKey(new ByteArrayInputStream(octets));
    } catch (GeneralSecurityException | IOException garbled) {
      throw new UnusableTlsException(
          "the key in %s cannot be read: %s".formatted(file, garbled.getMessage()), garbled);
    }
  }

  private static byte[] octets(Path file) {
    try {
      return withoutPadding(Files.readAllBytes(file));
    } catch (NoSuchFileException missing) {
      throw new UnusableTlsException("there is no file " + file, missing);
    } catch (AccessDeniedException denied) {
      throw new UnusableTlsException("%s may not be read".formatted(file), denied);
    } catch (IOException unreadable) {
      throw new UnusableTlsException(
          "%s cannot be read: %s".formatted(file, unreadable.getMessage()), unreadable);
    }
  }

  /// Removes what editors and terminals add: byte-order marks, also those of files that were
  /// joined, and blanks around the lines.
  private static byte[] withoutPadding(byte[] octets) {
    return text(octets)
        .replace(BYTE_ORDER_MARK, "")
        .lines()
        .map(String::strip)
        .collect(Collectors.joining("\n", "", "\n"))
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String text(byte[] octets) {
    return new String(octets, StandardCharsets.ISO_8859_1);
  }
}
