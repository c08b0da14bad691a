package dev.holdfast.replica.codec;

import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// How a component of a record is stored in the record's message: as a field that stands once, not
/// at all, or often, or as one of several.
sealed interface Field {

  /// Stands for the value of a field that has not been read.
  Object NONE = new Object();

  /// Protobuf's tag of the field, or of the first one.
  int tag();

  default boolean has(int tag) {
    return tag() == tag;
  }

  void write(Object value, WireOutput out);

  /// Reads the value after `tag`.
  ///
  /// @param before what this returned for the component last; [#NONE] the first time
  Object read(int tag, Object before, WireInput in) throws IOException;

  /// The component, from what [#read] returned last.
  Object complete(Object read);

  private static int tag(int number, int wireType) {
    return number << 3 | wireType;
  }

  /// A field with a number, or with what Protobuf leaves out in its place.
  record Single(int tag, FieldCodec codec) implements Field {
    Single(FieldCodec codec, int number) {
      this(Field.tag(number, codec.wireType()), codec);
    }

    @Override
    public void write(Object value, WireOutput out) {
      if (!codec.isLeftOut(value)) {
        put(value, out);
      }
    }

    void put(Object value, WireOutput out) {
      out.varint(tag);
      codec.write(value, out);
    }

    @Override
    public Object read(int found, Object before, WireInput in) throws IOException {
      return codec.read(in);
    }

    @Override
    public Object complete(Object read) {
      return read == NONE ? codec.leftOut() : read;
    }
  }

  /// An [Optional], or an [OptionalInt].
  record Maybe(Single field, boolean ofInt) implements Field {
    @Override
    public int tag() {
      return field.tag();
    }

    @Override
    public void write(Object value, WireOutput out) {
      if (value instanceof OptionalInt number) {
        number.ifPresent(present -> field.put(present, out));
      } else {
        ((Optional<?>) value).ifPresent(present -> field.put(present, out));
      }
    }

    @Override
    public Object read(int tag, Object before, WireInput in) throws IOException {
      return field.read(tag, before, in);
    }

    @Override
    public Object complete(Object read) {
      if (ofInt) {
        return read == NONE ? OptionalInt.empty() : OptionalInt.of((Integer) read);
      }
      return read == NONE ? Optional.empty() : Optional.of(read);
    }
  }

  /// A list. Numbers stand together in one field.
  record Repeated(int tag, FieldCodec codec) implements Field {

    private record Elements(List<Object> all) {}

    Repeated(FieldCodec codec, int number) {
      this(Field.tag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED), codec);
    }

    private boolean isPacked() {
      return codec.wireType() != WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    @Override
    public void write(Object value, WireOutput out) {
      List<?> all = (List<?>) value;
      if (isPacked() && !all.isEmpty()) {
        out.varint(tag);
        int place = out.begin();
        all.forEach(one -> codec.write(one, out));
        out.end(place);
      } else {
        for (Object one : all) {
          out.varint(tag);
          codec.write(one, out);
        }
      }
    }

    @Override
    public Object read(int found, Object before, WireInput in) throws IOException {
      Elements read = before instanceof Elements some ? some : new Elements(new ArrayList<>(1));
      if (isPacked()) {
        int behind = in.octets().pushLimit(in.octets().readRawVarint32());
        while (in.octets().getBytesUntilLimit() > 0) {
          read.all().add(codec.read(in));
        }
        in.octets().popLimit(behind);
      } else {
        read.all().add(codec.read(in));
      }
      return read;
    }

    @Override
    public Object complete(Object read) {
      return read instanceof Elements(var all) ? List.copyOf(all) : List.of();
    }
  }

  /// One of the alternatives of a sealed type.
  record OneOf(Class<?> type, List<Class<?>> alternatives, List<Single> fields) implements Field {
    @Override
    public int tag() {
      return fields.getFirst().tag();
    }

    @Override
    public boolean has(int tag) {
      for (Single field : fields) {
        if (field.has(tag)) {
          return true;
        }
      }
      return false;
    }

    @Override
    public void write(Object value, WireOutput out) {
      fields.get(alternatives.indexOf(value.getClass())).put(value, out);
    }

    @Override
    public Object read(int tag, Object before, WireInput in) throws IOException {
      for (Single field : fields) {
        if (field.has(tag)) {
          return field.read(tag, before, in);
        }
      }
      throw new IllegalArgumentException("field %d is none of these".formatted(tag));
    }

    @Override
    public Object complete(Object read) {
      if (read == NONE) {
        throw new CodecException("there is no %s known here".formatted(type.getSimpleName()));
      }
      return read;
    }
  }
}
