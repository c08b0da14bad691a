package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointMarkerTest {

  private static final DomainName ZONE = DomainName.of("example.");

  @ParameterizedTest
  @CsvSource({
    "example., _holdfast.example.",
    "api.eu.example., api.eu._holdfast.example.",
    "*.example., *._holdfast.example."
  })
  void hasItsOwnNameForEachEndpoint(String endpoint, String marker) {
    assertThat(EndpointMarker.of(DomainName.of(endpoint), ZONE)).contains(DomainName.of(marker));
    assertThat(EndpointMarker.endpoint(DomainName.of(marker), ZONE))
        .isEqualTo(DomainName.of(endpoint));
  }

  @Test
  void doesNotExistForTheLongestNames() {
    String longest = ("a".repeat(60) + ".").repeat(4) + "example.";

    assertThat(EndpointMarker.of(DomainName.of(longest), ZONE)).isEmpty();
  }

  @Test
  void readsTheGenerationItWrites() {
    DomainName owner = DomainName.of("api.example.");

    assertThat(OldMarkerText.generation(owner, OldMarkerText.recordSet(owner, 17))).isEqualTo(17);
    assertThat(OldMarkerText.generation(ZONE, OldMarkerText.recordSet(owner, 17))).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"17", "generation=0", "generation=17", "generation=18 check=%s", "other"})
  void ignoresTextThatWasEdited(String edited) {
    DomainName owner = DomainName.of("api.example.");
    String check = OldMarkerText.text(owner, 17).replaceFirst(".*=", "");
    String text = '"' + edited.replace("%s", check) + '"';

    RecordSet marker = RecordSet.of(RecordType.TXT, 60, RdataText.parse(RecordType.TXT, text));

    assertThat(OldMarkerText.generation(owner, marker)).isZero();
  }
}
