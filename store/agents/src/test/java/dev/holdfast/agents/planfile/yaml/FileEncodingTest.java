package dev.holdfast.agents.planfile.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A plan file reads the same in every encoding, or is refused with the reason.
class FileEncodingTest {

  private static final String TEXT =
      """
      # façade
      'no': {type: A, value: 192.0.2.1}
      10: {type: TXT, value: 2026-01-01}
      """;
  private static final Charset CODE_PAGE = Charset.forName("windows-1252");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "UTF-8, ''",
    "UTF-8, \uFEFF",
    "UTF-16LE, ''",
    "UTF-16LE, \uFEFF",
    "UTF-16BE, ''",
    "UTF-16BE, \uFEFF",
    "UTF-32LE, \uFEFF",
    "windows-1252, ''",
  })
  void readsEveryEncoding(String charset, String mark) throws IOException {
    assertSame((mark + TEXT).getBytes(Charset.forName(charset)), "eu.example.yaml");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r"})
  void readsEveryLineEnd(String lineEnd) throws IOException {
    assertSame(TEXT.replace("\n", lineEnd).getBytes(StandardCharsets.UTF_8), "eu.example.yaml");
  }

  @ParameterizedTest
  @ValueSource(strings = {"eu.example.YAML", "EU.Example.Yml", "eu.example..yaml"})
  void readsEverySpellingOfTheName(String name) throws IOException {
    assertSame(TEXT.getBytes(StandardCharsets.UTF_8), name);
  }

  private void assertSame(byte[] octets, String name) throws IOException {
    Path file = Files.write(directory.resolve(name), octets);
    PlannedContents contents = PlanDirectory.read(file);
    assertThat(contents.endpoints().keySet())
        .containsExactly(DomainName.of("10.eu.example."), DomainName.of("no.eu.example."));
    assertThat(PlannedViews.messages(contents).iterator().next().getRecordSets(0).getValuesList())
        .containsExactly("\"2026-01-01\"");
  }

  @Test
  void refusesValuesInAnUnknownCodePage() throws IOException {
    Path file =
        Files.write(
            directory.resolve("eu.example.yaml"),
            "a: {type: A, value: 192.0.2.1}\nb: {type: TXT, value: Müller}".getBytes(CODE_PAGE));
    assertThatThrownBy(() -> PlanDirectory.read(file))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContainingAll(
            "eu.example.yaml:2: ", "'Müller' is not UTF-8", "save the file as");
  }

  @Test
  void reportsBlanksThatAreNotPlainSpaces() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("eu.example.yaml"), "www:\n  type:\u00a0A\n  value: 192.0.2.1\n");
    assertThatThrownBy(() -> PlanDirectory.read(file))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("an invisible character (U+00A0)");
  }
}
