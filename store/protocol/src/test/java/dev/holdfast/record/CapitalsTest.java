package dev.holdfast.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.protocol.state.Formats;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a value keeps its capitals, and still equals the same value without them.
class CapitalsTest {

  private static final Rdata PLAIN = Rdata.of(DomainName.of("az.example.").toWire());
  private static final byte[] SPELLING = octets("\2AZ\7example\0");

  private final Rdata written = PLAIN.writtenAs(SPELLING);

  @Test
  void aValueReturnsItsSpelling() {
    byte[] copy = new byte[SPELLING.length];
    written.copyWrittenTo(copy, 0);

    assertThat(written).isEqualTo(PLAIN);
    assertThat(written.toWrittenBytes()).isEqualTo(copy).isEqualTo(SPELLING);
    assertThat(written.letters()).contains("AZ");
    assertThat(written.writtenAs(PLAIN.toWrittenBytes()).letters()).isEmpty();
  }

  /// `@` and `[` lie just outside the capitals.
  @ParameterizedTest
  @CsvSource({"ab, A", "ab, ABC", "ab, AC", "ab, Cb", "`, @", "{, ["})
  void aSpellingMayDifferInNothingElse(String value, String spelling) {
    assertThatThrownBy(() -> Rdata.of(octets(value)).writtenAs(octets(spelling)))
        .isInstanceOf(InvalidRecordException.class);
  }

  @Test
  void capitalsCountInTheCatchAllAndInVariants() {
    RecordSet plain = withVariant(PLAIN, PLAIN);
    for (RecordSet set : List.of(withVariant(written, PLAIN), withVariant(PLAIN, written))) {
      assertThat(set).isEqualTo(plain);
      assertThat(set.isIdenticalTo(plain)).isFalse();
      assertThat(set.canonical().isIdenticalTo(plain)).isTrue();
      assertThat(RecordSets.of(set).isIdenticalTo(RecordSets.of(plain))).isFalse();
      assertThat(RecordSets.of(set).canonical().isIdenticalTo(RecordSets.of(plain))).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"7, false", "8, true"})
  void onlyFormatEightStoresThem(int format, boolean areKept) {
    RecordSet set = withVariant(written, written);

    assertThat(((RecordSet) Formats.withLettersOf(format, set)).hasCapitals()).isEqualTo(areKept);
    assertThat(((RecordSets) Formats.withLettersOf(format, RecordSets.of(set))).hasCapitals())
        .isEqualTo(areKept);
  }

  private static RecordSet withVariant(Rdata catchAll, Rdata variant) {
    return RecordSet.joined(
        List.of(
            RecordSet.of(RecordType.CNAME, 60, catchAll),
            RecordSet.of(RecordType.CNAME, 60, variant)),
        List.of(new Clients(List.of(Network.of("10.0.0.0/8")), List.of())));
  }

  private static byte[] octets(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
