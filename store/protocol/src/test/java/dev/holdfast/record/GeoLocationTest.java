package dev.holdfast.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GeoLocationTest {

  @ParameterizedTest
  @CsvSource({"EU, EU, '', ''", "NA-US, NA, US, ''", "EU-AT-9, EU, AT, 9"})
  void hasUpToThreeParts(String code, String continent, String country, String province) {
    assertThat(new GeoLocation(code))
        .hasToString(code)
        .extracting(GeoLocation::continent, GeoLocation::country, GeoLocation::province)
        .containsExactly(continent, country, province);
  }

  @ParameterizedTest
  @CsvSource({"EU, EU, true", "EU, EU-AT-9, true", "EU-AT, EU, false", "EU-FR-7, EU-FR-75, false"})
  void holdsItselfAndItsParts(GeoLocation outer, GeoLocation inner, boolean holds) {
    assertThat(outer.holds(inner)).isEqualTo(holds);
  }

  @Test
  void sortsBeforeItsParts() {
    assertThat(new GeoLocation("EU")).isLessThan(new GeoLocation("EU-AT"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"eu", "US", "EU-"})
  void refusesOtherCodes(String code) {
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> new GeoLocation(code))
        .withMessageContaining(code);
  }
}
