package dev.holdfast.server.translation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: a pasted command gets the value that the advice is about, and nothing else.
class AdviceTest {
  private static String filled(String name) {
    return Advice.of("NAME CNAME PLAN").with("NAME", name).with("PLAN", 7).text();
  }

  @Test
  void fillsOnlyWholePlaceholdersOfTheTemplate() {
    assertThat(filled("PLAN")).isEqualTo("PLAN CNAME 7");
  }

  @Test
  void quotesAWildcard() {
    assertThat(filled("*.example.")).isEqualTo("\"*.example.\" CNAME 7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "$a", "a`b", "a'b", "a\"b", "a\\032b.", "a!", "a\nb", "--store"})
  void keepsThePlaceholderForAValueThatWouldChangeTheCommand(String value) {
    assertThat(filled(value)).isEqualTo("NAME CNAME 7");
  }
}
