package dev.holdfast.dns.signer;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bouncycastle.util.BigIntegers;

/// Reads and writes key files: BIND's `.private` and `.key`, and for reading also Knot's `.pem`
/// (PKCS #8).
public final class KeyFile {

  private static final Pattern PEM =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]*)-----END PRIVATE KEY-----");

  private static final String SUPPORTED =
      "Holdfast signs with algorithms 8, 13 and 15; roll the zone to one of them at its present signer";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /// Matches the value of a DNSKEY record, which follows the word DNSKEY or begins a line.
  /// Parentheses may continue the value over several lines.
  private static final Pattern DNSKEY =
      Pattern.compile("(?im)(?:^|\\hDNSKEY)\\h*(\\([^)]*|25[67]\\h+3\\h[^(\\n]*(?:\\([^)]*)?)");

  /// The lines of an RSA key in a `.private` file, in the order of PKCS #1.
  private static final List<String> RSA_FIELDS =
      List.of(
          "Modulus",
          "PublicExponent",
          "PrivateExponent",
          "Prime1",
          "Prime2",
          "Exponent1",
          "Exponent2",
          "Coefficient");

  private KeyFile() {}

  /// @throws IllegalArgumentException if `text` is not a usable key. The message gives the cause,
  ///   and never contains the key
  public static PrivateKey parse(String text) {
    Matcher pem = PEM.matcher(text);
    if (pem.find()) {
      return pkcs8(base64(pem.group(1)));
    }
    String number =
        field(text, "Algorithm", "[0-9]{1,3}")
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "it is neither a .private file of BIND nor an unencrypted .pem file of Knot"));
    Algorithm algorithm =
        Algorithm.of(Integer.parseInt(number))
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "its key has algorithm %s. %s".formatted(number, SUPPORTED)));
    if (algorithm == Algorithm.RSASHA256) {
      return rsa(text);
    }
    byte[] octets = octets(text, "PrivateKey");
    // BIND writes the number of an ECDSA key without leading zeros.
    return new PrivateKey(
        algorithm,
        algorithm == Algorithm.ECDSAP256SHA256 && octets.length < PrivateKey.OCTETS
            ? padded(new BigInteger(1, octets))
            : octets);
  }

  private static PrivateKey rsa(String text) {
    List<BigInteger> n =
        RSA_FIELDS.stream().map(name -> new BigInteger(1, octets(text, name))).toList();
    RSAPrivateCrtKeySpec spec =
        new RSAPrivateCrtKeySpec(
            n.get(0), n.get(1), n.get(2), n.get(3), n.get(4), n.get(5), n.get(6), n.get(7));
    return new PrivateKey(Algorithm.RSASHA256, RsaKeys.of(spec).getEncoded());
  }

  private static byte[] octets(String text, String name) {
    return base64(
        field(text, name, "\\S+")
            .orElseThrow(
                () -> new IllegalArgumentException("it has no line '%s:'".formatted(name))));
  }

  private static Optional<String> field(String text, String name, String value) {
    Matcher line = Pattern.compile("(?im)^\\h*%s:\\h*(%s)".formatted(name, value)).matcher(text);
    return line.find() ? Optional.of(line.group(1)) : Optional.empty();
  }

  private static byte[] base64(String text) {
    try {
      return Base64.getDecoder().decode(text.replaceAll("\\s", ""));
    } catch (IllegalArgumentException _) {
      throw new IllegalArgumentException("its key is not in base 64");
    }
  }

  private static byte[] padded(BigInteger number) {
    return BigIntegers.asUnsignedByteArray(PrivateKey.OCTETS, number);
  }

  /// A `.pem` file does not name the digest of an RSA key. If the zone uses another one than
  /// SHA-256, the key gets another tag, and the store refuses it as unknown to resolvers.
  private static PrivateKey pkcs8(byte[] der) {
    if (decoded("RSA", der).isPresent()) {
      return new PrivateKey(Algorithm.RSASHA256, der);
    }
    Object key = decoded("Ed25519", der).or(() -> decoded("EC", der)).orElse(null);
    if (key instanceof EdECPrivateKey edwards) {
      return new PrivateKey(Algorithm.ED25519, edwards.getBytes().orElseThrow());
    }
    if (key instanceof ECPrivateKey ec && ec.getParams().getOrder().equals(PrivateKey.order())) {
      return new PrivateKey(Algorithm.ECDSAP256SHA256, padded(ec.getS()));
    }
    throw new IllegalArgumentException("its key is damaged, or of another algorithm. " + SUPPORTED);
  }

  private static Optional<Object> decoded(String algorithm, byte[] der) {
    try {
      return Optional.of(
          KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der)));
    } catch (GeneralSecurityException _) {
      return Optional.empty();
    }
  }

  /// The values of the DNSKEY records in `text`: a `.key` file, a zone file or the output of `dig`.
  ///
  /// @throws IllegalArgumentException if there is none
  public static List<String> publicKeys(String text) {
    List<String> values =
        DNSKEY
            .matcher(text.replaceAll(";.*", ""))
            .results()
            .map(value -> value.group(1).replace('(', ' ').strip().replaceAll("\\s+", " "))
            .toList();
    if (values.isEmpty()) {
      throw new IllegalArgumentException("it has no DNSKEY record");
    }
    return values;
  }

  /// The name that BIND gives the files of a key, without the extension.
  public static String name(DomainName zone, Dnskey key) {
    String safe = zone.toString().replace("/", "%2F");
    return String.format(Locale.ROOT, "K%s+%03d+%05d", safe, key.algorithm(), key.tag());
  }

  /// The text of a `.key` file.
  public static String publicText(DomainName zone, Dnskey key) {
    return "%s IN DNSKEY %s\n".formatted(zone, RdataText.print(RecordType.DNSKEY, key.rdata()));
  }

  /// The text of a `.private` file. BIND and Knot publish and use the key from the time `since` on.
  public static String privateText(PrivateKey key, Instant since) {
    return """
    Private-key-format: v1.3
    Algorithm: %d (%s)
    %s
    Created: %4$s
    Publish: %4$s
    Activate: %4$s
    """
        .formatted(
            key.algorithm().number(),
            key.algorithm(),
            key.rsa().map(KeyFile::lines).orElseGet(() -> line("PrivateKey", key.toBytes())),
            TIME.format(since));
  }

  private static String lines(RSAPrivateCrtKey key) {
    List<BigInteger> numbers =
        List.of(
            key.getModulus(),
            key.getPublicExponent(),
            key.getPrivateExponent(),
            key.getPrimeP(),
            key.getPrimeQ(),
            key.getPrimeExponentP(),
            key.getPrimeExponentQ(),
            key.getCrtCoefficient());
    return IntStream.range(0, numbers.size())
        .mapToObj(i -> line(RSA_FIELDS.get(i), RsaKeys.unsigned(numbers.get(i))))
        .collect(Collectors.joining("\n"));
  }

  private static String line(String name, byte[] octets) {
    return name + ": " + Base64.getEncoder().encodeToString(octets);
  }
}
