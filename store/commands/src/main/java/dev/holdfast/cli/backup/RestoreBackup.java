package dev.holdfast.cli.backup;

import dev.holdfast.access.Access;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.OutputFormat;
import dev.holdfast.protocol.Restoration;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.backup.Seed;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.server.NewMember;
import dev.holdfast.server.config.ConfigSources;
import dev.holdfast.server.config.EffectiveConfig;
import dev.holdfast.server.config.InvalidConfigException;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Makes the data directories of a new cluster's nodes from a backup.
@Command(
    name = "restore",
    description = {
      "Creates the data directories of a new cluster from a backup, for disaster recovery.",
      "The new cluster needs a name that differs from the old one. The live records are"
          + " restored under one new generation, and plans and overrides are not restored."
          + " Revisions, generations and serials continue far above the old ones, so that no"
          + " number is used twice.",
      "Run the command once for all nodes, or on each node's machine with the same"
          + " backup and the same --leap. The state hash that it prints must be the same on"
          + " all machines. Then start the nodes."
    },
    footer = {
      "  holdfast backup restore monday.backup --config n1.yaml --config n2.yaml",
      "  holdfast backup restore monday.backup --config /etc/holdfast/n1.yaml"
    })
final class RestoreBackup implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The backup file, or - for standard input.")
  private Path file;

  @Option(
      names = "--config",
      required = true,
      paramLabel = "FILE",
      description =
          "The configuration file of a new node. Repeat the option for each node whose data"
              + " directory you want to create.")
  private List<Path> configs = new ArrayList<>();

  @Option(
      names = "--leap",
      paramLabel = "NUMBER",
      description =
          "The amount that is added to revisions, generations, ids and serials. It must exceed"
              + " the amount by which they grew in the old cluster after the backup. Default: "
              + Restoration.USUAL_LEAP
              + ".")
  private long leap = Restoration.USUAL_LEAP;

  @Option(
      names = "--allow-missing-secret",
      description =
          "Restore even if a node's secret_file cannot decrypt the keys in the backup. Until that node gets the secret, it cannot sign the affected zones or use the affected TSIG keys.")
  private boolean allowMissingSecret;

  @Override
  public Integer call() throws IOException {
    if (leap < 1 || leap > Restoration.MAX_LEAP) {
      throw CommandException.usage(
          "--leap is %d. It must be 1 to %d.".formatted(leap, Restoration.MAX_LEAP));
    }
    List<NodeConfig> nodes = configs.stream().map(RestoreBackup::load).toList();
    requireOneCluster(nodes);
    Seed seed = Seed.of(BackupFile.read(file), leap);
    Console console = Console.of(spec, OutputFormat.table);
    NeededSecrets needed = NeededSecrets.of(seed.state());
    nodes.forEach(node -> checkSecrets(needed, node, console));
    for (NodeConfig node : nodes) {
      plant(seed, node);
      console.out().println("Created %s for %s.".formatted(node.dataDirectory(), node.node()));
    }
    console.out().println(conclusion(seed, nodes.getFirst()));
    console.out().flush();
    warnOfOldContents(seed.state(), console);
    return ExitCode.DONE.code();
  }

  private static void warnOfOldContents(State restored, Console console) {
    if (!restored.access().equals(Access.NONE)) {
      console.note(
          "Roles and tokens are as in the backup. Revoke again those that you revoked after it was saved.");
    }
    warnOfZones(
        restored,
        zone -> zone.signing().isPresent(),
        "Resolvers reject a zone whose keys were rolled after the backup. Compare 'holdfast zone signing' with the parent's DS record for",
        console);
    warnOfZones(
        restored,
        zone -> zone.signing().isEmpty() && Signatures.areIn(zone),
        "Imported signatures do not match the raised serial, and are not sent. Sign again with a higher serial, and import",
        console);
  }

  private static void warnOfZones(
      State restored, Predicate<Zone> isAffected, String warning, Console console) {
    List<String> zones =
        restored.zones().all().stream()
            .filter(isAffected)
            .map(zone -> zone.name().toString())
            .toList();
    if (!zones.isEmpty()) {
      console.note("%s: %s".formatted(warning, String.join(" ", zones)));
    }
  }

  private void checkSecrets(NeededSecrets needed, NodeConfig node, Console console) {
    NeededSecrets missing = needed.missingIn(node.keys());
    if (missing.isEmpty()) {
      return;
    }
    String problem =
        "Node %s cannot decrypt the keys in the backup, because its secret_file lacks %s."
            .formatted(node.node(), missing);
    if (!allowMissingSecret) {
      throw CommandException.refused(
          problem
              + " Nothing was created. Add the line that the secret file had when the backup was saved. If that secret is lost, use --allow-missing-secret.");
    }
    console.note(problem + " Validating resolvers get SERVFAIL for a zone that it cannot sign.");
  }

  private static NodeConfig load(Path config) {
    try {
      return EffectiveConfig.load(ConfigSources.of(config)).config();
    } catch (InvalidConfigException invalid) {
      throw CommandException.usage(invalid.getMessage());
    }
  }

  private static void requireOneCluster(List<NodeConfig> nodes) {
    NodeConfig first = nodes.getFirst();
    for (NodeConfig node : nodes) {
      if (!node.cluster().equals(first.cluster()) || !node.members().equals(first.members())) {
        throw CommandException.usage(
            "The configurations of %s and %s name different clusters or members. Nothing was created."
                .formatted(first.node(), node.node()));
      }
    }
    if (nodes.stream().map(NodeConfig::node).distinct().count() < nodes.size()) {
      throw CommandException.usage(
          "Two configurations are for the same node. Nothing was created.");
    }
  }

  private static void plant(Seed seed, NodeConfig node) throws IOException {
    try {
      NewMember.plant(seed, node);
    } catch (StorageException | IllegalArgumentException refused) {
      throw CommandException.refused(
          "Node %s was not created: %s.".formatted(node.node(), refused.getMessage()));
    }
  }

  private static String conclusion(Seed seed, NodeConfig node) {
    return """
    Cluster %s begins at revision %d; the restored records are live as generation %d.
    State hash %s
    Start its nodes with these configurations; 'holdfast status --hash' shows this hash until the first change.
    Then start planners and enactors: the plans in the backup were not restored. Do not start the old cluster's nodes again.\
    """
        .formatted(
            node.cluster(), seed.state().revision(), seed.state().lastGeneration(), seed.hash());
  }
}
