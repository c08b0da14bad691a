package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.mapping.Advice;
import dev.holdfast.spec.Check;
import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.CheckResult;
import dev.holdfast.spec.CheckTable;
import dev.holdfast.spec.Checker;
import dev.holdfast.spec.Checks;
import dev.holdfast.spec.Checks.Extent;
import dev.holdfast.spec.Exploration;
import dev.holdfast.spec.Model;
import dev.holdfast.spec.Resources;
import dev.holdfast.spec.story.CounterexampleFinder;
import dev.holdfast.spec.story.CounterexampleText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
      "Without arguments, it checks the main configurations, which takes less than a minute on two"
          + " cores. It needs no cluster. For each configuration, it prints the result, the number"
          + " of states that TLC visited, and what the configuration shows.",
      "The result 'holds' means that no order of events breaks a property. Other configurations"
          + " contain a flaw on purpose, and TLC must find the order of events that 'breaks' a"
          + " property. The result 'reaches' shows that a model is large enough to get into a"
          + " difficult situation. If a result is not the expected one, its line says FAILED,"
          + " its counterexample follows the table, and the exit code is 1."
    },
    footer = {
      "  holdfast check",
      "  holdfast check --prove",
      "  holdfast check --prove --smt-lib obligations",
      "  holdfast check --list",
      "  holdfast check PlanEnactCleanUp",
      "  holdfast check --thorough Consensus",
      "  holdfast check --all",
      "  holdfast check Holdfast --set MaxCommit=3",
      "  holdfast check --explore 10m",
      "  holdfast check --export my-spec",
      "  holdfast check my-spec/Holdfast.cfg",
      "  holdfast check --trace Incident",
      "  holdfast check Incident_empty --html outage.html",
      "  holdfast check --trace-file holdfast-data/node-1/trace.jsonl",
      "  holdfast check --trace-file holdfast-data/node-*/trace.jsonl"
    })
public final class RunChecks implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "Check only this configuration. If only a module has this name, check the module's"
              + " configurations except the long ones. With --list, --thorough or --all, a name"
              + " that belongs to both means the module."
              + " You can also name a .cfg or .tla file of the specification."
              + " Any other such file is your own: the modules beside it replace the built-in ones, and the exit code is 0 only if all properties hold.")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--list",
      description = "List the configurations and what they show, without checking them.")
  private boolean list;

  @Option(
      names = "--prove",
      description =
          "Prove the safety properties of the model Holdfast, or of the configuration NAME, for any number of names, addresses, plans and commits."
              + " The solver Z3 does this by induction, and TLC does not run."
              + " The exit code is 0 only if the proof is complete.")
  private boolean prove;

  @Option(
      names = "--smt-lib",
      paramLabel = "DIR",
      description =
          "With --prove, also write each proof obligation into this directory as an SMT-LIB file, so that another solver, such as cvc5, can confirm the proof.")
  private Optional<Path> smtLib = Optional.empty();

  @Option(
      names = "--thorough",
      description = "Check all configurations except the long ones. This takes several minutes.")
  private boolean thorough;

  @Option(
      names = "--all",
      description =
          "Check all configurations, including the long ones. These have larger bounds, and many"
              + " of them take minutes each.")
  private boolean all;

  @Option(
      names = "--trace",
      paramLabel = "NAME",
      description =
          "Print the counterexample of this configuration, step by step. For a module, print the"
              + " counterexample of the first configuration that has one.")
  private Optional<String> trace = Optional.empty();

  @Option(
      names = "--trace-file",
      paramLabel = "FILE",
      arity = "1..*",
      description = {
        "Check whether the specification allows what a node recorded in this file, and print the"
            + " first event that it does not allow.",
        "If you give one file for each node, check how the nodes agreed on their log."
      })
  private List<Path> traceFiles = List.of();

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description =
          "Also draw the counterexample, or the trace of --trace-file, as one HTML page that needs no network."
              + " If several configurations have a counterexample, the page shows the first unexpected one, or else the first."
              + " If none has one, FILE is not written. The exit code stays that of the check.")
  private Optional<Path> html = Optional.empty();

  @Option(
      names = "--set",
      paramLabel = "CONSTANT=VALUE",
      description =
          "Check the configuration NAME with another value of a constant. You can repeat this option. The exit code is 0 only if all properties hold.")
  private Map<String, String> constants = new LinkedHashMap<>();

  @Option(
      names = "--export",
      paramLabel = "DIR",
      description =
          "Write all configurations as .cfg files into this directory, together with their modules. You can change them there, and check them with this command or with TLC itself.")
  private Optional<Path> export = Optional.empty();

  @Option(
      names = "--explore",
      converter = Durations.Positive.class,
      paramLabel = "TIME",
      description =
          "Take random walks for this time, such as 90s or 10m, through the configurations that must hold, with each numeric bound one higher."
              + " NAME selects some of them, and --set gives a constant a value of your own."
              + " If a walk breaks a property, print its steps and the command that repeats it, continue with the other configurations, and exit with 1.")
  private Optional<Duration> explore = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "S",
      description =
          "The number from which --explore generates its walks. Default: a random number.")
  private Optional<Long> seed = Optional.empty();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try {
      if (name.isPresent()) {
        name = Optional.of(CheckArgument.resolve(name.get()));
      }
      refuseCombinations();
      Picture picture = new Picture(html, traceFiles);
      ExitCode result = answer(picture);
      picture.finish(spec.commandLine().getOut());
      return result.code();
    } catch (CheckException problem) {
      throw CommandException.refused(problem.getMessage());
    }
  }

  private void refuseCombinations() {
    List<String> given =
        Stream.of(
                "--prove",
                "--list",
                "--thorough",
                "--all",
                "--trace",
                "--trace-file",
                "--set",
                "--export")
            .filter(spec.commandLine().getParseResult()::hasMatchedOption)
            .toList();
    if (given.size() > 1) {
      throw CommandException.usage(
          "%s cannot be combined. Give only one of them.".formatted(String.join(" and ", given)));
    }
    if (explore.isPresent() && !List.of("--thorough", "--all", "--set").containsAll(given)) {
      throw CommandException.usage(
          "%s and --explore cannot be combined. Give only one of them."
              .formatted(given.getFirst()));
    }
    if (html.isPresent() && (list || export.isPresent())) {
      throw CommandException.usage(
          "%s checks nothing, so --html has nothing to draw. Try 'holdfast check Incident_empty --html outage.html'."
              .formatted(given.getFirst()));
    }
    if (html.isPresent() && prove) {
      throw CommandException.usage(
          "A proof has no counterexample for --html to draw. If --prove fails, it prints the command that lets TLC find and draw one.");
    }
    if (smtLib.isPresent() && !prove) {
      throw CommandException.usage(
          "--smt-lib needs --prove, as in 'holdfast check --prove --smt-lib obligations'.");
    }
    if (seed.isPresent() && explore.isEmpty()) {
      throw CommandException.usage(
          "--seed needs --explore, as in 'holdfast check --explore 10m --seed 1'.");
    }
    if (name.isEmpty() && !constants.isEmpty()) {
      throw CommandException.usage(
          "--set needs a configuration, as in 'holdfast check Holdfast --set MaxCommit=3'.");
    }
    boolean takesNoName = trace.isPresent() || !traceFiles.isEmpty() || export.isPresent();
    if (name.isPresent()
        && (takesNoName || Model.isFile(name.get()) && (list || thorough || all))) {
      throw CommandException.usage(
          "%s cannot be combined with the name %s. Leave one of them out."
              .formatted(given.getFirst(), name.get()));
    }
  }

  private ExitCode answer(Picture picture) throws IOException, InterruptedException {
    if (export.isPresent()) {
      print(
          "Wrote %d files. ".formatted(Model.export(export.get()))
              + Advice.command(
                  "To check one of them: holdfast check %s\n",
                  export.get().resolve("Holdfast.cfg")));
      return ExitCode.DONE;
    }
    if (!traceFiles.isEmpty()) {
      return TraceReportText.print(traceFiles, spec.commandLine().getOut(), picture);
    }
    if (trace.isPresent()) {
      return printCounterexample(current(CheckArgument.resolve(trace.get())), picture);
    }
    name = name.map(this::current);
    if (prove) {
      return Proving.run(
          name.orElse(Proving.FRONT_MODEL), smtLib, spec.commandLine().getOut(), progress());
    }
    boolean isOne = !list && !thorough && !all;
    boolean isOwn =
        !constants.isEmpty() || (isOne && name.filter(CheckArgument::isUnlisted).isPresent());
    Extent extent = all ? Extent.ALL : thorough ? Extent.THOROUGH : Extent.DEFAULT;
    if (explore.isPresent()) {
      return explore(isOwn, isOne && name.isEmpty() ? Extent.ALL : extent, picture);
    }
    if (isOwn) {
      return OwnCheck.run(
          name.orElseThrow(), constants, spec.commandLine().getOut(), progress(), picture);
    }
    if (list) {
      print(CheckTable.list(select(Extent.ALL)));
      return ExitCode.DONE;
    }
    return check(select(extent), picture);
  }

  private ExitCode explore(boolean isOwn, Extent extent, Picture picture)
      throws IOException, InterruptedException {
    RandomWalks walks =
        new RandomWalks(
            explore.orElseThrow(),
            seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(Long.MAX_VALUE)),
            spec.commandLine().getOut(),
            picture);
    if (isOwn) {
      Model higher = OwnCheck.model(name.orElseThrow()).withHigherBounds();
      Model model = OwnCheck.with(higher, constants, spec.commandLine().getOut());
      return walks.run(name.orElseThrow(), model, constants);
    }
    List<Model> models = Exploration.models(select(extent));
    if (models.isEmpty()) {
      throw CommandException.usage(
          "%s has nothing to explore. --explore needs a configuration that must hold, is no induction and has a numeric bound, or else a constant from --set."
              .formatted(name.orElseThrow()));
    }
    return walks.run(models);
  }

  /// The configuration that has replaced the one with this name, or else the name itself.
  private String current(String given) {
    Checks.Replacement replacement = Checks.replaced().get(given);
    if (replacement == null) {
      return given;
    }
    String current = replacement.configuration();
    PrintWriter err = spec.commandLine().getErr();
    replacement
        .script()
        .ifPresentOrElse(
            script ->
                err.printf(
                    "%s was removed, because the golden script %s tests the same in the code. Using the closest configuration, %s.%n",
                    given, script, current),
            () ->
                err.printf(
                    "%s was replaced by %s, which checks the same promises.%n", given, current));
    err.flush();
    return current;
  }

  private List<Check> select(Extent extent) {
    if (name.isEmpty()) {
      return Checks.select(extent);
    }
    List<Check> checks = Checks.select(extent, name.get());
    if (checks.isEmpty()) {
      throw unknown(name.get());
    }
    return checks;
  }

  private ExitCode check(List<Check> checks, Picture picture) throws InterruptedException {
    CheckTable table = new CheckTable(checks);
    print(table.heading());
    List<CheckResult> results =
        Checker.run(
            checks, new CheckProgress(progress(), checks, result -> print(table.row(result))));
    List<CheckResult> broken =
        results.stream()
            .filter(result -> result.brokenRun().isPresent())
            .sorted(Comparator.comparing(CheckResult::isAsExpected))
            .toList();
    for (CheckResult result : broken) {
      picture.offer(() -> CounterexampleFinder.describe(result).story());
      if (!result.isAsExpected()) {
        print("\n" + CounterexampleFinder.describe(result).text());
      }
    }
    print("\n" + CheckTable.conclusion(results) + leftOut(checks.size()));
    return results.stream().allMatch(CheckResult::isAsExpected) ? ExitCode.DONE : ExitCode.REFUSED;
  }

  /// Says how many configurations a run has left out, and which commands check them.
  private String leftOut(int checked) {
    int every = select(Extent.ALL).size();
    int shorter = select(Extent.THOROUGH).size();
    if (checked == every) {
      return "";
    }
    String module = name.map(it -> Advice.command(" %s", it)).orElse("");
    StringBuilder text =
        new StringBuilder(
            "This run left out %d of the %d configurations%s.\n"
                .formatted(every - checked, every, name.map(" of the module "::concat).orElse("")));
    if (checked < shorter && shorter < every) {
      text.append(
          "  'holdfast check --thorough%s' checks %d of them, all but the long ones.\n"
              .formatted(module, shorter));
    }
    return text.append("  'holdfast check --all%s' checks all %d.\n".formatted(module, every))
        .append("  'holdfast check --list%s' says what each one shows.\n".formatted(module))
        .toString();
  }

  private ExitCode printCounterexample(String name, Picture picture) throws InterruptedException {
    if (Checks.matching(name).isEmpty()) {
      throw unknown(name);
    }
    Check check =
        Checks.counterexample(name)
            .orElseThrow(() ->
                CommandException.refused(
                    ("%s has no expected counterexample, because all its properties must hold. Choose a"
                            + " configuration that 'holdfast check --list' marks with 'breaks' or"
                            + " 'reaches'.")
                        .formatted(name)));
    Progress progress = progress();
    CheckProgress search = new CheckProgress(progress, List.of(check), _ -> {});
    search.started(check);
    CounterexampleText story =
        CounterexampleFinder.find(check, states -> search.progressed(check, states));
    progress.clear();
    return switch (story) {
      case CounterexampleText.Found found -> {
        print(found.text());
        picture.offer(found::story);
        yield ExitCode.DONE;
      }
      case CounterexampleText.Missing missing -> throw CommandException.refused(missing.why());
    };
  }

  private Progress progress() {
    return new Progress(spec.commandLine().getErr());
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text);
    out.flush();
  }

  private static CommandException unknown(String name) {
    if (Resources.module(name).or(() -> Resources.model(name)).isPresent()) {
      return CommandException.usage(
          "No checks.txt lists a configuration of %s. 'holdfast check --list' lists the configurations."
              .formatted(name));
    }
    String modules =
        Checks.all().stream().map(Check::module).distinct().collect(Collectors.joining(", "));
    return CommandException.usage(
        ("There is no module or configuration %s. 'holdfast check --list' lists the"
                + " configurations. The modules are %s.")
            .formatted(name, modules));
  }
}
