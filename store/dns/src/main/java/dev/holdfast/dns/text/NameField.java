package dev.holdfast.dns.text;

import dev.holdfast.record.DomainName;

/// A domain name, uncompressed.
///
/// @param folded whether the name is in lower case in the canonical form (RFC 4034, section 6.2,
///   and RFC 6840, section 5.1). Other names keep their case, because signatures cover them as
///   written
record NameField(String name, boolean folded) implements RdataField {

  private static final String ESCAPED = "\"().;\\@$";

  static NameField folded(String name) {
    return new NameField(name, true);
  }

  static NameField asWritten(String name) {
    return new NameField(name, false);
  }

  @Override
  public void parse(ValueWords words, WireWriter out) {
    String text = words.text(name);
    if (text.equals("@")) {
      out.bytes(words.originOf(text).toWire());
      return;
    }
    byte[] wire =
        DomainName.of(isAbsolute(text) ? text : absolute(text, words.originOf(text))).toWire();
    boolean hasCapitals = restoreCase(text, wire);
    if (hasCapitals && folded) {
      out.nameWithCapitals(wire);
    } else {
      out.bytes(wire);
    }
  }

  private static String absolute(String text, DomainName origin) {
    return origin.isRoot() ? text : text + "." + origin;
  }

  /// Whether `text` ends in a dot that is not escaped.
  private static boolean isAbsolute(String text) {
    int backslashes = 0;
    for (int i = text.length() - 2; i >= 0 && text.charAt(i) == '\\'; i--) {
      backslashes++;
    }
    return text.endsWith(".") && backslashes % 2 == 0;
  }

  /// Copies the capital letters of `text`, which is a valid name, into its lower-case `wire` form.
  ///
  /// @return whether there are any
  private static boolean restoreCase(String text, byte[] wire) {
    boolean found = false;
    int at = 1;
    for (int i = 0; i < text.length(); i++, at++) {
      char c = text.charAt(i);
      if (c == '\\') {
        c = text.charAt(++i);
        if (Character.isDigit(c)) {
          c = (char) Integer.parseInt(text.substring(i, i + 3));
          i += 2;
        }
      }
      if (c >= 'A' && c <= 'Z') {
        wire[at] = (byte) c;
        found = true;
      }
    }
    return found;
  }

  @Override
  public void print(WireReader in, StringBuilder text) {
    text.append(' ').append(text(in.name(folded)));
  }

  /// The absolute name that `wire` holds, its letters as they are.
  static String text(byte[] wire) {
    if (wire[0] == 0) {
      return ".";
    }
    StringBuilder text = new StringBuilder(wire.length + 8);
    for (int label = 0; wire[label] != 0; label += 1 + wire[label]) {
      for (int i = label + 1; i <= label + wire[label]; i++) {
        StringText.append(text, wire[i] & 0xff, ' ' + 1, ESCAPED);
      }
      text.append('.');
    }
    return text.toString();
  }
}
