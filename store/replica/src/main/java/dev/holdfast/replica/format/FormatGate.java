package dev.holdfast.replica.format;

import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.replica.AppliedFormats;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.storage.StorageException;
import java.util.Optional;
import java.util.function.Supplier;

/// The format version in use by the cluster's log and snapshots, and the newest one that this node
/// can read.
///
/// The version in use is the newest of any log entry so far, so all members agree on it at every
/// index; snapshots store it in their header. The leader raises it by appending an entry of a newer
/// version, once every member has reported that it can read that version ([FormatRaiser]). Until
/// then commands of the newer version are refused before they enter the log, so no member ever gets
/// an entry that it cannot read.
public final class FormatGate {

  private final int newest;
  private volatile int inUse;
  private volatile String waitingFor = "the leader raises it once every member knows it";

  /// @param newest the newest version that this node can read
  /// @param inUse of the snapshot that this node starts from
  public FormatGate(int newest, int inUse) {
    this.newest = newest;
    this.inUse = Formats.OLDEST;
    met(inUse, () -> "the snapshot that this node starts from");
  }

  public int newest() {
    return newest;
  }

  int inUse() {
    return inUse;
  }

  /// Stores the version of an entry or snapshot that all members have, in the order of the log.
  ///
  /// @throws StorageException if this node cannot read it
  public void met(int version, Supplier<String> what) {
    if (version > newest) {
      throw new StorageException(
          "%s has format version %d, and this node reads versions up to %d; install the release of Holdfast that the other members run"
              .formatted(what.get(), version, newest));
    }
    inUse = Math.max(inUse, version);
  }

  /// Sets why the version in use is not the newest one known here; refusals of commands contain it.
  void waitFor(String why) {
    waitingFor = why;
  }

  public AppliedFormats standing() {
    int now = inUse;
    return new AppliedFormats(now, newest, now < newest ? waitingFor : "");
  }

  /// The reply to a request that has to wait, if it has to.
  ///
  /// @param revision of the store now
  public Optional<Reply> refusal(EncodedRequest request, String command, long revision) {
    int version = request.formatVersion();
    return version <= inUse
        ? Optional.empty()
        : Optional.of(
            Reply.first(
                revision,
                Outcome.Refused.because(
                    new Refusal.FormatNotYet(command, version, inUse, waitingFor))));
  }
}
