package dev.holdfast.client;

import dev.holdfast.v1.BackupServiceGrpc;
import dev.holdfast.v1.ReportBackupRequest;
import dev.holdfast.v1.ReportBackupResponse;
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

  /// Records that a backup has been checked and stored.
  public ReportBackupResponse report(ReportBackupRequest request) {
    return calls.change(BackupServiceGrpc.getReportBackupMethod(), request);
  }
}
