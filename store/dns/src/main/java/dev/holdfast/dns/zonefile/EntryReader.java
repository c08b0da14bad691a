package dev.holdfast.dns.zonefile;

import java.io.IOException;
import java.io.Reader;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Splits the characters of a zone file into entries. It drops comments, joins the lines that
/// parentheses group, and leaves quotes and escapes as they are.
///
/// After a broken entry it continues with the next line, so that one report can name every bad
/// line.
final class EntryReader {

  /// The most characters in one entry. That is four times the longest record with each octet
  /// written as `\DDD`.
  static final int MAX_CHARS = 1 << 20;

  /// The start of the comment in which `cli53` exports a record's routing policy from Route 53.
  private static final String ROUTING = " AWS routing=";

  private final Characters in;
  private final StringBuilder text = new StringBuilder();
  private final EnumSet<AmbiguousSpelling> ambiguities = EnumSet.noneOf(AmbiguousSpelling.class);

  private boolean quoted;
  private boolean quotedTypographically;
  private int openParentheses;
  private int openedOnLine;
  private String problem = "";

  EntryReader(Reader in) throws IOException {
    this.in = new Characters(in);
  }

  /// The next entry; empty at the end of the file.
  Optional<Entry> next() throws IOException {
    while (true) {
      int start = in.line();
      boolean ended = readEntry();
      if (!problem.isEmpty()) {
        return Optional.of(new Entry.Broken(start, problem));
      }
      if (!text.isEmpty() && !isBlank()) {
        boolean indented = text.charAt(0) == ' ';
        Set<AmbiguousSpelling> found = ambiguities.isEmpty() ? Set.of() : Set.copyOf(ambiguities);
        return Optional.of(new Entry.Whole(start, indented, stripped(), found));
      }
      if (ended) {
        return Optional.empty();
      }
    }
  }

  /// Reads to the end of an entry, and returns whether that was the end of the file.
  private boolean readEntry() throws IOException {
    text.setLength(0);
    ambiguities.clear();
    quoted = false;
    openParentheses = 0;
    problem = "";
    while (true) {
      in.takePlain(text, MAX_CHARS - text.length());
      int c = in.next();
      if (c == Characters.END || isLineEnd(c) && endsEntry()) {
        finish();
        return c == Characters.END;
      }
      accept((char) c);
    }
  }

  /// A carriage return ends the line, as in BIND, unless a line feed follows it.
  private boolean isLineEnd(int c) throws IOException {
    return c == '\n' || c == '\r' && !quoted && in.peek() != '\n';
  }

  /// Whether a line end also ends the entry. It does so even inside quotes, so that a missing
  /// closing quote cannot swallow the following entries.
  private boolean endsEntry() {
    return quoted || openParentheses <= 0 || !problem.isEmpty();
  }

  private void accept(char c) throws IOException {
    switch (c) {
      case '\\' -> {
        append(c);
        escape();
      }
      case '"' -> {
        quoted = !quoted;
        quotedTypographically = false;
        append(c);
      }
      case ';', '(', ')', '\t', '\n' -> {
        if (quoted) {
          append(c);
        } else {
          structure(c);
        }
      }
      case '\r' -> {
        if (quoted) {
          appendOctet(c);
        } else {
          append(' ');
        }
      }
      default -> {
        if (c < 0x7f) {
          append(c);
        } else if (quoted) {
          acceptInText(c);
        } else {
          acceptNonAscii(FileText.isOctet(c) ? FileText.windowsCharacter(c) : c);
        }
      }
    }
  }

  private void escape() throws IOException {
    int escaped = in.peek();
    if (FileText.isOctet(escaped) || quoted && escaped == '\n') {
      text.setLength(text.length() - 1);
      appendOctet(FileText.octet(in.next()));
    } else if (escaped == Characters.END || escaped == '\n' || escaped == '\r') {
      fail("the line ends in a backslash");
    } else {
      append((char) in.next());
    }
  }

  private void structure(char c) throws IOException {
    switch (c) {
      case ';' -> skipComment();
      case '(' -> {
        if (openParentheses++ == 0) {
          openedOnLine = in.line();
        }
      }
      case ')' -> {
        if (--openParentheses < 0) {
          fail("a parenthesis is closed that was not opened");
        }
      }
      default -> {
        // White space.
      }
    }
    append(' ');
  }

  private void skipComment() throws IOException {
    int matched = 0;
    while (in.peek() != Characters.END && in.peek() != '\n') {
      int c = in.next();
      if (matched >= 0 && matched < ROUTING.length()) {
        matched = c == ROUTING.charAt(matched) ? matched + 1 : -1;
      }
    }
    if (matched == ROUTING.length()) {
      ambiguities.add(AmbiguousSpelling.ROUTING);
    }
  }

  /// A character between quotes that is not ASCII.
  private void acceptInText(char c) {
    if (FileText.isOctet(c)) {
      ambiguities.add(AmbiguousSpelling.OCTETS);
      appendOctet(FileText.octet(c));
    } else if (quotedTypographically && isQuote(c)) {
      quoted = false;
      append('"');
    } else {
      if (Character.isSpaceChar(c)) {
        ambiguities.add(AmbiguousSpelling.BLANK_IN_TEXT);
      }
      append(c);
    }
  }

  /// A character outside of quotes that is not ASCII.
  private void acceptNonAscii(char c) {
    if (Character.isSpaceChar(c)) {
      ambiguities.add(AmbiguousSpelling.BLANK);
      append(' ');
    } else if (isInvisible(c)) {
      ambiguities.add(AmbiguousSpelling.INVISIBLE);
    } else if (isQuote(c)) {
      ambiguities.add(AmbiguousSpelling.QUOTES);
      quoted = true;
      quotedTypographically = true;
      append('"');
    } else {
      append(c);
    }
  }

  /// Whether `c` is a byte-order mark, as in a file that was concatenated from several, or one of
  /// the invisible marks that come with text from web pages.
  private static boolean isInvisible(char c) {
    return c == '\ufeff' || c == '\u00ad' || c == '\u2060' || c >= '\u200b' && c <= '\u200f';
  }

  private static boolean isQuote(char c) {
    return c >= '\u201c' && c <= '\u201f' || c == '\u2033' || c == '\u00ab' || c == '\u00bb';
  }

  private void appendOctet(int octet) {
    append('\\');
    append((char) ('0' + octet / 100));
    append((char) ('0' + octet / 10 % 10));
    append((char) ('0' + octet % 10));
  }

  private void append(char c) {
    if (text.length() == MAX_CHARS) {
      fail("the entry is longer than %d characters".formatted(MAX_CHARS));
    } else {
      text.append(c);
    }
  }

  private void finish() {
    if (quoted) {
      boolean typographic = text.chars().anyMatch(c -> isQuote((char) c));
      fail(
          typographic
              ? "a quote is opened and closed by a typographic one; write \" on both sides"
              : "a quote is opened and not closed on its line");
    } else if (openParentheses > 0) {
      fail("the parenthesis opened on line %d is not closed".formatted(openedOnLine));
    }
  }

  private void fail(String reason) {
    if (problem.isEmpty()) {
      problem = reason;
    }
  }

  /// The entry without the spaces around it. An escaped space at the end belongs to a name, and
  /// stays.
  private String stripped() {
    String whole = text.toString();
    String stripped = whole.strip();
    return stripped.endsWith("\\") ? whole.stripLeading() : stripped;
  }

  private boolean isBlank() {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) != ' ') {
        return false;
      }
    }
    return true;
  }

  /// Reads the characters of a zone file one by one, with one character of look-ahead, and counts
  /// the lines. If the file's lines end with carriage returns alone, it returns these as line
  /// feeds.
  private static final class Characters {

    /// Stands for the end of the file.
    static final int END = -1;

    private static final char BYTE_ORDER_MARK = '\ufeff';

    /// The characters that have no special meaning anywhere in a zone file.
    private static final boolean[] PLAIN = new boolean[0x7f];

    static {
      for (char c = ' '; c < PLAIN.length; c++) {
        PLAIN[c] = "\\\";()".indexOf(c) < 0;
      }
    }

    private final Reader in;
    private final char[] buffer = new char[1 << 14];
    private final boolean returnsEndLines;
    private int at;
    private int filled;
    private int line = 1;

    Characters(Reader in) throws IOException {
      this.in = in;
      if (peek() == BYTE_ORDER_MARK) {
        at++;
      }
      returnsEndLines = !isInBuffer('\n') && isInBuffer('\r');
    }

    private boolean isInBuffer(char wanted) {
      for (int i = at; i < filled; i++) {
        if (buffer[i] == wanted) {
          return true;
        }
      }
      return false;
    }

    /// The line of the next character, counted from 1.
    int line() {
      return line;
    }

    /// Returns the next character or [#END], without consuming it.
    int peek() throws IOException {
      if (at == filled) {
        filled = Math.max(0, in.read(buffer));
        at = 0;
      }
      if (filled == 0) {
        return END;
      }
      return buffer[at] == '\r' && returnsEndLines ? '\n' : buffer[at];
    }

    /// Takes the next character or [#END].
    int next() throws IOException {
      int c = peek();
      if (c != END) {
        at++;
      }
      if (c == '\n') {
        line++;
      }
      return c;
    }

    /// Consumes up to `most` plain characters, and appends them to `text`.
    void takePlain(StringBuilder text, int most) {
      int end = Math.min(filled, at + most);
      int from = at;
      while (at < end && buffer[at] < PLAIN.length && PLAIN[buffer[at]]) {
        at++;
      }
      text.append(buffer, from, at - from);
    }
  }
}
