package dev.holdfast.dns.text;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;
import java.util.Arrays;
import java.util.TreeSet;

/// Fields that name record types.
final class TypeFields {

  private static final int WINDOW = 256;

  private TypeFields() {}

  /// One type.
  record One(String name) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      String word = words.text(name);
      String number = word.replaceFirst("^(?i:TYPE)(?=[0-9])", "");
      out.number(
          number.matches("[0-9]+")
              ? NumberField.parse(name, number, 0xffff)
              : TypeText.parse(word).code(),
          2);
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      int code = (int) in.number(2);
      text.append(' ').append(code == 0 ? "TYPE0" : TypeText.print(new RecordType(code)));
    }
  }

  /// The remaining octets as a set of types, with one bit for each (RFC 4034, section 4.1.2).
  ///
  /// @param optional whether the set may be empty
  record Bitmap(boolean optional) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      if (!optional) {
        words.require("first type");
      }
      TreeSet<Integer> codes = new TreeSet<>();
      while (words.hasNext()) {
        codes.add(TypeText.parse(words.text("type")).code());
      }
      while (!codes.isEmpty()) {
        int window = codes.first() / WINDOW;
        byte[] bits = new byte[WINDOW / 8];
        int length = 0;
        while (!codes.isEmpty() && codes.first() / WINDOW == window) {
          int bit = codes.pollFirst() % WINDOW;
          bits[bit / 8] |= (byte) (0x80 >> bit % 8);
          length = bit / 8 + 1;
        }
        out.number(window, 1);
        out.number(length, 1);
        out.bytes(bits, 0, length);
      }
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      int last = -1;
      while (in.remaining() > 0) {
        int window = (int) in.number(1);
        byte[] bits = in.counted();
        if (window <= last || bits.length == 0 || bits.length > WINDOW / 8) {
          throw new InvalidRecordException("the set of types is not in order");
        }
        last = window;
        printBits(bits, window * WINDOW, text);
      }
    }
  }

  /// The remaining octets as a set of types up to 127, in one row of bits (RFC 2535, section 5.2).
  record OldBitmap() implements RdataField {

    private static final int MAX = 127;

    @Override
    public void parse(ValueWords words, WireWriter out) {
      byte[] bits = new byte[(MAX + 1) / 8];
      int length = 0;
      while (words.hasNext()) {
        String word = words.text("type");
        int code = TypeText.parse(word).code();
        if (code > MAX) {
          throw new InvalidRecordException("type %s is above %d".formatted(word, MAX));
        }
        bits[code / 8] |= (byte) (0x80 >> code % 8);
        length = Math.max(length, code / 8 + 1);
      }
      out.bytes(Arrays.copyOf(bits, length));
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      printBits(in.rest(), 0, text);
    }
  }

  private static void printBits(byte[] bits, int first, StringBuilder text) {
    for (int bit = 0; bit < 8 * bits.length; bit++) {
      if ((bits[bit / 8] & 0x80 >> bit % 8) != 0) {
        text.append(' ').append(TypeText.print(new RecordType(first + bit)));
      }
    }
  }
}
