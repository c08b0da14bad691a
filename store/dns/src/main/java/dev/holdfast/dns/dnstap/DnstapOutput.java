package dev.holdfast.dns.dnstap;

import java.io.IOException;

/// The destination of dnstap messages. One thread uses it, and may open it again after closing it.
public sealed interface DnstapOutput permits DnstapFile, DnstapSocket {
  /// Begins a stream.
  void open() throws IOException;

  /// Writes whole frames, and blocks for as long as that takes.
  void write(byte[] frames) throws IOException;

  /// Marks the end of the stream.
  void finish() throws IOException;

  /// Releases the file or connection, if there is one.
  void close() throws IOException;
}
