package dev.holdfast.server.cluster;

import com.google.protobuf.UnsafeByteOperations;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Times;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.SavedBackup;
import dev.holdfast.replica.backup.BackupManifest;
import dev.holdfast.replica.backup.BackupWriter;
import dev.holdfast.server.call.ResponseStream;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.v1.BackupHeader;
import dev.holdfast.v1.BackupServiceGrpc;
import dev.holdfast.v1.ReportBackupRequest;
import dev.holdfast.v1.ReportBackupResponse;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.SaveBackupRequest;
import dev.holdfast.v1.SaveBackupResponse;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;

/// Streams a backup while it is being written, at the receiver's speed. The backup is made from one
/// immutable state, so it is consistent.
public final class BackupService extends BackupServiceGrpc.BackupServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(BackupServiceGrpc.getReportBackupMethod());

  private static final int CHUNK_BYTES = 256 << 10;

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final String cluster;
  private final String version;
  private final InstantSource clock;

  /// @param version of this software
  public BackupService(
      Changes changes,
      Reads reads,
      ResponseHeaders headers,
      String cluster,
      String version,
      InstantSource clock) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
    this.cluster = cluster;
    this.version = version;
    this.clock = clock;
  }

  @Override
  public void reportBackup(
      ReportBackupRequest request, StreamObserver<ReportBackupResponse> observer) {
    if (!request.hasTakenAt()) {
      throw Field.of("taken_at").invalid("is missing; take it from the header of the backup");
    }
    if (request.getRevision() < 0) {
      throw Field.of("revision").invalid("is too large; take it from the header of the backup");
    }
    SavedBackup backup =
        new SavedBackup(
            request.getRevision(), Times.instant(Field.of("taken_at"), request.getTakenAt()));
    changes.acknowledge(
        request,
        new Command.ReportBackup(backup),
        observer,
        ReportBackupResponse.getDefaultInstance());
  }

  @Override
  public void saveBackup(SaveBackupRequest request, StreamObserver<SaveBackupResponse> observer) {
    ReadState moment = reads.at(request.getRead());
    ResponseHeader header = headers.of(moment);
    BackupManifest manifest =
        new BackupManifest(
            moment.state().rules().format(),
            cluster,
            moment.index(),
            moment.state().revision(),
            clock.instant(),
            header.getNodeId(),
            version);
    BackupHeader backup =
        BackupHeader.newBuilder()
            .setHeader(header)
            .setCluster(cluster)
            .setTakenAt(TimeMessages.message(manifest.takenAt()))
            .build();
    int readable = request.getNewestFormatVersion();
    ResponseStream.start(
        "SaveBackup", observer, out -> save(manifest, moment, readable, backup, out));
  }

  private static void save(
      BackupManifest manifest,
      ReadState moment,
      int readable,
      BackupHeader header,
      ResponseStream<SaveBackupResponse> out) {
    if (!out.send(SaveBackupResponse.newBuilder().setBackup(header).build())) {
      return;
    }
    try (OutputStream pieces = new Pieces(out)) {
      BackupWriter.write(manifest, moment.state(), readable, pieces);
    } catch (ReceiverGoneException gone) {
      // The receiver has left.
    } catch (IOException impossible) {
      throw new UncheckedIOException("nothing else is written here that could fail", impossible);
    }
  }

  /// An output stream that sends its bytes as messages.
  private static final class Pieces extends OutputStream {

    private final ResponseStream<SaveBackupResponse> out;
    private byte[] piece = new byte[CHUNK_BYTES];
    private int filled;

    Pieces(ResponseStream<SaveBackupResponse> out) {
      this.out = out;
    }

    @Override
    public void write(int octet) throws IOException {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] octets, int offset, int length) throws IOException {
      for (int done = 0; done < length; ) {
        int more = Math.min(length - done, piece.length - filled);
        System.arraycopy(octets, offset + done, piece, filled, more);
        filled += more;
        done += more;
        if (filled == piece.length) {
          send();
        }
      }
    }

    /// Sends the buffer and starts a new one, because the message keeps using the old array.
    private void send() throws IOException {
      var octets = UnsafeByteOperations.unsafeWrap(piece, 0, filled);
      piece = new byte[CHUNK_BYTES];
      filled = 0;
      if (!out.send(SaveBackupResponse.newBuilder().setOctets(octets).build())) {
        throw new ReceiverGoneException();
      }
    }

    @Override
    public void flush() throws IOException {
      if (filled > 0) {
        send();
      }
    }
  }

  private static final class ReceiverGoneException extends IOException {

    private static final long serialVersionUID = 1L;
  }
}
