package dev.holdfast.replica.apply;

import dev.holdfast.protocol.state.Reply;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// The outcomes of the requests of one log entry. Ratis passes this object from the apply thread to
/// the batcher of the same process, so it needs no encoding.
///
/// @param applying how long it took to apply the entry
public record EntryOutcomes(long index, List<Reply> replies, Duration applying) implements Message {

  @Override
  public ByteString getContent() {
    return ByteString.EMPTY;
  }
}
