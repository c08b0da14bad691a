package dev.holdfast.replica.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node whose vote is lost continues in a term in which it cannot have voted.
class VoteFileTest {

  private static final Optional<LogPosition> END = Optional.of(new LogPosition(7, 100));

  @TempDir Path directory;

  @Test
  void repairKeepsAReadableVote() throws IOException {
    VoteFile votes = VoteFile.in(directory);
    votes.write(new VoteFile.Vote(9, "n2"));

    votes.repair("n1", END);

    assertThat(VoteFile.in(directory).read()).isEqualTo(new VoteFile.Vote(9, "n2"));
  }

  @Test
  void readsFilesOfEarlierReleases() throws IOException {
    Files.writeString(file(), "#\n#Fri Nov 27 17:54:17 UTC 2026\nterm=9\nvotedFor=\n");

    VoteFile.in(directory).repair("n1", END);

    assertThat(VoteFile.in(directory).read()).isEqualTo(new VoteFile.Vote(9, ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "\0\0\0\0\0\0\0\0", "#\n#Fri Nov 27", "term=9\n", "term=9x\nvotedFor=n2\n"})
  void anEmptyOrTornFileIsReplacedByAVoteInALaterTerm(String torn) throws IOException {
    Files.writeString(file(), torn);
    assertThatThrownBy(() -> VoteFile.in(directory).read()).isInstanceOf(IOException.class);

    VoteFile.in(directory).repair("n1", END);

    assertThat(VoteFile.in(directory).read()).isEqualTo(new VoteFile.Vote(1_000_000_007, "n1"));
  }

  @Test
  void aTruncatedTermIsDetected() throws IOException {
    VoteFile.in(directory).write(new VoteFile.Vote(12, "n2"));
    Files.writeString(file(), Files.readString(file()).replace("term=12", "term=1"));

    assertThatThrownBy(() -> VoteFile.in(directory).read())
        .hasMessage("its checksum does not match its content");
  }

  private Path file() {
    return directory.resolve("raft-meta");
  }
}
