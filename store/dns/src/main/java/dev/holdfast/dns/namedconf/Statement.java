package dev.holdfast.dns.namedconf;

import dev.holdfast.dns.namedconf.Tokens.Token;
import dev.holdfast.dns.zonefile.FilePosition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// One statement up to its semicolon, such as `zone "eu.example" IN { type primary; }`.
///
/// @param words those outside of braces
/// @param block the statements within all its braces
record Statement(FilePosition position, List<Token> words, List<Statement> block) {

  /// After a missing quote, a string takes in other statements, which may have a secret.
  private static final Pattern NAME = Pattern.compile("[^;{}\\p{Cntrl}]{1,4096}");

  private static final Pattern KEYWORD = Pattern.compile("[a-z][a-z-]{0,19}");

  /// The first word in lower case; empty if the statement is only a block.
  String keyword() {
    return words.isEmpty() ? "" : words.getFirst().text().toLowerCase(Locale.ROOT);
  }

  /// The first word in quotes, for a message. It is left out unless it looks like a keyword.
  String shown() {
    return !words.isEmpty() && KEYWORD.matcher(words.getFirst().text()).matches()
        ? "'" + keyword() + "'"
        : "this";
  }

  /// The second word, which messages may repeat.
  String name() {
    if (words.size() < 2 || !NAME.matcher(words.get(1).text()).matches()) {
      throw invalid("%s needs a name; check its quotes".formatted(shown()));
    }
    return words.get(1).text();
  }

  /// The value of a statement that has exactly one, such as `file "db.eu.example"`.
  String value() {
    String value = name();
    if (words.size() > 2 || !block.isEmpty()) {
      throw invalid("a ';' is missing after the value of " + shown());
    }
    return value;
  }

  /// The statement of the block that has this keyword.
  Optional<Statement> find(String keyword) {
    List<Statement> found = block.stream().filter(it -> it.keyword().equals(keyword)).toList();
    if (found.size() > 1) {
      throw found
          .get(1)
          .invalid(
              "'%s' is given twice; the first is at %s"
                  .formatted(keyword, found.getFirst().position));
    }
    return found.stream().findFirst();
  }

  /// Whether the only value, within braces or not, is one of these.
  boolean isOneOf(String... values) {
    List<Token> given =
        block.size() == 1 && words.size() == 1
            ? block.getFirst().words
            : words.subList(1, words.size());
    return given.size() == 1
        && List.of(values).contains(given.getFirst().text().toLowerCase(Locale.ROOT));
  }

  InvalidNamedConfException invalid(String reason) {
    return new InvalidNamedConfException(position, reason);
  }
}
