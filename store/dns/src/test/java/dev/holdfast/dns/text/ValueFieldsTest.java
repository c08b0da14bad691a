package dev.holdfast.dns.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a value that is opened in a form and saved again stays the same, and a problem is found at
/// its field.
class ValueFieldsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          A     | 192.0.2.1                       | 192.0.2.1
          MX    | 0 .                             | 0,.
          SRV   | 10 5 5060 a\\032b.example.      | 10,5,5060,a\\032b.example.
          CAA   | 0 issue "ca.example; a=\\"b\\"" | 0,issue,ca.example; a=\\"b\\"
          CAA   | 0 issue ""                      | 0,issue,
          NAPTR | 1 2 "" "a b" "!\\\\1!" .        | 1,2,,a b,!\\\\1!,.
          TXT   | "v=spf1 mx; \\"all\\""          | v=spf1 mx; "all"
          TXT   | "a" "b"                         | "a" "b"
          TXT   | "\\"a\\""                       | "\\"a\\""
          TXT   | ""                              | ""
          HTTPS | 1 . alpn="h2"                   | 1 . alpn=h2
          TYPE65280 | \\# 1 ab                    | \\# 1 ab
          """)
  void aValueComesBackFromItsFields(String name, String text, String expected) {
    RecordType type = TypeText.parse(name);
    Rdata value = RdataText.parse(type, text);
    ValueFields fields = ValueFields.of(type);

    List<String> texts = fields.split(value);

    assertThat(String.join(",", texts)).isEqualTo(expected);
    for (int i = 0; i < fields.labels().size(); i++) {
      fields.check(i, texts.get(i));
    }
    assertThat(fields.join(texts)).isEqualTo(value);
  }

  @Test
  void aLongTextIsOneFieldAlthoughItHasSeveralStrings() {
    ValueFields fields = ValueFields.of(RecordType.TXT);
    List<String> key = List.of("p=" + "k".repeat(400));

    assertThat(fields.split(fields.join(key))).isEqualTo(key);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          MX  | 0 | 10 mail.example. | 'mail.example.' is not expected
          MX  | 0 | ` `              | the preference is missing
          MX  | 1 | mail             | not a fully qualified name
          SRV | 2 | 70000            | port '70000' is not a number
          CAA | 1 | is-sue           | not made of letters and digits
          CAA | 2 | "open            | a quote is opened
          """)
  void aFieldIsCheckedByItself(String type, int index, String text, String problem) {
    assertThatThrownBy(() -> ValueFields.of(TypeText.parse(type)).check(index, text))
        .isInstanceOf(InvalidRecordException.class)
        .hasMessageContaining(problem);
  }
}
