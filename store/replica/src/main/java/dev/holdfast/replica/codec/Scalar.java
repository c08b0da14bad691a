package dev.holdfast.replica.codec;

import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/// The forms of single numbers, texts and bytes.
final class Scalar {

  static final FieldCodec TEXT =
      new FieldCodec() {
        @Override
        public void write(Object value, WireOutput out) {
          out.octets(((String) value).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public Object read(WireInput in) throws IOException {
          return in.octets().readStringRequireUtf8();
        }

        @Override
        public boolean isLeftOut(Object value) {
          return ((String) value).isEmpty();
        }

        @Override
        public Object leftOut() {
          return "";
        }
      };

  private Scalar() {}

  /// Whole numbers; 0 is left out.
  static <T> FieldCodec number(Class<T> type, ToLongFunction<T> to, LongFunction<T> from) {
    return new FieldCodec() {
      @Override
      public int wireType() {
        return WireFormat.WIRETYPE_VARINT;
      }

      @Override
      public void write(Object value, WireOutput out) {
        out.varint(to.applyAsLong(type.cast(value)));
      }

      @Override
      public Object read(WireInput in) throws IOException {
        return from.apply(in.octets().readUInt64());
      }

      @Override
      public boolean isLeftOut(Object value) {
        return to.applyAsLong(type.cast(value)) == 0;
      }

      @Override
      public Object leftOut() {
        return from.apply(0);
      }
    };
  }

  /// Numbers of always the same length.
  static FieldCodec fixed(int length, ToLongFunction<Object> to, LongFunction<Object> from) {
    boolean isShort = length == Integer.BYTES;
    return new FieldCodec() {
      @Override
      public int wireType() {
        return isShort ? WireFormat.WIRETYPE_FIXED32 : WireFormat.WIRETYPE_FIXED64;
      }

      @Override
      public void write(Object value, WireOutput out) {
        out.fixed(to.applyAsLong(value), length);
      }

      @Override
      public Object read(WireInput in) throws IOException {
        return from.apply(isShort ? in.octets().readFixed32() : in.octets().readFixed64());
      }
    };
  }

  static <T> FieldCodec octets(Class<T> type, Function<T, byte[]> to, Function<byte[], T> from) {
    return new FieldCodec() {
      @Override
      public void write(Object value, WireOutput out) {
        out.octets(to.apply(type.cast(value)));
      }

      @Override
      public Object read(WireInput in) throws IOException {
        return from.apply(in.octets().readByteArray());
      }
    };
  }
}
