package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/// Decides which files belong to which zones, and how they are read. A *zone path* is a plan file
/// or the directory of a split zone. A layout finds zone paths by their names, without access to
/// the disk, except for those that [#mayGoBySoa].
public abstract sealed class PlanLayout permits DirectoryLayout, OctodnsLayout {

  /// The layout of a plan file, or of a directory that has no configuration.
  public static PlanLayout ofDirectory(PlanSource source) {
    return new DirectoryLayout(source);
  }

  /// Whether `path` is a configuration file of octoDNS.
  public static boolean isConfiguration(Path path) throws IOException {
    return OctodnsConfiguration.isFile(path);
  }

  /// @throws InvalidPlanException if the configuration is invalid, or if a part of it that concerns
  ///   more than one zone is not supported
  public static PlanLayout ofConfiguration(PlanSource source) throws IOException {
    return new OctodnsLayout(OctodnsConfiguration.read(source));
  }

  /// Whether the layout is that of a configuration file of octoDNS.
  public boolean isConfigured() {
    return this instanceof OctodnsLayout;
  }

  /// The directories whose entries may be zone paths. Without a configuration, the only path in the
  /// list may itself be a zone path.
  public abstract List<Path> tops();

  /// The zones that are read from this entry. The list is empty unless the entry is a zone path.
  ///
  /// @throws InvalidRecordException if the name has the form of a zone path, but is not that of a
  ///   zone
  public abstract List<DomainName> zonesOf(Path entry);

  /// Whether the SOA of this entry can decide its zone, so that an edit may change [#zonesOf].
  public boolean mayGoBySoa(Path entry) {
    return false;
  }

  /// The zone to which the SOA of this entry assigns it in spite of its name.
  public Optional<DomainName> zoneOfSoa(Path entry) {
    return Optional.empty();
  }

  public abstract boolean isNamedAsPlanFile(Path entry);

  /// Whether the entry is a plan file only if its contents confirm that.
  public boolean isNamedAsBindFile(Path entry) {
    return false;
  }

  public abstract boolean isNamedAsSplitZone(Path entry);

  /// Returns all files of one zone if none of them is a plan file, so that there is no such zone.
  /// Otherwise the list is empty, and each file has to be valid: skipping only some files would
  /// make their names look removed, and the store might retire them. This accesses the disk.
  public List<SkippedFile> skipped(Collection<Path> files) {
    return List.of();
  }

  /// Whether the path is a single plan file, a split zone or a configuration, and no directory of
  /// zones. This accesses the disk.
  public boolean isSingle(Path path) {
    return !Files.isDirectory(path) || isNamedAsSplitZone(path);
  }

  /// The files that the configuration includes.
  public List<Path> included() {
    return List.of();
  }

  /// How PTR records are derived, in the zones that ask for that.
  public abstract AutoPtr autoPtr();

  /// The zones that get derived PTR records even if they have no files.
  public abstract Set<DomainName> autoPtrZones();

  /// The filters that the derived PTR records of a zone have to pass. The result is empty if the
  /// zone gets no such records.
  ///
  /// @param files the zone's own files, as far as they are known
  public abstract Optional<List<RecordFilter>> autoPtrFilters(DomainName zone, List<String> files);

  /// The first reason why the configuration keeps a zone from being read at all.
  public Optional<PlanProblem> problemOf(DomainName zone, boolean hasFiles) {
    return Optional.empty();
  }

  /// The remarks on the configuration.
  public abstract List<PlanProblem> remarks();

  /// The problems of the configured zones that are not among `found`, the zones that have files.
  public abstract List<PlanProblem> missing(Set<DomainName> found);

  /// @param files all files at the zone paths of the zone
  public abstract Rules rules(DomainName zone, SortedSet<Path> files);

  /// How the files of one zone are read.
  public interface Rules {

    /// The reasons why the zone cannot be read at all.
    List<PlanProblem> problems();

    /// The files to read, in order.
    List<Input> inputs(DomainName zone, SortedSet<Path> files);

    /// The options for one of the zone's own files; empty if the file is not read.
    Optional<YamlOptions> options(Path file);

    /// The types whose live record sets stay at every name, because a filter leaves them to others.
    default List<RecordType> keptTypes() {
      return List.of();
    }
  }

  /// One file to read.
  ///
  /// @param isPart whether the file may add record sets to the names of other such files
  /// @param isIncluded whether the file lies outside the zone paths of the zone
  public record Input(Path file, YamlOptions options, boolean isPart, boolean isIncluded) {}
}
