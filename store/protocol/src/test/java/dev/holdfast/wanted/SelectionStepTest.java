package dev.holdfast.wanted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: the manual has the steps of the code.
final class SelectionStepTest {

  private static List<String> found(String pattern, String file) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(Path.of(file)))
        .results()
        .map(it -> it.group(1))
        .toList();
  }

  @Test
  void theManualListsAllStepsInOrder() throws IOException {
    assertThat(found("(?m)^\\| \\d+ \\| `([a-z-]+)`", "../../docs/explanations/failover.md"))
        .isEqualTo(Stream.of(SelectionStep.values()).map(SelectionStep::text).toList());
  }
}
