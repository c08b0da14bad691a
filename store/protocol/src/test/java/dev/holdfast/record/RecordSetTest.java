package dev.holdfast.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The values that a record set accepts.
class RecordSetTest {
  private static final Rdata ADDRESS = Rdata.of(new byte[4]);

  @ParameterizedTest
  @CsvSource({"A, 4", "AAAA, 16", "NS, 1", "MX, 3", "SRV, 7"})
  void refusesAValueThatIsTooShortOrTooLong(String name, int octets) {
    RecordType type = RecordType.of(name);

    assertThat(RecordSet.of(type, 0, Rdata.of(new byte[octets])).rdata()).hasSize(1);
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> RecordSet.of(type, 0, Rdata.of(new byte[octets - 1])))
        .withMessageContaining(name);
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> RecordSet.of(type, 0, Rdata.of(new byte[octets + 1])))
        .withMessageContaining(name);
  }

  @Test
  void limitsVariantsAndTheirConditions() {
    assertThat(varied(100, 10).variants()).hasSize(100);
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> varied(101, 1))
        .withMessageContaining("101 variants");
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> varied(91, 11))
        .withMessageContaining("1001 subnets");
  }

  @Test
  void refusesWeightsOfOtherTypes() {
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> new RecordSet(RecordType.TXT, 60, List.of(ADDRESS), List.of(1)));
  }

  @Test
  void aValueWithoutWeightIsInNoAnswer() {
    List<Rdata> values =
        List.of(ADDRESS, Rdata.of(new byte[] {0, 0, 0, 1}), Rdata.of(new byte[] {0, 0, 0, 2}));

    assertThat(new RecordSet(RecordType.A, 60, values, List.of(1, 0, 0)).answerable()).isOne();
  }

  @Test
  void keepsTheTextOfWhichPlannersComputeDigests() {
    assertThat(RecordSet.of(RecordType.A, 60, ADDRESS))
        .hasToString("RecordSet[type=A, ttlSeconds=60, rdata=[00000000], weights=[]]");
  }

  @Test
  void theLargestValueAndTtlSurvivePacking() {
    RecordSet set =
        RecordSet.of(RecordType.TXT, RecordSet.MAX_TTL_SECONDS, Rdata.of(new byte[65_535]));

    assertThat(RecordSets.of(set).asList()).containsExactly(set);
  }

  private static RecordSet varied(int variants, int subnets) {
    Clients clients =
        new Clients(
            IntStream.range(0, subnets)
                .mapToObj(i -> Network.of("10.%d.0.0/16".formatted(i)))
                .toList(),
            List.of());
    return RecordSet.joined(
        Collections.nCopies(variants + 1, RecordSet.of(RecordType.A, 60, ADDRESS)),
        Collections.nCopies(variants, clients));
  }
}
