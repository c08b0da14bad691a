package dev.holdfast.agents.planfile.check;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the entry of the plan files that would answer a query.
///
/// @param zones all zones that have files, also those whose files have errors
record StatedNames(PlannedContents files, Set<DomainName> zones) {

  private static final Predicate<RecordSets> HAS_RECORDS = sets -> !sets.isEmpty();

  sealed interface Match {
    /// The name's own entry, or that of a wildcard.
    record Entry(DomainName owner, RecordSets sets) implements Match {}

    /// The name is in a zone of the files, and has no records.
    record Missing() implements Match {}

    /// The answer comes from other servers, a DNAME, or live records that the files keep.
    record Unknown() implements Match {}
  }

  Match find(DomainName name) {
    Optional<DomainName> source =
        files.kept().containsKey(name) || exists(name) ? Optional.of(name) : Optional.empty();
    for (int labels = name.labelCount(); labels >= 0; labels--) {
      DomainName above = name.ancestor(labels);
      if (source.isEmpty()
          && !above.equals(name)
          && (exists(above) || files.kept().containsKey(above.wildcard()))) {
        source = Optional.of(above.wildcard());
      }
      if (!above.equals(name) && mayHave(above, RecordType.DNAME)) {
        break;
      }
      if (zones.contains(above)) {
        return files.zones().contains(above) ? at(source.orElse(name)) : new Match.Unknown();
      }
      if (mayHave(above, RecordType.NS)) {
        break;
      }
    }
    return new Match.Unknown();
  }

  private Match at(DomainName owner) {
    RecordSets sets = sets(owner);
    if (keepsAddress(owner) || (sets.isEmpty() && files.kept().containsKey(owner))) {
      return new Match.Unknown();
    }
    return sets.isEmpty() ? new Match.Missing() : new Match.Entry(owner, sets);
  }

  /// Whether the files leave the name's live address in place. A skipped entry lists no types.
  boolean keepsAddress(DomainName owner) {
    Set<RecordType> kept = files.kept().get(owner);
    return kept != null
        && (kept.isEmpty()
            || kept.stream().anyMatch(it -> it.isAddress() || it.equals(RecordType.CNAME)));
  }

  /// One name of each loop of CNAMEs, with the entry to which it leads.
  Map<DomainName, DomainName> cnameLoops() {
    return Loops.among(
        files.endpoints().entrySet().stream()
            .filter(it -> it.getValue().has(RecordType.CNAME))
            .map(Map.Entry::getKey)
            .toList(),
        owner ->
            cnameTargets(owner).stream()
                .flatMap(it ->
                    find(it) instanceof Match.Entry entry
                        ? Stream.of(entry.owner())
                        : Stream.empty())
                .toList());
  }

  /// All targets of the name's CNAME, also those in pools for failover.
  private List<DomainName> cnameTargets(DomainName owner) {
    return files.definition(owner).has(RecordType.CNAME)
        ? files.definition(owner).targets()
        : sets(owner).aliasTargets();
  }

  private RecordSets sets(DomainName owner) {
    return files.endpoints().getOrDefault(owner, RecordSets.NONE);
  }

  private boolean mayHave(DomainName owner, RecordType type) {
    return sets(owner).has(type)
        || (files.kept().containsKey(owner) && files.kept().get(owner).contains(type));
  }

  private boolean exists(DomainName name) {
    return first(files, name).filter(it -> it.isWithin(name)).isPresent();
  }

  /// The first name with records at or after `from`, in canonical order.
  static Optional<DomainName> first(PlannedContents files, DomainName from) {
    return files.endpoints().firstFrom(from, HAS_RECORDS).map(Map.Entry::getKey);
  }
}
