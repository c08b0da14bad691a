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
import java.util.List;

/// Reads contents from their octets, for [OwnerReader]; the same as the form of a list of
/// [RecordSet].
final class RecordSetsReader {

  private RecordSetsReader() {}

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
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case 1 -> type = in.readUInt32();
        case 2 -> ttlSeconds = in.readUInt32();
        case 3 -> rdata.add(Rdata.of(in.readByteArray()));
        case 4 -> weights(in, weights);
        case 5 -> variants.add(variant(in));
        default -> OwnerReader.requireEnd(tag);
      }
    }
    in.popLimit(behind);
    return new RecordSet(RecordType.of(type), ttlSeconds, rdata, weights, variants);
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
