package dev.holdfast.dns.subnet;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;

/// Converts a MaxMind DB file with the layout of the Country and City databases into [GeoIpTable].
///
/// Everything that grows with the file is outside the heap. A node exits when its heap is full, and
/// an updater renews the file on all nodes at the same time.
final class GeoIpDatabase {
  /// The heap's size is the best sign of how much memory the machine has for this node, so a file
  /// may be as large as this part of it.
  private static final int HEAP_PARTS = 4;

  private static final int MAX_DECODED = 1 << 20;
  private static final int MAX_CODE = 3;
  private static final int IPV6_BITS = 128;

  private final MaxMindFile file;
  private final GeoIpTable.Builder tableBuilder;

  /// A cache of decoded leaves, because many networks share one value. A slot has a leaf of the
  /// file in its upper half, and the leaf of [#tableBuilder] in its lower half.
  private final LongBuffer decoded;

  private long visits;

  private GeoIpDatabase(MaxMindFile file, Arena scratch) {
    this.file = file;
    this.tableBuilder = new GeoIpTable.Builder(file.nodes(), scratch);
    this.decoded =
        scratch
            .allocate(ValueLayout.JAVA_LONG, Math.min(MAX_DECODED, file.nodes()))
            .asByteBuffer()
            .asLongBuffer();
  }

  /// @throws IOException if the file cannot be read, is damaged, or has no locations
  static GeoIpTable read(Path path) throws IOException {
    try (Arena scratch = Arena.ofConfined()) {
      return new GeoIpDatabase(new MaxMindFile(copy(path, scratch)), scratch).convert();
    } catch (RuntimeException damaged) {
      throw new IOException(
          "it is damaged: "
              + Objects.requireNonNullElse(damaged.getMessage(), "it points beyond its end"),
          damaged);
    } catch (OutOfMemoryError refused) {
      // Unlike a full heap, a refused allocation of native memory does not make the JVM exit.
      throw new IOException("the machine has no memory for it", refused);
    }
  }

  /// The file is not mapped, because an updater may overwrite or shorten it.
  private static ByteBuffer copy(Path path, Arena scratch) throws IOException {
    long most = Math.min(Runtime.getRuntime().maxMemory() / HEAP_PARTS, Integer.MAX_VALUE);
    try (FileChannel channel = FileChannel.open(path)) {
      long size = channel.size();
      if (size > most) {
        throw new IOException(
            "it is larger than %d bytes, a quarter of the heap or 2 GiB; use a database of countries, or a larger heap"
                .formatted(most));
      }
      ByteBuffer bytes = scratch.allocate(size).asByteBuffer();
      while (bytes.hasRemaining()) {
        if (channel.read(bytes) < 0) {
          throw new IOException("it became shorter while it was read");
        }
      }
      return bytes;
    }
  }

  /// A database for IPv6 has the IPv4 addresses at `::/96`.
  private GeoIpTable convert() throws IOException {
    boolean hasV6 = file.metadata("ip_version") == 6;
    long v4Root = hasV6 ? afterZeros(0, IPV6_BITS - Integer.SIZE, -1) : 0;
    int v4 = v4Subtree(v4Root, 0);
    int v6 = hasV6 ? v6Subtree(0, 0, v4Root) : GeoIpTable.UNKNOWN;
    if (v4 == GeoIpTable.UNKNOWN && v6 == GeoIpTable.UNKNOWN) {
      throw new IOException(
          "no network in it has a continent or a country; use a database of countries or cities");
    }
    return tableBuilder.build(v4, v6, Instant.ofEpochSecond(file.metadata("build_epoch")));
  }

  private int v4Subtree(long record, int depth) {
    if (record >= file.nodes() || depth == Integer.SIZE) {
      return leaf(record);
    }
    countVisit();
    return tableBuilder.node(
        v4Subtree(file.record(record, 0), depth + 1), v4Subtree(file.record(record, 1), depth + 1));
  }

  /// Of several networks within one /64, the one at its start decides. Networks such as `2002::/16`
  /// point to the IPv4 addresses, and stay unknown.
  private int v6Subtree(long start, int depth, long v4Root) {
    long record = depth == Long.SIZE ? afterZeros(start, IPV6_BITS - depth, v4Root) : start;
    if (record == v4Root && record < file.nodes()) {
      return GeoIpTable.UNKNOWN;
    }
    if (record >= file.nodes() || depth == Long.SIZE) {
      return leaf(record);
    }
    countVisit();
    return tableBuilder.node(
        v6Subtree(file.record(record, 0), depth + 1, v4Root),
        v6Subtree(file.record(record, 1), depth + 1, v4Root));
  }

  /// The record that up to `bits` zero bits lead to. A leaf or `stop` ends the way earlier.
  private long afterZeros(long start, int bits, long stop) {
    long record = start;
    for (int i = 0; i < bits && record < file.nodes() && record != stop; i++) {
      record = file.record(record, 0);
    }
    return record;
  }

  private void countVisit() {
    if (++visits > file.nodes()) {
      throw new IllegalArgumentException("it has more networks than its search tree can hold");
    }
  }

  private int leaf(long record) {
    if (record < file.nodes()) {
      throw new IllegalArgumentException("its search tree is deeper than an address is long");
    }
    int slot = (int) (record % decoded.capacity());
    if (decoded.get(slot) >>> Integer.SIZE != record) {
      int leaf = tableBuilder.leaf(location(file.valueOf(record)));
      decoded.put(slot, record << Integer.SIZE | Integer.toUnsignedLong(leaf));
    }
    return (int) decoded.get(slot);
  }

  private long location(long value) {
    return GeoIpTable.code(
        code(file.field(value, "continent"), "code"),
        code(file.field(value, "country"), "iso_code"),
        code(file.firstOf(file.field(value, "subdivisions")), "iso_code"));
  }

  private String code(long region, String key) {
    return file.text(file.field(region, key), MAX_CODE);
  }
}
