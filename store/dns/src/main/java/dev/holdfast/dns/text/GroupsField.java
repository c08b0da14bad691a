package dev.holdfast.dns.text;

import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import java.util.HexFormat;
import java.util.StringJoiner;

/// A fixed number of groups of hexadecimal digits: `00-00-5e-00-53-2a` (RFC 7043) or
/// `2001:db8:1140:1000` (RFC 6742).
///
/// @param size the octets in one group
/// @param separators the characters that may separate groups; the first one is used for output
record GroupsField(String name, int groups, int size, String separators, String example)
    implements RdataField {

  static GroupsField eui(int octets, String example) {
    return new GroupsField("identifier", octets, 1, "-:", example);
  }

  static GroupsField half(String name) {
    return new GroupsField(name, 4, 2, ":", "2001:db8:1140:1000");
  }

  @Override
  public void parse(ValueWords words, WireWriter out) {
    String text = words.text(name);
    String[] parts = text.split("[" + separators + "]", -1);
    String group = "[0-9A-Fa-f]{1,%d}".formatted(2 * size);
    for (String part : parts) {
      if (parts.length != groups || !part.matches(group)) {
        throw new InvalidRecordException(
            "%s '%s' is not like %s".formatted(name, Excerpt.of(text), example));
      }
      out.number(HexFormat.fromHexDigits(part), size);
    }
  }

  @Override
  public void print(WireReader in, StringBuilder text) {
    StringJoiner parts = new StringJoiner(separators.substring(0, 1));
    for (int i = 0; i < groups; i++) {
      parts.add(size == 1 ? "%02x".formatted(in.number(1)) : Long.toHexString(in.number(size)));
    }
    text.append(' ').append(parts);
  }
}
