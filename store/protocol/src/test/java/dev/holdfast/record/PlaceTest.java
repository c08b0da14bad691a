package dev.holdfast.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlaceTest {

  @ParameterizedTest
  @CsvSource({"EU, EU, '', ''", "NA-US, NA, US, ''", "EU-AT-9, EU, AT, 9"})
  void hasUpToThreeParts(String code, String continent, String country, String province) {
    assertThat(new Place(code))
        .hasToString(code)
        .extracting(Place::continent, Place::country, Place::province)
        .containsExactly(continent, country, province);
  }

  @ParameterizedTest
  @CsvSource({"EU, EU, true", "EU, EU-AT-9, true", "EU-AT, EU, false", "EU-FR-7, EU-FR-75, false"})
  void holdsItselfAndItsParts(Place outer, Place inner, boolean holds) {
    assertThat(outer.holds(inner)).isEqualTo(holds);
  }

  @Test
  void sortsBeforeItsParts() {
    assertThat(new Place("EU")).isLessThan(new Place("EU-AT"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"eu", "US", "EU-"})
  void refusesOtherCodes(String code) {
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> new Place(code))
        .withMessageContaining(code);
  }
}
