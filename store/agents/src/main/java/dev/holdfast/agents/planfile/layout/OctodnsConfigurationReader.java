package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.layout.OctodnsConfiguration.Provider;
import dev.holdfast.agents.planfile.layout.OctodnsConfiguration.Wildcard;
import dev.holdfast.agents.planfile.layout.OctodnsConfiguration.Zone;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.Idn;
import dev.holdfast.agents.planfile.yaml.YamlFile;
import dev.holdfast.agents.planfile.yaml.YamlIncludes;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.PatternSyntaxException;

/// Reads an [OctodnsConfiguration]. Providers that are only targets are never looked at, so their
/// credentials are not needed. A source or a processor that would change the records, and that
/// Holdfast lacks, is an error.
final class OctodnsConfigurationReader {

  private static final String YAML_PROVIDER = "octodns.provider.yaml.YamlProvider";
  private static final String SPLIT_PROVIDER = "octodns.provider.yaml.SplitYamlProvider";

  /// Processors that only check the records, or only protect records that the files lack.
  private static final Set<String> HARMLESS_PROCESSORS =
      Set.of(
          "octodns.processor.acme.AcmeManagingProcessor",
          "octodns.processor.acme.AcmeMangingProcessor",
          "octodns.processor.ownership.OwnershipProcessor",
          "octodns.processor.restrict.TtlRestrictionFilter",
          "octodns.processor.spf.SpfDnsLookupProcessor");

  private static final List<String> PROVIDER_KEYS =
      List.of(
          "class",
          "directory",
          "default_ttl",
          "split_extension",
          "extension",
          "disable_zonefile",
          "shared_filename",
          "populate_should_replace",
          "ignore_missing_zones");

  /// Keys of a `YamlProvider` that only concern its checks, or its use as a target.
  private static final List<String> KEYS_WITHOUT_EFFECT =
      List.of(
          "enforce_order",
          "order_mode",
          "escaped_semicolons",
          "split_catchall",
          "supports_root_ns",
          "root_ns_warnings",
          "strict_supports",
          "apply_disabled",
          "update_pcent_threshold",
          "delete_pcent_threshold");

  private final PlanSource source;
  private final String file;
  private final Fields root;
  private final PlanRemarks remarks = new PlanRemarks();
  private final Map<DomainName, Zone> zones = new LinkedHashMap<>();
  private final Map<DomainName, DomainName> aliases = new LinkedHashMap<>();
  private final Map<DomainName, OctodnsProcessors> aliasProcessors = new LinkedHashMap<>();
  private final List<Wildcard> wildcards = new ArrayList<>();

  /// It is read only if a zone needs it.
  private Optional<AutoPtr> autoPtr = Optional.empty();

  private OctodnsConfigurationReader(PlanSource source, Fields root) {
    this.source = source;
    this.file = source.path().toString();
    this.root = root;
  }

  static OctodnsConfiguration read(PlanSource source) throws IOException {
    try {
      List<Path> included = new ArrayList<>();
      YamlTree tree =
          YamlFile.tree(
                  source.path(),
                  YamlIncludes.of(source.path(), source.octodnsRoot(), included::add))
              .orElse(new YamlTree.Nothing(0));
      return new OctodnsConfigurationReader(source, Fields.of(tree, "")).read(included);
    } catch (YamlProblem problem) {
      throw new InvalidPlanException(List.of(problem.in(source.path().toString())), 1);
    }
  }

  private OctodnsConfiguration read(List<Path> included) {
    Fields manager = root.child("manager");
    if (manager.flag("include_meta")) {
      remarks.add(
          manager
              .problem("include_meta", "Holdfast does not add the record octodns-meta")
              .in(file));
    }
    OctodnsProcessors global =
        processors(manager, "processors").and(processors(manager, "post_processors"));
    Fields all = Fields.of(root.required("zones"), "zones");
    Set<DomainName> names = new HashSet<>();
    for (String name : all.mapping().entries().keySet()) {
      Fields entry = all.child(name);
      if (name.startsWith("*")) {
        wildcards.add(new Wildcard(regex(entry), wildcard(entry, global)));
        continue;
      }
      DomainName zone = zoneName(name, all, name);
      if (!names.add(zone)) {
        throw all.problem(name, "the zone is listed twice");
      }
      if (entry.has("alias")) {
        alias(zone, entry);
      } else {
        zones.put(zone, zone(entry, global));
      }
    }
    checkAliases(all);
    return new OctodnsConfiguration(
        zones,
        aliases,
        aliasProcessors,
        wildcards,
        autoPtr.orElse(AutoPtr.DEFAULT),
        remarks.all(),
        included);
  }

  private static DomainName zoneName(String text, Fields parent, String key) {
    try {
      return DomainName.of(Idn.toAscii(text));
    } catch (InvalidRecordException invalid) {
      throw parent.problem(key, invalid.getMessage());
    }
  }

  private void alias(DomainName zone, Fields entry) {
    aliasProcessors.put(zone, processors(entry, "processors"));
    if (!isDryRun(entry)) {
      aliases.put(zone, zoneName(entry.text(List.of("alias")), entry, "alias"));
    } else {
      zones.put(zone, new Zone(List.of(), false, OctodnsProcessors.NONE, List.of(), Map.of()));
    }
  }

  private void checkAliases(Fields all) {
    aliases.forEach((copy, zone) -> {
      boolean isMatched =
          wildcards.stream().anyMatch(wildcard -> wildcard.entryFor(zone).isPresent());
      if (aliases.containsKey(zone) || !zones.containsKey(zone) && !isMatched) {
        throw new YamlProblem(
            all.mapping().line(),
            all.key(),
            "%s is an alias of %s, which is not a zone with sources".formatted(copy, zone));
      }
    });
  }

  /// The problem of a wildcard belongs to no single zone, because its zones may be unknown.
  private Zone wildcard(Fields entry, OctodnsProcessors global) {
    Zone zone = zone(entry, global);
    if (!zone.problems().isEmpty()) {
      throw new InvalidPlanException(zone.problems(), zone.problems().size());
    }
    return zone;
  }

  private Zone zone(Fields entry, OctodnsProcessors global) {
    List<Provider> sources = new ArrayList<>();
    List<PlanProblem> problems = new ArrayList<>();
    OctodnsProcessors processors = global;
    boolean hasAutoArpa = false;
    try {
      if (isDryRun(entry)) {
        return new Zone(List.of(), false, OctodnsProcessors.NONE, List.of(), Map.of());
      }
      entry.required("sources");
      for (String name : names(entry, "sources")) {
        try {
          if (name.equals(AutoPtr.SOURCE) && !root.child("providers").has(name)) {
            hasAutoArpa = true;
            readAutoPtr(entry);
          } else {
            sources.add(provider(entry, name));
          }
        } catch (YamlProblem problem) {
          problems.add(problem.in(file));
        }
      }
      if (entry.flag("lenient")) {
        processors = processors.and(OctodnsProcessors.LENIENT);
      }
      processors = processors.and(processors(entry, "processors"));
    } catch (YamlProblem problem) {
      problems.add(problem.in(file));
    }
    return new Zone(
        sources,
        hasAutoArpa,
        processors,
        problems,
        problems.isEmpty() ? withoutFiles(entry, sources) : Map.of());
  }

  private void readAutoPtr(Fields zone) {
    autoPtr = autoPtr.or(() -> AutoPtr.read(root.child("manager"), file, remarks::add));
    if (autoPtr.isEmpty()) {
      throw zone.problem(
          "sources",
          "the source 'auto-arpa' is switched off; add 'auto_arpa: true' below 'manager'");
    }
  }

  private boolean isDryRun(Fields entry) {
    boolean isDryRun = entry.flag("always-dry-run");
    if (isDryRun) {
      remarks.add(
          entry
              .problem("always-dry-run", "octoDNS never changes this zone, so it is left out")
              .in(file));
    }
    return isDryRun;
  }

  private Map<Provider, PlanProblem> withoutFiles(Fields entry, List<Provider> sources) {
    Map<Provider, PlanProblem> problems = new LinkedHashMap<>();
    for (Provider provider : sources) {
      if (!provider.mayLackZones()) {
        problems.put(
            provider,
            new PlanProblem(
                file,
                entry.mapping().line(),
                entry.key(),
                "%s has no file of this zone; add the file, or 'ignore_missing_zones: true' to its provider. If this is the wrong directory, add --octodns-root"
                    .formatted(provider.directory().toAbsolutePath())));
      }
    }
    return problems;
  }

  private Provider provider(Fields zone, String name) {
    Fields providers = root.child("providers");
    if (!providers.has(name)) {
      throw zone.problem(
          "sources",
          "the source '%s' is not supported, because it is not below 'providers'".formatted(name));
    }
    String type = providers.child(name).text(List.of("class"));
    boolean isSplit = type.equals(SPLIT_PROVIDER);
    if (!isSplit && !type.equals(YAML_PROVIDER)) {
      throw zone.problem(
          "sources",
          "the source '%s' (%s) is not supported; write its records to YAML files with octodns-dump"
              .formatted(name, type));
    }
    Fields provider = withEnvironment(providers.child(name).without(KEYS_WITHOUT_EFFECT));
    provider.allowOnly(PROVIDER_KEYS, "a YamlProvider");
    provider.required("directory");
    Path directory =
        path(source.octodnsRoot(), provider, "directory")
            .orElseThrow(() -> provider.problem("directory", "it is empty; write a directory"));
    return new Provider(
        directory,
        isSplit
            ? setting(provider, "extension").or(() -> Optional.of("."))
            : setting(provider, "split_extension"),
        !isSplit && !provider.flag("disable_zonefile"),
        path(directory, provider, "shared_filename"),
        provider.flag("ignore_missing_zones"),
        new YamlOptions(
            provider.number("default_ttl").orElse(source.options().defaultTtlSeconds()),
            false,
            source.skipsInvalid(),
            provider.flag("populate_should_replace"),
            source.keepsNameServers(),
            source.octodnsRoot(),
            List.of()));
  }

  private static Optional<Path> path(Path base, Fields provider, String key) {
    try {
      return setting(provider, key).map(text -> base.resolve(text).normalize());
    } catch (InvalidPathException invalid) {
      throw provider.problem(key, "it is not a path: " + invalid.getReason());
    }
  }

  /// A text that may be switched off with `false`.
  private static Optional<String> setting(Fields provider, String key) {
    return Optional.of(provider.text(key, "")).filter(given -> !given.matches("(?i)|false|no|off"));
  }

  /// Replaces each value of the form `env/NAME` or `env/NAME/DEFAULT`.
  private static Fields withEnvironment(Fields provider) {
    SequencedMap<String, YamlTree> values = new LinkedHashMap<>(provider.mapping().entries());
    values.replaceAll((key, given) -> {
      if (!(given instanceof YamlTree.Text(int line, String text)) || !text.startsWith("env/")) {
        return given;
      }
      String[] parts = text.split("/", 3);
      String value = System.getenv(parts[1]);
      if (value == null && parts.length < 3) {
        throw provider.problem(key, "the environment variable %s is not set".formatted(parts[1]));
      }
      return new YamlTree.Text(line, value == null ? parts[2] : value);
    });
    return new Fields(provider.key(), new YamlTree.Mapping(provider.mapping().line(), values));
  }

  /// Reads the processors in the list `key`, and refuses those that Holdfast lacks.
  private OctodnsProcessors processors(Fields user, String key) {
    OctodnsProcessors all = OctodnsProcessors.NONE;
    for (String name : names(user, key)) {
      Fields settings = root.child("processors").child(name);
      String type = settings.text("class", "it has no class");
      String processor = "the processor '%s' (%s)".formatted(name, type);
      Optional<OctodnsProcessors> supported = OctodnsProcessors.of(file, name, type, settings);
      if (supported.isPresent()) {
        all = all.and(supported.get());
      } else if (HARMLESS_PROCESSORS.contains(type)) {
        remarks.add(user.problem(key, processor + " is not run").in(file));
      } else {
        throw user.problem(
            key,
            processor + " is not supported; make its changes in the files, and remove it here");
      }
    }
    return all;
  }

  private static List<String> names(Fields fields, String name) {
    String key = YamlPath.below(fields.key(), name);
    return fields.find(name).filter(tree -> !(tree instanceof YamlTree.Nothing)).stream()
        .flatMap(tree -> tree.asList(key).stream())
        .map(item -> item.asText(key))
        .toList();
  }

  private NamePattern regex(Fields wildcard) {
    String glob = wildcard.text("glob", "");
    String regex = glob.isEmpty() ? wildcard.text("regex", "") : ofGlob(glob);
    String name = glob.isEmpty() ? "regex" : "glob";
    int line = wildcard.find(name).map(YamlTree::line).orElse(0);
    try {
      return new NamePattern(regex, file, line, YamlPath.below(wildcard.key(), name));
    } catch (PatternSyntaxException invalid) {
      throw wildcard.problem(name, "it cannot be read: " + invalid.getDescription());
    }
  }

  /// Translates the patterns of a shell: `*`, `?`, `[a-c]` and `[!a-c]`.
  private static String ofGlob(String glob) {
    String escaped = glob.replaceAll("[\\\\.^$+(){}|]", "\\\\$0");
    return "^" + escaped.replace("*", ".*").replace("?", ".").replace("[!", "[^") + "$";
  }
}
