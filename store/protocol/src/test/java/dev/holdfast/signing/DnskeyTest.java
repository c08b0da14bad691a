package dev.holdfast.signing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DnskeyTest {
  /// 0x0101 + 0x030f + 0xfffe + 0x8000 is 0x1840e (RFC 4034, appendix B).
  @Test
  void theTagIsTheSumOfPairsOfOctetsWithItsCarry() {
    assertThat(Dnskey.of(Dnskey.KSK, 15, HexFormat.of().parseHex("fffe80")).tag())
        .isEqualTo(0x840f);
  }

  @Test
  void refusesARecordWithoutAKey() {
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> Dnskey.of(Dnskey.KSK, 15, new byte[0]));
  }

  @Test
  void ignoresADsWithAnUnknownOrMissingDigest() {
    List<Rdata> ds =
        Stream.of("00010f01aa", "00020f02aa", "00030f03aa", "00040f04aa", "00050f02")
            .map(hex -> Rdata.of(HexFormat.of().parseHex(hex)))
            .toList();

    assertThat(Dnskey.tagsIn(ds)).containsExactly(1, 2, 4);
  }
}
