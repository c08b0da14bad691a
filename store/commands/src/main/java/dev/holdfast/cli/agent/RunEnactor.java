package dev.holdfast.cli.agent;

import dev.holdfast.agents.enactor.Enactor;
import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.StepHook;
import dev.holdfast.agents.outside.TargetEnactor;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.outside.DnsServerOptions;
import dev.holdfast.client.HoldfastClient;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs an enactor.
@Command(
    name = "enactor",
    description = {
      "Enacts sealed plans until it is stopped. Several enactors may run at the same time.",
      "Each plan is enacted in slices, each endpoint separately. Then the enactor requests a"
          + " clean-up."
    },
    footer = {
      "  holdfast enactor",
      "  holdfast enactor --caller enactor-4 --atomic",
      "  holdfast enactor --split",
      "  holdfast enactor --delay-before-write 30s --lose-turns 3",
      "  holdfast enactor --target edge-1 --dns-server 192.0.2.53:53 --tsig-key edge-1.key --zone"
          + " eu.example."
    })
public final class RunEnactor extends ClusterCommand {

  @Option(
      names = "--atomic",
      description =
          "Enact each plan completely or not at all, except fail-overs and the endpoints that newer plans name. Default: each endpoint separately.")
  private boolean atomic;

  @Option(
      names = "--slice",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Endpoints per request, 1 to 1000. Default: ${DEFAULT-VALUE}.")
  private int slice;

  @Option(
      names = "--split",
      description = {
        "If max-endpoints-changed refuses a slice, split it in halves, down to single endpoints.",
        "The guard then limits each slice, not the whole plan. Default: wait for an override."
      })
  private boolean split;

  @Option(
      names = "--keep",
      paramLabel = "N",
      defaultValue = "5",
      description =
          "How many of the newest sealed plans a clean-up keeps. Default: ${DEFAULT-VALUE}.")
  private int keep;

  @Option(
      names = "--recheck",
      paramLabel = "TIME",
      defaultValue = "30s",
      converter = Durations.class,
      description =
          "How often to look for new plans if no event arrives. Default: ${DEFAULT-VALUE}.")
  private Duration recheck;

  @Option(
      names = "--delay-before-write",
      paramLabel = "TIME",
      defaultValue = "0s",
      converter = Durations.class,
      description = "Fault injection: delay before each write.")
  private Duration delay;

  @Option(
      names = "--lose-turns",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Fault injection: back off N times before the first write, as if other writers came"
              + " first.")
  private int turns;

  @ArgGroup(exclusive = false, heading = "Another DNS server:%n")
  private OutsideTarget outside;

  static final class OutsideTarget {

    @Option(
        names = "--target",
        required = true,
        paramLabel = "TARGET",
        description = "Name under which the store lists the server. See 'holdfast target'.")
    private String name;

    @ArgGroup(exclusive = false, multiplicity = "1")
    private DnsServerOptions server;

    @Option(
        names = "--drift",
        paramLabel = "ACTION",
        description = {
          "What happens to records that were changed by hand at the server:"
              + " ${COMPLETION-CANDIDATES}.",
          "Both log them. Default: repair."
        })
    private Drift drift = Drift.repair;
  }

  /// As typed.
  enum Drift {
    repair,
    report
  }

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    if (outside != null) {
      TargetEnactor enactor =
          new TargetEnactor(
              client,
              outside.server.target(outside.name),
              outside.server.zones(),
              outside.drift == Drift.repair,
              recheck);
      UntilTerminated.run(enactor::run);
      return ExitCode.DONE;
    }
    UntilTerminated.run(new Enactor(client, options(), pace())::run);
    return ExitCode.DONE;
  }

  private EnactorOptions options() {
    try {
      return new EnactorOptions(atomic, slice, keep, recheck, split);
    } catch (IllegalArgumentException misuse) {
      throw CommandException.usage(
          "The enactor's options are invalid: %s.".formatted(misuse.getMessage()));
    }
  }

  private StepHook pace() {
    StepHook lost = turns > 0 ? StepHook.losingTurns(turns) : StepHook.FREE;
    return delay.isPositive() ? lost.and(StepHook.delayBeforeWrite(delay)) : lost;
  }
}
