package dev.holdfast.cli.config;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.dns.subnet.GeoIpFile;
import dev.holdfast.dns.view.ParentRecords;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.server.Node;
import dev.holdfast.server.config.EffectiveConfig;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.config.Setting;
import dev.holdfast.server.config.TrafficConfig;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// Says whether a node would take its configuration.
@Command(
    name = "check",
    description = {
      "Checks a node's configuration, and lists every error with its location.",
      "The exit code is 2 if there are errors. If there are none, the command also checks the"
          + " certificates, the GeoIP database and the dnstap path that the configuration names. It starts no node"
          + " and changes no directory.",
      "If you run it as root, it repeats the check as the owner of the data directory,"
          + " because the node runs as that user."
    },
    footer = {
      "  holdfast config check --config node-1.yaml",
      "  holdfast config check --config node-1.yaml --set replication.snapshot_changes=5000"
    })
final class CheckConfig implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private ConfigOptions options = new ConfigOptions();

  @Override
  public Integer call() {
    EffectiveConfig effective = options.load();
    NodeConfig config = effective.config();
    Node.checkFiles(config);
    try {
      config.keys().secret();
    } catch (IllegalArgumentException unusable) {
      throw CommandException.usage("secret_file: " + unusable.getMessage());
    }
    config
        .dns()
        .places()
        .flatMap(GeoIpFile::check)
        .ifPresent(problem -> {
          throw CommandException.usage("dns.places: " + problem);
        });
    checkDnstap(effective);
    ServiceUser user = ServiceUser.of(config.dataDirectory());
    if (user.seesLess()) {
      user.run(spec.root().commandLine().getParseResult().originalArgs());
    }
    spec.commandLine()
        .getOut()
        .printf(
            "No errors: node %s of cluster %s, one of %d.%n",
            config.node(), config.cluster(), config.members().size());
    PrivateZones privateZones = config.dns().clients().privateZones();
    for (DomainName apex : privateZones.apexes()) {
      spec.commandLine()
          .getOut()
          .printf(
              "The zone %s is private to %s. %s%n",
              apex,
              privateZones.networks().get(apex).stream()
                  .map(Network::toString)
                  .collect(Collectors.joining(", ")),
              parentRecords(config.dns().clients().parentRecords()));
    }
    List<Network> internal = config.dns().clients().internalNetworks().networks();
    if (!internal.isEmpty()) {
      spec.commandLine()
          .getOut()
          .printf(
              "Only internal senders may claim a subnet within %s.%n",
              internal.stream().map(Network::toString).collect(Collectors.joining(", ")));
    }
    return ExitCode.DONE.code();
  }

  private static String parentRecords(Optional<ParentRecords> setting) {
    String published =
        "Other clients get the records that a parent zone has at and below that name, except the delegation.";
    return setting
        .map(it ->
            switch (it) {
              case PUBLISH -> published;
              case HIDE ->
                  "Other clients get none of the records that a parent zone has at and below that name.";
            })
        .orElse(
            published
                + " They get none of them if the cluster was upgraded directly from release 0.4.0 or earlier; set dns.parent_records to decide.");
  }

  private void checkDnstap(EffectiveConfig effective) {
    TrafficConfig traffic = effective.config().traffic();
    Map<String, String> reasons = traffic.unusablePaths(effective.config().dataDirectory());
    for (Setting setting : effective.settings()) {
      if (reasons.containsKey(setting.key())) {
        throw CommandException.usage(
            "%s: %s: %s".formatted(setting.origin(), setting.key(), reasons.get(setting.key())));
      }
    }
    traffic
        .dnstapSocket()
        .filter(Files::notExists)
        .ifPresent(socket ->
            spec.commandLine()
                .getErr()
                .printf(
                    "The dnstap socket %s does not exist. The node drops its dnstap messages until a reader creates it.%n",
                    socket));
  }
}
