package dev.holdfast.dns.textfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.ParserException;

/// Goal: a file is read the same however it was saved, and no file uses up a reader's memory.
class TextFileTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "UTF-8, ''",
    "UTF-8, \uFEFF",
    "UTF-16LE, ''",
    "UTF-16LE, \uFEFF",
    "UTF-16BE, \uFEFF",
    "UTF-32LE, ''",
    "UTF-32BE, \uFEFF",
  })
  void readsEveryEncodingAndLineEnd(String charset, String mark) throws IOException {
    for (String end : new String[] {"\n", "\r\n", "\r"}) {
      String text = mark + "one // süß" + end + end + "  two " + end;
      Path file = Files.write(directory.resolve("file"), text.getBytes(Charset.forName(charset)));

      assertThat(TextFile.lines(file)).containsExactly("one", "two");
    }
  }

  @Test
  void namesTheCauseWhereTheEncodingIsUnknown() throws IOException {
    Path file = Files.write(directory.resolve("file"), new byte[] {'s', (byte) 0xfc, 'd'});

    assertThatThrownBy(() -> TextFile.read(file))
        .hasMessage(file + " is not UTF-8; save it as UTF-8");
  }

  @Test
  void readsNoMoreThanItsLimit() throws IOException {
    Path file = Files.write(directory.resolve("file"), new byte[(1 << 20) + 1]);

    assertThatThrownBy(() -> TextFile.read(file)).hasMessageContaining("is larger than");
  }

  @ParameterizedTest
  @CsvSource({
    "'a # b', 'a  '",
    "'a /* b */ c', 'a   c'",
    "'a /* b', 'a  '",
    "'\"a # b\" c', '\"a # b\" c'",
    "'a//b c#d', 'a//b c#d'",
  })
  void removesCommentsOnlyWhereAWordCouldBegin(String text, String without) {
    assertThat(TextFile.withoutComments(text)).isEqualTo(without);
  }

  @Test
  void refusesYamlThatIsNestedTooDeep() {
    String nested = "a: " + "[".repeat(100_000);

    assertThatThrownBy(
            () -> BoundedYaml.compose(LoadSettings.builder().build(), new StringReader(nested), 10))
        .isInstanceOf(ParserException.class)
        .hasMessageContaining("nested more than 10 levels deep");
  }
}
