package dev.holdfast.cli.agent;

import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.planner.PlannerLoop;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.BranchName;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.SourceName;
import dev.holdfast.cli.plan.PlanFileOptions;
import dev.holdfast.cli.plan.ResolverOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.DefinitionLimits;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs a planner.
@Command(
    name = "planner",
    description = {
      "Runs a planner, which turns plan files into the store's desired state (GitOps).",
      "The planner runs until it is stopped. Wherever the store differs from the files, it"
          + " submits a plan. 'holdfast drift' lists the names that stay different, and why.",
      "The planner also runs the health checks of its zones' backends. The store uses the results"
          + " for DNS failover (GSLB).",
      "An invalid file changes nothing in its zone, and an empty or missing directory"
          + " changes nothing at all.",
      "To replace a plan file safely, write the new one outside the directory, or under a"
          + " name that starts with a dot, and then rename it.",
      "At SIGHUP, the planner reads all plan files again, without waiting for --settle."
    },
    footer = {
      "  holdfast planner plans/",
      "  holdfast planner clone/zones --source shop --branch main",
      "  holdfast planner plans/ --every 5s --caller planner-2",
      PlanFileOptions.EXAMPLE
    })
public final class RunPlanner extends ClusterCommand {

  @Parameters(
      paramLabel = "DIR",
      description = "The directory of plan files, or a configuration file of octoDNS.")
  private Path directory;

  @Option(
      names = "--every",
      paramLabel = "TIME",
      defaultValue = "500ms",
      converter = Durations.Positive.class,
      description =
          "How often to check the files and the store for changes. Default:" + " ${DEFAULT-VALUE}.")
  private Duration interval;

  @Option(
      names = "--settle",
      paramLabel = "TIME",
      defaultValue = "10s",
      converter = Durations.class,
      description =
          "How long a file that was edited in place must stay unchanged before it is read,"
              + " because it may be incomplete until then. A file that is renamed into the directory"
              + " is read at once. Default: ${DEFAULT-VALUE}.")
  private Duration settle;

  @Option(
      names = "--check-every",
      paramLabel = "TIME",
      defaultValue = "10s",
      converter = Durations.class,
      description = {
        "How often to check the health of each backend in the plan files, at least 100ms.",
        "Default: ${DEFAULT-VALUE}."
      })
  private Duration checkInterval;

  @Option(
      names = "--check-timeout",
      paramLabel = "TIME",
      defaultValue = "2s",
      converter = Durations.Positive.class,
      description =
          "How long a health check waits for an answer before it fails, unless its record set has"
              + " a 'timeout'. Default: ${DEFAULT-VALUE}.")
  private Duration checkTimeout;

  @Option(
      names = "--check-ca",
      paramLabel = "FILE",
      description =
          "A PEM file with the certificates of your own certificate authorities, for HTTPS"
              + " and gRPC health checks. It is read again when it changes. The authorities that Java"
              + " trusts stay trusted.")
  private Path checkAuthority;

  @Option(
      names = "--check-networks",
      split = ",",
      paramLabel = "NETWORK",
      description =
          "Connect only to backends in these networks, such as 10.0.0.0/8. Other backends get no vote from this planner. Default: all networks.")
  private List<String> checkNetworks = new ArrayList<>();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description =
          "The name of this planner in its plans and reports. Give each planner its own"
              + " name, and keep that name when you restart it. Default: the host name and the"
              + " directory.")
  private String name;

  @Option(
      names = "--state-file",
      paramLabel = "FILE",
      description = "Deprecated, and without effect.")
  private Optional<Path> stateFile = Optional.empty();

  @Option(
      names = "--source",
      converter = SourceName.class,
      paramLabel = "NAME",
      description =
          "The name of the source, which is one team's files. All planners of these files need"
              + " the same source name. Default: the store recognises the files by their"
              + " repository or their names.")
  private String source = "";

  @Option(
      names = "--branch",
      converter = BranchName.class,
      paramLabel = "NAME",
      description =
          "Publish only clean commits of this git branch, and never go back to an older commit without an operator. Default: also publish edits and other branches, if all running planners of the source have them.")
  private String branch = "";

  @Mixin private PlanFileOptions fileOptions = new PlanFileOptions();
  @Mixin private ResolverOptions resolvers = new ResolverOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    Hangup hangup = Hangup.listen();
    if (checkInterval.compareTo(DefinitionLimits.MIN_INTERVAL) < 0) {
      throw CommandException.usage(
          "--check-every must be at least %dms"
              .formatted(DefinitionLimits.MIN_INTERVAL.toMillis()));
    }
    fileOptions.refuseNumberBeside(branch);
    List<Network> networks = networks();
    HealthChecks checks =
        checkAuthority == null
            ? new HealthChecks(checkInterval, checkTimeout)
            : new HealthChecks(checkInterval, checkTimeout, checkAuthority);
    checks.limitTo(networks);
    try (PlannerLoop planner =
        new PlannerLoop(
            client,
            plannerName(),
            fileOptions.source(directory),
            interval,
            settle,
            checks,
            resolvers.addresses(),
            source,
            branch)) {
      stateFile.ifPresent(_ ->
          console.note(
              "--state-file has no effect, because the store keeps the version of the plan files."));
      hangup.onEach("reloading the plan files", planner::reload);
      UntilTerminated.run(planner::run);
    }
    return ExitCode.DONE;
  }

  private List<Network> networks() {
    try {
      return checkNetworks.stream().map(Network::of).toList();
    } catch (IllegalArgumentException invalid) {
      throw CommandException.usage("--check-networks: " + invalid.getMessage());
    }
  }

  private String plannerName() {
    if (name != null) {
      return name;
    }
    String whole = "%s:%s".formatted(hostName(), directory.toAbsolutePath().normalize());
    return whole.substring(0, Math.min(whole.length(), Limits.PLANNER_NAME));
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException _) {
      return "localhost";
    }
  }
}
