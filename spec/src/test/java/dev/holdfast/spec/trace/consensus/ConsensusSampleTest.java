package dev.holdfast.spec.trace.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `ConsensusData.tla` is a sample: [RecordedRun] as TLC gets it.
class ConsensusSampleTest {

  private static final Path SAMPLE = Path.of("tla", "conformance", "ConsensusData.tla");

  @TempDir private Path directory;

  @Test
  void theSampleEqualsTheRecords() throws Exception {
    List<NodeFile> files =
        RecordedRun.write(RecordedRun.NODES, directory).stream().map(NodeFile::read).toList();
    Facts facts = Facts.of(files);
    String sample =
        ClusterModule.text(
            files, files.stream().map(file -> NodeSteps.of(file, facts)).toList(), facts);

    Path made = Files.writeString(Path.of("target", "ConsensusData.tla"), sample);
    assertThat(Files.readString(SAMPLE))
        .as("%s; if that is as it should be, copy %s there", SAMPLE, made)
        .isEqualTo(sample);
  }
}
