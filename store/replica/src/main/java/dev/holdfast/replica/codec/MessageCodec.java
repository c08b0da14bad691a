package dev.holdfast.replica.codec;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Values of one type as Protobuf messages.
final class MessageCodec implements FieldCodec {

  /// Makes a value from those of its fields, and takes it apart.
  interface Parts {
    Object part(Object whole, int place);

    Object whole(Object[] parts);
  }

  /// Of a value that is the only field of its message.
  static final Parts SAME =
      new Parts() {
        @Override
        public Object part(Object whole, int place) {
          return whole;
        }

        @Override
        public Object whole(Object[] parts) {
          return parts[0];
        }
      };

  private final Parts parts;
  private final List<Field> fields;

  /// The places of the fields, in the order of their numbers, in which Protobuf writes them.
  private final int[] order;

  /// @param fields one for each part
  MessageCodec(Parts parts, List<Field> fields) {
    this.parts = parts;
    this.fields = fields;
    this.order =
        IntStream.range(0, fields.size())
            .boxed()
            .sorted(Comparator.comparingInt(place -> fields.get(place).tag()))
            .mapToInt(place -> place)
            .toArray();
  }

  /// One for each part, in the order of the parts.
  List<Field> fields() {
    return fields;
  }

  /// The same messages for values that hold theirs as their only part.
  MessageCodec around(Parts outer) {
    return new MessageCodec(
        new Parts() {
          @Override
          public Object part(Object whole, int place) {
            return parts.part(outer.part(whole, 0), place);
          }

          @Override
          public Object whole(Object[] values) {
            return outer.whole(new Object[] {parts.whole(values)});
          }
        },
        fields);
  }

  @Override
  public void write(Object value, WireOutput out) {
    int place = out.begin();
    writeFields(value, out);
    out.end(place);
  }

  void writeFields(Object value, WireOutput out) {
    for (int place : order) {
      fields.get(place).write(parts.part(value, place), out);
    }
  }

  @Override
  public Object read(WireInput in) throws IOException {
    int behind = in.octets().pushLimit(in.octets().readRawVarint32());
    Object value = readFields(in);
    in.octets().popLimit(behind);
    return value;
  }

  Object readFields(WireInput in) throws IOException {
    Object[] values = new Object[fields.size()];
    Arrays.fill(values, Field.NONE);
    int place = 0;
    for (int tag = in.octets().readTag(); tag != 0; tag = in.octets().readTag()) {
      place = place(tag, place);
      if (place < fields.size()) {
        values[place] = fields.get(place).read(tag, values[place], in);
      } else {
        in.octets().skipField(tag);
      }
    }
    for (int i = 0; i < values.length; i++) {
      values[i] = fields.get(i).complete(values[i]);
    }
    return parts.whole(values);
  }

  /// The place of a field, which mostly is the last one or the next; past the end if it is not
  /// known.
  private int place(int tag, int last) {
    for (int i = 0; i < fields.size(); i++) {
      int place = (last + i) % fields.size();
      if (fields.get(place).has(tag)) {
        return place;
      }
    }
    return fields.size();
  }
}
