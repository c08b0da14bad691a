package dev.holdfast.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Goal: a list in a sentence is whole, or says how to get the rest.
class TextsTest {

  @Test
  void aLongListNamesTheOptionThatPrintsAllOfIt() {
    List<Integer> entries = IntStream.rangeClosed(1, 22).boxed().toList();

    assertThat(Texts.listed(entries, false)).endsWith("20 and 2 more (--output json lists all)");
    assertThat(Texts.listed(entries, true)).endsWith("20, 21, 22");
    assertThat(Texts.listed(entries.subList(0, 20), false)).endsWith("19, 20");
  }

  @Test
  void aCountAgreesWithItsNoun() {
    assertThat(Texts.counted(0, "name")).isEqualTo("0 names");
    assertThat(Texts.counted(1, "name")).isEqualTo("1 name");
    assertThat(Texts.counted(2, "address")).isEqualTo("2 addresses");
    assertThat(Texts.counted(2, "query")).isEqualTo("2 queries");
    assertThat(Texts.counted(2, "key")).isEqualTo("2 keys");
  }
}
