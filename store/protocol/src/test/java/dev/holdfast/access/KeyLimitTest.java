package dev.holdfast.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyLimitTest {

  @Test
  void aLimitOfTypesAllowsEveryName() {
    KeyLimit limit = new KeyLimit(List.of(RecordType.AAAA, RecordType.A, RecordType.A), "");

    assertThat(limit.types()).containsExactly(RecordType.A, RecordType.AAAA);
    assertThat(limit.allows(RecordType.A)).isTrue();
    assertThat(limit.allows(RecordType.NS)).isFalse();
    assertThat(limit.allows(DomainName.of("www.example."))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"_acme.example., true", "_acme2.example., false", "www._acme.example., false"})
  void aLimitOfNamesComparesTheWholeFirstLabel(String name, boolean isAllowed) {
    KeyLimit limit = new KeyLimit(List.of(), "_ACME");

    assertThat(limit.allows(DomainName.of(name))).isEqualTo(isAllowed);
    assertThat(limit.allows(RecordType.NS)).isTrue();
  }

  @Test
  void refusesTwoLabels() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new KeyLimit(List.of(), "a.b"))
        .withMessageContaining("'a.b' is not one label");
  }
}
