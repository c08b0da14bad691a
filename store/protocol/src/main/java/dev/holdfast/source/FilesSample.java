package dev.holdfast.source;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32;

/// Enough of some plan files to find their source.
///
/// @param directory the name of their directory, after which a new source is named
/// @param location their repository and their path in it; empty if they have none
/// @param names up to [#SIZE] of their names
/// @param total of how many names these are a sample

public record FilesSample(String directory, String location, List<DomainName> names, int total) {

  public static final int SIZE = 256;

  public FilesSample {
    if (names.size() > SIZE || total < names.size()) {
      throw new IllegalArgumentException(
          "a sample has at most %d names, and no more than its total".formatted(SIZE));
    }
    directory = Excerpt.line(directory, Excerpt.LINE_CHARACTERS);
    location = Excerpt.line(location, Excerpt.LINE_CHARACTERS);
  }

  /// Takes the names with the lowest checksums, so that similar files give similar samples. Apexes
  /// count only if there are no other names, because every team's zone file has one.
  public static FilesSample of(
      String directory, String location, Collection<DomainName> all, Set<DomainName> zones) {
    boolean hasOnlyApexes = zones.containsAll(all);
    NavigableMap<Long, DomainName> lowest = new TreeMap<>();
    int total = 0;
    for (DomainName owner : all) {
      if (hasOnlyApexes || !zones.contains(owner)) {
        CRC32 sum = new CRC32();
        sum.update(owner.plain().toWire());
        lowest.put(sum.getValue(), owner.plain());
        total++;
      }
      if (lowest.size() > SIZE) {
        lowest.pollLastEntry();
      }
    }
    return new FilesSample(directory, location, List.copyOf(lowest.values()), total);
  }
}
