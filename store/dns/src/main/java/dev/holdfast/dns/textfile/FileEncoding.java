package dev.holdfast.dns.textfile;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The encoding in which a file was saved, as its first bytes show it.
///
/// @param markBytes how many bytes the byte-order mark has
public record FileEncoding(Charset charset, int markBytes) {

  /// @param octets the first bytes of the file. UTF-16 and UTF-32 without a byte-order mark are
  ///   recognized by the zeros around the first character, which is ASCII in all files that are
  ///   read here
  private record Beginning(Charset charset, boolean isMark, int... octets) {

    boolean isThatOf(byte[] file) {
      for (int i = 0; i < octets.length; i++) {
        if (i >= file.length || (octets[i] == ANY ? file[i] == 0 : (file[i] & 0xff) != octets[i])) {
          return false;
        }
      }
      return true;
    }
  }

  /// Any byte but zero.
  private static final int ANY = -1;

  /// UTF-32 first, since its mark begins with that of UTF-16.
  private static final List<Beginning> BEGINNINGS =
      List.of(
          new Beginning(StandardCharsets.UTF_8, true, 0xef, 0xbb, 0xbf),
          new Beginning(StandardCharsets.UTF_32LE, true, 0xff, 0xfe, 0, 0),
          new Beginning(StandardCharsets.UTF_32BE, true, 0, 0, 0xfe, 0xff),
          new Beginning(StandardCharsets.UTF_16LE, true, 0xff, 0xfe),
          new Beginning(StandardCharsets.UTF_16BE, true, 0xfe, 0xff),
          new Beginning(StandardCharsets.UTF_32LE, false, ANY, 0, 0, 0),
          new Beginning(StandardCharsets.UTF_32BE, false, 0, 0, 0, ANY),
          new Beginning(StandardCharsets.UTF_16LE, false, ANY, 0, ANY, 0),
          new Beginning(StandardCharsets.UTF_16BE, false, 0, ANY, 0, ANY));

  private static final int MAX_BYTES = 4;

  /// Detects the encoding, and skips the byte-order mark if there is one.
  ///
  /// @param in must support [InputStream#mark]
  public static FileEncoding detect(InputStream in) throws IOException {
    in.mark(MAX_BYTES);
    byte[] first = in.readNBytes(MAX_BYTES);
    in.reset();
    FileEncoding encoding = of(first);
    in.skipNBytes(encoding.markBytes());
    return encoding;
  }

  /// @param first the first bytes of a file, at least four if it has them
  public static FileEncoding of(byte[] first) {
    return BEGINNINGS.stream()
        .filter(beginning -> beginning.isThatOf(first))
        .findFirst()
        .map(beginning ->
            new FileEncoding(
                beginning.charset(), beginning.isMark() ? beginning.octets().length : 0))
        .orElse(new FileEncoding(StandardCharsets.UTF_8, 0));
  }

  /// Decodes `in`. An invalid byte causes a [java.nio.charset.CharacterCodingException].
  public Reader reader(InputStream in) {
    return new InputStreamReader(
        in,
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT));
  }
}
