package dev.holdfast.replica.codec;

import com.google.protobuf.CodedInputStream;
import dev.holdfast.endpoint.Change;
import java.io.IOException;

/// Lets a stream of records write a [Change] once and refer to it afterwards, in bounded memory: a
/// change has one slot, found from its revision, until another takes it. Writer and reader each
/// keep a table and fill it alike, so the references depend on the stream alone.
///
/// All endpoints of a plan share one change, and a revision belongs to one change, so nearly every
/// reference finds its slot.
final class ChangeTable implements Changes {

  private static final int PLACES = 4096;

  private final Change[] places = new Change[PLACES];
  private final ValueInterner sharing = new ValueInterner();

  @Override
  public void write(Change change, WireOutput out) {
    int place = place(change);
    if (change.equals(places[place])) {
      out.varint(PLACE);
      out.varint(place);
    } else {
      places[place] = change;
      IN_FULL.write(change, out);
    }
  }

  /// Reads a change that is preceded by its length.
  Change read(CodedInputStream in) throws IOException {
    int behind = in.pushLimit(in.readRawVarint32());
    Change change = read(in.readTag(), in);
    in.popLimit(behind);
    return change;
  }

  @Override
  public Change read(int tag, CodedInputStream in) throws IOException {
    return tag == PLACE ? at(in.readUInt32()) : add(IN_FULL.read(tag, in));
  }

  private Change add(Change read) {
    Change change =
        new Change(
            sharing.text(read.author()),
            sharing.text(read.reason()),
            read.at(),
            read.revision(),
            read.generation(),
            read.cause());
    places[place(change)] = change;
    return change;
  }

  private Change at(int place) {
    if (place < 0 || place >= PLACES || places[place] == null) {
      throw new CodecException(
          "a record refers to change place %d, which is empty".formatted(place));
    }
    return places[place];
  }

  private static int place(Change change) {
    return (int) Long.remainderUnsigned(change.revision(), PLACES);
  }
}
