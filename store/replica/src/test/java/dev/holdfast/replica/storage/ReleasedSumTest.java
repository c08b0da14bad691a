package dev.holdfast.replica.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.codec.StateSum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: during an upgrade, members of two releases compute the same checksum.
class ReleasedSumTest {

  /// The snapshot has definitions and a permission to retire names, which later formats sum
  /// differently.
  @Test
  void formatSevenHasTheSumThatItsReleaseComputes() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/format/7/n1/snapshots"))) {
      State state = SnapshotFile.state(files.findFirst().orElseThrow(), Long.MAX_VALUE);

      assertThat(StateSum.of(state).digest())
          .hasToString("73939448c677bb5d1c2853bd3b84b20fe15a7ebee0c86f5be486f0ade86ec5e6");
    }
  }
}
