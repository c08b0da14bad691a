package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.agents.planfile.yaml.YamlFile;
import dev.holdfast.agents.planfile.yaml.YamlIncludes;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The parts of a configuration file of octoDNS that decide which records its zones have.
///
/// @param zones the zones that are listed by name
/// @param aliases for each zone with the key `alias`, the zone whose files it shares
/// @param aliasProcessors the processors that each of those zones adds
/// @param wildcards the entries whose names begin with `*`, in the order of the file
/// @param included the files that the configuration includes
public record OctodnsConfiguration(
    Map<DomainName, Zone> zones,
    Map<DomainName, DomainName> aliases,
    Map<DomainName, OctodnsProcessors> aliasProcessors,
    List<Wildcard> wildcards,
    AutoPtr autoPtr,
    List<PlanProblem> remarks,
    List<Path> included) {

  /// A larger file is taken for a plan file, so that such a file is not parsed twice.
  private static final int MAX_BYTES = 8 << 20;

  private static final Pattern PROVIDERS = Pattern.compile("(?m)(^|\\{)['\"]?providers['\"]?\\s*:");

  /// An entry below `zones`.
  ///
  /// @param hasAutoArpa whether `auto-arpa` is among its sources
  /// @param problems the parts of the entry that are invalid or not supported
  /// @param withoutFiles for each source that needs a file of the zone, what to report if it has
  ///   none
  record Zone(
      List<Provider> sources,
      boolean hasAutoArpa,
      OctodnsProcessors processors,
      List<PlanProblem> problems,
      Map<Provider, PlanProblem> withoutFiles) {}

  /// @param regex must be found in the name of a zone, which has its final dot
  record Wildcard(NamePattern regex, Zone zone) {

    /// The entry, if it applies to the zone with this name. Like octoDNS, this leaves out files
    /// such as `config.yaml`, which would be top-level domains.
    ///
    /// If the expression exceeds its time limit, the entry applies and has that problem. The zone
    /// is then stopped, and neither counts as deleted nor is read by a later wildcard.
    Optional<Zone> entryFor(DomainName name) {
      try {
        return Optional.of(zone)
            .filter(_ -> name.labelCount() > 1 && regex.isFoundIn(name.toString(), name));
      } catch (InvalidPlanException tooSlow) {
        return Optional.of(
            new Zone(
                zone.sources(), zone.hasAutoArpa(), zone.processors(), tooSlow.all(), Map.of()));
      }
    }
  }

  /// A `YamlProvider`.
  ///
  /// @param splitExtension follows the zone's name in the name of a split zone's directory
  /// @param readsZoneFiles whether files such as `eu.example.yaml` are read
  /// @param sharedFile has records for every zone
  /// @param mayLackZones whether a listed zone needs no file
  record Provider(
      Path directory,
      Optional<String> splitExtension,
      boolean readsZoneFiles,
      Optional<Path> sharedFile,
      boolean mayLackZones,
      YamlOptions options) {

    private static final String EXTENSION = ".yaml";

    boolean isZoneFile(Path entry) {
      return readsZoneFiles && stem(entry, EXTENSION).isPresent() && !isShared(entry);
    }

    boolean isShared(Path entry) {
      return sharedFile.equals(Optional.of(entry));
    }

    boolean isSplitZone(Path entry) {
      return splitExtension.flatMap(extension -> stem(entry, extension)).isPresent();
    }

    /// Whether the file belongs to some zone of this provider.
    boolean has(Path file) {
      return isZoneFile(file) || file.getParent() != null && isSplitZone(file.getParent());
    }

    /// @throws InvalidRecordException if the name has such a form, but is not that of a zone
    Optional<DomainName> zoneOf(Path entry) {
      return (isZoneFile(entry) ? Optional.of(EXTENSION) : splitExtension)
          .flatMap(extension -> stem(entry, extension))
          .map(PlanFileName::zone);
    }

    private Optional<String> stem(Path entry, String extension) {
      String name = String.valueOf(entry.getFileName());
      boolean matches =
          name.length() > extension.length()
              && name.endsWith(extension)
              && !name.startsWith(".")
              && directory.resolve(name).equals(entry);
      return matches
          ? Optional.of(name.substring(0, name.length() - extension.length()))
          : Optional.empty();
    }
  }

  static OctodnsConfiguration read(PlanSource source) throws IOException {
    return OctodnsConfigurationReader.read(source);
  }

  /// A file with the key `providers` and a syntax error counts as a configuration. The error is the
  /// same in either case.
  static boolean isFile(Path path) throws IOException {
    if (!Files.isRegularFile(path)
        || PlanFileName.of(path).filter(name -> name.form() == PlanFileName.Form.ZONE).isPresent()
        || Files.size(path) > MAX_BYTES
        || !PROVIDERS
            .matcher(
                new String(Files.readAllBytes(path), StandardCharsets.UTF_8).replace("\ufeff", ""))
            .find()) {
      return false;
    }
    try {
      return YamlFile.tree(path, YamlIncludes.of(path, path, _ -> {})).orElse(null)
              instanceof YamlTree.Mapping root
          && is(root);
    } catch (YamlProblem _) {
      return true;
    }
  }

  public static boolean is(YamlTree.Mapping root) {
    return !providers(root).isEmpty();
  }

  /// Adds the remarks on a configuration that lies among plan files: that it is ignored, and one
  /// for each `default_ttl` that differs from the TTL in use.
  public static void remark(
      YamlTree.Mapping root, YamlOptions options, PlanRemarks.OnFile remarks) {
    remarks.add(
        root.line(),
        "",
        "this is octoDNS's configuration, not a zone; it is ignored unless you name it in place of the directory");
    for (YamlTree.Mapping provider : providers(root)) {
      if (provider.entries().get("default_ttl") instanceof YamlTree.Text(int line, String seconds)
          && !seconds.equals(String.valueOf(options.defaultTtlSeconds()))) {
        remarks.add(
            line,
            "default_ttl",
            "record sets without a ttl get %d seconds here and not %s; "
                    .formatted(options.defaultTtlSeconds(), seconds)
                + Advice.command("add --default-ttl %s", seconds));
      }
    }
  }

  private static List<YamlTree.Mapping> providers(YamlTree.Mapping root) {
    return root.entries().get("providers") instanceof YamlTree.Mapping providers
        ? providers.entries().values().stream()
            .filter(YamlTree.Mapping.class::isInstance)
            .map(YamlTree.Mapping.class::cast)
            .filter(provider -> provider.entries().containsKey("class"))
            .toList()
        : List.of();
  }
}
