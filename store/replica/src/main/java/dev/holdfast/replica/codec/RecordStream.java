package dev.holdfast.replica.codec;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.io.InputStream;

/// Reads the records of a state, each preceded by its length. All of them use one buffer: Protobuf
/// would allocate four kilobytes for each, and there are millions.
final class RecordStream {

  private static final int BUFFER_BYTES = 1 << 14;

  private final InputStream in;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private byte[] bytes = buffer;
  private int length;

  RecordStream(InputStream in) {
    this.in = in;
  }

  /// Goes to the next record; returns false at the end.
  boolean advance() throws IOException {
    int first = in.read();
    if (first < 0) {
      return false;
    }
    length = CodedInputStream.readRawVarint32(first, in);
    if (length < 0) {
      throw new CodecException("a record of a state has a length of %d bytes".formatted(length));
    }
    // The length may be damaged; readNBytes allocates no more than there are bytes.
    bytes = length <= buffer.length ? buffer : in.readNBytes(length);
    int read = bytes == buffer ? in.readNBytes(buffer, 0, length) : bytes.length;
    if (read < length) {
      throw new CodecException(
          "a state ends after %d bytes of a record that has %d".formatted(read, length));
    }
    return true;
  }

  /// The record gone to, to be read before the next one.
  CodedInputStream record() {
    return CodedInputStream.newInstance(bytes, 0, length);
  }
}
