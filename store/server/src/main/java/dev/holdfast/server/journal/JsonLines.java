package dev.holdfast.server.journal;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.Definition;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A buffer of messages in Protobuf's JSON, one on each line.
///
/// `JsonFormat` reads fields by reflection, which is too slow to do for every write. This class
/// converts the binary form instead. It supports the kinds of fields that the journal has.
final class JsonLines {
  private static final int FIRST_BYTES = 256 << 10;
  private static final long EACH_BYTE = 0x0101010101010101L;
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final Map<Descriptor, Field[]> FIELDS = new ConcurrentHashMap<>();

  private byte[] bytes = new byte[FIRST_BYTES];
  private int size;

  /// The commands of one log entry have the same time.
  private Instant lastTime = Instant.EPOCH;

  private String lastTimeText = lastTime.toString();

  /// A part of [#bytes].
  private record Printed(int from, int length) {}

  /// The definitions that the current line has already, by their binary form.
  private final Map<ByteString, Printed> definitions = new HashMap<>();

  /// What is needed to print a field, looked up once.
  private static final class Field {
    final FieldDescriptor descriptor;
    final FieldDescriptor.Type type;
    final boolean isMap;
    final boolean isPacked;
    final byte[] opening;
    final String closing;

    Field(FieldDescriptor descriptor) {
      this.descriptor = descriptor;
      type = descriptor.getType();
      isMap = descriptor.isMapField();
      isPacked = descriptor.isPacked();
      String bracket = isMap ? "{" : descriptor.isRepeated() ? "[" : "";
      opening =
          ("\"" + descriptor.getJsonName() + "\":" + bracket).getBytes(StandardCharsets.UTF_8);
      closing = isMap ? "}" : descriptor.isRepeated() ? "]" : "";
    }
  }

  void add(Message message) throws IOException {
    byte[] wire = message.toByteArray();
    definitions.clear();
    object(message.getDescriptorForType(), wire, CodedInputStream.newInstance(wire));
    put('\n');
  }

  int size() {
    return size;
  }

  /// Writes the lines to `out`, and empties this buffer.
  void moveTo(OutputStream out) throws IOException {
    out.write(bytes, 0, size);
    clear();
  }

  void clear() {
    size = 0;
    if (bytes.length > FIRST_BYTES) {
      bytes = new byte[FIRST_BYTES];
    }
  }

  /// `text` as it stands in a line, without the quotes.
  static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    text.chars()
        .forEach(it -> escaped.append(needsEscape(it) ? escape(it) : Character.toString(it)));
    return escaped.toString();
  }

  /// The place of the first byte that is a quote, a backslash or no printable ASCII; `end` if there
  /// is none.
  static int endOfPlain(byte[] text, int from, int end) {
    int at = from;
    while (at + Long.BYTES <= end && isPlain((long) WORDS.get(text, at))) {
      at += Long.BYTES;
    }
    while (at < end && isPlain(EACH_BYTE * Byte.toUnsignedInt(text[at]))) {
      at++;
    }
    return at;
  }

  /// Tests eight bytes at once. Each term sets the highest bit of a byte that fails one condition.
  private static boolean isPlain(long word) {
    long aboveTilde = word | (word + EACH_BYTE);
    long belowSpace = word - EACH_BYTE * ' ';
    long quote = (word ^ (EACH_BYTE * '"')) - EACH_BYTE;
    long backslash = (word ^ (EACH_BYTE * '\\')) - EACH_BYTE;
    return ((aboveTilde | belowSpace | quote | backslash) & (EACH_BYTE << 7)) == 0;
  }

  private static boolean needsEscape(int character) {
    return character < ' ' || character == '"' || character == '\\';
  }

  private static String escape(int character) {
    return switch (character) {
      case '"' -> "\\\"";
      case '\\' -> "\\\\";
      default -> "\\u%04x".formatted(character);
    };
  }

  private static Field[] fieldsByNumber(Descriptor type) {
    Field[] fields =
        new Field
            [type.getFields().stream().mapToInt(FieldDescriptor::getNumber).max().orElse(0) + 1];
    type.getFields().forEach(it -> fields[it.getNumber()] = new Field(it));
    return fields;
  }

  private void object(Descriptor type, byte[] wire, CodedInputStream in) throws IOException {
    Field[] fields = FIELDS.computeIfAbsent(type, JsonLines::fieldsByNumber);
    put('{');
    int tag = in.readTag();
    while (tag != 0) {
      Field field = fields[WireFormat.getTagFieldNumber(tag)];
      put(field.opening, 0, field.opening.length);
      int repeated = tag;
      do {
        values(field, wire, in);
        tag = in.readTag();
        commaIf(tag == repeated);
      } while (tag == repeated);
      put(field.closing);
      commaIf(tag != 0);
    }
    put('}');
  }

  private void values(Field field, byte[] wire, CodedInputStream in) throws IOException {
    if (!field.isPacked && field.type != FieldDescriptor.Type.MESSAGE) {
      scalar(field, wire, in);
      return;
    }
    int outer = in.pushLimit(in.readRawVarint32());
    if (field.isPacked) {
      while (!in.isAtEnd()) {
        scalar(field, wire, in);
        commaIf(!in.isAtEnd());
      }
    } else if (field.isMap) {
      in.readTag();
      string(wire, in);
      put(':');
      in.readTag();
      string(wire, in);
    } else if (field.descriptor.getMessageType().equals(Timestamp.getDescriptor())) {
      Timestamp time = Timestamp.parseFrom(in);
      time(TimeMessages.instant(time));
    } else if (field.descriptor.getMessageType().equals(Definition.getDescriptor())) {
      definition(wire, in);
    } else {
      object(field.descriptor.getMessageType(), wire, in);
    }
    in.popLimit(outer);
  }

  /// The line of a failover has each definition at least twice, so a repetition is copied.
  private void definition(byte[] wire, CodedInputStream in) throws IOException {
    ByteString binary =
        UnsafeByteOperations.unsafeWrap(wire, in.getTotalBytesRead(), in.getBytesUntilLimit());
    Printed known = definitions.get(binary);
    if (known == null) {
      int from = size;
      object(Definition.getDescriptor(), wire, in);
      definitions.put(binary, new Printed(from, size - from));
    } else {
      in.skipRawBytes(binary.size());
      put(bytes, known.from(), known.length());
    }
  }

  private void scalar(Field field, byte[] wire, CodedInputStream in) throws IOException {
    switch (field.type) {
      case STRING -> string(wire, in);
      case BOOL -> put(Boolean.toString(in.readBool()));
      case UINT32 -> put(Integer.toUnsignedString(in.readUInt32()));
      case UINT64 -> quoted(Long.toUnsignedString(in.readUInt64()));
      case ENUM ->
          quoted(field.descriptor.getEnumType().findValueByNumber(in.readEnum()).getName());
      default ->
          throw new IllegalArgumentException(field.descriptor + " needs a case in JsonLines");
    }
  }

  void time(Instant time) {
    if (!time.equals(lastTime)) {
      lastTime = time;
      lastTimeText = time.toString();
    }
    quoted(lastTimeText);
  }

  private void string(byte[] wire, CodedInputStream in) throws IOException {
    int length = in.readRawVarint32();
    int from = in.getTotalBytesRead();
    in.skipRawBytes(length);
    string(wire, from, from + length);
  }

  void string(String text) {
    byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
    string(encoded, 0, encoded.length);
  }

  private void string(byte[] wire, int start, int end) {
    int from = start;
    put('"');
    for (int at = endOfPlain(wire, from, end); at < end; at = endOfPlain(wire, at + 1, end)) {
      if (needsEscape(Byte.toUnsignedInt(wire[at]))) {
        put(wire, from, at - from);
        put(escape(wire[at]));
        from = at + 1;
      }
    }
    put(wire, from, end - from);
    put('"');
  }

  private void quoted(String ascii) {
    put('"');
    put(ascii);
    put('"');
  }

  void commaIf(boolean hasNext) {
    if (hasNext) {
      put(',');
    }
  }

  void put(String json) {
    byte[] text = json.getBytes(StandardCharsets.UTF_8);
    put(text, 0, text.length);
  }

  private void put(char ascii) {
    reserve(1);
    bytes[size++] = (byte) ascii;
  }

  void put(byte[] source, int from, int length) {
    reserve(length);
    System.arraycopy(source, from, bytes, size, length);
    size += length;
  }

  private void reserve(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * (size + more));
    }
  }
}
