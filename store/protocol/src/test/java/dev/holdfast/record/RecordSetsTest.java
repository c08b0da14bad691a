package dev.holdfast.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.plan.PlanContents;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RecordSetsTest {

  private static final Rdata ONE = Rdata.of(new byte[] {(byte) 192, 0, 2, 1});
  private static final Rdata TWO = Rdata.of(new byte[] {10, 0, 0, 2});

  @Test
  void sortsValuesSoThatEqualSetsAreEqual() {
    assertThat(RecordSet.of(RecordType.A, 60, ONE, TWO))
        .isEqualTo(RecordSet.of(RecordType.A, 60, TWO, ONE));
    assertThat(RecordSet.of(RecordType.A, 60, ONE, TWO).rdata()).containsExactly(TWO, ONE);
  }

  @Test
  void refusesDuplicateValues() {
    refuses(() -> RecordSet.of(RecordType.A, 60, ONE, ONE), "twice");
  }

  @Test
  void refusesAddressesOfTheWrongLength() {
    refuses(() -> RecordSet.of(RecordType.AAAA, 60, ONE), "4 octets; it needs 16");
    refuses(() -> RecordSet.of(RecordType.A, 60, Rdata.of(new byte[16])), "16 octets; it needs 4");
  }

  @Test
  void refusesMalformedNamesInRdata() {
    refuses(
        () -> RecordSet.of(RecordType.CNAME, 60, Rdata.of(new byte[] {3, 'w'})), "past the end");
    refuses(() -> RecordSet.of(RecordType.MX, 60, Rdata.of(new byte[] {0, 10})), "too short");
    refuses(() -> RecordSet.of(RecordType.NS, 60, Rdata.of(new byte[] {0, 0})), "follow the name");
  }

  @Test
  void refusesNegativeTtlsAndEmptySets() {
    refuses(() -> RecordSet.of(RecordType.A, -1, ONE), "TTL -1");
    refuses(() -> RecordSet.of(RecordType.A, 60), "no values");
  }

  @Test
  void queryTypesCannotBeStoredAndTypesAreInRange() {
    refuses(() -> RecordSet.of(new RecordType(255), 60, ONE), "cannot be stored");
    refuses(() -> RecordSet.of(new RecordType(41), 60, ONE), "cannot be stored");
    refuses(() -> new RecordType(0), "1..65535");
    refuses(() -> RecordType.of("BOGUS"), "TYPE123");
    assertThat(RecordType.of("type65280")).isEqualTo(new RecordType(65280));
    assertThat(RecordType.of("aaaa")).isEqualTo(RecordType.AAAA);
  }

  @Test
  void returnsTheSetsThatItWasGivenWhetherItPacksThemOrNot() {
    RecordSet weighted =
        new RecordSet(
            RecordType.A,
            RecordSet.MAX_TTL_SECONDS,
            List.of(ONE, TWO),
            List.of(0, RecordSet.MAX_WEIGHT));
    RecordSet last = RecordSet.of(new RecordType(65_535), 0, Rdata.of(new byte[0]));
    Set<Boolean> packed = new HashSet<>();
    for (int length = 0; length < 600; length++) {
      RecordSet text = RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[length]));
      RecordSets contents = RecordSets.of(last, text, weighted);
      packed.add(contents.isPacked());

      assertThat(contents.asList()).containsExactly(weighted, text, last);
      assertThat(contents.find(RecordType.TXT)).contains(text);
      assertThat(contents.find(last.type())).contains(last);
      assertThat(contents.has(RecordType.MX)).isFalse();
      assertThat(contents)
          .isEqualTo(RecordSets.of(text).with(weighted).with(last))
          .hasSameHashCodeAs(RecordSets.of(text, last, weighted))
          .isNotEqualTo(contents.with(text.withTtl(61)));
      assertThat(
              contents.hasSameTypesAs(
                  RecordSets.of(weighted, last, RecordSet.of(RecordType.TXT, 1, ONE))))
          .isTrue();
      assertThat(
              contents.hasSameTypesAs(
                  RecordSets.of(weighted, last, RecordSet.of(RecordType.CAA, 1, ONE))))
          .isFalse();
      assertThat(PlanContents.octets(DomainName.ROOT, contents))
          .isEqualTo(1 + 3 * 10 + 4 * 8 + 2 * 4 + length);
    }
    assertThat(packed).containsExactlyInAnyOrder(true, false);
  }

  @Test
  void aCnameStandsAlone() {
    RecordSet cname =
        RecordSet.of(RecordType.CNAME, 60, Rdata.of(DomainName.of("a.example.").toWire()));
    RecordSet address = RecordSet.of(RecordType.A, 60, ONE);
    refuses(() -> RecordSets.of(cname, address), "alone");
    RecordSet signature = RecordSet.of(RecordType.RRSIG, 60, Rdata.of(new byte[] {1}));
    assertThat(RecordSets.of(cname, signature).size()).isEqualTo(2);
    refuses(
        () ->
            RecordSet.of(
                RecordType.CNAME,
                60,
                Rdata.of(DomainName.of("a.example.").toWire()),
                Rdata.of(DomainName.of("b.example.").toWire())),
        "it may have 1");
  }

  @Test
  void refusesDuplicateTypesAndSoaRecords() {
    RecordSet address = RecordSet.of(RecordType.A, 60, ONE);
    refuses(() -> RecordSets.of(address, RecordSet.of(RecordType.A, 30, TWO)), "given twice");
    refuses(() -> RecordSets.of(RecordSet.of(RecordType.SOA, 60, Rdata.of(new byte[] {0}))), "SOA");
  }

  @Test
  void replacesAndRemovesSetsByType() {
    RecordSet address = RecordSet.of(RecordType.A, 60, ONE);
    RecordSet text = RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'x'}));
    RecordSets both = RecordSets.of(text, address);
    assertThat(both.asList()).isEqualTo(List.of(address, text));
    assertThat(both.with(RecordSet.of(RecordType.A, 5, TWO)).find(RecordType.A).orElseThrow())
        .isEqualTo(RecordSet.of(RecordType.A, 5, TWO));
    assertThat(both.without(RecordType.A).without(RecordType.TXT)).isEqualTo(RecordSets.NONE);
  }

  private static void refuses(
      org.assertj.core.api.ThrowableAssert.ThrowingCallable construction, String words) {
    assertThatThrownBy(construction)
        .isInstanceOf(InvalidRecordException.class)
        .hasMessageContaining(words);
  }
}
