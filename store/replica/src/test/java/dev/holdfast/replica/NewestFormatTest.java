package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.replica.codec.LogEntry;
import dev.holdfast.replica.codec.StateHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Goal: the recorded data of the newest format is what [FormatStory] writes.
///
/// After a change of the story or of the format, run this test with `-Dgolden.rewrite=true`.
class NewestFormatTest {

  private static final Path FILES = FormatTest.files(Formats.NEWEST);

  @BeforeAll
  static void rewriteOnRequest() throws IOException, InterruptedException {
    if (Boolean.getBoolean("golden.rewrite")) {
      requireUnreleased(Formats.NEWEST);
      FormatWriter.write(FILES);
    }
  }

  /// A format is released if the commit of the last release has its files.
  private static void requireUnreleased(int format) throws IOException, InterruptedException {
    String release = Files.readAllLines(Path.of("../../.ci/releases")).getLast();
    assertThat(Program.of("git", "ls-tree", release, FILES.toString()).output())
        .withFailMessage(
            "Format %d is released, so its files cannot be rewritten. Begin format %d instead.",
            format, format + 1)
        .isEmpty();
  }

  @Test
  void theRecordedDataIsThatOfTheStory() throws IOException {
    FormatLog story = new FormatLog(Formats.NEWEST);

    assertThat(new KeptDirectory(FILES.resolve("n1")).entries())
        .map(entry -> LogEntry.decode(entry.octets()))
        .zipSatisfy(story.entries(), (recorded, entry) -> assertThat(recorded).isEqualTo(entry));
    assertThat(FILES.resolve("hash")).hasContent(StateHash.of(story.states().getLast()).toString());
  }
}
