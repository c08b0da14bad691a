package dev.holdfast.dns.subnet;

import dev.holdfast.record.Place;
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

/// The places of all addresses, as sorted ranges. Only the first 64 bits of an IPv6 address count.
///
/// A place is packed into a long, with an octet for each character: two for the continent, two for
/// the country and three for the province. Unknown parts are 0.
public final class Places {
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

    static Detail of(Place place) {
      return place.country().isEmpty()
          ? CONTINENT
          : place.province().isEmpty() ? COUNTRY : PROVINCE;
    }

    /// The bits in which a client must equal a place of this kind. A country matches on whichever
    /// continent the database has it, because sources disagree about countries such as Cyprus.
    long compared() {
      return compared;
    }
  }

  /// @param scopeBits the prefix length of the largest network around the address that has only
  ///   this place
  record Found(long code, int scopeBits) {}

  /// The tables of IPv4 for each [Detail], and then those of IPv6. Empty if there is no table.
  private final Ranges[] ranges;

  /// The places to which the ranges refer.
  private final long[] codes;

  private final Optional<Instant> builtAt;
  private final LongAdder misses = new LongAdder();

  private Places(Ranges[] ranges, long[] codes, Optional<Instant> builtAt) {
    this.ranges = ranges;
    this.codes = codes;
    this.builtAt = builtAt;
  }

  /// The places of a node that has no table: every place is unknown.
  public static Places none() {
    return new Places(new Ranges[0], new long[0], Optional.empty());
  }

  /// When the database was built; empty if there is none.
  public Optional<Instant> builtAt() {
    return builtAt;
  }

  /// How often a place was needed while there was no table.
  long misses() {
    return misses.sum();
  }

  /// Without a table, the scope is the client's own prefix: other nodes may have a table, and this
  /// node's answer must not replace theirs for a wider network.
  Found find(ClientSubnet client, Detail detail) {
    if (ranges.length == 0) {
      misses.increment();
      return new Found(0, client.bits());
    }
    Ranges table = ranges[slot(client.isV6(), detail)];
    long[] starts = table.starts();
    long address = ordered(client.high());
    int found = Arrays.binarySearch(starts, address);
    int at = found >= 0 ? found : -found - 2;
    int below = at == 0 ? 0 : Long.numberOfLeadingZeros(address ^ starts[at] - 1) + 1;
    int above =
        at + 1 == starts.length ? 0 : Long.numberOfLeadingZeros(address ^ starts[at + 1]) + 1;
    return new Found(codes[table.places()[at]], Math.max(below, above));
  }

  /// The place of `client` as far as it is known, such as `NA-US-KY` or `EU`; empty if it is
  /// unknown.
  public String describe(ClientSubnet client) {
    long code = ranges.length == 0 ? 0 : find(client, Detail.PROVINCE).code();
    return Stream.of(code & CONTINENT_BITS, code & COUNTRY_BITS, code & PROVINCE_BITS)
        .filter(part -> part != 0)
        .map(Places::text)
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

  static long code(Place place) {
    return code(place.continent(), place.country(), place.province());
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

  private static int slot(boolean isV6, Detail detail) {
    return (isV6 ? Builder.DETAILS.size() : 0) + detail.ordinal();
  }

  /// Flips the first bit, so that signed comparison orders addresses.
  private static long ordered(long address) {
    return address ^ Long.MIN_VALUE;
  }

  /// @param starts the first address of each range, see [#ordered]; a range ends where the next
  ///   begins
  /// @param places for each range, an index into [#codes]; neighbours differ
  private record Ranges(long[] starts, char[] places) {}

  /// Collects networks, which must come in ascending order within each family.
  static final class Builder {
    private static final List<Detail> DETAILS = List.of(Detail.values());

    private final List<GrowingRanges> tables =
        Stream.generate(GrowingRanges::new).limit(2L * DETAILS.size()).toList();
    private final List<Long> codes = new ArrayList<>(List.of(0L));
    private final Map<Long, Character> indexes = new HashMap<>(Map.of(0L, (char) 0));

    /// Of several networks within one /64, the one at its start decides.
    void add(ClientSubnet network, long code) {
      if (network.low() != 0) {
        return;
      }
      long size = network.bits() >= Long.SIZE ? 0 : -1L >>> network.bits();
      for (Detail detail : DETAILS) {
        GrowingRanges table = tables.get(slot(network.isV6(), detail));
        table.begin(ordered(network.high()), index(code & detail.kept));
        if ((network.high() | size) != -1) {
          table.begin(ordered(network.high() | size) + 1, (char) 0);
        }
      }
    }

    private char index(long code) {
      return indexes.computeIfAbsent(
          code,
          _ -> {
            if (codes.size() > Character.MAX_VALUE) {
              throw new IllegalArgumentException("it has more than 65535 different places");
            }
            codes.add(code);
            return (char) (codes.size() - 1);
          });
    }

    boolean isEmpty() {
      return codes.size() == 1;
    }

    Places build(Instant builtAt) {
      return new Places(
          tables.stream().map(GrowingRanges::finish).toArray(Ranges[]::new),
          codes.stream().mapToLong(code -> code).toArray(),
          Optional.of(builtAt));
    }
  }

  private static final class GrowingRanges {
    private long[] starts = {Long.MIN_VALUE};
    private char[] places = {0};
    private int count = 1;

    /// Gives `place` to all addresses from `start` on.
    void begin(long start, char place) {
      if (start < starts[count - 1]) {
        throw new IllegalArgumentException("its networks overlap");
      }
      if (start == starts[count - 1]) {
        count--;
      }
      if (count > 0 && places[count - 1] == place) {
        return;
      }
      if (count == starts.length) {
        starts = Arrays.copyOf(starts, 2 * count);
        places = Arrays.copyOf(places, 2 * count);
      }
      starts[count] = start;
      places[count++] = place;
    }

    Ranges finish() {
      return new Ranges(Arrays.copyOf(starts, count), Arrays.copyOf(places, count));
    }
  }
}
