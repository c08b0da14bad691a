package dev.holdfast.dns.subnet;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The bytes of a MaxMind DB file: a binary search tree over the bits of addresses, the values to
/// which its leaves point, and metadata.
///
/// MaxMind's library decodes the value of every network anew and on the heap, which takes many
/// seconds for a City database. This class finds single fields in place. A value is identified by
/// its offset in the file. Methods throw an unchecked exception if the file is damaged.
final class MaxMindFile {
  /// The offset of a value that does not exist. Its fields do not exist either.
  private static final long ABSENT = -1;

  private static final String METADATA_MARK = "\u00ab\u00cd\u00efMaxMind.com";
  private static final int MAX_METADATA_BYTES = 128 << 10;
  private static final int SEPARATOR_BYTES = 16;

  private static final int POINTER = 1;
  private static final int TEXT = 2;
  private static final int MAP = 7;
  private static final int ARRAY = 11;
  private static final int BOOLEAN = 14;

  /// What the format adds to a pointer of 1 to 4 bytes, and to a size of 1 to 3 bytes.
  private static final int[] POINTER_BIAS = {0, 2048, 526_336, 0};

  private static final int[] SIZE_BIAS = {29, 285, 65_821};

  private final ByteBuffer bytes;
  private final long metadata;
  private final int nodes;
  private final int recordBits;

  /// @param size the length in bytes, the number of entries, or the target of a pointer
  /// @param end the offset behind this head, where the contents begin
  private record Head(int type, long size, long end) {}

  MaxMindFile(ByteBuffer bytes) {
    this.bytes = bytes;
    this.metadata = findMetadata();
    long count = metadata("node_count");
    long bits = metadata("record_size");
    if (metadata("binary_format_major_version") != 2
        || (bits != 24 && bits != 28 && bits != 32)
        || count < 1
        || count > metadata / (bits / 4)) {
      throw new IllegalArgumentException("its metadata does not describe its search tree");
    }
    this.nodes = (int) count;
    this.recordBits = (int) bits;
  }

  private long findMetadata() {
    long first = Math.max(0, bytes.limit() - MAX_METADATA_BYTES);
    for (long at = bytes.limit() - METADATA_MARK.length(); at >= first; at--) {
      if (hasText(at, METADATA_MARK)) {
        return at + METADATA_MARK.length();
      }
    }
    throw new IllegalArgumentException("it does not end with the metadata of a MaxMind DB file");
  }

  /// The number that the metadata has under `key`.
  long metadata(String key) {
    long value = field(metadata, key);
    if (value == ABSENT) {
      throw new IllegalArgumentException("its metadata lacks " + key);
    }
    Head head = resolved(value);
    return number(head.end(), head.size());
  }

  int nodes() {
    return nodes;
  }

  /// One of the two records of a node. A record below [#nodes] is another node, and any other is a
  /// leaf.
  long record(long node, int bit) {
    long at = node * recordBits / 4;
    if (recordBits == 28) {
      long highest = bit == 0 ? byteAt(at + 3) >> 4 : byteAt(at + 3) & 0xf;
      return highest << 24 | number(at + 4L * bit, 3);
    }
    return number(at + (long) bit * recordBits / 8, recordBits / 8);
  }

  long valueOf(long leaf) {
    return leaf == nodes ? ABSENT : treeBytes() + leaf - nodes;
  }

  private long treeBytes() {
    return (long) nodes * recordBits / 4;
  }

  long field(long map, String key) {
    if (map == ABSENT) {
      return ABSENT;
    }
    Head head = require(MAP, map);
    long at = head.end();
    for (long i = 0; i < head.size(); i++) {
      Head name = require(TEXT, at);
      at = behind(at);
      if (name.size() == key.length() && hasText(name.end(), key)) {
        return at;
      }
      at = behind(at);
    }
    return ABSENT;
  }

  long firstOf(long array) {
    if (array == ABSENT) {
      return ABSENT;
    }
    Head head = require(ARRAY, array);
    return head.size() == 0 ? ABSENT : head.end();
  }

  /// Returns an empty text for a value that is absent or has more than `mostBytes`.
  String text(long value, int mostBytes) {
    if (value == ABSENT) {
      return "";
    }
    Head head = require(TEXT, value);
    return head.size() > mostBytes
        ? ""
        : StandardCharsets.UTF_8
            .decode(bytes.slice((int) head.end(), (int) head.size()))
            .toString();
  }

  private Head require(int type, long value) {
    Head head = resolved(value);
    if (head.type() != type) {
      throw new IllegalArgumentException(
          "the value at byte %d has type %d instead of %d".formatted(value, head.type(), type));
    }
    return head;
  }

  /// A pointer counts from the start of its own section.
  private Head resolved(long value) {
    Head head = head(value);
    long section = value >= metadata ? metadata : treeBytes() + SEPARATOR_BYTES;
    return head.type() == POINTER ? head(section + head.size()) : head;
  }

  /// The offset behind a value and all that it contains.
  private long behind(long value) {
    long at = value;
    long left = 1;
    while (left-- > 0) {
      Head head = head(at);
      at = head.end();
      switch (head.type()) {
        case MAP -> left += 2 * head.size();
        case ARRAY -> left += head.size();
        case POINTER, BOOLEAN -> {}
        default -> at += head.size();
      }
    }
    return at;
  }

  private Head head(long value) {
    int control = byteAt(value);
    long at = value + 1;
    int type = control >> 5;
    long size = control & 0x1f;
    if (type == 0) {
      type = MAP + byteAt(at++);
    }
    if (type == POINTER) {
      int length = (control >> 3 & 3) + 1;
      long highest = length == 4 ? 0 : size & 7;
      size = (highest << 8 * length | number(at, length)) + POINTER_BIAS[length - 1];
      at += length;
    } else if (size >= SIZE_BIAS[0]) {
      int length = (int) size - SIZE_BIAS[0] + 1;
      size = SIZE_BIAS[length - 1] + number(at, length);
      at += length;
    }
    return new Head(type, size, at);
  }

  private boolean hasText(long at, String text) {
    for (int i = 0; i < text.length(); i++) {
      if (byteAt(at + i) != text.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private long number(long at, long length) {
    long number = 0;
    for (long i = 0; i < length; i++) {
      number = number << 8 | byteAt(at + i);
    }
    return number;
  }

  private int byteAt(long at) {
    return bytes.get(Math.toIntExact(at)) & 0xff;
  }
}
