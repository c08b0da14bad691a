package dev.holdfast.cli.console;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;

/// Standard output, which ends a command when nobody reads it any more. Java's own ignores that.
public final class StandardOutput extends PrintWriter {

  private static final int DESCRIPTOR = 1;

  /// `struct pollfd`: the file descriptor, the events asked for, and those found.
  private static final int POLLFD_BYTES = 8;

  private static final int REVENTS_OFFSET = 6;

  /// `POLLERR` for a pipe without a reader, `POLLHUP` for a closed terminal.
  private static final int GONE = 8 | 16;

  private final Stream stream;

  private StandardOutput(Stream stream, Writer text) {
    super(text, true);
    this.stream = stream;
  }

  /// @param isOwnText whether nothing that is printed comes from files, names or reports
  public static StandardOutput open(boolean isOwnText) {
    Stream stream = new Stream(new FileOutputStream(FileDescriptor.out));
    Writer text = new BufferedWriter(new OutputStreamWriter(stream, System.out.charset()));
    return new StandardOutput(stream, isOwnText ? text : new PrintableWriter(text));
  }

  /// Lets the command go on without a reader, because it changes something.
  public void ignoreReader() {
    stream.ignored = true;
  }

  /// Whether nobody reads the output, even if nothing was written since.
  @Override
  public boolean checkError() {
    return super.checkError() || (!stream.ignored && isGone());
  }

  @SuppressWarnings("restricted")
  private static boolean isGone() {
    try (Arena memory = Arena.ofConfined()) {
      MemorySegment asked = memory.allocate(POLLFD_BYTES, JAVA_INT.byteAlignment());
      asked.set(JAVA_INT, 0, DESCRIPTOR);
      int found =
          (int)
              Linker.nativeLinker()
                  .downcallHandle(
                      Linker.nativeLinker().defaultLookup().findOrThrow("poll"),
                      FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT))
                  .invokeExact(asked, 1L, 0);
      return found > 0 && (asked.get(JAVA_SHORT, REVENTS_OFFSET) & GONE) != 0;
    } catch (Throwable unsupported) {
      return false;
    }
  }

  /// The bytes. [PrintWriter] would keep an [IOException] to itself.
  private static final class Stream extends OutputStream {

    private final OutputStream out;
    private volatile boolean ignored;

    Stream(OutputStream out) {
      this.out = out;
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      try {
        out.write(bytes, from, length);
      } catch (IOException gone) {
        if (!ignored) {
          throw new ReaderGoneException();
        }
      }
    }
  }
}
