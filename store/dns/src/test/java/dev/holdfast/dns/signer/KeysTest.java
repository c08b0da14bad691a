package dev.holdfast.dns.signer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.record.Encrypted;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.SigningKey;
import java.math.BigInteger;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Keys: their signatures, their files, their encryption, and the memory for signatures.
class KeysTest {

  private static final HexFormat HEX = HexFormat.of();

  /// The search for the primes of an RSA key takes seconds, so the tests share one key.
  private static final PrivateKey RSA = PrivateKey.random(Algorithm.RSASHA256);

  /// RFC 6979, appendix A.2.5: nodes of all releases must make these octets.
  @Test
  void ecdsaIsDeterministic() {
    PrivateKey key =
        new PrivateKey(
            Algorithm.ECDSAP256SHA256,
            HEX.parseHex("c9afa9d845ba75166b5c215767b1d6934e50c3db36e89b127b8a622b120f6721"));

    assertThat(HEX.formatHex(key.sign("sample".getBytes(US_ASCII))))
        .isEqualTo(
            "efd48b2aacb6a8fd1140dd9cd45e81d69d2c877b56aaf991c34d0ea84eaf3716"
                + "f7cb1c942d657c41d436c7a1b6e29f65f3e900dbb9aff4064dc4ab2f843acda8");
  }

  @ParameterizedTest
  @EnumSource
  void aKeyFileIsReadInEverySpelling(Algorithm algorithm) {
    PrivateKey key = algorithm == Algorithm.RSASHA256 ? RSA : PrivateKey.random(algorithm);
    String text = KeyFile.privateText(key, Instant.EPOCH);

    for (String saved : List.of(text, text.replace("\n", " \r\n"), text.replace(": ", ":\t"))) {
      assertThat(KeyFile.parse(saved).dnskey(Dnskey.KSK)).isEqualTo(key.dnskey(Dnskey.KSK));
    }
  }

  @Test
  void anEcdsaKeyMayLackItsLeadingZeros() {
    PrivateKey key = KeyFile.parse("Algorithm: 13 (ECDSAP256SHA256)\nPrivateKey: AQI=\n");

    assertThat(new BigInteger(1, key.toBytes())).isEqualTo(0x0102);
  }

  @Test
  void otherFilesAreRefusedWithTheCause() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp384r1"));
    String p384 =
        "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----"
            .formatted(
                Base64.getMimeEncoder()
                    .encodeToString(generator.generateKeyPair().getPrivate().getEncoded()));

    assertThatThrownBy(() -> KeyFile.parse(p384)).hasMessageContaining("another algorithm");
    assertThatThrownBy(() -> KeyFile.parse("Algorithm: 5 (RSASHA1)"))
        .hasMessageContaining("algorithm 5");
    String rsa = KeyFile.privateText(RSA, Instant.EPOCH);
    assertThatThrownBy(() -> KeyFile.parse(rsa.replaceFirst("Prime1: .*", "Prime1: AQI=")))
        .hasMessageContaining("damaged");
    assertThatThrownBy(() -> KeyFile.parse(rsa.replaceFirst("Modulus: .*", "")))
        .hasMessageContaining("no line 'Modulus:'");
    assertThatThrownBy(() -> KeyFile.parse("example. IN DNSKEY 257 3 13 AQI="))
        .hasMessageContaining("neither a .private file");
    assertThatThrownBy(() -> KeyFile.parse("Algorithm: 13\nPrivateKey: AA=="))
        .hasMessageContaining("not a private key");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "; a key\nexample. 60 IN DNSKEY 256 3 13 AQID BA==\n",
        "256 3 13 AQID BA==\r\n",
        "example.\t60\tIN\tdnskey\t256 3 13 (\n\tAQID\n\tBA==\n\t) ; ZSK\n",
        "@ DNSKEY ( 256 3 13\n AQID BA== )\n@ RRSIG DNSKEY 13 1 60 1 1 1 . AQID\n"
            + "@ CDNSKEY 257 3 13 AQID\n"
      })
  void publicKeysAreFoundInFilesAndInTheOutputOfDig(String text) {
    assertThat(KeyFile.publicKeys(text)).containsExactly("256 3 13 AQID BA==");
  }

  @Test
  void aKeyIsReadOnlyWithItsSecretAndUnderItsOwnName() {
    byte[] first = new byte[ClusterSecret.OCTETS];
    byte[] second = Arrays.copyOf(new byte[] {1}, ClusterSecret.OCTETS);
    PrivateKey key = PrivateKey.random(Algorithm.ED25519);
    SigningKey stored = new ClusterSecret(List.of(first)).encrypt(key, Dnskey.KSK);
    ClusterSecret both = new ClusterSecret(List.of(second, first));
    Encrypted encrypted = stored.privateKey();

    assertThat(both.decrypt(stored).orElseThrow().toBytes()).isEqualTo(key.toBytes());
    assertThat(new ClusterSecret(List.of(second)).decrypt(stored)).isEmpty();
    assertThat(both.decrypt(new SigningKey(key.dnskey(Dnskey.ZSK), encrypted))).isEmpty();
    assertThat(HEX.formatHex(Base64.getDecoder().decode(encrypted.base64())))
        .doesNotContain(HEX.formatHex(key.toBytes()));
  }

  @Test
  void theCacheKeepsWhatIsUsedWithinItsLimit() {
    SignatureCache cache = new SignatureCache(100L * SignatureCache.BYTES_PER_SIGNATURE);
    SignatureCache.Hash used = new SignatureCache.Hash(-1, -1);
    cache.add(used, new byte[64]);

    for (int i = 0; i < 1000; i++) {
      cache.add(new SignatureCache.Hash(i, 0), new byte[64]);
      assertThat(cache.find(used)).isNotNull();
      assertThat(cache.size()).isLessThanOrEqualTo(100);
    }
    assertThat(cache.find(new SignatureCache.Hash(0, 0))).isNull();
  }

  @Test
  void longSignaturesTakeMoreOfTheCache() {
    SignatureCache cache = new SignatureCache(100L * SignatureCache.BYTES_PER_SIGNATURE);

    for (int i = 0; i < 1000; i++) {
      cache.add(new SignatureCache.Hash(i, 0), new byte[64 + SignatureCache.BYTES_PER_SIGNATURE]);
      assertThat(cache.size()).isLessThanOrEqualTo(50);
    }
  }
}
