package dev.holdfast.agents.git;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/// A repository exists, but gives no answer. The message has the path, the cause and the next step.
public final class UnreadableRepositoryException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UnreadableRepositoryException(String message) {
    super(message);
  }

  UnreadableRepositoryException(Path root, Exception cause) {
    this(
        root
            + ": the git repository cannot be read; repair it, clone it again, or number the files in holdfast.version",
        cause);
  }

  UnreadableRepositoryException(String message, Exception cause) {
    super(message + ". Cause: " + reason(cause), cause);
  }

  private static String reason(Exception cause) {
    return switch (cause) {
      case AccessDeniedException denied -> "no permission to read " + denied.getFile();
      case NoSuchFileException missing -> missing.getFile() + " does not exist";
      default -> Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    };
  }
}
