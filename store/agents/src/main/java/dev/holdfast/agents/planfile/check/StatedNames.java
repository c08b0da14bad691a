package dev.holdfast.agents.planfile.check;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.dns.review.KnownNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The names of plan files, for the record checks.
///
/// @param zones all zones that have files, also those whose files have errors
record StatedNames(PlannedContents files, Set<DomainName> zones) implements KnownNames {

  private static final Predicate<RecordSets> HAS_RECORDS = sets -> !sets.isEmpty();

  @Override
  public Wanted at(DomainName name) {
    return wanted(files, name);
  }

  static Wanted wanted(PlannedContents files, DomainName name) {
    return new Wanted(
        files.endpoints().getOrDefault(name, RecordSets.NONE), files.definition(name));
  }

  @Override
  public boolean exists(DomainName name) {
    return first(files, name).filter(it -> it.isWithin(name)).isPresent();
  }

  @Override
  public boolean isApex(DomainName name) {
    return zones.contains(name);
  }

  @Override
  public boolean isComplete(DomainName apex) {
    return files.zones().contains(apex);
  }

  @Override
  public boolean mentions(DomainName name) {
    return files.mentions(name);
  }

  /// The live records that the files leave in place. A skipped entry lists no types.
  @Override
  public Optional<Set<RecordType>> unseen(DomainName name) {
    return Optional.ofNullable(files.kept().get(name));
  }

  @Override
  public boolean areFiles() {
    return true;
  }

  /// One name of each loop of CNAMEs, with the entry to which it leads.
  Map<DomainName, DomainName> cnameLoops() {
    return cnameLoops(
        files.endpoints().entrySet().stream()
            .filter(it -> it.getValue().has(RecordType.CNAME))
            .map(Map.Entry::getKey)
            .toList());
  }

  /// The first name with records at or after `from`, in canonical order.
  static Optional<DomainName> first(PlannedContents files, DomainName from) {
    return files.endpoints().firstFrom(from, HAS_RECORDS).map(Map.Entry::getKey);
  }
}
