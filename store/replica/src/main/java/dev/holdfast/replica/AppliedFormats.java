package dev.holdfast.replica;

import dev.holdfast.protocol.state.Formats;

/// The format versions of the log and the snapshots, as far as this node has applied them.
///
/// @param inUse the newest that may be written; commands of newer ones are refused
/// @param newest the newest that this node can read
/// @param waitingFor why the newest is not in use; empty where it is
public record AppliedFormats(int inUse, int newest, String waitingFor) {

  /// The newest version is in use.
  public static final AppliedFormats NEWEST =
      new AppliedFormats(Formats.NEWEST, Formats.NEWEST, "");
}
