package dev.holdfast.endpoint;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.time.Instant;
import java.util.Optional;

/// Who changed an endpoint, when, and why. One value is shared by all the endpoints of one command.
///
/// @param author the caller, as the receiving node identified it
/// @param reason the caller's words; may be empty
/// @param at the leader's stamp of the log entry
/// @param revision the store's revision after the command
/// @param generation under which the command made new contents live. It stays when later plans
///   restate those contents. 0 if the command made none live, and before format version 6
/// @param cause absent for an edit
public record Change(
    String author,
    String reason,
    Instant at,
    long revision,
    @Since(Feature.ROLL_BACK_OF_CHANGES) long generation,
    @Since(Feature.DEFINITIONS) Optional<Cause> cause) {
  /// What has changed an endpoint, if no edit has. All but the first change only the answer.
  public enum Cause {
    /// A rollback, an abort, or a return of the files to what was wanted before.
    UNDO,
    HEALTH,
    DRAIN,
    UNDRAIN,
    DRAIN_EXPIRY,
    /// The target of an ALIAS has other addresses.
    ALIAS
  }

  public Change(String author, String reason, Instant at, long revision, long generation) {
    this(author, reason, at, revision, generation, Optional.empty());
  }

  public Change(String author, String reason, Instant at, long revision) {
    this(author, reason, at, revision, 0);
  }

  /// This change as one that makes contents live under a generation.
  public Change under(long live) {
    return new Change(author, reason, at, revision, live);
  }

  public Change asUndo() {
    return new Change(author, reason, at, revision, generation, Optional.of(Cause.UNDO));
  }

  public boolean isUndo() {
    return cause.isPresent() && cause.get() == Cause.UNDO;
  }

  /// Whether the answer has followed the facts, and what is wanted has stayed.
  public boolean isRefresh() {
    return cause.isPresent() && !isUndo();
  }
}
