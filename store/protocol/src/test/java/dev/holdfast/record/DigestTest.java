package dev.holdfast.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class DigestTest {

  @Test
  void keepsAndComparesEveryOctet() {
    Digest zeros = Digest.of(new byte[Digest.OCTETS]);
    for (int place = 0; place < Digest.OCTETS; place++) {
      byte[] octets = new byte[Digest.OCTETS];
      octets[place] = (byte) 0x81;

      Digest digest = Digest.of(octets);

      assertThat(digest.toBytes()).isEqualTo(octets);
      assertThat(digest)
          .isNotEqualTo(zeros)
          .isEqualTo(Digest.of(HexFormat.of().parseHex(digest.toString())))
          .hasSameHashCodeAs(Digest.of(octets));
    }
  }
}
