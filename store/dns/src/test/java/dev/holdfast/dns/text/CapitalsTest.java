package dev.holdfast.dns.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.plan.PlanDigest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a value keeps its capitals, and is still the same value as without them.
class CapitalsTest {

  @ParameterizedTest
  @CsvSource({
    "CNAME, Shop-A7.Example.",
    "NS, NS1.example.",
    "PTR, A\\.B\\032C.example.",
    "DNAME, Other.",
    "MX, 16705 Mail.example.",
    "SRV, 0 0 5060 Sip.example.",
    "RP, Ops.example. Text.example.",
    "NAPTR, 1 1 \"s\" \"sip\" \"\" _Sip.example."
  })
  void keepsCapitalsInTextAndWireFormButNotInComparisons(String name, String text) {
    RecordType type = TypeText.parse(name);
    Rdata written = RdataText.parse(type, text);
    Rdata lower = RdataText.parse(type, text.toLowerCase(Locale.ROOT));
    RecordSets contents = RecordSets.of(RecordSet.of(type, 60, written));
    RecordSets plain = RecordSets.of(RecordSet.of(type, 60, lower));

    assertThat(RdataText.print(type, contents.find(type).orElseThrow().rdata().getFirst()))
        .isEqualTo(text);
    assertThat(RdataText.print(type, RdataText.ofWire(type, written.toWrittenBytes())))
        .isEqualTo(text);
    assertThat(RdataText.print(type, RdataText.parse(type, GenericRdata.print(written))))
        .isEqualTo(text);
    assertThat(lower.hasCapitals()).isFalse();
    assertThat(written.toBytes()).isEqualTo(lower.toWrittenBytes());
    assertThat(contents).isEqualTo(plain).hasSameHashCodeAs(plain).hasToString(plain.toString());
    assertThat(contents.isIdenticalTo(plain)).isFalse();
    assertThat(contents.canonical().isIdenticalTo(plain)).isTrue();
    assertThat(PlanDigest.extend(PlanDigest.EMPTY, DomainName.ROOT, contents))
        .isEqualTo(PlanDigest.extend(PlanDigest.EMPTY, DomainName.ROOT, plain));
  }

  @ParameterizedTest
  @CsvSource({"HTTPS, 1 Shop.example.", "TXT, \"Text\""})
  void capitalsMakeAnotherValueWhereSignaturesCoverThem(String name, String text) {
    RecordType type = TypeText.parse(name);

    assertThat(RdataText.parse(type, text))
        .isNotEqualTo(RdataText.parse(type, text.toLowerCase(Locale.ROOT)));
  }
}
