package dev.holdfast.replica.ratis;

import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.codec.LogEntry;
import java.time.Instant;
import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// An entry on its way into the log, which knows whether it has got there. Before that, a failure
/// means that nothing happened; after it, the outcome is unknown here.
public final class Proposal implements Message {

  private final LogEntry entry;
  private final ByteString octets;
  private volatile boolean appended;

  private Proposal(LogEntry entry, byte[] octets) {
    this.entry = entry;
    this.octets = UnsafeByteOperations.unsafeWrap(octets);
  }

  /// An entry that puts `requests` in order.
  public static Proposal of(Instant stamp, List<EncodedRequest> requests) {
    return new Proposal(LogEntry.of(stamp, requests), LogEntry.encode(stamp, requests));
  }

  /// An entry that raises the format version in use.
  public static Proposal raising(int formatVersion, Instant stamp) {
    return new Proposal(
        new LogEntry(formatVersion, stamp, List.of()), LogEntry.encode(formatVersion, stamp));
  }

  /// The entry as every other node reads it from the log; this one need not.
  LogEntry entry() {
    return entry;
  }

  @Override
  public ByteString getContent() {
    return octets;
  }

  /// Called right before the entry goes into this node's log.
  void appending() {
    appended = true;
  }

  public boolean mayHaveBeenAppended() {
    return appended;
  }
}
