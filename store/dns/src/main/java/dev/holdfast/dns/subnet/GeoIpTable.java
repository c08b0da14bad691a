package dev.holdfast.dns.subnet;

import dev.holdfast.record.GeoLocation;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The locations of all addresses, as a binary tree over their bits that lies outside the heap.
/// Only the first 64 bits of an IPv6 address count.
///
/// A node is two links, one for each half of its network. The lowest bits of a link are its level:
/// 1 if the network lies in one continent, 2 if in one country, 3 if in one province, and otherwise
/// 0. A link of level 3 is a leaf, and its other bits are the index of its location. In other links
/// they are the index of a node.
///
/// A location is packed into a long, with an octet for each character: two for the continent, two
/// for the country and three for the province. Unknown parts are 0.
public final class GeoIpTable {
  private static final Logger LOG = LoggerFactory.getLogger(GeoIpTable.class);

  private static final int LEVEL_BITS = 2;
  private static final int LEAF = 3;

  /// The link to a network whose location is unknown.
  static final int UNKNOWN = LEAF;

  private static final List<Detail> DETAILS = List.of(Detail.values());
  private static final long CONTINENT_BITS = 0xffffL << 40;
  private static final long COUNTRY_BITS = 0xffffL << 24;
  private static final long PROVINCE_BITS = 0xffffffL;

  /// Whether a lookup distinguishes continents, countries or provinces.
  enum Detail {
    CONTINENT(CONTINENT_BITS, CONTINENT_BITS),
    COUNTRY(CONTINENT_BITS | COUNTRY_BITS, COUNTRY_BITS),
    PROVINCE(CONTINENT_BITS | COUNTRY_BITS | PROVINCE_BITS, COUNTRY_BITS | PROVINCE_BITS);

    private final long kept;
    private final long compared;

    Detail(long kept, long compared) {
      this.kept = kept;
      this.compared = compared;
    }

    static Detail of(GeoLocation location) {
      return location.country().isEmpty()
          ? CONTINENT
          : location.province().isEmpty() ? COUNTRY : PROVINCE;
    }

    /// The bits in which a client must equal a location of this kind. A country matches on
    /// whichever continent the database has it, because sources disagree about countries such as
    /// Cyprus.
    long compared() {
      return compared;
    }
  }

  /// @param scopeBits the prefix length of the largest network around the address that has only
  ///   this location
  record Found(long code, int scopeBits) {}

  private final Arena memory;
  private final IntBuffer tree;

  /// The links to all IPv4 and to all IPv6 addresses.
  private final int[] roots;

  /// The locations to which the leaves refer.
  private final long[] codes;

  private final boolean hasProvinces;
  private final Optional<Instant> builtAt;
  private final LongAdder misses = new LongAdder();
  private volatile boolean hasMissedProvince;

  private GeoIpTable(
      Arena memory, IntBuffer tree, int[] roots, long[] codes, Optional<Instant> builtAt) {
    this.memory = memory;
    this.tree = tree;
    this.roots = roots;
    this.codes = codes;
    this.hasProvinces = Arrays.stream(codes).anyMatch(code -> (code & PROVINCE_BITS) != 0);
    this.builtAt = builtAt;
  }

  /// Frees the tree. Later lookups throw [IllegalStateException].
  void free() {
    if (builtAt.isPresent()) {
      memory.close();
    }
  }

  /// Whether the node has a table in which no network has a province.
  public boolean lacksProvinces() {
    return builtAt.isPresent() && !hasProvinces;
  }

  /// Whether a rule has asked for a province although this table [#lacksProvinces].
  public boolean hasMissedProvince() {
    return hasMissedProvince;
  }

  /// The locations of a node that has no table: every location is unknown.
  public static GeoIpTable none() {
    return new GeoIpTable(
        Arena.global(),
        IntBuffer.allocate(0),
        new int[] {UNKNOWN, UNKNOWN},
        new long[] {0},
        Optional.empty());
  }

  /// When the database was built; empty if there is none.
  public Optional<Instant> builtAt() {
    return builtAt;
  }

  /// How often a location was needed while there was no table.
  long misses() {
    return misses.sum();
  }

  /// Without a table, the scope is the client's own prefix: other nodes may have a table, and this
  /// node's answer must not replace theirs for a wider network.
  Found find(ClientSubnet client, Detail detail) {
    if (builtAt.isEmpty()) {
      misses.increment();
      return new Found(0, client.bits());
    }
    if (detail == Detail.PROVINCE && !hasProvinces && !hasMissedProvince) {
      hasMissedProvince = true;
      LOG.warn(
          "A rule names a province and matches no client, because the GeoIP database in dns.places has no provinces. Use a City database");
    }
    return search(client, detail);
  }

  private Found search(ClientSubnet client, Detail detail) {
    int link = roots[client.isV6() ? 1 : 0];
    int bits = 0;
    while (level(link) <= detail.ordinal()) {
      link = tree.get((link >>> LEVEL_BITS) + (int) (client.high() << bits >>> 63));
      bits++;
    }
    return new Found(codes[firstLocation(tree, link)] & detail.kept, bits);
  }

  private static int level(int link) {
    return link & LEAF;
  }

  /// The index of the location at the start of a network.
  private static int firstLocation(IntBuffer tree, int network) {
    int link = network;
    while (level(link) != LEAF) {
      link = tree.get(link >>> LEVEL_BITS);
    }
    return link >>> LEVEL_BITS;
  }

  /// The location of `client` as far as it is known, such as `NA-US-KY` or `EU`; empty if it is
  /// unknown.
  public String describe(ClientSubnet client) {
    long code = search(client, Detail.PROVINCE).code();
    return Stream.of(code & CONTINENT_BITS, code & COUNTRY_BITS, code & PROVINCE_BITS)
        .filter(part -> part != 0)
        .map(GeoIpTable::text)
        .collect(Collectors.joining("-"));
  }

  private static String text(long part) {
    StringBuilder text = new StringBuilder();
    for (long rest = part; rest != 0; rest >>>= 8) {
      if ((rest & 0xff) != 0) {
        text.append((char) (rest & 0xff));
      }
    }
    return text.reverse().toString();
  }

  static long code(GeoLocation location) {
    return code(location.continent(), location.country(), location.province());
  }

  /// A part that is too long to be a code counts as unknown.
  static long code(String continent, String country, String province) {
    return packed(continent, 2) << 40 | packed(country, 2) << 24 | packed(province, 3);
  }

  private static long packed(String text, int most) {
    long packed = 0;
    for (int i = 0; i < text.length(); i++) {
      packed = packed << 8 | text.charAt(i) & 0x7f;
    }
    return text.length() > most ? 0 : packed;
  }

  /// Builds the tree from its leaves upwards, and joins neighbours that have the same location.
  static final class Builder {
    private static final int MAX_LOCATIONS = 65_535;

    private final MemorySegment tree;
    private final IntBuffer words;
    private final List<Long> codes = new ArrayList<>(List.of(0L));
    private final Map<Long, Integer> leaves = new HashMap<>(Map.of(0L, UNKNOWN));

    Builder(int mostNodes, Arena scratch) {
      this.tree = scratch.allocate(ValueLayout.JAVA_INT, 2L * mostNodes);
      this.words = words(tree);
    }

    int leaf(long code) {
      return leaves.computeIfAbsent(
          code,
          _ -> {
            if (codes.size() > MAX_LOCATIONS) {
              throw new IllegalArgumentException(
                  "it has more than %d different locations".formatted(MAX_LOCATIONS));
            }
            codes.add(code);
            return (codes.size() - 1) << LEVEL_BITS | LEAF;
          });
    }

    /// Returns the link to a network with these two halves.
    int node(int lower, int upper) {
      if (lower == upper) {
        return lower;
      }
      int level = Math.min(level(lower), level(upper));
      if (level > 0) {
        long differing =
            codes.get(firstLocation(words, lower)) ^ codes.get(firstLocation(words, upper));
        while (level > 0 && (differing & DETAILS.get(level - 1).kept) != 0) {
          level--;
        }
      }
      int link = words.position() << LEVEL_BITS | level;
      words.put(lower).put(upper);
      return link;
    }

    @SuppressWarnings("MustBeClosedChecker") // The table owns its memory, and closes it.
    GeoIpTable build(int v4, int v6, Instant builtAt) {
      long bytes = (long) Integer.BYTES * words.position();
      Arena memory = Arena.ofShared();
      return new GeoIpTable(
          memory,
          words(memory.allocate(bytes, Integer.BYTES).copyFrom(tree.asSlice(0, bytes))),
          new int[] {v4, v6},
          codes.stream().mapToLong(code -> code).toArray(),
          Optional.of(builtAt));
    }

    private static IntBuffer words(MemorySegment segment) {
      return segment.asByteBuffer().order(ByteOrder.nativeOrder()).asIntBuffer();
    }
  }
}
