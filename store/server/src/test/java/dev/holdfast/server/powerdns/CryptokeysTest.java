package dev.holdfast.server.powerdns;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.KeyState;
import dev.holdfast.v1.Signing;
import dev.holdfast.v1.SigningStage;
import dev.holdfast.v1.ZoneKey;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// Goal: a key has the fields that PowerDNS 4.7.3 shows for the same key, and its DS record only
/// when that is safe to publish.
class CryptokeysTest {

  private static final String DNSKEY =
      "257 3 13 ThVA1Il38qudac9nF+qXmRp7r1QgHDnCPaKXFsHTtJ1GqDiD2m8/O8FZmRcDgtVQ4vMCTZCHlyxtvM3oc33aCQ==";
  private static final String DS =
      "64644 13 2 5af7fdab1170907bb5633b92992d5fe08590447dae391389b750b5a6f27703ee";

  private static JsonArray keysIn(SigningStage stage, KeyState state) {
    return Cryptokeys.of(
        DomainName.of("a.example."),
        Signing.newBuilder()
            .setStage(stage)
            .setDs(DS.toUpperCase(Locale.ROOT))
            .addKeys(
                ZoneKey.newBuilder()
                    .setTag(64644)
                    .setAlgorithm(13)
                    .setRole("CSK")
                    .setState(state)
                    .setDnskey(DNSKEY))
            .build());
  }

  @Test
  void theKeyOfASignedZoneHasItsDsRecord() {
    assertThat(keysIn(SigningStage.SIGNING_STAGE_SIGNED, KeyState.KEY_STATE_ACTIVE))
        .containsExactly(
            JsonParser.parseString(
                """
                {"type": "Cryptokey", "id": 64644, "keytype": "csk", "active": true, "published": true,
                 "flags": 257, "algorithm": "ECDSAP256SHA256", "dnskey": "%s", "ds": ["%s"]}
                """
                    .formatted(DNSKEY, DS)));
  }

  @Test
  void thereIsNoDsRecordWhileCachesMayHaveUnsignedAnswers() {
    assertThat(keysIn(SigningStage.SIGNING_STAGE_STARTING, KeyState.KEY_STATE_ACTIVE).toString())
        .contains(DNSKEY)
        .doesNotContain(DS);
  }

  @Test
  void theKeysOfAnotherSignerAreLeftOut() {
    assertThat(keysIn(SigningStage.SIGNING_STAGE_SHARED, KeyState.KEY_STATE_OTHER_SIGNER))
        .isEmpty();
  }
}
