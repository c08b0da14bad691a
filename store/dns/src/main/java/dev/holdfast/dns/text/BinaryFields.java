package dev.holdfast.dns.text;

import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;

/// Fields of octets that are written in hexadecimal or Base64.
final class BinaryFields {

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /// How RFC 8078, section 4, writes the one zero octet that asks for the deletion of a DS.
  static final String ZERO = "0";

  private BinaryFields() {}

  /// The remaining octets in hexadecimal, which may have spaces anywhere.
  record Hex(String name) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      words.require(name);
      out.bytes(hex(name, words.joined()));
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      text.append(' ').append(hex(in.nonEmptyRest(name)));
    }
  }

  /// A digest in the remaining octets, written like [Hex]. Its length must suit its type.
  ///
  /// @param typeAt the offset of the digest's type in the rdata
  /// @param octets the length for each type that has a fixed one
  record Digest(String name, int typeAt, Map<Integer, Integer> octets) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      words.require(name);
      String text = words.joined();
      boolean deletion = text.equals(ZERO) && out.octetAt(typeAt) == 0;
      byte[] digest = deletion ? new byte[1] : hex(name, text);
      check(out.octetAt(typeAt), digest.length);
      out.bytes(digest);
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      byte[] digest = in.nonEmptyRest(name);
      check(in.octetAt(typeAt), digest.length);
      text.append(' ').append(hex(digest));
    }

    private void check(int type, int length) {
      int expected = octets.getOrDefault(type, length);
      if (length != expected) {
        throw new InvalidRecordException(
            "the %s has %d octets; one of type %d has %d".formatted(name, length, type, expected));
      }
    }
  }

  /// A salt: one hexadecimal word, or `-` if it is empty. On the wire, its length precedes it.
  record Salt(String name) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      String word = words.text(name);
      StringFields.append(name, word.equals("-") ? new byte[0] : hex(name, word), out);
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      byte[] salt = in.counted();
      text.append(' ').append(salt.length == 0 ? "-" : hex(salt));
    }
  }

  /// The remaining octets in Base64, which may have spaces anywhere.
  ///
  /// @param optional whether there may be none
  record Base64Rest(String name, boolean optional) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      if (!optional) {
        words.require(name);
      }
      out.bytes(base64(name, words.joined()));
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      if (!optional || in.remaining() > 0) {
        text.append(' ').append(base64(in.nonEmptyRest(name)));
      }
    }
  }

  static byte[] hex(String name, String text) {
    try {
      return HexFormat.of().parseHex(text);
    } catch (IllegalArgumentException notHex) {
      throw new InvalidRecordException(
          text.matches("[0-9A-Fa-f]*")
              ? "the %s has an odd number of hexadecimal digits, %d".formatted(name, text.length())
              : "the %s '%s' is not hexadecimal".formatted(name, Excerpt.of(text)));
    }
  }

  static byte[] base64(String name, String text) {
    try {
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException notBase64) {
      throw new InvalidRecordException(
          "the %s '%s' is not Base64".formatted(name, Excerpt.of(text)));
    }
  }

  static String hex(byte[] octets) {
    return HEX.formatHex(octets);
  }

  static String base64(byte[] octets) {
    return Base64.getEncoder().encodeToString(octets);
  }
}
