package dev.holdfast.replica.codec;

import java.io.IOException;
import java.time.DateTimeException;

/// Runs a decoder and turns all its exceptions into a [CodecException]. Values of the protocol
/// throw other exceptions for invalid input; in stored bytes that is damage.
final class Decoding {

  private Decoding() {}

  /// Reads one value; may fail as Protobuf and the values' constructors do.
  @FunctionalInterface
  interface Decoder<T> {
    T decode() throws IOException;
  }

  static <T> T of(String what, Decoder<T> decoder) {
    try {
      return decoder.decode();
    } catch (IOException | IllegalArgumentException | DateTimeException | ArithmeticException e) {
      throw new CodecException("%s cannot be read: %s".formatted(what, e.getMessage()), e);
    }
  }
}
