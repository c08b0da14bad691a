package dev.holdfast.replica.apply;

import dev.holdfast.replica.FailedEntry;

/// The node has given up on a log entry. Its state is intact, and is the one before that entry.
public final class FailedEntryException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /// Has no stack trace, because [EntryAttempts] has logged that of the cause.
  FailedEntryException(FailedEntry entry) {
    super(entry.toString(), null, false, false);
  }
}
