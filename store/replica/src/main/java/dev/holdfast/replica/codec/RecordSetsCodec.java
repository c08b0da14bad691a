package dev.holdfast.replica.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Variant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/// The stored form of an endpoint's contents, which is that of a list of [RecordSet]. It is written
/// by hand, because contents make up most of the log and of a snapshot.
final class RecordSetsCodec implements FieldCodec {
  private static final int SET = tag(1, WireFormat.WIRETYPE_LENGTH_DELIMITED);
  private static final int TYPE = tag(1, WireFormat.WIRETYPE_VARINT);
  private static final int TTL = tag(2, WireFormat.WIRETYPE_VARINT);
  private static final int VALUE = tag(3, WireFormat.WIRETYPE_LENGTH_DELIMITED);

  /// Only a set with capitals has this field. It repeats each of [RecordSet#allValues] as written.
  private static final int WRITTEN = tag(6, WireFormat.WIRETYPE_LENGTH_DELIMITED);

  /// The form for sets with weights, variants or capitals.
  private final FieldCodec anySet;

  RecordSetsCodec(FieldCodec anySet) {
    this.anySet = anySet;
  }

  /// @param components the form that follows from the record, which has the canonical values
  static FieldCodec ofOneSet(MessageCodec components) {
    return new FieldCodec() {
      @Override
      public void write(Object value, WireOutput out) {
        RecordSet set = (RecordSet) value;
        int place = out.begin();
        components.writeFields(set, out);
        if (out.keepsCapitals() && set.hasCapitals()) {
          for (Rdata one : set.allValues()) {
            out.varint(WRITTEN);
            out.octets(one.toWrittenBytes());
          }
        }
        out.end(place);
      }

      @Override
      public Object read(WireInput in) throws IOException {
        return set(in.octets());
      }
    };
  }

  private static int tag(int field, int wireType) {
    return field << 3 | wireType;
  }

  @Override
  public void write(Object value, WireOutput out) {
    int place = out.begin();
    for (RecordSet set : (RecordSets) value) {
      out.varint(SET);
      if (set.isWeighted() || set.hasVariants() || set.hasCapitals()) {
        anySet.write(set, out);
      } else {
        writePlain(set, out);
      }
    }
    out.end(place);
  }

  private static void writePlain(RecordSet set, WireOutput out) {
    int place = out.begin();
    out.varint(TYPE);
    out.varint(set.type().code());
    if (set.ttlSeconds() > 0) {
      out.varint(TTL);
      out.varint(set.ttlSeconds());
    }
    for (int i = 0; i < set.rdata().size(); i++) {
      out.varint(VALUE);
      out.octets(set.rdata().get(i).toBytes());
    }
    out.end(place);
  }

  @Override
  public Object read(WireInput in) throws IOException {
    return read(in.octets());
  }

  /// Reads contents that are preceded by their length.
  static RecordSets read(CodedInputStream in) throws IOException {
    int behind = in.pushLimit(in.readRawVarint32());
    List<RecordSet> sets = new ArrayList<>(2);
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case 1 -> sets.add(set(in));
        default -> OwnerReader.requireEnd(tag);
      }
    }
    in.popLimit(behind);
    return RecordSets.of(sets);
  }

  private static RecordSet set(CodedInputStream in) throws IOException {
    int behind = in.pushLimit(in.readRawVarint32());
    int type = 0;
    int ttlSeconds = 0;
    List<Rdata> rdata = new ArrayList<>(1);
    List<Integer> weights = new ArrayList<>(0);
    List<Variant> variants = new ArrayList<>(0);
    List<byte[]> written = new ArrayList<>(0);
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case 1 -> type = in.readUInt32();
        case 2 -> ttlSeconds = in.readUInt32();
        case 3 -> rdata.add(Rdata.of(in.readByteArray()));
        case 4 -> weights(in, weights);
        case 5 -> variants.add(variant(in));
        case 6 -> written.add(in.readByteArray());
        default -> OwnerReader.requireEnd(tag);
      }
    }
    in.popLimit(behind);
    RecordSet set = new RecordSet(RecordType.of(type), ttlSeconds, rdata, weights, variants);
    return written.isEmpty() ? set : writtenAs(set, written);
  }

  private static RecordSet writtenAs(RecordSet set, List<byte[]> written) {
    if (written.size() != set.allValues().size()) {
      throw new CodecException(
          "a record set has %d values, and %d written forms"
              .formatted(set.allValues().size(), written.size()));
    }
    Iterator<byte[]> next = written.iterator();
    return set.withValues(value -> value.writtenAs(next.next()));
  }

  private static Variant variant(CodedInputStream in) throws IOException {
    return Codec.decode("a variant", Variant.class, in.readBytes());
  }

  private static void weights(CodedInputStream in, List<Integer> weights) throws IOException {
    int behind = in.pushLimit(in.readRawVarint32());
    while (in.getBytesUntilLimit() > 0) {
      weights.add(in.readUInt32());
    }
    in.popLimit(behind);
  }
}
