package dev.holdfast.server.drift;

import dev.holdfast.collection.BlockSummaries;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drain.Drain;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// The addresses in one block of a zone's names, so that a search for the names of a drain can skip
/// the block.
///
/// The index refers to each address of a pool. Static names have no entries: a few ranges per block
/// cover their addresses. The first search builds the index, and later searches renew it for the
/// blocks that have changed.
public final class AddressIndex {

  private static final int NAMES_PER_RANGE = 64;

  private static final Comparator<Rdata> ORDER =
      Comparator.comparingInt(Rdata::length).thenComparing(Comparator.naturalOrder());

  /// No result depends on which blocks are remembered here.
  private static final BlockSummaries<DomainName, Endpoint, AddressIndex> BLOCKS =
      new BlockSummaries<>(AddressIndex::new);

  private record Range(Rdata first, Rdata last) {

    boolean overlaps(Network network) {
      return network.holds(first)
          || (ORDER.compare(first, network.base()) <= 0
              && ORDER.compare(network.base(), last) <= 0);
    }
  }

  /// The sorted addresses of the names with pools, including those in their histories.
  private final List<Rdata> pooled;

  private final List<Range> staticRanges;

  /// The names that have or had an ALIAS or a pool of CNAMEs. Any address may lie behind their
  /// targets.
  private final List<DomainName> withTargets = new ArrayList<>();

  /// The ranges omit histories, which matter only at static names that have changed since a drain
  /// began.
  private Instant lastStaticChange = Instant.MIN;

  private AddressIndex(SortedTable<DomainName, Endpoint> block) {
    List<Rdata> ofPools = new ArrayList<>();
    List<Rdata> ofStatic = new ArrayList<>();
    block.forEach((owner, endpoint) -> {
      Live live = endpoint.live();
      if (live.definition().isEmpty() && endpoint.pools().isEmpty()) {
        addAddresses(live, ofStatic);
        lastStaticChange =
            live.change().at().isAfter(lastStaticChange) ? live.change().at() : lastStaticChange;
      } else if (live.definition().hasTargets()
          || endpoint.history().stream().anyMatch(past -> past.definition().hasTargets())) {
        withTargets.add(owner);
      } else {
        endpoint
            .pools()
            .only(RecordType::isAddress)
            .inOrder()
            .forEach(pool -> ofPools.addAll(pool.values()));
        addAddresses(live, ofPools);
        endpoint.history().forEach(past -> addAddresses(past, ofPools));
      }
    });
    this.pooled = sorted(ofPools);
    this.staticRanges = ranges(sorted(ofStatic), block.size() / NAMES_PER_RANGE);
  }

  /// Parts of `zone`, in canonical order, that have all names which `drain` concerns. They may have
  /// other names too.
  public static List<SortedTable<DomainName, Endpoint>> candidates(Zone zone, Drain drain) {
    return BLOCKS.of(zone.endpoints()).stream()
        .map(block ->
            block
                .summary()
                .map(index -> index.candidatesIn(block.entries(), drain))
                .orElse(block.entries()))
        .filter(part -> !part.isEmpty())
        .toList();
  }

  private SortedTable<DomainName, Endpoint> candidatesIn(
      SortedTable<DomainName, Endpoint> block, Drain drain) {
    return !lastStaticChange.isBefore(drain.by().at())
            || drain.networks().stream().anyMatch(this::mayHave)
        ? block
        : SortedTable.ofSorted(withTargets, withTargets.stream().map(block::get).toList());
  }

  private boolean mayHave(Network network) {
    int found = Collections.binarySearch(pooled, network.base(), ORDER);
    int next = found < 0 ? -found - 1 : found;
    return (next < pooled.size() && network.holds(pooled.get(next)))
        || staticRanges.stream().anyMatch(range -> range.overlaps(network));
  }

  /// The values of the definition come first, so that the index keeps these objects and not copies
  /// from packed contents.
  private static void addAddresses(Live version, List<Rdata> addresses) {
    if (!version.definition().isEmpty()) {
      addresses.addAll(version.definition().addresses());
    }
    for (RecordSet set : version.contents()) {
      if (set.type().isAddress()) {
        addresses.addAll(set.answered());
      }
    }
  }

  private static List<Rdata> sorted(List<Rdata> addresses) {
    return addresses.stream().distinct().sorted(ORDER).toList();
  }

  /// Covers sorted addresses with ranges that leave out the widest gaps between them.
  private static List<Range> ranges(List<Rdata> addresses, int gaps) {
    if (addresses.isEmpty()) {
      return List.of();
    }
    List<Integer> starts =
        IntStream.range(1, addresses.size())
            .boxed()
            .sorted(
                Comparator.comparingInt(
                    at -> commonPrefixBytes(addresses.get(at - 1), addresses.get(at))))
            .limit(gaps)
            .sorted()
            .toList();
    List<Range> ranges = new ArrayList<>();
    int first = 0;
    for (int next : starts) {
      ranges.add(new Range(addresses.get(first), addresses.get(next - 1)));
      first = next;
    }
    ranges.add(new Range(addresses.get(first), addresses.getLast()));
    return ranges;
  }

  /// The length of the common prefix of two different addresses; 0 if their families differ.
  private static int commonPrefixBytes(Rdata one, Rdata other) {
    int shared = 0;
    while (one.length() == other.length() && one.octetAt(shared) == other.octetAt(shared)) {
      shared++;
    }
    return shared;
  }
}
