package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A page in `docs/reference` whose whole text a test generates from the code.
public final class GeneratedPage {

  private static final Path DIRECTORY = Path.of("../../docs/reference");

  private GeneratedPage() {}

  /// Fails unless the page has this text. `-Dgolden.rewrite=true` writes the page first.
  ///
  /// @param test named in the page, for readers who want to change it
  public static void assertHasText(String file, Class<?> test, String text) throws IOException {
    Path page = DIRECTORY.resolve(file);
    String expected =
        "<!-- Do not edit. %s generates this page when it runs with -Dgolden.rewrite=true. -->\n\n%s"
            .formatted(test.getSimpleName(), text);
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(page, expected);
    }
    assertThat(page).hasContent(expected);
  }
}
