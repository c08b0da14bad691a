package dev.holdfast.replica;

/// A committed log entry that this node cannot apply. The node keeps the state before that entry,
/// and takes no part in Raft until it is started again.
///
/// @param command the kind of the failing request, such as `EnactPlan`; empty if the entry could
///   not be decoded
/// @param caller of that request; empty likewise
/// @param cause a text for people
public record FailedEntry(long index, String command, String caller, String cause) {

  /// A sentence for the operator.
  @Override
  public String toString() {
    return "the log entry at index %d%s cannot be applied: %s"
        .formatted(index, command.isEmpty() ? "" : " (%s by %s)".formatted(command, caller), cause);
  }
}
