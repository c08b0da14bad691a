package dev.holdfast.replica.storage;

/// This node cannot use the data on its disk. The message is for the operator: the file, the fault,
/// and the next step.
public sealed class StorageException extends RuntimeException permits DamagedSnapshotException {

  /// The next step where data cannot be restored; many messages end with it.
  public static final String RECOVERY_HINT =
      "see 'A node that lost its data' in docs/tasks/operating.md";

  private static final long serialVersionUID = 1L;

  public StorageException(String message) {
    super(message);
  }

  /// For a node whose data is lost.
  ///
  /// @param found the evidence
  public static StorageException lost(String found) {
    return new StorageException(found + "; " + RECOVERY_HINT);
  }

  public StorageException(String message, Throwable cause) {
    super(message, cause);
  }
}
