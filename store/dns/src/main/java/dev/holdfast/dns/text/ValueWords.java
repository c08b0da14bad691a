package dev.holdfast.dns.text;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import java.util.ArrayList;
import java.util.List;

/// The words of a value, separated by blanks, parentheses and quotes. Escapes are still in them.
final class ValueWords {

  /// @param quoted whether it stood in quotes, which are left out
  /// @param attached whether it follows the word before without a blank, as in `alpn="h2"`
  record Word(String text, boolean quoted, boolean attached) {}

  private static final String SEPARATORS = " \t\r\n()\"";

  private final List<Word> words;
  private final DomainName origin;
  private final List<String> relativeNames = new ArrayList<>(0);
  private int next;

  private ValueWords(List<Word> words, DomainName origin) {
    this.words = words;
    this.origin = origin;
  }

  /// Splits `text`, whose quotes and parentheses must be balanced. Relative names end in `origin`.
  static ValueWords of(String text, DomainName origin) {
    List<Word> words = new ArrayList<>();
    int at = 0;
    int end = -1;
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == '"') {
        int close = end(text, at + 1, "\"");
        words.add(new Word(text.substring(at + 1, close), true, at == end));
        at = close + 1;
        end = at;
      } else if (SEPARATORS.indexOf(c) >= 0) {
        at++;
      } else {
        int close = end(text, at, SEPARATORS);
        words.add(new Word(text.substring(at, close), false, at == end));
        at = close;
        end = at;
      }
    }
    return new ValueWords(words, origin);
  }

  /// The index of the first of `terminators` that is not escaped.
  private static int end(String text, int from, String terminators) {
    int end = from;
    while (end < text.length() && terminators.indexOf(text.charAt(end)) < 0) {
      end += text.charAt(end) == '\\' ? 2 : 1;
    }
    return Math.min(end, text.length());
  }

  /// The origin, for a name that lacks its final dot.
  DomainName originOf(String relativeName) {
    relativeNames.add(relativeName);
    return origin;
  }

  /// The names that have needed the origin so far.
  List<String> relativeNames() {
    return relativeNames;
  }

  boolean hasNext() {
    return next < words.size();
  }

  Word peek() {
    return words.get(next);
  }

  /// @throws InvalidRecordException if no word is left for `field`
  void require(String field) {
    if (!hasNext()) {
      throw new InvalidRecordException("the " + field + " is missing");
    }
  }

  /// Takes the next word; `field` is what it stands for.
  Word take(String field) {
    require(field);
    return words.get(next++);
  }

  String text(String field) {
    return take(field).text();
  }

  /// Consumes all remaining words and joins them, because hexadecimal and Base64 may have spaces
  /// anywhere.
  String joined() {
    StringBuilder text = new StringBuilder();
    while (hasNext()) {
      text.append(words.get(next++).text());
    }
    return text.toString();
  }

  /// @throws InvalidRecordException if words are left
  void end() {
    if (hasNext()) {
      throw new InvalidRecordException(
          "'%s' is not expected at the end".formatted(Excerpt.of(peek().text())));
    }
  }
}
