package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/// The layout without a configuration: the [PlanFileName] of a file, or the name of a [SplitZone],
/// gives its zone, and all files have the same options.
final class DirectoryLayout extends PlanLayout {

  private final Path top;
  private final YamlOptions options;
  private final boolean readsBindNames;
  private final Set<DomainName> autoPtrZones;

  DirectoryLayout(PlanSource source) {
    this.top = source.path();
    this.options = source.options();
    this.readsBindNames = source.readsBindNames();
    this.autoPtrZones = source.autoPtrZones();
  }

  @Override
  public List<Path> tops() {
    return List.of(top);
  }

  @Override
  public List<DomainName> zonesOf(Path entry) {
    return SplitZone.isNamedAsOne(entry)
        ? List.of(PlanFileName.zone(entry.getFileName().toString()))
        : name(entry).map(PlanFileName::zone).stream().toList();
  }

  /// A file that the user has named needs no `--bind-names`.
  private Optional<PlanFileName> name(Path entry) {
    return PlanFileName.of(entry)
        .filter(name ->
            !name.isOfBind()
                || readsBindNames
                || (entry.equals(top)
                    && (name.form() == PlanFileName.Form.DB || BindFile.isPlausible(name))));
  }

  @Override
  public boolean isNamedAsPlanFile(Path entry) {
    return name(entry).isPresent();
  }

  @Override
  public boolean isNamedAsBindFile(Path entry) {
    return name(entry).filter(PlanFileName::isOfBind).isPresent();
  }

  @Override
  public boolean isNamedAsSplitZone(Path entry) {
    return SplitZone.isNamedAsOne(entry);
  }

  @Override
  public List<SkippedFile> skipped(Collection<Path> files) {
    List<SkippedFile> all = new ArrayList<>();
    for (Path file : files) {
      Optional<SkippedFile> skipped = skipped(file);
      if (skipped.isEmpty()) {
        return List.of();
      }
      all.add(skipped.get());
    }
    return all;
  }

  private Optional<SkippedFile> skipped(Path file) {
    if (file.equals(top) || isInSplitZone(file)) {
      return Optional.empty();
    }
    return name(file)
        .flatMap(name ->
            switch (name.form()) {
              case YAML ->
                  Optional.of(new SkippedFile(file, Optional.empty()))
                      .filter(_ -> ForeignYaml.is(file, name));
              case ZONE ->
                  Optional.of(new SkippedFile(file, Optional.empty()))
                      .filter(_ -> BindFile.isDocument(file, name));
              case DB, BARE -> new BindFile(file, name).skipped();
            });
  }

  private static boolean isInSplitZone(Path file) {
    return SplitZone.isNamedAsOne(file.toAbsolutePath().getParent());
  }

  @Override
  public AutoPtr autoPtr() {
    return AutoPtr.withTtl(options.defaultTtlSeconds());
  }

  @Override
  public Set<DomainName> autoPtrZones() {
    return autoPtrZones;
  }

  @Override
  public Optional<List<RecordFilter>> autoPtrFilters(DomainName zone, List<String> files) {
    return autoPtrZones.contains(zone) ? Optional.of(List.of()) : Optional.empty();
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
    List<PlanProblem> problems = new ArrayList<>(0);
    // Without the flag, the only file with such a name is one that the user has named.
    if (readsBindNames || files.size() == 1) {
      for (Path file : files) {
        if (!isInSplitZone(file)) {
          name(file)
              .filter(PlanFileName::isOfBind)
              .flatMap(name -> new BindFile(file, name).problem())
              .ifPresent(problems::add);
        }
      }
    }
    return new SameOptions(options, problems);
  }

  private record SameOptions(YamlOptions all, List<PlanProblem> problems) implements Rules {

    @Override
    public List<Input> inputs(DomainName zone, SortedSet<Path> files) {
      boolean isSplit = files.stream().anyMatch(DirectoryLayout::isInSplitZone);
      return files.stream()
          .map(file -> new Input(file, all, isSplit && !PlanFileName.isZoneFile(file), false))
          .toList();
    }

    @Override
    public Optional<YamlOptions> options(Path file) {
      return Optional.of(all);
    }
  }
}
