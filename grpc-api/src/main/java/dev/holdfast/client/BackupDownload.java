package dev.holdfast.client;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Plural;
import dev.holdfast.v1.BackupHeader;
import dev.holdfast.v1.BackupServiceGrpc;
import dev.holdfast.v1.SaveBackupRequest;
import dev.holdfast.v1.SaveBackupResponse;
import io.grpc.StatusException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/// A backup that is being downloaded: a header, and then the bytes of the backup file. A broken
/// download cannot be resumed, because the node does not keep the state that it was made from.
public final class BackupDownload implements AutoCloseable {

  private final MomentStream<SaveBackupRequest, SaveBackupResponse> messages;

  private BackupDownload(MomentStream<SaveBackupRequest, SaveBackupResponse> messages) {
    this.messages = messages;
  }

  static BackupDownload open(Calls calls, SaveBackupRequest request) {
    return new BackupDownload(
        MomentStream.open(calls, BackupServiceGrpc.getSaveBackupMethod(), request));
  }

  /// The cluster, revision and version of the backup.
  public BackupHeader header() {
    return messages.first().getBackup();
  }

  /// Writes the whole backup file to `out`.
  ///
  /// @throws UnreachableException if the stream breaks off
  public void writeTo(OutputStream out) throws IOException {
    long byteCount = 0;
    try {
      Optional<SaveBackupResponse> next = messages.next();
      while (next.isPresent()) {
        next.get().getOctets().writeTo(out);
        byteCount += next.get().getOctets().size();
        next = messages.next();
      }
    } catch (StatusException thrown) {
      close();
      throw new UnreachableException(
          Plural.format(
              "The backup was interrupted after %d {byte|bytes}; start it again. %s",
              byteCount, Failure.of(thrown).message()));
    }
  }

  @Override
  public void close() {
    messages.close();
  }
}
