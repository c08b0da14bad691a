package dev.holdfast.replica.codec;

import com.google.protobuf.CodedInputStream;
import dev.holdfast.endpoint.Change;
import java.io.IOException;

/// How the changes in a record are stored: in full, or as a reference to an equal one before.
/// Either is a field of a message that has no other.
interface Changes {

  /// The tags of the two fields.
  int FULL = 1 << 3 | 2;

  int PLACE = 2 << 3;

  FieldCodec CHANGE = FieldCodecs.message(Change.class);

  /// Writes every change in full, and reads no references.
  Changes IN_FULL =
      new Changes() {
        @Override
        public void write(Change change, WireOutput out) {
          out.varint(FULL);
          CHANGE.write(change, out);
        }

        @Override
        public Change read(int tag, CodedInputStream in) throws IOException {
          if (tag != FULL) {
            throw new CodecException("a record has no change");
          }
          return (Change) CHANGE.read(new WireInput(in, this));
        }
      };

  void write(Change change, WireOutput out);

  /// Reads what stands after `tag`.
  Change read(int tag, CodedInputStream in) throws IOException;
}
