package dev.holdfast.replica.codec;

import com.google.protobuf.ByteString;

/// Stores single records, in the form that [FieldCodecs] gives them.
public final class Codec {

  private static final ClassValue<MessageCodec> CODECS =
      new ClassValue<>() {
        @Override
        protected MessageCodec computeValue(Class<?> type) {
          return FieldCodecs.message(type);
        }
      };

  private Codec() {}

  public static ByteString encode(Record value) {
    WireOutput out = new WireOutput(Changes.IN_FULL);
    encode(value, out);
    return out.written();
  }

  static void encode(Record value, WireOutput out) {
    CODECS.get(value.getClass()).writeFields(value, out);
  }

  /// @param what the bytes are, for the exception
  /// @throws CodecException if they hold no such record
  public static <T> T decode(String what, Class<T> type, ByteString bytes) {
    return Decoding.of(
        what,
        () -> {
          WireInput in = new WireInput(bytes.newCodedInput(), Changes.IN_FULL);
          return type.cast(CODECS.get(type).readFields(in));
        });
  }
}
