package dev.holdfast.protocol.state;

import dev.holdfast.record.Digest;
import java.util.Optional;

/// A command with its caller and reason.
///
/// @param key makes the request exactly-once; absent where the caller will not repeat it
/// @param caller as the receiving node identified it
/// @param reason the caller's words; may be empty
public record Request(Optional<Key> key, String caller, String reason, Command command) {

  public static Request of(String caller, Command command) {
    return new Request(Optional.empty(), caller, "", command);
  }

  /// @param id the caller's own name for this request
  /// @param body digest of the command, which shows whether the same id was used for another body
  public record Key(String id, Digest body) {}
}
