package dev.holdfast.drift;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Commit;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// What one planner has reported.
///
/// @param zones those that it has plan files for
/// @param names those that it leaves as they are, although they are not as it wants
public record PlannerStatus(
    Instant reportedAt,
    Summary summary,
    SortedTable<DomainName, ZoneFiles> zones,
    SortedTable<DomainName, Drifting> names) {

  /// A planner that has not reported for this long counts as stuck or gone.
  public static final Duration SILENT_AFTER = Duration.ofMinutes(1);

  /// What a planner reports about itself.
  ///
  /// @param trouble what hinders it in all its zones, such as a missing directory; empty if nothing
  /// @param unlisted drifting names beyond those that a report may list
  /// @param missed differences that only its full comparison has found, since its start
  /// @param knowsSources false for the planners of release 0.3.0 and earlier
  /// @param gitClone absent for the planners of release 0.4.0 and earlier
  public record Summary(
      String trouble,
      long unlisted,
      long missed,
      @Since(value = Feature.SOURCES, dispensable = true) boolean knowsSources,
      @Since(value = Feature.BRANCHES, dispensable = true) Optional<Clone> gitClone) {

    public Summary(String trouble, long unlisted, long missed, boolean knowsSources) {
      this(trouble, unlisted, missed, knowsSources, Optional.empty());
    }

    public Summary(String trouble, long unlisted, long missed) {
      this(trouble, unlisted, missed, false);
    }

    public Summary {
      trouble = Drift.line(trouble);
    }
  }

  /// What a planner reports about its clone.
  ///
  /// @param branch that of `--branch`, or else the local branch that is checked out, or else empty
  /// @param isStrict whether the planner offers only clean commits of that branch
  /// @param fetched a commit that the branch's remote ref has, and to which the clone has not moved
  /// @param fetchedSince when the planner first saw its clone behind the remote ref
  public record Clone(
      String branch, boolean isStrict, Optional<Commit> fetched, Optional<Instant> fetchedSince) {

    public Clone {
      branch = Branch.cut(branch);
    }
  }

  /// The plan files of a zone.
  ///
  /// @param problem why the newest files are not in force; empty if they are
  /// @param since when the problem began or ended
  public record ZoneFiles(
      String problem, Instant since, @Since(Feature.RETIREMENT) Optional<Orphans> orphans) {

    public Orphans listed() {
      return orphans.orElse(Orphans.NONE);
    }
  }

  /// @param since when the name was first reported, with whatever cause
  public record Drifting(Drift drift, Instant since) {}

  public boolean isSilent(Instant now) {
    return !now.isBefore(reportedAt.plus(SILENT_AFTER));
  }

  /// The files in which the planner would have `owner`, a name of the store's zone `apex`.
  public Optional<ZoneFiles> filesOf(DomainName owner, DomainName apex) {
    return zoneOf(owner, apex).map(zones::get);
  }

  /// The zone after which the files of [#filesOf] are named.
  public Optional<DomainName> zoneOf(DomainName owner, DomainName apex) {
    for (int labels = owner.labelCount(); labels >= apex.labelCount(); labels--) {
      if (zones.containsKey(owner.ancestor(labels))) {
        return Optional.of(owner.ancestor(labels));
      }
    }
    return Optional.empty();
  }

  public PlannerStatus withOrphans(DomainName zone, Orphans list) {
    ZoneFiles files = zones.get(zone);
    return new PlannerStatus(
        reportedAt,
        summary,
        zones.plus(
            zone,
            new ZoneFiles(
                files.problem, files.since, Optional.of(list).filter(it -> !it.isEmpty()))),
        names);
  }
}
