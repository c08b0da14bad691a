package dev.holdfast.replica.codec;

import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.function.Function;

/// How values of one type are stored: as the value of one Protobuf field. [FieldCodecs] has them
/// all.
interface FieldCodec {

  /// Protobuf's wire type.
  default int wireType() {
    return WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }

  void write(Object value, WireOutput out);

  Object read(WireInput in) throws IOException;

  /// Whether a field with this value is left out, unless it is optional.
  default boolean isLeftOut(Object value) {
    return false;
  }

  /// The value of a field that was left out.
  default Object leftOut() {
    throw new CodecException("a field is missing");
  }

  /// The form of values that are stored as others are.
  default FieldCodec as(Function<Object, Object> to, Function<Object, Object> from) {
    FieldCodec other = this;
    return new FieldCodec() {
      @Override
      public int wireType() {
        return other.wireType();
      }

      @Override
      public void write(Object value, WireOutput out) {
        other.write(to.apply(value), out);
      }

      @Override
      public Object read(WireInput in) throws IOException {
        return from.apply(other.read(in));
      }

      @Override
      public boolean isLeftOut(Object value) {
        return other.isLeftOut(to.apply(value));
      }

      @Override
      public Object leftOut() {
        return from.apply(other.leftOut());
      }
    };
  }
}
