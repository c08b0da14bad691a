package dev.holdfast.endpoint;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.time.Instant;

/// Who changed an endpoint, when, and why. One value is shared by all the endpoints of one command.
///
/// @param author the caller, as the receiving node identified it
/// @param reason the caller's words; may be empty
/// @param at the leader's stamp of the log entry
/// @param revision the store's revision after the command
/// @param generation under which the command made new contents live. It stays when later plans
///   restate those contents. 0 if the command made none live, and before format version 6
public record Change(
    String author,
    String reason,
    Instant at,
    long revision,
    @Since(Feature.ROLL_BACK_OF_CHANGES) long generation) {

  public Change(String author, String reason, Instant at, long revision) {
    this(author, reason, at, revision, 0);
  }

  /// This change as one that makes contents live under a generation.
  public Change under(long live) {
    return new Change(author, reason, at, revision, live);
  }
}
