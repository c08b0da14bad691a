package dev.holdfast.dns.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: a search finds a value however either of them is spelled, and refuses text that would
/// silently find nothing.
class ValueFilterTest {

  private static boolean matches(ValueFilter filter, String type, String value) {
    RecordType parsed = TypeText.parse(type);
    return filter.matches(parsed, RdataText.parse(parsed, value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ' 192.0.2.1 '        | A     | 192.0.2.1                                | true
          192.0.2.1            | A     | 192.0.2.10                               | false
          192.0.2.0/25         | A     | 192.0.2.127                              | true
          192.0.2.0/25         | A     | 192.0.2.128                              | false
          0.0.0.0/0            | AAAA  | ::1                                      | false
          2001:0DB8:0:0::0001  | AAAA  | 2001:db8::1                              | true
          [2001:db8::1]        | AAAA  | 2001:db8::1                              | true
          2001:db8::/32        | AAAA  | 2001:db8:ffff::1                         | true
          ::ffff:192.0.2.1     | AAAA  | ::ffff:c000:201                          | true
          192.0.2.2            | HTTPS | 1 . alpn=h2 ipv4hint=192.0.2.1,192.0.2.2 | true
          2001:db8::/64        | SVCB  | 1 a.example. ipv6hint=2001:db8::5        | true
          192.0.2.1            | TXT   | "192.0.2.1"                              | false
          LB.Example           | CNAME | lb.example.                              | true
          lb.example.          | CNAME | www.lb.example.                          | false
          lb.example.          | MX    | 10 LB.example.                           | true
          lb.example.          | SRV   | 1 2 443 lb.example.                      | true
          lb.example.          | NS    | lb.example.                              | true
          lb.example.          | PTR   | lb.example.                              | true
          lb.example.          | HTTPS | 0 LB.example.                            | true
          lb.example.          | NAPTR | 1 1 "s" "SIP+D2U" "" lb.example.         | true
          lb.example.          | CAA   | 0 issue "lb.example."                    | false
          Bücher.example       | CNAME | xn--bcher-kva.example.                   | true
          1.0/26.2.0.192.arpa  | CNAME | 1.0/26.2.0.192.arpa.                     | true
          """)
  void findsWhatAValuePointsTo(String sought, String type, String value, boolean isFound) {
    assertThat(matches(ValueFilter.pointingTo(sought), type, value)).isEqualTo(isFound);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        " ",
        "192.0.2",
        "192.0.2.*",
        "192.0.2.256",
        "192.0.2.1/24",
        "192.0.2.0/33",
        "192.0.2.0/x",
        "192.0.2.0/255.255.255.0",
        "192.0.2.1:80",
        "2001:db8:::1",
        "https://a.example/",
        "10 mail.example.",
        "a..example"
      })
  void refusesTextThatIsNoAddressNetworkOrName(String text) {
    assertThatThrownBy(() -> ValueFilter.pointingTo(text))
        .isInstanceOf(InvalidRecordException.class);
  }

  @Test
  void aMalformedValuePointsNowhere() {
    Rdata truncated = Rdata.of(new byte[] {0, 1, 5, 'a'});
    assertThat(ValueFilter.pointingTo("a.").matches(RecordType.HTTPS, truncated)).isFalse();
  }

  @Test
  void findsAPartOfTheTextInAnyCase() {
    assertThat(matches(ValueFilter.containing("SPF1 mx"), "TXT", "\"v=spf1 MX\"")).isTrue();
    assertThat(matches(ValueFilter.containing("grüß"), "TXT", "\"grüße\"")).isTrue();
    assertThat(matches(ValueFilter.containing("spf2"), "TXT", "\"v=spf1 MX\"")).isFalse();
  }
}
