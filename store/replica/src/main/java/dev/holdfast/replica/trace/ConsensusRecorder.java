package dev.holdfast.replica.trace;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.VoteFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Supplier;

/// Receives the steps by which this node agrees with the others on one log. Implementations must
/// neither wait nor throw. The methods do nothing unless overridden.
public interface ConsensusRecorder extends AutoCloseable {

  /// Records nothing.
  ConsensusRecorder OFF = new ConsensusRecorder() {};

  /// What a node finds on its disk when it starts.
  ///
  /// @param log the last entry of each term, as far as the log reaches back
  /// @param applied the last entry it is known to have applied
  record Found(
      VoteFile.Vote vote,
      List<LogPosition> log,
      Optional<LogPosition> applied,
      Configuration members) {}

  /// Members as the log entry at `at` has them.
  ///
  /// @param old the voters before, while a change is under way
  record LoggedMembers(
      LogPosition at,
      SortedSet<String> voters,
      SortedSet<String> old,
      SortedSet<String> learners,
      Optional<String> promoting) {}

  /// Whether the caller should collect what other methods need.
  default boolean isOn() {
    return false;
  }

  /// @param log reads how far the log reaches; empty before Raft runs and after its end
  default void observe(Supplier<Optional<LogEnds>> log) {}

  /// The node starts.
  default void found(Found found) {}

  /// A term and the vote in it are on disk, and no other node has learnt of them.
  ///
  /// @param candidate empty where the node has not voted
  default void voted(long term, String candidate) {}

  /// This node was elected.
  default void leads(long term) {}

  /// A message of the leader was processed, with or without entries.
  default void follows(long term, String leader) {}

  /// A message of `leader` was refused, because this node knows a newer term than `term`.
  default void refused(long term, String leader) {}

  /// This leader has committed the entry at `index`, which is of its own term, and has applied it.
  ///
  /// @param holders the nodes known to have the entry on disk
  default void committed(long index, Set<String> holders) {}

  default void logged(LoggedMembers members) {}

  /// A read was confirmed.
  ///
  /// @param index up to which the reader must have applied the log
  /// @param missing how many entries behind it were committed when the read began
  /// @param answered the voters that were asked after the read began, and had no newer term
  default void read(long term, long index, long missing, Set<String> answered) {}

  /// A snapshot of the leader has replaced the log up to `at`.
  default void installed(LogPosition at) {}

  /// DNS answers from state up to `index`.
  default void durable(long index) {}

  @Override
  default void close() {}
}
