package dev.holdfast.spec.trace.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeStepsTest {

  @TempDir private Path directory;

  @Test
  void aLeaderThatStartsAgainIsNotElectedInItsOldTerm() throws IOException {
    String start =
        "{record: start, format: 1, node: a, term: %d, vote: '%s', log: [], applied: -1, voters: [a], learners: []}";
    Path path =
        Files.write(
            directory.resolve("a.consensus.jsonl"),
            List.of(
                start.formatted(0, ""),
                "{record: vote, term: 1, vote: a}",
                "{record: leader, term: 1}",
                start.formatted(1, "a")));
    NodeFile file = NodeFile.read(path);

    assertThat(NodeSteps.of(file, Facts.of(List.of(file))).steps())
        .filteredOn(Step.Elected.class::isInstance)
        .hasSize(1);
  }
}
