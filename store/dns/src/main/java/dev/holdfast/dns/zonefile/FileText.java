package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.textfile.FileEncoding;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.Arrays;
import java.util.List;

/// The text of a file: UTF-8, or UTF-16 or UTF-32 in either order, with or without a byte-order
/// mark.
///
/// Bytes that are invalid in the encoding are kept. Each is returned as a lone surrogate, which
/// valid text cannot contain; [#octet(int)] converts it back.
final class FileText extends Reader {

  private static final int FIRST_OCTET = 0xdc80;
  private static final int LAST_OCTET = 0xdcff;

  private record Format(int[] start, String refusal) {

    Format(String start, String refusal) {
      this(start.chars().toArray(), refusal);
    }
  }

  /// The first bytes of formats that people mistake for text files. Without this check, such a file
  /// would give an error for each line, and the errors of a private key would quote it.
  private static final List<Format> NO_TEXT =
      List.of(
          new Format(new int[] {0x1f, 0x8b}, "it is compressed with gzip; unpack it first"),
          new Format(new int[] {'B', 'Z', 'h'}, "it is compressed with bzip2; unpack it first"),
          new Format(new int[] {0xfd, '7', 'z'}, "it is compressed with xz; unpack it first"),
          new Format(
              new int[] {'P', 'K', 3, 4},
              "it is a zip archive or an office document; save its content as plain text"),
          new Format(
              new int[] {0xd0, 0xcf, 0x11, 0xe0},
              "it is an office document; save it as plain text"),
          new Format(new int[] {'{', '\\', 'r', 't'}, "it is rich text; save it as plain text"),
          new Format(new int[] {'%', 'P', 'D', 'F'}, "it is a PDF; save its content as plain text"),
          new Format("Private-key-format:", "it is a private key, and has no records"),
          new Format("-----BEGIN ", "it is a key or a certificate, and has no records"),
          new Format(
              new int[] {0, 0, 0, 2},
              "it is in BIND's raw format; write it as text with:"
                  + " named-compilezone -f raw -F text -o TEXTFILE ZONE FILE"));

  private static final int LONGEST_START =
      NO_TEXT.stream().mapToInt(it -> it.start().length).max().orElseThrow();

  private final InputStream in;
  private final ByteBuffer octets = ByteBuffer.allocate(1 << 14);
  private final CharsetDecoder decoder;
  private boolean ended;

  /// @throws InvalidRecordException if the file is not text
  FileText(InputStream in) throws IOException {
    this.in = in;
    octets.flip();
    while (octets.remaining() < LONGEST_START && !ended) {
      fill();
    }
    byte[] start = Arrays.copyOf(octets.array(), octets.limit());
    for (Format format : NO_TEXT) {
      if (startsWith(start, format.start())) {
        throw new InvalidRecordException(format.refusal());
      }
    }
    decoder = FileEncoding.of(start).charset().newDecoder();
  }

  /// Whether `c` stands for a byte that is not UTF-8.
  static boolean isOctet(int c) {
    return c >= FIRST_OCTET && c <= LAST_OCTET;
  }

  /// The byte that `c` stands for.
  static int octet(int c) {
    return c & 0xff;
  }

  /// The character that the byte behind `c` means in Windows-1252.
  static char windowsCharacter(int c) {
    return new String(new byte[] {(byte) octet(c)}, Charset.forName("windows-1252")).charAt(0);
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    CharBuffer out = CharBuffer.wrap(buffer, offset, length);
    int start = out.position();
    while (out.position() == start) {
      CoderResult result = decoder.decode(octets, out, ended);
      if (result.isError()) {
        keepOctets(result.length(), out);
      } else if (result.isUnderflow()) {
        if (ended) {
          break;
        }
        fill();
      }
    }
    return out.position() == start ? -1 : out.position() - start;
  }

  private void keepOctets(int count, CharBuffer out) {
    for (int i = 0; i < count && out.hasRemaining(); i++) {
      out.put((char) (0xdc00 | octets.get() & 0xff));
    }
  }

  private void fill() throws IOException {
    octets.compact();
    int read = in.read(octets.array(), octets.position(), octets.remaining());
    ended = read < 0;
    octets.position(octets.position() + Math.max(0, read));
    octets.flip();
  }

  private static boolean startsWith(byte[] octets, int... start) {
    for (int i = 0; i < start.length; i++) {
      if (i >= octets.length || (octets[i] & 0xff) != start[i]) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
