package dev.holdfast.dns.text;

import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// The fields of obsolete and experimental types, which old zone files may still contain.
final class HistoricFields {

  private HistoricFields() {}

  /// NSAP (RFC 1706): `0x47.0005.80.005a00...`.
  record Nsap() implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      String word = words.text("address");
      if (!word.matches("0[xX][0-9A-Fa-f.]*[0-9A-Fa-f][.]*")) {
        throw new InvalidRecordException(
            "address '%s' is not 0x followed by hexadecimal digits".formatted(Excerpt.of(word)));
      }
      out.bytes(BinaryFields.hex("address", word.substring(2).replace(".", "")));
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      text.append(" 0x").append(BinaryFields.hex(in.nonEmptyRest("address")));
    }
  }

  /// ATMA: hexadecimal digits, or `+` and a telephone number. Dots are permitted between the
  /// digits.
  record Atma() implements RdataField {

    private static final int DIGITS = 1;

    @Override
    public void parse(ValueWords words, WireWriter out) {
      String word = words.text("address");
      String digits = word.replace(".", "");
      if (digits.matches("[+][0-9]+")) {
        out.number(DIGITS, 1);
        out.bytes(digits.substring(1).getBytes(StandardCharsets.US_ASCII));
      } else if (digits.matches("[0-9A-Fa-f]+")) {
        out.number(0, 1);
        out.bytes(BinaryFields.hex("address", digits));
      } else {
        throw new InvalidRecordException(
            "address '%s' is neither hexadecimal nor '+' followed by digits"
                .formatted(Excerpt.of(word)));
      }
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      int format = (int) in.number(1);
      byte[] address = in.nonEmptyRest("address");
      if (format > DIGITS) {
        throw new InvalidRecordException("format %d of the address is unknown".formatted(format));
      }
      text.append(' ');
      text.append(
          format == DIGITS
              ? "+" + new String(address, StandardCharsets.US_ASCII)
              : HexFormat.of().formatHex(address));
    }
  }

  /// A6 (RFC 2874): the length of the prefix, the address without it, and the name that has it.
  record A6() implements RdataField {

    private static final int BITS = 128;
    private static final NameField PREFIX = NameField.folded("name of the prefix");

    @Override
    public void parse(ValueWords words, WireWriter out) {
      int length = (int) NumberField.parse("prefix length", words.text("prefix length"), BITS);
      out.number(length, 1);
      if (length < BITS) {
        byte[] address = AddressText.octets(words.text("address"), BITS / 8);
        int first = length / 8;
        address[first] &= (byte) (0xff >> length % 8);
        out.bytes(address, first, address.length);
      }
      if (length > 0) {
        PREFIX.parse(words, out);
      }
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      int length = (int) in.number(1);
      text.append(' ').append(length);
      if (length > BITS) {
        throw new InvalidRecordException("the prefix is longer than %d bits".formatted(BITS));
      }
      if (length < BITS) {
        byte[] address = new byte[BITS / 8];
        byte[] suffix = in.bytes(address.length - length / 8);
        System.arraycopy(suffix, 0, address, length / 8, suffix.length);
        text.append(' ').append(AddressText.print(address));
      }
      if (length > 0) {
        PREFIX.print(in, text);
      }
    }
  }

  /// The number of a packet network's terminal (RFC 1183, section 3.1): digits, four or more.
  record X25() implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      String word = words.text("address");
      if (!word.matches("[0-9]{4,255}")) {
        throw new InvalidRecordException(
            "address '%s' is not four or more digits".formatted(Excerpt.of(word)));
      }
      StringFields.append("address", word.getBytes(StandardCharsets.US_ASCII), out);
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      StringText.appendQuoted(text.append(' '), in.counted());
    }
  }

  /// The data of DOA up to the end, in Base64; a hyphen if there is none.
  record DoaData() implements RdataField {

    private static final String NONE = "-";

    @Override
    public void parse(ValueWords words, WireWriter out) {
      words.require("data");
      String data = words.joined();
      out.bytes(data.equals(NONE) ? new byte[0] : BinaryFields.base64("data", data));
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      text.append(' ').append(in.remaining() == 0 ? NONE : BinaryFields.base64(in.rest()));
    }
  }
}
