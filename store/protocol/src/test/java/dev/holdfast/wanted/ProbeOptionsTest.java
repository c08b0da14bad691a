package dev.holdfast.wanted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.wanted.ProbeOptions.Header;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeOptionsTest {

  @Test
  void findsTheHostHeaderHoweverItIsSpelt() {
    Header region = new Header("A-Region", "eu", false);
    ProbeOptions options = with(region, new Header("hOST", "www.example:80", false));

    assertThat(options.hostHeader()).contains("www.example:80");
    assertThat(options.withoutHostHeader()).isEqualTo(with(region));
    assertThat(with(region).hostHeader()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', false", "a b, false", "www/up, false", "www:, false", "HEALTHCHECK_HOST, true"})
  void theHostHeaderIsALiteralHostWithAnOptionalPort(String value, boolean isVariable) {
    assertThatThrownBy(() -> new Header("Host", value, isVariable))
        .isInstanceOf(InvalidRecordException.class);
  }

  private static ProbeOptions with(Header... headers) {
    return new ProbeOptions(List.of(), "", List.of(headers), Optional.empty(), false, List.of());
  }
}
