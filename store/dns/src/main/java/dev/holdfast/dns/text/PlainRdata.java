package dev.holdfast.dns.text;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/// A fast parser for the usual forms of rdata: one address, one name, or quoted strings, all
/// without escapes. Most records have these forms, and parsing them with the full grammar would
/// cost more than all other work for a small change.
///
/// [RdataText#parseAny] reads all other forms, and finds the errors. Both give the same result for
/// the usual forms.
final class PlainRdata {

  private static final int MAX_STRING_OCTETS = 255;

  private PlainRdata() {}

  static Optional<Rdata> read(RecordType type, String text, DomainName origin) {
    return switch (type.code()) {
      case 1 -> readV4(text);
      case 2, 5, 12, 39 ->
          origin.isRoot() || text.endsWith(".") ? readName(text) : Optional.empty();
      case 16 -> readStrings(text);
      case 28 -> readV6(text);
      default -> Optional.empty();
    };
  }

  static Optional<Rdata> readV4(String text) {
    byte[] address = new byte[4];
    int from = 0;
    for (int i = 0; i < address.length; i++) {
      int end = i + 1 < address.length ? text.indexOf('.', from) : text.length();
      int octet = decimal(text, from, end);
      if (octet < 0) {
        return Optional.empty();
      }
      address[i] = (byte) octet;
      from = end + 1;
    }
    return Optional.of(Rdata.of(address));
  }

  /// Parses an octet of one to three digits without a leading zero, and returns -1 for anything
  /// else.
  private static int decimal(String text, int from, int end) {
    int length = end - from;
    if (length < 1 || length > 3 || length > 1 && text.charAt(from) == '0') {
      return -1;
    }
    int octet = 0;
    for (int i = from; i < end; i++) {
      char c = text.charAt(i);
      if (c < '0' || c > '9') {
        return -1;
      }
      octet = 10 * octet + c - '0';
    }
    return octet <= 0xff ? octet : -1;
  }

  static Optional<Rdata> readV6(String text) {
    byte[] address = new byte[16];
    int gap = text.indexOf("::");
    if (gap < 0) {
      return readGroups(text, 0, text.length(), address) == 16
          ? Optional.of(Rdata.of(address))
          : Optional.empty();
    }
    byte[] behind = new byte[16];
    int before = readGroups(text, 0, gap, address);
    int rest = readGroups(text, gap + 2, text.length(), behind);
    if (before < 0 || rest < 0 || before + rest > 14) {
      return Optional.empty();
    }
    System.arraycopy(behind, 0, address, 16 - rest, rest);
    return Optional.of(Rdata.of(address));
  }

  /// Parses groups of one to four hexadecimal digits into `octets`. Returns how many octets they
  /// fill, or -1 if a group is invalid or there are too many.
  private static int readGroups(String text, int from, int end, byte[] octets) {
    int filled = 0;
    int digits = 0;
    int group = 0;
    for (int i = from; i <= end && from < end; i++) {
      if (i == end || text.charAt(i) == ':') {
        if (digits == 0 || digits > 4 || filled == octets.length) {
          return -1;
        }
        octets[filled++] = (byte) (group >> 8);
        octets[filled++] = (byte) group;
        digits = 0;
        group = 0;
      } else if (HexFormat.isHexDigit(text.charAt(i))) {
        digits++;
        group = group << 4 | HexFormat.fromHexDigit(text.charAt(i));
      } else {
        return -1;
      }
    }
    return filled;
  }

  /// A name of letters, digits, hyphens and underscores.
  private static Optional<Rdata> readName(String text) {
    int end = text.endsWith(".") ? text.length() - 1 : text.length();
    if (end < 1 || end + 2 > DomainName.MAX_WIRE_OCTETS) {
      return Optional.empty();
    }
    byte[] wire = new byte[end + 2];
    int label = 0;
    boolean hasCapitals = false;
    for (int i = 0; i <= end; i++) {
      if (i == end || text.charAt(i) == '.') {
        int length = i - label;
        if (length < 1 || length > DomainName.MAX_LABEL_OCTETS) {
          return Optional.empty();
        }
        wire[label] = (byte) length;
        label = i + 1;
      } else if (isPlain(text.charAt(i))) {
        wire[i + 1] = (byte) text.charAt(i);
        hasCapitals |= wire[i + 1] >= 'A' && wire[i + 1] <= 'Z';
      } else {
        return Optional.empty();
      }
    }
    return Optional.of(
        hasCapitals
            ? Rdata.of(DomainName.fromWire(wire).toWire()).writtenAs(wire)
            : Rdata.of(wire));
  }

  private static boolean isPlain(char c) {
    return c >= 'a' && c <= 'z'
        || c >= 'A' && c <= 'Z'
        || c >= '0' && c <= '9'
        || c == '-'
        || c == '_';
  }

  /// Strings in quotes with a blank between them.
  private static Optional<Rdata> readStrings(String text) {
    if (text.length() > Rdata.MAX_OCTETS) {
      return Optional.empty();
    }
    byte[] octets = new byte[text.length()];
    int filled = 0;
    int open = 0;
    while (open < text.length()) {
      int close = text.charAt(open) == '"' ? text.indexOf('"', open + 1) : -1;
      int length = close - open - 1;
      boolean ends = close + 1 == text.length();
      if (close < 0 || length > MAX_STRING_OCTETS || !ends && text.charAt(close + 1) != ' ') {
        return Optional.empty();
      }
      octets[filled++] = (byte) length;
      for (int i = open + 1; i < close; i++) {
        char c = text.charAt(i);
        if (c < ' ' || c > '~' || c == '\\') {
          return Optional.empty();
        }
        octets[filled++] = (byte) c;
      }
      open = close + 2;
    }
    return filled == 0 ? Optional.empty() : Optional.of(Rdata.of(Arrays.copyOf(octets, filled)));
  }
}
