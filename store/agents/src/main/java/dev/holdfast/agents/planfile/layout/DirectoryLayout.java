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
/// gives its zone, and all files have the same options. With `--zone-from-soa`, the SOA of a
/// reverse file takes precedence over its name.
final class DirectoryLayout extends PlanLayout {

  private final Path top;
  private final YamlOptions options;
  private final boolean readsBindNames;
  private final boolean readsSoaZones;
  private final SoaZones soaZones = new SoaZones();
  private final Set<DomainName> autoPtrZones;

  DirectoryLayout(PlanSource source) {
    this.top = source.path();
    this.options = source.options();
    this.readsBindNames = source.naming() != PlanSource.Naming.EXTENSIONS;
    this.readsSoaZones = source.naming() == PlanSource.Naming.SOA;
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
        : zoneOfSoa(entry).or(() -> name(entry).map(PlanFileName::zone)).stream().toList();
  }

  /// A network's file that the user has named needs no `--zone-from-soa`.
  @Override
  public boolean mayGoBySoa(Path entry) {
    return (readsSoaZones || entry.equals(top))
        && name(entry)
            .filter(name -> name.form() != PlanFileName.Form.YAML)
            .filter(name -> readsSoaZones || name.isNetwork())
            .isPresent();
  }

  @Override
  public Optional<DomainName> zoneOfSoa(Path entry) {
    return mayGoBySoa(entry) ? soaZones.of(entry, name(entry).orElseThrow()) : Optional.empty();
  }

  /// A file that the user has named needs no `--bind-names`.
  private Optional<PlanFileName> name(Path entry) {
    return PlanFileName.of(entry)
        .filter(name ->
            !name.isOfBind()
                || readsBindNames
                || (entry.equals(top)
                    && (name.form() == PlanFileName.Form.DB
                        || name.isNetwork()
                        || BindFile.isPlausible(name))));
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
    if (isInSplitZone(file) || zoneOfSoa(file).isPresent()) {
      return Optional.empty();
    }
    Optional<SkippedFile> quietly = Optional.of(new SkippedFile(file, Optional.empty()));
    return name(file)
        .filter(name -> !file.equals(top) || (name.isNetwork() && !name.isOfBind()))
        .flatMap(name ->
            switch (name.form()) {
              case YAML ->
                  quietly
                      .filter(_ -> ForeignYaml.is(file, name))
                      .or(() -> name.isNetwork() ? networkYaml(file) : Optional.empty());
              case ZONE ->
                  name.isNetwork()
                      ? new BindFile(file, name).skipped(readsSoaZones)
                      : quietly.filter(_ -> BindFile.isDocument(file, name));
              case DB, BARE -> new BindFile(file, name).skipped(readsSoaZones);
            });
  }

  private static Optional<SkippedFile> networkYaml(Path file) {
    String reason =
        "the file is not read, because its name is not that of a zone; name it ZONE.yaml, as in 2.0.192.in-addr.arpa.yaml";
    return Optional.of(
        new SkippedFile(file, Optional.of(new PlanProblem(file.toString(), 0, "", reason))));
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
    for (Path file : files) {
      if (!isInSplitZone(file) && !zoneOfSoa(file).equals(Optional.of(zone))) {
        name(file).flatMap(name -> problem(file, name, zone)).ifPresent(problems::add);
      }
    }
    return new SameOptions(options, problems);
  }

  /// Why a file that no SOA assigns to `zone` cannot be read as that zone's.
  private static Optional<PlanProblem> problem(Path file, PlanFileName name, DomainName zone) {
    if (name.form() == PlanFileName.Form.YAML) {
      return Optional.empty();
    }
    if (!name.zone().equals(zone)) {
      String reason =
          "it no longer has the SOA of zone %s; restore its $ORIGIN and SOA".formatted(zone);
      return Optional.of(new PlanProblem(file.toString(), 0, "", reason));
    }
    return name.isOfBind() || name.isNetwork()
        ? new BindFile(file, name).problem()
        : Optional.empty();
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
