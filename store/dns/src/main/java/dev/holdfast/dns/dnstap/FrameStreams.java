package dev.holdfast.dns.dnstap;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;

/// The Frame Streams protocol, which carries dnstap. A data frame is a length of 32 bits and that
/// many bytes. A control frame begins with the length 0, followed by its real length, its type and
/// its fields.
final class FrameStreams {
  enum Control {
    ACCEPT(1),
    START(2),
    STOP(3),
    READY(4),
    FINISH(5);

    private final int code;

    Control(int code) {
      this.code = code;
    }
  }

  private static final byte[] CONTENT_TYPE =
      "protobuf:dnstap.Dnstap".getBytes(StandardCharsets.US_ASCII);
  private static final int CONTENT_TYPE_FIELD = 1;
  private static final int MAX_CONTROL_BYTES = 512;

  private FrameStreams() {}

  static byte[] data(byte[] message) {
    return ByteBuffer.allocate(Integer.BYTES + message.length)
        .putInt(message.length)
        .put(message)
        .array();
  }

  static byte[] control(Control type) {
    boolean hasContentType = type != Control.STOP && type != Control.FINISH;
    int length = Integer.BYTES + (hasContentType ? 2 * Integer.BYTES + CONTENT_TYPE.length : 0);
    ByteBuffer frame =
        ByteBuffer.allocate(2 * Integer.BYTES + length).putInt(0).putInt(length).putInt(type.code);
    if (hasContentType) {
      frame.putInt(CONTENT_TYPE_FIELD).put(data(CONTENT_TYPE));
    }
    return frame.array();
  }

  /// Reads a control frame, and fails unless it has this type.
  static void expect(Control type, InputStream in) throws IOException {
    DataInputStream frame = new DataInputStream(in);
    try {
      int length = frame.readInt() == 0 ? frame.readInt() : 0;
      if (length < Integer.BYTES || length > MAX_CONTROL_BYTES || frame.readInt() != type.code) {
        throw new IOException(
            "the reader did not send the frame %s of Frame Streams".formatted(type));
      }
      frame.skipNBytes(length - Integer.BYTES);
    } catch (EOFException closed) {
      throw new IOException("the reader closed the connection instead of sending " + type, closed);
    }
  }

  static void write(byte[] frames, WritableByteChannel channel) throws IOException {
    ByteBuffer rest = ByteBuffer.wrap(frames);
    while (rest.hasRemaining()) {
      channel.write(rest);
    }
  }
}
