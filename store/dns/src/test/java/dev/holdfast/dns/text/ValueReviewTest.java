package dev.holdfast.dns.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.dns.review.TextChecks;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueReviewTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TXT   | v=spf1 mx -all  | "v=spf1 mx -all"
          SPF   | v=spf1 mx -all  | "v=spf1 mx -all"
          TXT   | v=DKIM1; k=rsa  | "v=DKIM1; k=rsa"
          TXT   | a\\; b (c)      | "a; b (c)"
          TXT   | say "hi"        | "say \\"hi\\""
          TXT   | "one" "two"     | "one" "two"
          TXT   | ( "one" "two" ) | "one" "two"
          TXT   | \\# 2 0161      | "a"
          TXT   | ü               | "\\195\\188"
          CNAME | lb.example.net  | lb.example.net.
          MX    | 0 .             | 0 .
          """)
  void storesWhatAPersonMeans(String name, String typed, String stored) {
    RecordType type = TypeText.parse(name);

    assertThat(RdataText.print(type, RdataText.parse(type, ValueReview.typed(type, typed))))
        .isEqualTo(stored);
    assertThat(warnings(type, stored)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "CNAME, lb, lb",
    "CNAME, @, @",
    "MX, 10 mail, mail",
    "SRV, 1 1 80 web, web",
    "HTTPS, 1 svc alpn=h2, svc"
  })
  void refusesANameWithoutADotAndWarnsOfItInTheApi(String type, String value, String name) {
    assertThatThrownBy(() -> ValueReview.typed(TypeText.parse(type), value))
        .hasMessageStartingWith("'%s' is not a fully qualified name", name);
    assertThat(warnings(TypeText.parse(type), value))
        .singleElement()
        .asString()
        .contains("'" + name + "' lacks its final dot");
  }

  @ParameterizedTest
  @CsvSource({
    "ada@example.com, ada.example.com",
    "a.b@example.com, a\\.b.example.com",
    "ada.example.com., ada.example.com.",
    "a\\@b.example., a\\@b.example."
  })
  void writesAnEmailAddressAsAName(String address, String mailbox) {
    assertThat(ValueReview.mailbox(address)).isEqualTo(mailbox);
  }

  private static List<String> warnings(RecordType type, String value) {
    List<String> found = new ArrayList<>();
    TextChecks.checkTyped(DomainName.of("example."), type, value, it -> found.add(it.text()));
    return found;
  }
}
