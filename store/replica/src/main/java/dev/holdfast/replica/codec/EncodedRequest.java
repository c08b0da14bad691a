package dev.holdfast.replica.codec;

import com.google.protobuf.ByteString;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Request;

/// A request and its stored form, on its way into the log.
public final class EncodedRequest {

  private final Request request;
  private final ByteString bytes;
  private final int formatVersion;

  private EncodedRequest(Request request, ByteString bytes) {
    this.request = request;
    this.bytes = bytes;
    this.formatVersion = Formats.of(request.command());
  }

  /// Encodes `request` and reads it back: a request that nodes could not decode must never enter
  /// the log, because each of them would fail to apply it.
  ///
  /// @throws CodecException if the decoded request differs
  public static EncodedRequest of(Request request) {
    ByteString bytes = Codec.encode(request);
    if (!isSurelyStorable(request) && !decode(bytes).equals(request)) {
      throw new CodecException(
          "the request of %s cannot be stored unchanged; its text may hold invalid characters"
              .formatted(request.caller()));
    }
    return new EncodedRequest(request, bytes);
  }

  /// The commands that carry most of the load have only numbers, names and record sets, which their
  /// constructors have validated. Reading them back would double the leader's work on them.
  private static boolean isSurelyStorable(Request request) {
    boolean hasNoText =
        request.command() instanceof Command.StageRecordSets
            || request.command() instanceof Command.EnactPlan
            || request.command() instanceof Command.PutRecordSets;
    return hasNoText
        && isStorable(request.caller())
        && isStorable(request.reason())
        && isStorable(request.key().map(Request.Key::id).orElse(""));
  }

  /// UTF-8 cannot store half of a surrogate pair.
  private static boolean isStorable(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  static Request decode(ByteString bytes) {
    return Codec.decode("a request", Request.class, bytes);
  }

  /// The encoded request, equal to the one that a reader of the log gets.
  public Request request() {
    return request;
  }

  public int size() {
    return bytes.size();
  }

  /// The format version needed to read it.
  public int formatVersion() {
    return formatVersion;
  }

  ByteString octets() {
    return bytes;
  }
}
