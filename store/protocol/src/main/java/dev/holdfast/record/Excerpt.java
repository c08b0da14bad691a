package dev.holdfast.record;

/// The beginning of received text for use in a message, with control characters as the escapes
/// `\DDD`: a message must not contain a megabyte or terminal commands.
public final class Excerpt {

  /// The usual limit of a stored [#line].
  public static final int LINE_CHARACTERS = 500;

  /// Characters of the longest excerpt.
  private static final int CHARACTERS = 80;

  private static final String CUT = "...";

  private Excerpt() {}

  public static String of(String text) {
    StringBuilder shown = new StringBuilder();
    int cut = 0;
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      shown.append(printable(text.codePointAt(i)));
      if (shown.length() > CHARACTERS) {
        return shown.substring(0, cut) + CUT;
      }
      if (shown.length() <= CHARACTERS - CUT.length()) {
        cut = shown.length();
      }
    }
    return shown.toString();
  }

  /// `text` as the store keeps it: in one line, and cut if it is too long.
  public static String line(String text, int characters) {
    StringBuilder line = new StringBuilder();
    text.codePoints()
        .limit(characters)
        .forEach(
            character -> line.appendCodePoint(Character.isISOControl(character) ? ' ' : character));
    return line.toString();
  }

  private static String printable(int c) {
    if (Character.isISOControl(c)) {
      return "\\%03d".formatted(c);
    }
    boolean halfOfAPair = c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE;
    return halfOfAPair ? "?" : Character.toString(c);
  }
}
