package dev.holdfast.dns.text;

import dev.holdfast.record.InvalidRecordException;
import java.util.Arrays;

/// Text with the escapes `\X` and `\DDD` (RFC 1035, section 5.1), and the octets it stands for.
final class StringText {

  private static final String ESCAPED = "\"\\";

  private StringText() {}

  static byte[] octets(String text) {
    byte[] octets = new byte[text.length()];
    int length = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c != '\\') {
        octets[length++] = (byte) c;
      } else if (i + 1 < text.length() && isDigit(text.charAt(i + 1))) {
        octets[length++] = decimal(text, i + 1);
        i += 3;
      } else if (i + 1 < text.length()) {
        octets[length++] = (byte) text.charAt(++i);
      } else {
        throw new InvalidRecordException("a backslash stands at the end; write '\\\\' for one");
      }
    }
    return Arrays.copyOf(octets, length);
  }

  private static byte decimal(String text, int at) {
    int end = at;
    while (end < Math.min(text.length(), at + 3) && isDigit(text.charAt(end))) {
      end++;
    }
    String digits = text.substring(at, end);
    if (digits.length() < 3 || Integer.parseInt(digits) > 255) {
      throw new InvalidRecordException(
          "the escape '\\%s' is not three digits in 000..255; write '\\\\' for a backslash"
              .formatted(digits));
    }
    return (byte) Integer.parseInt(digits);
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  /// Appends `octets` as a string, always in quotes.
  static void appendQuoted(StringBuilder text, byte[] octets) {
    text.append('"');
    for (byte octet : octets) {
      append(text, octet & 0xff, ' ', ESCAPED);
    }
    text.append('"');
  }

  /// Appends `octet` as itself, or with a backslash if it is one of `escaped`, or as `\DDD` if it
  /// is less than `lowest` or not ASCII.
  static void append(StringBuilder text, int octet, int lowest, String escaped) {
    if (octet < lowest || octet >= 0x7f) {
      text.append('\\');
      text.append((char) ('0' + octet / 100)).append((char) ('0' + octet / 10 % 10));
      text.append((char) ('0' + octet % 10));
    } else {
      if (escaped.indexOf(octet) >= 0) {
        text.append('\\');
      }
      text.append((char) octet);
    }
  }
}
