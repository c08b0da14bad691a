package dev.holdfast.dns.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PluralTest {

  @Test
  void onlyACountOfOneHasTheSingular() {
    assertThat(Plural.of(0, "name")).isEqualTo("0 names");
    assertThat(Plural.of(1, "name")).isEqualTo("1 name");
    assertThat(Plural.of(1000, "name")).isEqualTo("1000 names");
  }

  @Test
  void aGroupedCountSeparatesThousands() {
    assertThat(Plural.grouped(1, "seed")).isEqualTo("1 seed");
    assertThat(Plural.grouped(10_000, "seed")).isEqualTo("10,000 seeds");
  }
}
