package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/// The layout without a configuration: the [PlanFileName] of a file, or the name of a [SplitZone],
/// gives its zone, and all files have the same options.
final class DirectoryLayout extends PlanLayout implements PlanLayout.Rules {

  private final Path top;
  private final YamlOptions options;

  DirectoryLayout(PlanSource source) {
    this.top = source.path();
    this.options = source.options();
  }

  @Override
  public List<Path> tops() {
    return List.of(top);
  }

  @Override
  public List<DomainName> zonesOf(Path entry) {
    return SplitZone.isNamedAsOne(entry)
        ? List.of(PlanFileName.zone(entry.getFileName().toString()))
        : PlanFileName.of(entry).map(PlanFileName::zone).stream().toList();
  }

  @Override
  public boolean isNamedAsPlanFile(Path entry) {
    return PlanFileName.of(entry).isPresent();
  }

  @Override
  public boolean isNamedAsSplitZone(Path entry) {
    return SplitZone.isNamedAsOne(entry);
  }

  @Override
  public List<PlanProblem> remarks() {
    return List.of();
  }

  @Override
  public List<PlanProblem> missing(Set<DomainName> found) {
    return List.of();
  }

  @Override
  public Rules rules(DomainName zone, SortedSet<Path> files) {
    return this;
  }

  @Override
  public List<PlanProblem> problems() {
    return List.of();
  }

  @Override
  public List<Input> inputs(DomainName zone, SortedSet<Path> files) {
    boolean isSplit =
        files.stream().anyMatch(file -> SplitZone.isNamedAsOne(file.toAbsolutePath().getParent()));
    return files.stream()
        .map(file -> new Input(file, options, isSplit && !PlanFileName.isZoneFile(file), false))
        .toList();
  }

  @Override
  public Optional<YamlOptions> options(Path file) {
    return Optional.of(options);
  }
}
