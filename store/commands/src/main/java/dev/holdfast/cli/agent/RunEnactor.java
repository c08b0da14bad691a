package dev.holdfast.cli.agent;

import dev.holdfast.agents.enactor.Enactor;
import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.GateToken;
import dev.holdfast.agents.enactor.StepHook;
import dev.holdfast.agents.outside.TargetEnactor;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.outside.DnsServerOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.rollout.Gate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs an enactor.
@Command(
    name = "enactor",
    description = {
      "Runs an enactor, which makes sealed plans live, until it is stopped.",
      "Several enactors may run at the same time. An enactor sends each plan in slices, and the"
          + " store accepts or refuses each name separately. Afterwards the enactor asks the"
          + " store to clean up old plans.",
      "With --target, the enactor instead writes the live records of some zones to an external"
          + " provider: a DNS server that accepts RFC 2136 dynamic updates, or Amazon Route 53.",
      "SIGHUP has no effect on an enactor."
    },
    footer = {
      "  holdfast enactor",
      "  holdfast enactor --caller enactor-4 --atomic",
      "  holdfast enactor --delay-before-write 30s --lose-turns 3",
      "  holdfast enactor --target edge-1 --dns-server 192.0.2.53:53 --tsig-key edge-1.key --zone"
          + " eu.example."
    })
public final class RunEnactor extends ClusterCommand {

  @Option(
      names = "--atomic",
      description =
          "Enact each plan completely or not at all, except for failovers and for names that a"
              + " newer plan also contains. Default: enact each name that is not refused.")
  private boolean atomic;

  @Option(
      names = "--slice",
      paramLabel = "N",
      defaultValue = "1000",
      description =
          "The number of names in one request, from 1 to 1000. Default: ${DEFAULT-VALUE}.")
  private int slice;

  @Option(
      names = "--split",
      description =
          "Deprecated, and without effect: the guard max-endpoints-changed judges whole plans.")
  private boolean split;

  @Option(
      names = "--keep",
      paramLabel = "N",
      defaultValue = "5",
      description =
          "How many of the newest sealed plans the cleanup keeps. Default:" + " ${DEFAULT-VALUE}.")
  private int keep;

  @Option(
      names = "--recheck",
      paramLabel = "TIME",
      defaultValue = "30s",
      converter = Durations.Positive.class,
      description =
          "How often to check for new plans while the store sends no event. Default:"
              + " ${DEFAULT-VALUE}.")
  private Duration recheck;

  @Option(
      names = "--gate-token",
      paramLabel = "URL=FILE",
      description =
          "Send the bearer token in this file to the gate with exactly this URL, and to no other. Repeat the option for several gates.")
  private List<String> gateTokens = new ArrayList<>();

  @Option(
      names = "--delay-before-write",
      paramLabel = "TIME",
      defaultValue = "0s",
      converter = Durations.class,
      description = "For tests: wait this long before each write, as a slow enactor would.")
  private Duration delay;

  @Option(
      names = "--lose-turns",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "For tests: back off this many times before the first write, as if other writers"
              + " had come first.")
  private int turns;

  @ArgGroup(exclusive = false, heading = "External provider:%n")
  private ExternalProvider provider;

  static final class ExternalProvider {

    @Option(
        names = "--target",
        required = true,
        paramLabel = "TARGET",
        description =
            "The name under which the store lists the external provider; see 'holdfast target'.")
    private String name;

    @ArgGroup(exclusive = false, multiplicity = "1")
    private DnsServerOptions server;

    @Option(
        names = "--drift",
        paramLabel = "ACTION",
        description =
            "What to do with records that somebody has changed directly at the external provider."
                + " 'repair' logs the change and undoes it, and 'report' only logs it. Default:"
                + " repair.")
    private Drift drift = Drift.repair;
  }

  /// As typed.
  enum Drift {
    repair,
    report
  }

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    Hangup.listen()
        .onEach(
            "answering SIGHUP",
            () ->
                LoggerFactory.getLogger(RunEnactor.class)
                    .info("SIGHUP has no effect on an enactor. To stop it, send SIGTERM."));
    if (provider != null) {
      TargetEnactor enactor =
          new TargetEnactor(
              client,
              provider.server.target(provider.name),
              provider.server.zones(),
              provider.drift == Drift.repair,
              recheck);
      UntilTerminated.run(enactor::run);
      return ExitCode.DONE;
    }
    UntilTerminated.run(new Enactor(client, options(), pace())::run);
    return ExitCode.DONE;
  }

  private EnactorOptions options() throws IOException {
    if (split) {
      LoggerFactory.getLogger(RunEnactor.class)
          .warn("--split has no effect: the guard max-endpoints-changed judges whole plans.");
    }
    try {
      return new EnactorOptions(atomic, slice, keep, recheck, gateTokens());
    } catch (IllegalArgumentException misuse) {
      throw CommandException.usage(
          "The enactor's options are invalid: %s.".formatted(misuse.getMessage()));
    }
  }

  private Map<String, Path> gateTokens() throws IOException {
    Map<String, Path> files = new HashMap<>();
    for (String pair : gateTokens) {
      int sign = pair.lastIndexOf('=');
      if (sign < 0) {
        throw CommandException.usage(
            "--gate-token needs a URL and a file, as in https://prometheus.example.net=/etc/holdfast/gate.token.");
      }
      Path file = Path.of(pair.substring(sign + 1));
      var _ = GateToken.read(file);
      files.put(Gate.http(pair.substring(0, sign)).url(), file);
    }
    return files;
  }

  private StepHook pace() {
    StepHook lost = turns > 0 ? StepHook.losingTurns(turns) : StepHook.FREE;
    return delay.isPositive() ? lost.and(StepHook.delayBeforeWrite(delay)) : lost;
  }
}
