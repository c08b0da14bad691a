package dev.holdfast.dns.namedconf;

import dev.holdfast.dns.zonefile.FilePosition;

/// Splits one file into words, quoted strings and punctuation, and leaves out its comments.
final class Tokens {

  enum Kind {
    WORD,
    QUOTED,
    OPEN,
    CLOSE,
    SEMICOLON,
    END
  }

  /// @param text without its quotes
  record Token(Kind kind, String text, FilePosition position) {

    boolean isKeyword(String keyword) {
      return kind == Kind.WORD && text.equalsIgnoreCase(keyword);
    }
  }

  private final String file;
  private final String text;
  private int at;
  private int line = 1;

  /// A missing quote shows only at the end of the file, but begins with a string like this one.
  private int firstLineOfLongString;

  /// @param text has line feeds at the ends of its lines
  Tokens(String file, String text) {
    this.file = file;
    this.text = text;
  }

  Token next() {
    skipBlanksAndComments();
    FilePosition position = new FilePosition(file, line);
    if (at == text.length()) {
      return new Token(Kind.END, "", position);
    }
    Kind kind =
        switch (text.charAt(at)) {
          case '{' -> Kind.OPEN;
          case '}' -> Kind.CLOSE;
          case ';' -> Kind.SEMICOLON;
          case '"' -> Kind.QUOTED;
          default -> Kind.WORD;
        };
    int start = at++;
    if (kind == Kind.QUOTED) {
      return new Token(kind, quoted(), position);
    }
    while (kind == Kind.WORD && at < text.length() && !endsWord()) {
      at++;
    }
    return new Token(kind, text.substring(start, at), position);
  }

  private boolean endsWord() {
    char next = text.charAt(at);
    return isBlank(next)
        || "{};\"#".indexOf(next) >= 0
        || text.startsWith("//", at)
        || text.startsWith("/*", at);
  }

  /// No-break spaces and invisible characters come with text from web pages. In a file in Latin-1,
  /// a no-break space has been replaced as an invalid byte.
  private static boolean isBlank(char character) {
    return Character.isWhitespace(character)
        || Character.isSpaceChar(character)
        || character == '\ufffd'
        || Character.getType(character) == Character.FORMAT;
  }

  /// As in BIND, a backslash escapes only a quote, and otherwise stays for the reader of the name.
  private String quoted() {
    int first = line;
    int start = at;
    while (at < text.length() && text.charAt(at) != '"') {
      advanceTo(Math.min(text.length(), at + (text.charAt(at) == '\\' ? 2 : 1)));
    }
    String content = text.substring(start, at);
    if (firstLineOfLongString == 0 && line > first && content.indexOf(';') >= 0) {
      firstLineOfLongString = first;
    }
    if (at++ == text.length()) {
      throw new InvalidNamedConfException(
          new FilePosition(file, firstLineOfLongString > 0 ? firstLineOfLongString : first),
          "a quote is not closed");
    }
    return content.replace("\\\"", "\"");
  }

  private void skipBlanksAndComments() {
    while (at < text.length()) {
      if (isBlank(text.charAt(at))) {
        advanceTo(at + 1);
      } else if (text.startsWith("#", at) || text.startsWith("//", at)) {
        int end = text.indexOf('\n', at);
        advanceTo(end < 0 ? text.length() : end);
      } else if (text.startsWith("/*", at)) {
        int end = text.indexOf("*/", at + 2);
        if (end < 0) {
          throw new InvalidNamedConfException(
              new FilePosition(file, line), "a comment is not closed by */");
        }
        advanceTo(end + 2);
      } else {
        return;
      }
    }
  }

  private void advanceTo(int end) {
    for (; at < end; at++) {
      line += text.charAt(at) == '\n' ? 1 : 0;
    }
  }
}
