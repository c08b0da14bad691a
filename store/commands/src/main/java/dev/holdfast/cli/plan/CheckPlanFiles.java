package dev.holdfast.cli.plan;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.holdfast.agents.planfile.check.PlanCheck;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.OutputFormat;
import dev.holdfast.cli.console.Texts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Checks plan files without a cluster.
@Command(
    name = "check",
    description = {
      "Checks plan files, and lists their errors and warnings with file and line.",
      "The command needs no cluster and no network. It also warns of records that cannot work, such as a missing target, a loop of CNAMEs or a name that loses the address of a wildcard, and of zone files that are not read. Warnings with the same cause are printed as one. The exit code is 1 if there is an error."
    },
    footer = {
      "  holdfast plan check plans/",
      "  holdfast plan check config.yaml --fail-on-warnings --output json",
      PlanFileOptions.EXAMPLE
    })
final class CheckPlanFiles implements Callable<Integer> {

  private static final int PLACES_SHOWN = 10;

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE|DIR",
      arity = "1..*",
      description =
          "Plan files, directories of plan files, or configuration files of octoDNS. Each is checked by itself.")
  private List<Path> places = new ArrayList<>();

  @Option(
      names = "--strict",
      description =
          "Also exit with 1 if there is a warning, except for the checks that release 0.5.0 lacks. --fail-on-warnings includes those.")
  private boolean isStrict;

  @Mixin private FailOnWarnings failing = new FailOnWarnings();

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "The format of the output: table for people, or json. Default: table.")
  private OutputFormat format = OutputFormat.table;

  @Mixin private PlanFileOptions fileOptions = new PlanFileOptions();

  private final List<PlanProblem> errors = new ArrayList<>();
  private final List<PlanProblem> warnings = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private long errorCount;
  private long names;
  private long zones;

  @Override
  public Integer call() throws IOException {
    Console console = Console.of(spec, format);
    for (Path place : places) {
      PlanCheck check = PlanCheck.of(fileOptions.source(place));
      errors.addAll(check.errors());
      warnings.addAll(check.warnings());
      skipped.addAll(check.contents().ignored());
      errorCount += check.errorCount();
      names += check.contents().endpoints().size();
      zones += check.contents().zones().size();
    }
    boolean passes =
        errorCount == 0
            && warnings.stream().noneMatch(it -> failing.isAsked() || (isStrict && it.isStrict()));
    console.out().println(console.isJson() ? json(passes) : text());
    console.out().flush();
    return (passes ? ExitCode.DONE : ExitCode.REFUSED).code();
  }

  private String text() {
    List<String> lines = new ArrayList<>();
    errors.forEach(error -> lines.add("error: " + error));
    warnings.stream()
        .collect(Collectors.groupingBy(PlanProblem::group, LinkedHashMap::new, Collectors.toList()))
        .values()
        .forEach(group -> lines.addAll(lines(group)));
    FileNotes.skipped(skipped).ifPresent(lines::add);
    // A value with a line break must not begin a line, where a CI system could read it as a
    // command.
    lines.replaceAll(line -> line.replaceAll("\\R", " "));
    String warned = Texts.counted(warnings.size(), "warning");
    lines.add(
        errorCount == 0
            ? "The files are valid: %s in %s, with %s."
                .formatted(Texts.counted(names, "name"), Texts.counted(zones, "zone"), warned)
            : "The files have %s%s and %s."
                .formatted(
                    Texts.counted(errorCount, "error"),
                    errorCount > errors.size()
                        ? ", of which %d are listed,".formatted(errors.size())
                        : "",
                    warned));
    return String.join("\n", lines);
  }

  private static List<String> lines(List<PlanProblem> group) {
    String first = "warning: " + group.getFirst();
    // A line can have several warnings, for example in a file that two zones include.
    List<String> others = group.stream().map(PlanProblem::place).distinct().skip(1).toList();
    if (others.isEmpty()) {
      return List.of(first);
    }
    int unnamed = others.size() - PLACES_SHOWN;
    return List.of(
        first,
        "  likewise at "
            + others.stream().limit(PLACES_SHOWN).collect(Collectors.joining(", "))
            + (unnamed > 0 ? " and %d more, which --output json lists".formatted(unnamed) : ""));
  }

  private static JsonArray array(List<PlanProblem> problems) {
    JsonArray array = new JsonArray();
    for (PlanProblem problem : problems) {
      JsonObject one = new JsonObject();
      one.addProperty("file", problem.file());
      one.addProperty("line", problem.line());
      one.addProperty("key", problem.key());
      one.addProperty("reason", problem.reason());
      problem
          .warning()
          .ifPresent(it -> {
            one.addProperty("check", it.check().id());
            one.addProperty("name", it.owner().toString());
          });
      array.add(one);
    }
    return array;
  }

  private String json(boolean passes) {
    Gson gson = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
    JsonObject result = new JsonObject();
    result.addProperty("passed", passes);
    result.addProperty("errorCount", errorCount);
    result.add("errors", array(errors));
    result.add("warnings", array(warnings));
    result.add("skipped", gson.toJsonTree(skipped));
    return gson.toJson(result);
  }
}
