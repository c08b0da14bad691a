package dev.holdfast.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.server.PageTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Goal: every default is a valid value, no two keys share a variable, and the documentation has
/// the same table.
class KeysTest {

  private static final PageTable DOCUMENTED =
      new PageTable(
          Path.of("../../docs/reference/configuration.md"), "| key | default | values | meaning |");

  private static String row(KeyDescription key) {
    String standard =
        List.of("required", "none").contains(key.standard())
            ? key.standard()
            : "`%s`".formatted(key.standard());
    return "| `%s` | %s | %s | %s |".formatted(key.name(), standard, key.form(), key.meaning());
  }

  @Test
  void theDocumentedTableListsEveryKey() throws IOException {
    DOCUMENTED.assertHasRows(KeyDescription.all().stream().map(KeysTest::row).toList());
  }

  @Test
  void everyDefaultIsAValidValue() {
    assertThat(Keys.all())
        .filteredOn(key -> key.standard().isPresent())
        .allSatisfy(key -> {
          assertThat(key.required()).isFalse();
          assertThat(key.kind().parse(key.standard().orElseThrow(), Path.of("/"))).isNotNull();
        });
  }

  @Test
  void noTwoKeysShareANameOrAVariable() {
    assertThat(Keys.all()).extracting(Key::name).doesNotHaveDuplicates();
    assertThat(Keys.all().stream().map(key -> Key.variable(key.at(0))).collect(Collectors.toList()))
        .doesNotHaveDuplicates()
        .contains(
            "HOLDFAST_NODE",
            "HOLDFAST_REPLICATION_ELECTION_TIMEOUT_MIN",
            "HOLDFAST_MEMBERS_0_ALLOW_NON_LOOPBACK");
  }
}
