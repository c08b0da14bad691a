package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.util.function.IntFunction;

/// Converts names and values to and from Route 53's text form. Route 53 escapes an octet with octal
/// digits (`\052`), while zone files and the rest of Holdfast use decimal ones (`\042`).
final class Route53Text {

  private Route53Text() {}

  /// Escapes everything but letters, digits, `-` and `_`, as Route 53 does in its responses. A
  /// wildcard is a plain `*`, as its documentation requires.
  static String name(DomainName name) {
    byte[] wire = name.toWire();
    StringBuilder text = new StringBuilder();
    for (int at = 0; wire[at] != 0; at += wire[at] + 1) {
      if (at == 0 && name.isWildcard()) {
        text.append('*');
      } else {
        for (int i = at + 1; i <= at + wire[at]; i++) {
          text.append(octet(wire[i] & 0xff));
        }
      }
      text.append('.');
    }
    return text.isEmpty() ? "." : text.toString();
  }

  private static String octet(int octet) {
    boolean plain =
        octet >= 'a' && octet <= 'z'
            || octet >= '0' && octet <= '9'
            || octet == '-'
            || octet == '_';
    return plain ? Character.toString(octet) : octal(octet);
  }

  static DomainName name(String text) {
    return DomainName.of(zoneFileValue(text));
  }

  /// @param text a value as in a zone file
  static String value(String text) {
    return escaped(text, 10, Route53Text::octal);
  }

  /// @throws InvalidRecordException if `text` has an escape that Route 53 does not write
  static String zoneFileValue(String text) {
    return escaped(text, 8, "\\%03d"::formatted);
  }

  private static String octal(int octet) {
    return "\\%03o".formatted(octet);
  }

  /// Rewrites the escapes of `text`, whose digits are in base `radix`, with `escape`. Inside
  /// quotes, `\"` and `\\` are the same in both forms. In a name, they become numeric escapes.
  private static String escaped(String text, int radix, IntFunction<String> escape) {
    StringBuilder result = new StringBuilder(text.length());
    boolean quoted = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      quoted ^= c == '"';
      if (c != '\\' || i + 1 == text.length()) {
        result.append(c);
      } else if (Character.isDigit(text.charAt(i + 1))) {
        result.append(escape.apply(number(text, i + 1, radix)));
        i += 3;
      } else if (quoted) {
        result.append(c).append(text.charAt(++i));
      } else {
        result.append(escape.apply(text.charAt(++i)));
      }
    }
    return result.toString();
  }

  private static int number(String text, int from, int radix) {
    String digits = text.substring(from, Math.min(text.length(), from + 3));
    try {
      int octet = Integer.parseInt(digits, radix);
      if (digits.length() == 3 && octet <= 0xff) {
        return octet;
      }
    } catch (NumberFormatException _) {
      // Refused below.
    }
    throw new InvalidRecordException("the escape '\\%s' is not an octet".formatted(digits));
  }
}
