package dev.holdfast.replica.ratis;

import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.codec.LogEntry;
import java.time.Instant;
import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// A log entry that this node proposes. It records whether Ratis has begun to append it: a failure
/// before that point means that nothing happened, and a failure after it leaves the outcome
/// unknown.
public final class Proposal implements Message {

  private final LogEntry entry;
  private final ByteString bytes;
  private volatile boolean appended;

  private Proposal(LogEntry entry, byte[] bytes) {
    this.entry = entry;
    this.bytes = UnsafeByteOperations.unsafeWrap(bytes);
  }

  /// An entry with `requests`, in their order.
  public static Proposal of(Instant stamp, List<EncodedRequest> requests) {
    return new Proposal(LogEntry.of(stamp, requests), LogEntry.encode(stamp, requests));
  }

  /// An entry that raises the format version in use.
  public static Proposal raising(int formatVersion, Instant stamp) {
    return new Proposal(
        new LogEntry(formatVersion, stamp, List.of()), LogEntry.encode(formatVersion, stamp));
  }

  /// The entry as an object, so that the proposing node does not have to decode it from the log.
  LogEntry entry() {
    return entry;
  }

  @Override
  public ByteString getContent() {
    return bytes;
  }

  /// Called right before the entry goes into this node's log.
  void appending() {
    appended = true;
  }

  public boolean mayHaveBeenAppended() {
    return appended;
  }
}
