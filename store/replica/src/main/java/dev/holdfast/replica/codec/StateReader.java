package dev.holdfast.replica.codec;

import dev.holdfast.protocol.state.State;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;

/// Reads the stream of [StateWriter], one record at a time.
public final class StateReader {

  private static final MessageCodec RECORD = FieldCodecs.message(StateRecord.class);
  private static final int RECORDS_PER_HEAP_CHECK = 1 << 12;

  private final ChangeTable changes = new ChangeTable();
  private final StateBuilder building = new StateBuilder();
  private final OwnerReader owners = new OwnerReader(changes, building);
  private final LongConsumer heap;
  private long records;

  private StateReader(LongConsumer heap) {
    this.heap = heap;
  }

  /// The state that `in` holds from here on, under the newest rules; leaves `in` behind its last
  /// record.
  ///
  /// @throws CodecException if that is no state, or not the whole of one
  public static State read(InputStream in) {
    return read(in, _ -> {});
  }

  /// The same.
  ///
  /// @param heap called repeatedly with the bytes of heap that the state takes so far; an exception
  ///   from it ends the reading
  public static State read(InputStream in, LongConsumer heap) {
    return Decoding.of("a state", () -> new StateReader(heap).readAll(in));
  }

  private State readAll(InputStream in) throws IOException {
    RecordStream stream = new RecordStream(in);
    while (stream.advance()) {
      if (!owners.take(stream.record())) {
        StateRecord record =
            (StateRecord) RECORD.readFields(new WireInput(stream.record(), changes));
        if (record instanceof StateRecord.End end) {
          requireAll(end);
          return building.state();
        }
        building.take(record);
      }
      records++;
      if (records % RECORDS_PER_HEAP_CHECK == 0) {
        heap.accept(building.heap().bytes());
      }
    }
    throw new CodecException("a state ends after %d records, before its end".formatted(records));
  }

  private void requireAll(StateRecord.End end) {
    if (end.records() != records) {
      throw new CodecException(
          "a state has %d records where it says %d".formatted(records, end.records()));
    }
  }
}
