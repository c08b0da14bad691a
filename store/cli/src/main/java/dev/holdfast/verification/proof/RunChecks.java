package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.spec.Check;
import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.CheckResult;
import dev.holdfast.spec.CheckTable;
import dev.holdfast.spec.Checker;
import dev.holdfast.spec.Checks;
import dev.holdfast.spec.story.CounterexampleFinder;
import dev.holdfast.spec.story.CounterexampleText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Runs the model checker.
@Command(
    name = "check",
    description = {
      "Checks the protocol's TLA+ specification with the model checker TLC.",
      "TLC must also find the bugs that were added on purpose. The exit code is 1 if any result"
          + " differs from the expected one."
    },
    footer = {
      "  holdfast check",
      "  holdfast check PlanEnactCleanUp",
      "  holdfast check --all",
      "  holdfast check --trace Incident",
      "  holdfast check --trace-file holdfast-data/node-1/trace.jsonl",
      "  holdfast check --trace-file holdfast-data/node-*/trace.jsonl"
    })
public final class RunChecks implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @ArgGroup private What what = new What();

  static final class What {

    @Parameters(
        arity = "0..1",
        paramLabel = "NAME",
        description = "A module or a configuration. Default: those that every build checks.")
    private Optional<String> name = Optional.empty();

    @Option(
        names = "--all",
        description = "Also run the checks with larger bounds, which take long.")
    private boolean all;

    @Option(
        names = "--trace",
        paramLabel = "NAME",
        description = "Print a counterexample of this module or configuration, step by step.")
    private Optional<String> trace = Optional.empty();

    @Option(
        names = "--trace-file",
        paramLabel = "FILE",
        arity = "1..*",
        description = {
          "Check whether the specification allows what a node recorded in this file, and print the"
              + " first event that it does not allow.",
          "With a file of each node, check how the nodes agreed on their log."
        })
    private List<Path> traceFiles = List.of();
  }

  @Override
  public Integer call() throws InterruptedException {
    try {
      return answer().code();
    } catch (CheckException problem) {
      throw CommandException.refused(problem.getMessage());
    }
  }

  private ExitCode answer() throws InterruptedException {
    if (!what.traceFiles.isEmpty()) {
      return TraceVerdict.print(what.traceFiles, spec.commandLine().getOut());
    }
    return what.trace.isPresent() ? printCounterexample(what.trace.get()) : check();
  }

  private ExitCode check() throws InterruptedException {
    List<Check> checks = chosen();
    Progress progress = new Progress(spec.commandLine().getErr());
    List<CheckResult> results = Checker.run(checks, new CheckProgress(progress, checks.size()));
    progress.clear();
    PrintWriter out = spec.commandLine().getOut();
    out.print(CheckTable.render(results));
    out.flush();
    return results.stream().allMatch(CheckResult::isAsExpected) ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private List<Check> chosen() {
    if (what.name.isEmpty()) {
      return what.all ? Checks.all() : Checks.fast();
    }
    List<Check> named = Checks.matching(what.name.get());
    if (named.isEmpty()) {
      throw unknown(what.name.get());
    }
    return named;
  }

  private ExitCode printCounterexample(String name) throws InterruptedException {
    Check check =
        Checks.counterexample(name)
            .orElseThrow(() ->
                Checks.matching(name).isEmpty()
                    ? unknown(name)
                    : CommandException.refused(
                        "%s has no counterexample: all it asks for holds.".formatted(name)));
    Progress progress = new Progress(spec.commandLine().getErr());
    CheckProgress search = new CheckProgress(progress, 1);
    search.started(check);
    CounterexampleText story =
        CounterexampleFinder.find(check, states -> search.progressed(check, states));
    progress.clear();
    return switch (story) {
      case CounterexampleText.Found found -> {
        spec.commandLine().getOut().print(found.text());
        spec.commandLine().getOut().flush();
        yield ExitCode.DONE;
      }
      case CounterexampleText.Missing missing -> throw CommandException.refused(missing.why());
    };
  }

  private static CommandException unknown(String name) {
    String modules =
        Checks.all().stream().map(Check::module).distinct().collect(Collectors.joining(", "));
    return CommandException.usage(
        "There is no module or configuration %s; the modules are %s.".formatted(name, modules));
  }
}
