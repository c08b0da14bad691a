package dev.holdfast.replica.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Raft's term and the vote in that term, in the file and the format in which Ratis reads them at a
/// start.
///
/// Holdfast writes this file in place of Ratis. `VoteStore` in [dev.holdfast.replica.ratis] gives
/// the reasons.
public final class VoteFile {

  private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);

  /// More terms than decades of elections use, at one a second.
  private static final long LEAP = 1_000_000_000;

  /// The file name that Ratis reads.
  static final String NAME = "raft-meta";

  private static final String TERM = "term";
  private static final String VOTED_FOR = "votedFor";

  private final SmallFile file;

  private VoteFile(SmallFile file) {
    this.file = file;
  }

  /// The one in Raft's directory of the log.
  public static VoteFile in(Path directory) {
    return new VoteFile(new SmallFile(directory.resolve(NAME)));
  }

  /// @param votedFor empty where no vote was given
  public record Vote(long term, String votedFor) {

    static final Vote NONE = new Vote(0, "");
  }

  /// The vote written last.
  ///
  /// @throws IOException if the file is missing, or holds no term and vote
  public Vote read() throws IOException {
    Properties properties = file.properties();
    Optional<String> votedFor = Optional.ofNullable(properties.getProperty(VOTED_FOR));
    try {
      long term = Long.parseLong(properties.getProperty(TERM, ""));
      return new Vote(term, votedFor.orElseThrow(() -> new IOException("it names no vote")));
    } catch (NumberFormatException e) {
      throw new IOException("it names no term", e);
    }
  }

  /// Replaces term and vote; they are on the disk when this returns.
  public void write(Vote vote) throws IOException {
    file.write("%s=%d\n%s=%s\n".formatted(TERM, vote.term(), VOTED_FOR, vote.votedFor()));
  }

  /// Replaces a file that cannot be read, such as the empty one that earlier releases left on a
  /// full disk.
  ///
  /// The node must not vote again in a term in which it may have voted. Every term that had a
  /// leader has an entry in the log, and every other term takes at least the time of an election.
  /// So a term far above the last one in the log is newer than any that this node can have known.
  /// The node continues in that term, as if it had voted for itself.
  ///
  /// @param end the end of the log
  public void repair(String node, Optional<LogPosition> end) throws IOException {
    try {
      read();
    } catch (IOException unreadable) {
      Vote safe = new Vote(end.map(LogPosition::term).orElse(0L) + LEAP, node);
      write(safe);
      LOG.warn(
          "The file {} with this node's vote could not be read ({}). The node goes on with term {},"
              + " in which it cannot have voted",
          file.path(),
          unreadable.getMessage(),
          safe.term());
    }
  }
}
