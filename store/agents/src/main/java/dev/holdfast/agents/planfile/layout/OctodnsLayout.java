package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.layout.OctodnsConfiguration.Provider;
import dev.holdfast.agents.planfile.layout.OctodnsConfiguration.Wildcard;
import dev.holdfast.agents.planfile.layout.OctodnsConfiguration.Zone;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The layout that an [OctodnsConfiguration] describes. It selects the files that octoDNS reads.
final class OctodnsLayout extends PlanLayout {

  private final OctodnsConfiguration configuration;
  private final List<Provider> providers;

  /// For each zone, the zones that have it as their `alias`.
  private final Map<DomainName, List<DomainName>> copies = new HashMap<>();

  OctodnsLayout(OctodnsConfiguration configuration) {
    this.configuration = configuration;
    this.providers =
        Stream.concat(
                configuration.zones().values().stream(),
                configuration.wildcards().stream().map(Wildcard::zone))
            .flatMap(zone -> zone.sources().stream())
            .distinct()
            .toList();
    configuration
        .aliases()
        .forEach((copy, zone) -> copies.computeIfAbsent(zone, _ -> new ArrayList<>()).add(copy));
  }

  @Override
  public List<Path> tops() {
    return providers.stream().map(Provider::directory).distinct().toList();
  }

  @Override
  public List<DomainName> zonesOf(Path entry) {
    return providers.stream()
        .flatMap(provider ->
            (provider.isShared(entry)
                    ? configuration.zones().keySet().stream()
                    : provider.zoneOf(entry).stream())
                .filter(zone -> isReadFrom(zone, provider)))
        .flatMap(
            zone -> Stream.concat(Stream.of(zone), copies.getOrDefault(zone, List.of()).stream()))
        .distinct()
        .toList();
  }

  private boolean isReadFrom(DomainName zone, Provider provider) {
    return candidates(zone).anyMatch(entry -> entry.sources().contains(provider));
  }

  /// The entries of the configuration that may apply to a zone, in the order of their priority.
  private Stream<Zone> candidates(DomainName name) {
    Zone listed = configuration.zones().get(name);
    if (listed != null) {
      return Stream.of(listed);
    }
    return configuration.wildcards().stream()
        .filter(_ -> !configuration.aliases().containsKey(name))
        .flatMap(wildcard -> wildcard.entryFor(name).stream());
  }

  @Override
  public boolean isNamedAsPlanFile(Path entry) {
    return providers.stream()
        .anyMatch(provider -> provider.isZoneFile(entry) || provider.isShared(entry));
  }

  @Override
  public boolean isNamedAsSplitZone(Path entry) {
    return providers.stream().anyMatch(provider -> provider.isSplitZone(entry));
  }

  @Override
  public AutoPtr autoPtr() {
    return configuration.autoPtr();
  }

  @Override
  public Set<DomainName> autoPtrZones() {
    return configuration.zones().entrySet().stream()
        .filter(zone -> zone.getValue().hasAutoArpa() && ReverseTree.isNetwork(zone.getKey()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<List<RecordFilter>> autoPtrFilters(DomainName zone, List<String> files) {
    return entryOf(zone, files.stream().map(Path::of).toList())
        .or(() -> candidates(zone).filter(Zone::hasAutoArpa).findFirst())
        .filter(entry -> entry.hasAutoArpa() && ReverseTree.isNetwork(zone))
        .map(entry -> entry.processors().filters());
  }

  @Override
  public Optional<PlanProblem> problemOf(DomainName zone, boolean hasFiles) {
    boolean isListed = configuration.zones().containsKey(zone);
    return candidates(zone)
        .flatMap(entry -> isListed && !hasFiles ? withoutFiles(entry) : entry.problems().stream())
        .findFirst();
  }

  private static Stream<PlanProblem> withoutFiles(Zone entry) {
    return Stream.concat(entry.problems().stream(), entry.withoutFiles().values().stream());
  }

  /// Of several wildcards, the first one whose sources have a file of the zone applies.
  private Optional<Zone> entryOf(DomainName zone, Collection<Path> files) {
    return candidates(zone)
        .filter(entry ->
            entry.sources().stream()
                .anyMatch(source ->
                    files.stream().anyMatch(file -> source.has(file) || source.isShared(file))))
        .findFirst();
  }

  @Override
  public List<PlanProblem> remarks() {
    return configuration.remarks();
  }

  @Override
  public List<PlanProblem> missing(Set<DomainName> found) {
    return configuration.zones().entrySet().stream()
        .filter(zone -> !found.contains(zone.getKey()))
        .flatMap(zone -> withoutFiles(zone.getValue()))
        .toList();
  }

  @Override
  public Rules rules(DomainName zone, SortedSet<Path> files) {
    OctodnsProcessors own =
        configuration.aliasProcessors().getOrDefault(zone, OctodnsProcessors.NONE);
    return entryOf(configuration.aliases().getOrDefault(zone, zone), files)
        .map(entry ->
            new ZoneRules(entry, entry.processors().and(own), problems(zone, entry, files)))
        .orElseThrow();
  }

  /// As in octoDNS, a source without a file stops the zone. Reading only the other sources would
  /// delete its records.
  private static List<PlanProblem> problems(DomainName zone, Zone entry, SortedSet<Path> files) {
    List<PlanProblem> problems = new ArrayList<>(entry.problems());
    entry
        .withoutFiles()
        .forEach((source, problem) -> {
          if (source.sharedFile().isEmpty() && files.stream().noneMatch(source::has)) {
            problems.add(
                new PlanProblem(problem.file(), problem.line(), "zones." + zone, problem.reason()));
          }
        });
    return problems;
  }

  @Override
  public List<Path> included() {
    return configuration.included();
  }

  private record ZoneRules(Zone entry, OctodnsProcessors processors, List<PlanProblem> problems)
      implements Rules {

    @Override
    public List<Input> inputs(DomainName zone, SortedSet<Path> files) {
      List<Input> inputs = new ArrayList<>();
      for (Provider source : entry.sources()) {
        YamlOptions options = options(source);
        Stream.concat(
                files.stream().filter(source::has).map(own -> new Input(own, options, true, false)),
                source.sharedFile().stream().map(shared -> new Input(shared, options, true, true)))
            .sorted(Comparator.comparing(input -> input.file().toString()))
            .forEach(inputs::add);
      }
      return inputs;
    }

    @Override
    public Optional<YamlOptions> options(Path file) {
      return entry.sources().stream()
          .filter(source -> source.has(file))
          .findFirst()
          .map(this::options);
    }

    @Override
    public List<RecordType> keptTypes() {
      return RecordFilter.keptTypes(processors.filters());
    }

    private YamlOptions options(Provider source) {
      return processors.appliedTo(source.options());
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OctodnsLayout layout && configuration.equals(layout.configuration);
  }

  @Override
  public int hashCode() {
    return configuration.hashCode();
  }
}
