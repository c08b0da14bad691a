package dev.holdfast.replica;

import dev.holdfast.replica.storage.NodeDirectory;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops a node that can no longer be trusted: its disk failed, or it could not apply an entry that
/// the others have applied. Going on would mean answering from a wrong copy; the process supervisor
/// starts it again.
@FunctionalInterface
public interface FatalErrorHandler {

  /// Stops the node for `reason`, a sentence for the operator. Does not return, except in tests.
  ///
  /// @param cause the exception; empty where the reason is complete
  void now(String reason, Optional<Throwable> cause);

  default void now(String reason, Throwable cause) {
    now(reason, Optional.of(cause));
  }

  default void now(String reason) {
    now(reason, Optional.empty());
  }

  /// Replaces the reason of any failure when the data directory is gone: without its directory, a
  /// disk looks full or broken.
  static FatalErrorHandler of(NodeDirectory directory, Path path, FatalErrorHandler halt) {
    return (reason, cause) ->
        halt.now(
            directory.isGone()
                ? "its data directory %s is gone: it was deleted or moved, or its disk is no longer mounted"
                    .formatted(path)
                : reason,
            cause);
  }

  /// Ends the process at once: shutdown hooks would wait for threads that wait for the broken one.
  static FatalErrorHandler process() {
    Logger log = LoggerFactory.getLogger(FatalErrorHandler.class);
    return (reason, cause) -> {
      log.error("This node stops now: {}", reason, cause.orElse(null));
      Runtime.getRuntime().halt(EXIT_CODE);
    };
  }

  /// The exit code of the process, different from that of ordinary failures.
  int EXIT_CODE = 70;
}
