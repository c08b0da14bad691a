package dev.holdfast.client;

import dev.holdfast.v1.SaveBackupRequest;

/// Calls of the backup service.
public final class BackupClient {

  private final Calls calls;

  BackupClient(Calls calls) {
    this.calls = calls;
  }

  /// Starts a consistent backup of the whole store. The caller must close the result.
  public BackupDownload save(SaveBackupRequest request) {
    return BackupDownload.open(calls, request);
  }
}
