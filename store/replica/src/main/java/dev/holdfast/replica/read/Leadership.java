package dev.holdfast.replica.read;

import dev.holdfast.replica.ratis.Voters;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;

/// The state of a leader at some moment.
///
/// @param term in which it leads
/// @param committed the last log entry it knew to be committed; every entry that it or an earlier
///   leader had acknowledged by then is at or before it
record Leadership(long term, long committed, Voters voters) {

  /// Empty where the node does not lead, or has not yet applied what earlier leaders committed.
  ///
  /// Term and commit index cannot be read atomically. The term is read first, and the caller checks
  /// at the end that it is still the same: then the node led in that term when it reported itself
  /// ready, and the commit index is no older than that.
  static Optional<Leadership> of(RaftServer.Division division) {
    long term = division.getInfo().getCurrentTerm();
    return division.getInfo().isLeaderReady()
        ? Optional.of(
            new Leadership(
                term,
                division.getRaftLog().getLastCommittedIndex(),
                Voters.of(division.getRaftConf())))
        : Optional.empty();
  }
}
