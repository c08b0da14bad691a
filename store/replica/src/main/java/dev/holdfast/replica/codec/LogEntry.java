package dev.holdfast.replica.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Request;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;

/// An entry of the replicated log: the leader's time, and requests in order. An entry without
/// requests is a barrier.
///
/// @param formatVersion needed to read it
public record LogEntry(int formatVersion, Instant stamp, List<Request> requests) {

  /// What the log holds.
  ///
  /// @param formatVersion set by the writer; a reader that does not know it stops
  /// @param stamp the leader's time: one for all requests
  /// @param requests each encoded by the thread that submitted it
  record Stored(int formatVersion, Instant stamp, List<ByteString> requests) {}

  public LogEntry {
    requests = List.copyOf(requests);
  }

  /// An entry in the oldest format version that can hold all of `requests`.
  public LogEntry(Instant stamp, List<Request> requests) {
    this(
        requests.stream()
            .mapToInt(request -> Formats.of(request.command()))
            .reduce(Formats.OLDEST, Math::max),
        stamp,
        requests);
  }

  /// Like the constructor, for requests whose format versions are known already.
  public static LogEntry of(Instant stamp, List<EncodedRequest> requests) {
    return new LogEntry(
        version(requests), stamp, requests.stream().map(EncodedRequest::request).toList());
  }

  private static int version(List<EncodedRequest> requests) {
    return requests.stream().mapToInt(EncodedRequest::formatVersion).max().orElse(Formats.OLDEST);
  }

  /// Encodes an entry without requests that raises the log to `formatVersion`.
  public static byte[] encode(int formatVersion, Instant stamp) {
    return Codec.encode(new Stored(formatVersion, stamp, List.of())).toByteArray();
  }

  /// Encodes an entry in the oldest format version that can hold all of `requests`, so that members
  /// with older releases can read the log until a newer feature is used.
  public static byte[] encode(Instant stamp, List<EncodedRequest> requests) {
    List<ByteString> bytes = requests.stream().map(EncodedRequest::octets).toList();
    return Codec.encode(new Stored(version(requests), stamp, bytes)).toByteArray();
  }

  /// @throws CodecException if the bytes are no entry, or one of a version not known here
  public static LogEntry decode(ByteBuffer bytes) {
    return decode(bytes, Formats.NEWEST);
  }

  /// @param newest the newest version to read
  /// @throws CodecException if the bytes are no entry, or one of a newer version
  public static LogEntry decode(ByteBuffer bytes, int newest) {
    Stored stored =
        Codec.decode("a log entry", Stored.class, UnsafeByteOperations.unsafeWrap(bytes));
    requireVersion(stored.formatVersion(), newest);
    return new LogEntry(
        stored.formatVersion(),
        stored.stamp(),
        stored.requests().stream().map(EncodedRequest::decode).toList());
  }

  private static void requireVersion(int found, int newest) {
    if (found < Formats.OLDEST || found > newest) {
      throw new CodecException(
          ("the log entry has format version %d, and this software reads versions %d to %d; "
                  + "run the release that wrote it")
              .formatted(found, Formats.OLDEST, newest));
    }
  }
}
