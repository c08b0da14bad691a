package dev.holdfast.replica.backup;

/// A file is not a usable backup. The message names the file, the fault, and the next step.
public final class InvalidBackupException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private InvalidBackupException(String message) {
    super(message);
  }

  static InvalidBackupException of(String file, String how) {
    return new InvalidBackupException("%s %s".formatted(file, how));
  }

  static InvalidBackupException damaged(String file, String how) {
    return of(file, "is damaged: %s; use another backup".formatted(how));
  }
}
