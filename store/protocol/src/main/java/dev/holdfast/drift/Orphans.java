package dev.holdfast.drift;

import dev.holdfast.guard.Retirement;
import dev.holdfast.record.DomainName;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The live names of one zone that have left the files of one planner.
///
/// A planner always reports the whole list in one command. In parts, the start or the rest of a
/// truncated file would look like a small deletion.
///
/// @param names in canonical order
/// @param unlisted how many more there are
/// @param areFilesEmpty whether the files have no name of the zone beside its apex
public record Orphans(List<Name> names, int unlisted, boolean areFilesEmpty) {

  public static final Orphans NONE = new Orphans(List.of(), 0, false);

  /// A longer list is over every budget anyway.
  public static final int MAX_LISTED = Retirement.Terms.MAX_BUDGET;

  /// @param since when the planner first reported the name
  /// @param isDisputed whether another planner still had the name when its report of the zone ended
  public record Name(DomainName owner, Instant since, boolean isDisputed) {}

  /// The list as a planner sends it.
  ///
  /// @param zone after which the files are named; it may be a part of a zone of the store
  public record Report(
      DomainName zone, List<DomainName> names, int unlisted, boolean areFilesEmpty) {

    public Report {
      if (names.size() > MAX_LISTED || unlisted < 0) {
        throw new IllegalArgumentException(
            "a report lists at most %d names, and counts the others".formatted(MAX_LISTED));
      }
      names = names.stream().sorted().distinct().toList();
    }

    public static Report of(DomainName zone, Collection<DomainName> all, boolean areFilesEmpty) {
      List<DomainName> listed = all.stream().limit(MAX_LISTED).toList();
      return new Report(zone, listed, all.size() - listed.size(), areFilesEmpty);
    }
  }

  public Orphans {
    names = List.copyOf(names);
  }

  public boolean isEmpty() {
    return names.isEmpty() && unlisted == 0;
  }

  public Optional<Name> find(DomainName owner) {
    int index =
        Collections.binarySearch(
            names, new Name(owner, Instant.EPOCH, false), Comparator.comparing(Name::owner));
    return index < 0 ? Optional.empty() : Optional.of(names.get(index));
  }

  public Orphans with(List<Name> changed) {
    return new Orphans(changed, unlisted, areFilesEmpty);
  }
}
