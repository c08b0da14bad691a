package dev.holdfast.dns.review;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Reference;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Live zones with a change laid over them. Nothing is copied, so this works for a plan that the
/// store would not accept yet, and costs nothing until a name is looked up.
final class LiveNames implements KnownNames {

  private final Zones zones;
  private final SortedTable<DomainName, ?> changed;
  private final Function<DomainName, Wanted> contents;
  private final Predicate<DomainName> isReadable;

  /// A search below a name passes all names that the change deletes there, so it is made once.
  private final Map<DomainName, Boolean> branches = new HashMap<>();

  private Optional<Set<DomainName>> changedServers = Optional.empty();

  /// @param contents returns what the change makes of a name in `changed`
  LiveNames(
      Zones zones,
      SortedTable<DomainName, ?> changed,
      Function<DomainName, Wanted> contents,
      Predicate<DomainName> isReadable) {
    this.zones = zones;
    this.changed = changed;
    this.contents = contents;
    this.isReadable = isReadable;
  }

  @Override
  public Wanted at(DomainName name) {
    return changed.containsKey(name) ? contents.apply(name) : zones.at(name).wanted();
  }

  /// The records that the zone `apex` has at a name, even if an inner zone answers for the name.
  Wanted in(DomainName apex, DomainName name) {
    return at(zones.nameIn(apex, name));
  }

  @Override
  public boolean exists(DomainName name) {
    return mentions(name) || branches.computeIfAbsent(name, this::hasNamesBelow);
  }

  private boolean hasNamesBelow(DomainName name) {
    for (DomainName below : changed.tailMap(name, false).keySet()) {
      if (!below.isWithin(name)) {
        break;
      }
      if (mentions(below)) {
        return true;
      }
    }
    return zones
        .enclosing(name)
        .filter(zone -> zone.answeringBelow(name).anyMatch(this::mentions))
        .isPresent();
  }

  @Override
  public boolean isApex(DomainName name) {
    return zones.byName().containsKey(name);
  }

  @Override
  public boolean isComplete(DomainName apex) {
    return true;
  }

  @Override
  public boolean mentions(DomainName name) {
    return !at(name).isEmpty();
  }

  /// A warning, or its absence, must not tell the caller what an unreadable name has.
  @Override
  public Optional<Set<RecordType>> unseen(DomainName name) {
    return isReadable.test(name) ? Optional.empty() : Optional.of(Set.of());
  }

  @Override
  public boolean areFiles() {
    return false;
  }

  /// The live records that point to `host`, although the change may remove them.
  Stream<Reference> liveReferences(DomainName host, RecordType type) {
    return zones
        .hosts()
        .within(host)
        .takeWhile(it -> it.target().equals(host))
        .filter(it -> it.type().equals(type));
  }

  private boolean isNameServer(DomainName apex, DomainName host) {
    Rdata value = Rdata.of(host.toWire());
    return changedServers().contains(host)
        || liveReferences(host, RecordType.NS)
            .anyMatch(
                it -> it.zone().equals(apex) && servers(in(apex, it.owner())).contains(value));
  }

  private Set<DomainName> changedServers() {
    if (changedServers.isEmpty()) {
      Set<DomainName> found = new HashSet<>();
      for (DomainName owner : changed.keySet()) {
        servers(at(owner)).forEach(it -> Targets.of(RecordType.NS, it).ifPresent(found::add));
      }
      changedServers = Optional.of(found);
    }
    return changedServers.get();
  }

  private static List<Rdata> servers(Wanted wanted) {
    return wanted.contents().find(RecordType.NS).map(RecordSet::rdata).orElse(List.of());
  }

  /// Runs the [DelegationReview] of one name in the zone `apex`.
  void checkDelegation(DomainName apex, DomainName owner, Consumer<Warning> warnings) {
    new DelegationReview<>(apex, name -> in(apex, name), new Delegations(apex, warnings))
        .runAt(owner, host -> isNameServer(apex, host));
  }

  private final class Delegations implements DelegationReview.Subject<Wanted> {
    private final DomainName apex;
    private final Consumer<Warning> warnings;

    Delegations(DomainName apex, Consumer<Warning> warnings) {
      this.apex = apex;
      this.warnings = warnings;
    }

    @Override
    public boolean has(Wanted records, RecordType type) {
      return records.has(type);
    }

    @Override
    public List<RecordType> types(Wanted records) {
      return Wanted.NONE.differing(records);
    }

    @Override
    public List<Rdata> nameServers(Wanted records) {
      return servers(records);
    }

    @Override
    public boolean isManagedElsewhere(DomainName server) {
      return !isIn(apex, server);
    }

    @Override
    public void report(Warning warning) {
      warnings.accept(warning);
    }
  }
}
