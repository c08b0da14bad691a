package dev.holdfast.verification.proof;

import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.incident.IncidentOptions;
import dev.holdfast.chaos.incident.IncidentRun;
import dev.holdfast.chaos.incident.UnfinishedIncidentException;
import dev.holdfast.chaos.incident.report.IncidentReport;
import dev.holdfast.chaos.rollout.WrongPlanReport;
import dev.holdfast.chaos.rollout.WrongPlanRun;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.lab.NameServer;
import java.io.Console;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Replays the outage of 2025.
@Command(
    name = "incident",
    description = {
      "Replays the DNS outage of 19 October 2025, with Holdfast and with the protocol"
          + " that failed.",
      "Starts three real nodes on this machine, and beside them a reconstruction of the"
          + " protocol that failed. Both go through the same events: one enactor is delayed,"
          + " newer plans go live, cleanup deletes old plans, and then the delayed enactor"
          + " continues. The command shows side by side what DNS clients see.",
      "The exit code is 0 only if Holdfast refused the late writes and the old protocol"
          + " failed."
    },
    footer = {
      "  holdfast incident",
      "  holdfast incident --target bind",
      "  holdfast incident --wrong-plan --names 100000",
      "  holdfast incident --json | tail -n 1"
    })
public final class PlayIncident implements Callable<Integer> {

  @Option(names = "--json", description = "At the end, also print all counts as one line of JSON.")
  private boolean json;

  @Option(
      names = "--target",
      paramLabel = "SERVER",
      description =
          "Also let the enactors of both protocols write to another DNS server:"
              + " ${COMPLETION-CANDIDATES}. The command starts one such server for each protocol, so"
              + " the server must be installed.")
  private Optional<Server> server = Optional.empty();

  @Option(
      names = "--wrong-plan",
      description =
          "Play another incident instead: a plan gives all names of a region a wrong address,"
              + " first without and then with a staged rollout. The command prints how many names"
              + " were wrong for how long. The exit code is 0 only if the stages kept that to"
              + " 1 percent.")
  private boolean wrongPlan;

  @Option(
      names = "--names",
      paramLabel = "N",
      description =
          "The number of names in the region for --wrong-plan, from 100 to 200000."
              + " Default: 10000.")
  private Optional<Integer> names = Optional.empty();

  /// The constants are in lower case, because users type them as the value of `--target`.
  enum Server {
    bind(NameServer.Kind.BIND),
    knot(NameServer.Kind.KNOT);

    private final NameServer.Kind kind;

    Server(NameServer.Kind kind) {
      this.kind = kind;
    }
  }

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    try {
      if (wrongPlan) {
        return playWrongPlan(out).code();
      }
      if (names.isPresent()) {
        throw CommandException.usage("--names needs --wrong-plan.");
      }
      IncidentReport report = IncidentRun.play(options(), out);
      if (json) {
        out.println(report.json());
        out.flush();
      }
      return (report.passed() ? ExitCode.DONE : ExitCode.REFUSED).code();
    } catch (UnfinishedIncidentException unfinished) {
      throw CommandException.unreachable(unfinished.getMessage());
    }
  }

  private ExitCode playWrongPlan(PrintWriter out) throws InterruptedException {
    int count = names.orElse(10_000);
    if (server.isPresent()) {
      throw CommandException.usage("--target cannot be combined with --wrong-plan.");
    }
    if (count < WrongPlanRun.MIN_NAMES || count > WrongPlanRun.MAX_NAMES) {
      throw CommandException.usage(
          "--names is %d; give %d to %d."
              .formatted(count, WrongPlanRun.MIN_NAMES, WrongPlanRun.MAX_NAMES));
    }
    WrongPlanReport report =
        WrongPlanRun.play(ClusterOptions.asDistributed("wrong-plan"), count, out);
    if (json) {
      out.println(report.json());
      out.flush();
    }
    return report.passed() ? ExitCode.DONE : ExitCode.REFUSED;
  }

  /// On a terminal, the output uses its width and may have colours.
  private IncidentOptions options() {
    boolean terminal = Optional.ofNullable(System.console()).map(Console::isTerminal).orElse(false);
    IncidentOptions options =
        terminal
            ? IncidentOptions.DEFAULT.withTerminal(spec.usageMessage().width(), Ansi.AUTO.enabled())
            : IncidentOptions.DEFAULT;
    return server.map(chosen -> options.withServer(chosen.kind)).orElse(options);
  }
}
