package dev.holdfast.dns.textfile;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.exceptions.Mark;

/// Finds characters that look like a space or are invisible, but that YAML does not treat as
/// spaces. They come with text that is pasted from web pages and word processors.
public final class LookalikeBlanks {

  private LookalikeBlanks() {}

  /// A hint to append to an error message, if the line of `mark` or the line before it has such a
  /// character.
  public static Optional<String> near(Mark mark) {
    int[] text = mark.getBuffer();
    int from = lineStart(text, Math.max(0, lineStart(text, mark.getPointer()) - 1));
    return hint(
        Arrays.stream(text, from, Math.min(text.length, lineEnd(text, mark.getPointer()))),
        "this line or the one before");
  }

  /// A hint to append to an error message about `text`, if it has such a character.
  public static Optional<String> in(String text) {
    return hint(text.codePoints(), "it");
  }

  private static Optional<String> hint(IntStream text, String where) {
    return text.filter(LookalikeBlanks::isOdd)
        .mapToObj(character ->
            "; %s has an unusual space or an invisible character (U+%04X); replace it"
                .formatted(where, character))
        .findFirst();
  }

  private static int lineStart(int[] text, int at) {
    int start = Math.min(at, text.length);
    while (start > 0 && text[start - 1] != '\n') {
      start--;
    }
    return start;
  }

  private static int lineEnd(int[] text, int at) {
    int end = at;
    while (end < text.length && text[end] != '\n') {
      end++;
    }
    return end;
  }

  private static boolean isOdd(int character) {
    return character >= 0x80
        && (Character.getType(character) == Character.SPACE_SEPARATOR
            || Character.getType(character) == Character.FORMAT);
  }
}
