package dev.holdfast.testing.dns;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Writes a small MaxMind DB file with the layout of a City database.
public final class GeoIpDatabaseFile {
  private static final int EMPTY = 0;
  private static final int POINTER = 1;
  private static final int TEXT = 2;
  private static final int U16 = 5;
  private static final int U32 = 6;
  private static final int MAP = 7;
  private static final int U64 = 9;
  private static final int ARRAY = 11;
  private static final int BOOLEAN = 14;
  private static final int LONG_SIZE = 29;
  private static final int SEPARATOR_BYTES = 16;

  /// The two records of each node: [#EMPTY], the number of a node, or `~offset` of data.
  private final List<int[]> nodes = new ArrayList<>(List.of(new int[2]));

  private final ByteArrayOutputStream data = new ByteArrayOutputStream();

  /// The offsets of the values that were written. As in real files, a repetition points to them.
  private final Map<Object, Integer> offsets = new HashMap<>();

  private GeoIpDatabaseFile() {}

  /// Replaces `file` in one step, as an updater does.
  ///
  /// @param locations networks that do not overlap, each with a location such as `NA-US-KY`, or
  ///   with an empty text for data without a location
  public static Path write(Path file, long builtAtSeconds, Map<String, String> locations)
      throws IOException {
    return write(file, builtAtSeconds, locations, Integer.SIZE, 0);
  }

  /// @param recordBits 24, 28 or 32
  /// @param unusedBytes the offset of the first value, which decides the length of pointers
  public static Path write(
      Path file,
      long builtAtSeconds,
      Map<String, String> locations,
      int recordBits,
      int unusedBytes)
      throws IOException {
    GeoIpDatabaseFile database = new GeoIpDatabaseFile();
    database.data.writeBytes(new byte[unusedBytes]);
    locations.forEach(database::add);
    Path next = Files.write(Path.of(file + ".new"), database.bytes(builtAtSeconds, recordBits));
    return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private void add(String network, String location) {
    String[] parts = network.split("/", -1);
    byte[] own = InetAddress.ofLiteral(parts[0]).getAddress();
    byte[] address = ByteBuffer.allocate(16).put(16 - own.length, own).array();
    int bits = Integer.parseInt(parts[1]) + 8 * (16 - own.length);
    int[] node = nodes.getFirst();
    for (int i = 0; i < bits - 1; i++) {
      if (node[bit(address, i)] == EMPTY) {
        node[bit(address, i)] = nodes.size();
        nodes.add(new int[2]);
      }
      node = nodes.get(node[bit(address, i)]);
    }
    String[] codes = location.split("-", -1);
    Map<String, Object> entry =
        new LinkedHashMap<>(Map.of("note", List.of("for a test".repeat(4), true)));
    if (!location.isEmpty()) {
      entry.put("continent", Map.of("code", codes[0], "names", Map.of("en", "a continent")));
    }
    if (codes.length > 1) {
      entry.put("country", Map.of("iso_code", codes[1]));
    }
    if (codes.length > 2) {
      entry.put("subdivisions", List.of(Map.of("iso_code", codes[2])));
    }
    if (!offsets.containsKey(entry)) {
      write(entry, data);
    }
    node[bit(address, bits - 1)] = ~offsets.get(entry);
  }

  private static int bit(byte[] address, int index) {
    return address[index / 8] >> 7 - index % 8 & 1;
  }

  private long stored(int record) {
    return record > 0 ? record : nodes.size() + (record == EMPTY ? 0L : SEPARATOR_BYTES + ~record);
  }

  private static void number(long value, int bytes, ByteArrayOutputStream out) {
    out.write(ByteBuffer.allocate(Long.BYTES).putLong(value).array(), Long.BYTES - bytes, bytes);
  }

  private void pointer(int offset) {
    int bytes = offset < 2048 ? 1 : offset < 526_336 ? 2 : 3;
    long head = POINTER << 5 | (bytes - 1) << 3;
    number(
        head << 8 * bytes | (offset - List.of(0, 2048, 526_336).get(bytes - 1)), bytes + 1, data);
  }

  private byte[] bytes(long builtAtSeconds, int recordBits) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int[] node : nodes) {
      number(stored(node[0]), recordBits / 8, out);
      if (recordBits == 28) {
        number(stored(node[0]) >> 24 << 4 | stored(node[1]) >> 24, 1, out);
      }
      number(stored(node[1]), recordBits / 8, out);
    }
    out.writeBytes(new byte[SEPARATOR_BYTES]);
    out.writeBytes(data.toByteArray());
    out.writeBytes("\u00ab\u00cd\u00efMaxMind.com".getBytes(StandardCharsets.ISO_8859_1));
    write(
        Map.of(
            "binary_format_major_version",
            (short) 2,
            "binary_format_minor_version",
            (short) 0,
            "build_epoch",
            builtAtSeconds,
            "database_type",
            "Test-City",
            "description",
            Map.of("en", "for a test"),
            "ip_version",
            (short) 6,
            "languages",
            List.of("en"),
            "node_count",
            nodes.size(),
            "record_size",
            (short) recordBits),
        out);
    return out.toByteArray();
  }

  private void write(Object value, ByteArrayOutputStream out) {
    if (out.equals(data) && offsets.putIfAbsent(value, data.size()) != null) {
      pointer(offsets.get(value));
      return;
    }
    switch (value) {
      case Boolean flag -> head(BOOLEAN, flag ? 1 : 0, out);
      case String text -> write(TEXT, text.getBytes(StandardCharsets.UTF_8), out);
      case Short number -> write(U16, ByteBuffer.allocate(2).putShort(number).array(), out);
      case Integer number -> write(U32, ByteBuffer.allocate(4).putInt(number).array(), out);
      case Long number -> write(U64, ByteBuffer.allocate(8).putLong(number).array(), out);
      case List<?> list -> {
        head(ARRAY, list.size(), out);
        list.forEach(item -> write(item, out));
      }
      case Map<?, ?> map -> {
        head(MAP, map.size(), out);
        map.forEach((key, item) -> {
          write(key, out);
          write(item, out);
        });
      }
      default -> throw new IllegalArgumentException("cannot write " + value);
    }
  }

  private static void write(int type, byte[] bytes, ByteArrayOutputStream out) {
    head(type, bytes.length, out);
    out.writeBytes(bytes);
  }

  /// @param size less than 285
  private static void head(int type, int size, ByteArrayOutputStream out) {
    out.write((type > MAP ? 0 : type << 5) | Math.min(size, LONG_SIZE));
    if (type > MAP) {
      out.write(type - MAP);
    }
    if (size >= LONG_SIZE) {
      out.write(size - LONG_SIZE);
    }
  }
}
