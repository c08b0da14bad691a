package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The table that a page of the documentation has under given column headings.
///
/// @param page relative to this module
/// @param headings the table's first line
public record PageTable(Path page, String headings) {

  /// Fails unless the table has these rows. `-Dgolden.rewrite=true` writes them to the page.
  public void assertHasRows(List<String> rows) throws IOException {
    List<String> lines = Files.readAllLines(page);
    int first = lines.indexOf(headings) + 2;
    assertThat(first).as("line after '%s' in %s", headings, page).isGreaterThan(1);
    long length = lines.stream().skip(first).takeWhile(line -> line.startsWith("|")).count();
    String expected =
        Stream.of(lines.stream().limit(first), rows.stream(), lines.stream().skip(first + length))
            .flatMap(part -> part)
            .collect(Collectors.joining("\n", "", "\n"));
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(page, expected);
    }
    assertThat(page).hasContent(expected);
  }
}
