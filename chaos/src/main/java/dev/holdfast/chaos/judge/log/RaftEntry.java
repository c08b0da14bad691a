package dev.holdfast.chaos.judge.log;

import com.google.protobuf.ByteString;

/// One entry of a Raft log file.
///
/// @param command for the state machine; empty in Raft's own entries
/// @param checksum of the whole entry
public record RaftEntry(long term, long index, ByteString command, int checksum) {

  /// Whether both are equal to the last byte.
  boolean isSameAs(RaftEntry other) {
    return term == other.term && checksum == other.checksum && command.equals(other.command);
  }
}
