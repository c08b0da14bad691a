package dev.holdfast.endpoint;

import dev.holdfast.record.Clients;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// The addresses a client reaches through an endpoint, directly or at the end of its CNAME.
/// Addresses of weight 0 are in no answer and do not count. Addresses beside a delegation count
/// though they are in no answer: they may be its glue, and are answered once it is removed.
///
/// @param addresses rdata of A, then of AAAA; those of all clients together
/// @param outside whether the CNAME leads out of the store, to addresses it does not know
/// @param parts what each variant reaches, by number; empty if all clients reach the same
public record ReachableAddresses(List<Rdata> addresses, boolean outside, List<Part> parts) {
  /// What the clients of one variant reach. If they do not all reach the same, because of weights
  /// of a CNAME or of variants behind it, this is the least that any of them reaches.
  ///
  /// @param clients empty for the default rule
  public record Part(Optional<Clients> clients, ReachableAddresses least) {}

  /// Addresses outside the store cannot be counted, and pass every guard.
  private static final Comparator<ReachableAddresses> BY_SIZE =
      Comparator.comparingInt(it -> it.outside ? Integer.MAX_VALUE : it.size());

  public static final ReachableAddresses NOTHING = new ReachableAddresses(List.of(), false);

  /// Leads out of the store.
  public static final ReachableAddresses OUTSIDE = new ReachableAddresses(List.of(), true);

  /// Octets of an A record's address.
  private static final int V4_OCTETS = 4;

  public ReachableAddresses(List<Rdata> addresses, boolean outside) {
    this(addresses, outside, List.of());
  }

  /// What `contents` hold themselves.
  public static ReachableAddresses direct(RecordSets contents) {
    List<Rdata> addresses = List.of();
    for (RecordSet set : contents) {
      if (set.type().isAddress()) {
        addresses = joined(addresses, set.answered());
      }
    }
    if (contents.hasVariants() && !addresses.isEmpty()) {
      return new ReachableAddresses(addresses, false, parts(contents));
    }
    return addresses.isEmpty() ? NOTHING : new ReachableAddresses(addresses, false);
  }

  /// A variant counts together with the other family's variant for the same clients. If that family
  /// has other conditions, its smallest variant counts.
  private static List<Part> parts(RecordSets contents) {
    List<RecordSet> families =
        contents.asList().stream().filter(set -> set.type().isAddress()).toList();
    List<Part> parts = new ArrayList<>();
    for (List<Clients> conditions :
        families.stream()
            .filter(RecordSet::hasVariants)
            .map(RecordSet::conditions)
            .distinct()
            .toList()) {
      List<List<Rdata>> reached =
          new ArrayList<>(Collections.nCopies(conditions.size() + 1, List.of()));
      for (RecordSet set : families) {
        List<List<Rdata>> own = set.split().stream().map(RecordSet::answered).toList();
        List<Rdata> smallest = Collections.min(own, Comparator.comparingInt(List::size));
        boolean isAlike = set.conditions().equals(conditions);
        for (int number = 0; number < reached.size(); number++) {
          reached.set(number, joined(reached.get(number), isAlike ? own.get(number) : smallest));
        }
      }
      for (int number = 0; number < reached.size(); number++) {
        parts.add(part(conditions, number, new ReachableAddresses(reached.get(number), false)));
      }
    }
    return parts;
  }

  private static Part part(List<Clients> conditions, int number, ReachableAddresses least) {
    return new Part(
        number == 0 ? Optional.empty() : Optional.of(conditions.get(number - 1)), least);
  }

  /// What a CNAME with variants or weights leads to.
  ///
  /// @param behind returns what one of its targets leads to
  public static ReachableAddresses through(
      RecordSet alias, Function<Rdata, ReachableAddresses> behind) {
    Set<Rdata> all = new TreeSet<>(Comparator.comparingInt(Rdata::length).thenComparing(it -> it));
    boolean outside = false;
    List<Clients> conditions = alias.conditions();
    List<Part> parts = new ArrayList<>();
    for (RecordSet variant : alias.split()) {
      List<ReachableAddresses> ends = new ArrayList<>();
      for (Rdata target : variant.answered()) {
        ReachableAddresses reach = behind.apply(target);
        all.addAll(reach.addresses);
        outside |= reach.outside;
        ends.addAll(reach.byVariant());
      }
      parts.add(part(conditions, parts.size(), Collections.min(ends, BY_SIZE)));
    }
    return new ReachableAddresses(List.copyOf(all), outside, parts);
  }

  /// What each variant reaches; only this object if all clients reach the same.
  public List<ReachableAddresses> byVariant() {
    return parts.isEmpty() ? List.of(this) : parts.stream().map(Part::least).toList();
  }

  /// For each entry of `after.byVariant()`, what its clients reach now. If the conditions change,
  /// they may come from any variant, so the result is the most that any client reaches.
  public List<ReachableAddresses> forVariantsOf(ReachableAddresses after) {
    if (conditions().equals(after.conditions())) {
      return byVariant();
    }
    return Collections.nCopies(after.byVariant().size(), Collections.max(byVariant(), BY_SIZE));
  }

  private List<Optional<Clients>> conditions() {
    return parts.stream().map(Part::clients).toList();
  }

  private static List<Rdata> joined(List<Rdata> first, List<Rdata> second) {
    if (first.isEmpty()) {
      return second;
    }
    List<Rdata> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }

  /// These addresses and `more`, without regard to variants.
  public ReachableAddresses with(List<Rdata> more) {
    return new ReachableAddresses(joined(addresses, more).stream().distinct().toList(), outside);
  }

  /// How many addresses are known to be reached.
  public int size() {
    return addresses.size();
  }

  public boolean isEmpty() {
    return addresses.isEmpty() && !outside;
  }

  public boolean hasV4() {
    return addresses.stream().anyMatch(address -> address.length() == V4_OCTETS);
  }

  public boolean hasV6() {
    return addresses.stream().anyMatch(address -> address.length() != V4_OCTETS);
  }

  /// The addresses that are the only one of their family, where `after` has that family too.
  public List<Rdata> onlyOfFamiliesIn(ReachableAddresses after) {
    List<Rdata> v4 = addresses.stream().filter(it -> it.length() == V4_OCTETS).limit(2).toList();
    List<Rdata> v6 = addresses.stream().filter(it -> it.length() != V4_OCTETS).limit(2).toList();
    return joined(
        v4.size() == 1 && after.hasV4() ? v4 : List.of(),
        v6.size() == 1 && after.hasV6() ? v6 : List.of());
  }

  /// How many of these addresses `after` does not reach; 0 if either leads out of the store,
  /// because those addresses are unknown.
  public int lost(ReachableAddresses after) {
    if (outside || after.outside || addresses.equals(after.addresses)) {
      return 0;
    }
    Set<Rdata> left = new HashSet<>(after.addresses);
    int lost = 0;
    for (Rdata address : addresses) {
      lost += left.contains(address) ? 0 : 1;
    }
    return lost;
  }
}
