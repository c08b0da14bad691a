package dev.holdfast.cli.importing;

import dev.holdfast.agents.primary.PrimaryServer;
import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.namedconf.NamedConf;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Puts whole zones in place, from zone files or from a running primary.
@Command(
    name = "import",
    description = {
      "Imports zone files or BIND's named.conf, or copies zones from another server by AXFR.",
      "With a named.conf, the command imports each primary zone from the file that BIND uses, and"
          + " lists the zones and options that it leaves out.",
      "Each zone is imported completely or not at all. If a zone is refused, the others"
          + " are still imported, and the exit code is 1.",
      "If the zone already exists, the file replaces its SOA record and the records of the names"
          + " that the file contains. Live names that are not in the file are listed, and stay"
          + " unless you add --replace."
    },
    footer = {
      "  holdfast zone import eu.example.zone",
      "  holdfast zone import db.eu --origin eu.example. --reason 'moving in'",
      "  holdfast zone import /etc/bind/named.conf --view external --dry-run",
      "  holdfast zone import /etc/bind/zones/",
      "  holdfast zone import eu.example.zone --replace --dry-run",
      "  holdfast zone import eu.example. --from 192.0.2.53 --tsig transfer.key"
    })
public final class ImportZone extends ClusterCommand {

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE|DIR|ZONE",
      description =
          "Zone files, directories of zone files, or one named.conf. With --from, the names of zones instead.")
  private List<Path> paths;

  @Option(
      names = "--origin",
      paramLabel = "NAME",
      description = {
        "The origin of relative names, until the file sets $ORIGIN.",
        "Default: the name of the file's SOA record, or else the zone in a file name such"
            + " as eu.example.zone or db.eu.example."
      })
  private Optional<String> origin = Optional.empty();

  @Mixin private NamedConfOptions bind = new NamedConfOptions();
  @Mixin private PrimaryOptions server = new PrimaryOptions();
  @Mixin private ImportOptions options = new ImportOptions();
  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private WriteOverrides overrides = new WriteOverrides();

  @Override
  protected ExitCode run(HoldfastClient client, Console console)
      throws IOException, InterruptedException {
    ZoneImports imports = new ZoneImports(client, console, change.header(), overrides, options);
    Optional<PrimaryServer> primary = server.primary();
    if (primary.isPresent() && origin.isPresent()) {
      throw CommandException.usage("--origin applies to files. Remove it, or remove --from.");
    }
    if (primary.isEmpty() && paths.size() == 1 && NamedConf.is(paths.getFirst())) {
      if (origin.isPresent() || !change.header().getRequestId().isEmpty()) {
        throw CommandException.usage(
            "--origin and --request-id apply to one zone file, and not to a named.conf.");
      }
      return imports.run(bind.zones(paths.getFirst(), console), bind.publishesRestricted());
    }
    bind.refuseIfGiven();
    return primary.isPresent()
        ? imports.run(
            primary.get(), paths.stream().map(Path::toString).map(DomainName::of).toList())
        : imports.run(paths, origin.map(DomainName::of), false);
  }
}
