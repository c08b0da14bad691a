package dev.holdfast.verification.proof;

import dev.holdfast.chaos.incident.IncidentOptions;
import dev.holdfast.chaos.incident.IncidentRun;
import dev.holdfast.chaos.incident.UnfinishedIncidentException;
import dev.holdfast.chaos.incident.report.IncidentReport;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.testing.dns.NameServer;
import java.io.Console;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Plays the night of the incident.
@Command(
    name = "incident",
    description = {
      "Replays the DNS outage of 19 October 2025, with Holdfast and with the protocol that failed.",
      "Runs three real nodes and, beside them, the old protocol. One enactor is delayed, newer"
          + " plans go live, clean-up runs, and the delayed enactor continues.",
      "The exit code is 0 only if Holdfast refused the late writes and the old protocol failed."
    },
    footer = {
      "  holdfast incident",
      "  holdfast incident --target bind",
      "  holdfast incident --json | tail -n 1"
    })
public final class PlayIncident implements Callable<Integer> {

  @Option(names = "--json", description = "Print all figures as one line of JSON at the end.")
  private boolean json;

  @Option(
      names = "--target",
      paramLabel = "SERVER",
      description =
          "Also start this DNS server for each side, and let its enactors write to it:"
              + " ${COMPLETION-CANDIDATES}. It has to be installed.")
  private Optional<Server> server = Optional.empty();

  /// As typed.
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

  /// A terminal says how wide it is, and may show colours.
  private IncidentOptions options() {
    boolean terminal = Optional.ofNullable(System.console()).map(Console::isTerminal).orElse(false);
    IncidentOptions options =
        terminal
            ? IncidentOptions.DEFAULT.withTerminal(spec.usageMessage().width(), Ansi.AUTO.enabled())
            : IncidentOptions.DEFAULT;
    return server.map(chosen -> options.withServer(chosen.kind)).orElse(options);
  }
}
