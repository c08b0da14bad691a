package dev.holdfast.mapping;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Quotes a value as one word of a shell.
///
/// The usual single quotes are not enough. Messages put whole commands in single quotes, and an
/// operator who copies those too would turn the quoting inside out. JSON and logs double each
/// backslash, which defeats escapes with it. So a word never contains a character with which a
/// shell runs or redirects something, quoted or not. Such a character is written in octal, in the
/// `$'...'` of bash, zsh and POSIX.1-2024. A shell without that form passes a wrong value, and runs
/// nothing.
///
/// The console has the same rules in `advice.js`.
final class ShellWord {

  private static final String INERT = "\\w./@:,+=%*?~^#{}\\[\\] -";

  private static final Pattern PLAIN = Pattern.compile("[\\w./-][\\w./@:,+=%-]*");

  /// A backslash stands for itself in double quotes before a digit or dot, as in `My\032Printer`.
  private static final Pattern FOR_DOUBLE_QUOTES =
      Pattern.compile("(?:[\\p{L}()" + INERT + "]|\\\\[\\d.])*+");

  private static final Pattern FOR_SINGLE_QUOTES = Pattern.compile("[\\p{L}\"\\\\" + INERT + "]*");
  private static final Pattern UNESCAPED = Pattern.compile("[" + INERT + "]");

  private ShellWord() {}

  static String of(String value) {
    if (PLAIN.matcher(value).matches()) {
      return value;
    }
    return FOR_DOUBLE_QUOTES.matcher(value).matches() ? '"' + value + '"' : quoted(value);
  }

  /// As [#of], but always in single quotes.
  static String quoted(String value) {
    if (FOR_SINGLE_QUOTES.matcher(value).matches()) {
      return "'" + value + "'";
    }
    StringBuilder word = new StringBuilder("$'");
    // No argument can contain NUL. A shell would cut the value there, and so name something else.
    for (byte octet : value.replace('\0', '\ufffd').getBytes(StandardCharsets.UTF_8)) {
      String character = Character.toString(octet & 0xff);
      word.append(
          UNESCAPED.matcher(character).matches() ? character : "\\%03o".formatted(octet & 0xff));
    }
    return word.append('\'').toString();
  }
}
