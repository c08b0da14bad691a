package dev.holdfast.dns.zonefile;

import static dev.holdfast.dns.zonefile.ZoneFiles.HEAD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A file reads the same in every encoding and with every line ending. A file that is no text is
/// refused with that reason alone.
class ZoneFileFormsTest {

  private static final String TEXT =
      "; the zone of Zürich\n"
          + HEAD
          + "www 60 TXT ( \"Zürich ; x\" ; ü\n  \"€\" )\n  60 A 192.0.2.1\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void readsEveryUnicodeEncodingWithAndWithoutByteOrderMark(String encoding) {
    Charset charset = Charset.forName(encoding);

    assertThat(ZoneFiles.read(TEXT.getBytes(charset))).isEqualTo(ZoneFiles.read(TEXT));
    assertThat(ZoneFiles.read(("\ufeff" + TEXT).getBytes(charset))).isEqualTo(ZoneFiles.read(TEXT));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r", "\r\r\n"})
  void readsAllLineEndings(String lineEnd) {
    ZoneFile zone = ZoneFiles.read(TEXT.replace("\n", lineEnd));

    assertThat(zone).isEqualTo(ZoneFiles.read(TEXT));
    assertThat(zone.remarks()).isEmpty();
  }

  @Test
  void countsLinesThatEndInCarriageReturns() {
    assertThatThrownBy(() -> ZoneFiles.read((HEAD + "; a\nwww 60 A x\n").replace('\n', '\r')))
        .hasMessageContaining("test.zone:4: A value 'x'");
  }

  @Test
  void readsJoinedFilesWithByteOrderMarks() {
    assertThat(ZoneFiles.read("\ufeff" + HEAD + "\ufeffwww 60 A 192.0.2.1\n"))
        .isEqualTo(ZoneFiles.read(HEAD + "www 60 A 192.0.2.1\n"));
  }

  @Test
  void keepsOctetsThatAreNotUtf8WithOneRemark() {
    String lines = "a 60 TXT \"Zürich\"\nb 60 TXT \"Köln\"\n";
    ZoneFile zone = ZoneFiles.read((HEAD + lines).getBytes(StandardCharsets.ISO_8859_1));

    assertThat(zone)
        .isEqualTo(ZoneFiles.read(HEAD + "a 60 TXT \"Z\\252rich\"\nb 60 TXT \"K\\246ln\"\n"));
    assertThat(zone.remarks())
        .singleElement()
        .hasToString("test.zone:3: some text is not UTF-8; its bytes are kept as they are");
  }

  @Test
  void refusesNonAsciiNamesAndSuggestsTheirALabel() {
    String line = HEAD + "zürich 60 A 192.0.2.1\n";

    for (Charset charset : new Charset[] {StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1}) {
      assertThatThrownBy(() -> ZoneFiles.read(line.getBytes(charset)))
          .hasMessageContaining("write its A-label form 'xn--zrich-kva.example.com.'");
    }
  }

  @Test
  void readsNonAsciiTextWithoutQuotes() {
    assertThat(ZoneFiles.read(HEAD + "a 60 TXT Zürich\n"))
        .isEqualTo(ZoneFiles.read(HEAD + "a 60 TXT \"Zürich\"\n"));
  }

  @Test
  void refusesACompressedFileWithOneProblem() throws IOException {
    ByteArrayOutputStream octets = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(octets)) {
      out.write(TEXT.getBytes(StandardCharsets.UTF_8));
    }

    assertThatThrownBy(() -> ZoneFiles.read(octets.toByteArray()))
        .hasMessageContaining("has 1 problem;")
        .hasMessageContaining("test.zone:1: it is compressed with gzip; unpack it first");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PK\u0003\u0004 x         | it is a zip archive or an office document
          {\\rtf1 x                | it is rich text; save it as plain text
          """)
  void refusesOtherFormatsWithOneProblem(String text, String reason) {
    assertThatThrownBy(() -> ZoneFiles.read(text.getBytes(StandardCharsets.ISO_8859_1)))
        .hasMessageContaining("has 1 problem;")
        .hasMessageContaining(reason);
  }

  @Test
  void refusesARawFileOfBindWithTheCommandThatConvertsIt() {
    assertThatThrownBy(() -> ZoneFiles.read(new byte[] {0, 0, 0, 2, 0, 0, 0, 1}))
        .hasMessageContaining("has 1 problem;")
        .hasMessageContaining("named-compilezone -f raw -F text -o TEXTFILE ZONE FILE");
  }
}
