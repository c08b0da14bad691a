package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.layout.NumberFile;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.layout.ReverseTree;
import dev.holdfast.agents.planfile.layout.SplitZone;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Seconds;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The flags of the commands that read plan files.
public final class PlanFileOptions {

  /// Ends the examples in the help of these commands.
  public static final String EXAMPLE =
      """

      A plan file, plans/eu.example.yaml:
        api: {type: A, ttl: 60, values: [192.0.2.1, 192.0.2.2]}
        www:    # a pool: planners check each address, and the healthy ones answer
          type: A
          ttl: 30
          values: [192.0.2.3, 192.0.2.4]
          healthcheck: http://:8080/health    # or https://HOST/PATH, tcp://:PORT\
      """;

  @Option(
      names = "--default-ttl",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      description =
          "The TTL of record sets in YAML files that have none. A default_ttl in the"
              + " configuration of octoDNS takes precedence. Default: 3600.")
  private Integer defaultTtlSeconds;

  @Option(
      names = "--octodns-root",
      paramLabel = "DIR",
      description =
          "The directory in which you run octoDNS. Relative paths in its configuration start"
              + " there. Default: the current directory.")
  private Path octodnsRoot = Path.of("");

  @Option(
      names = "--skip-invalid",
      description =
          "Leave out each name whose YAML entry is invalid or not supported, with a warning."
              + " Its live records stay. Default: such an entry is an error.")
  private boolean skipsInvalid;

  @Option(
      names = "--keep-name-servers",
      description =
          "Leave out the NS records at the apex of each file, so that each zone keeps its live name servers.")
  private boolean keepsNameServers;

  @Option(
      names = "--bind-names",
      description =
          "Also read the zone files of a directory that are named ZONE, db.ZONE or ZONE.db, if their SOA or $ORIGIN confirms the zone. Default: only those named ZONE.zone.")
  private boolean readsBindNames;

  @Option(
      names = "--zone-from-soa",
      description =
          "Like --bind-names, and also read the reverse files that are not named after their zone, such as db.192.0.2 or 192.0.2.zone. The owner of their SOA is the zone, so they need $ORIGIN or an absolute owner.")
  private boolean readsSoaZones;

  @Option(
      names = "--auto-ptr",
      paramLabel = "ZONE",
      split = ",",
      converter = ReverseZone.class,
      description =
          "Derive the PTR records of these reverse zones from the A and AAAA records of all plan files in the directory. A PTR record in a file wins. Default: none.")
  private List<DomainName> autoPtrZones = new ArrayList<>();

  @Option(
      names = "--files-number",
      paramLabel = "NUMBER",
      converter = FilesNumber.class,
      description =
          "The number of this version of the plan files, such as that of the build that generated them. Files with a higher number are newer. Default: the number in the file holdfast.version beside them, or else their git commit decides.")
  private Long filesNumber;

  static final class ReverseZone implements ITypeConverter<DomainName> {
    @Override
    public DomainName convert(String text) {
      try {
        DomainName zone = DomainName.of(text);
        if (ReverseTree.isNetwork(zone)) {
          return zone;
        }
      } catch (InvalidRecordException invalid) {
        throw new TypeConversionException(invalid.getMessage());
      }
      throw new TypeConversionException(
          "'%s' is not the reverse zone of a network; write it like 2.0.192.in-addr.arpa., 0/26.2.0.192.in-addr.arpa. or 8.b.d.0.1.0.0.2.ip6.arpa."
              .formatted(text));
    }
  }

  static final class FilesNumber implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return NumberFile.parse(text)
          .orElseThrow(
              () -> new TypeConversionException("'%s' is not %s".formatted(text, NumberFile.FORM)));
    }
  }

  /// @param branch the value of `--branch`, or the empty text
  public void refuseNumberBeside(String branch) {
    if (filesNumber != null && !branch.isEmpty()) {
      throw CommandException.usage(
          "--branch orders the files by their commit, and --files-number by a number. Give only one of them.");
    }
  }

  public PlanSource source(Path path) {
    if (!autoPtrZones.isEmpty() && (Files.isRegularFile(path) || SplitZone.isNamedAsOne(path))) {
      throw CommandException.usage(
          "--auto-ptr needs the directory with the plan files of all zones, and not %s. In a configuration of octoDNS, use the source auto-arpa instead."
              .formatted(path));
    }
    return new PlanSource(
        path,
        octodnsRoot,
        defaultTtlSeconds == null ? OptionalInt.empty() : OptionalInt.of(defaultTtlSeconds),
        skipsInvalid,
        keepsNameServers,
        filesNumber == null ? OptionalLong.empty() : OptionalLong.of(filesNumber),
        naming(),
        Set.copyOf(autoPtrZones));
  }

  private PlanSource.Naming naming() {
    if (readsSoaZones) {
      return PlanSource.Naming.SOA;
    }
    return readsBindNames ? PlanSource.Naming.BIND : PlanSource.Naming.EXTENSIONS;
  }
}
