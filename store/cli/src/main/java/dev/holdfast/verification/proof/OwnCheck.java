package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.dns.textfile.TextFile;
import dev.holdfast.spec.Breach;
import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.CheckRun;
import dev.holdfast.spec.FormerValues;
import dev.holdfast.spec.Model;
import dev.holdfast.spec.TlcResult;
import dev.holdfast.spec.story.CounterexampleFinder;
import dev.holdfast.spec.story.CounterexampleText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Checks a user's own bounds or files. Nobody has recorded their expected result, so the run
/// succeeds only if all properties hold.
final class OwnCheck {

  private OwnCheck() {}

  /// @param name of a configuration, or of a file with one
  static ExitCode run(
      String name,
      Map<String, String> constants,
      PrintWriter out,
      Progress progress,
      Picture picture)
      throws IOException, InterruptedException {
    Model model = with(model(name), constants, out);
    printUsedModules(name, model, out);
    CheckRun.Outcome outcome =
        CheckRun.of(
            model, states -> progress.showAtOnce("%s: %,d states".formatted(model.name(), states)));
    progress.clear();
    out.print(
        switch (outcome.found()) {
          case TlcResult.Held() -> held(model, outcome);
          case TlcResult.Broke(Breach breach) -> {
            CounterexampleText.Found found =
                CounterexampleFinder.describe(model, breach, outcome.report());
            picture.offer(found::story);
            yield found.text();
          }
          case TlcResult.Failed(String problem) -> throw CommandException.refused(problem);
        });
    out.flush();
    return outcome.found() instanceof TlcResult.Held ? ExitCode.DONE : ExitCode.REFUSED;
  }

  /// Names the user's files that replace built-in modules.
  static void printUsedModules(String name, Model model, PrintWriter out) {
    model
        .usedModules()
        .forEach(module -> out.println("Using " + Path.of(name).resolveSibling(module + ".tla")));
    out.flush();
  }

  static Model model(String name) throws IOException {
    return Model.isFile(name)
        ? read(Path.of(name))
        : Model.builtIn(name)
            .orElseThrow(() ->
                CommandException.usage(
                    "There is no configuration %s. 'holdfast check --list' lists them."
                        .formatted(name)));
  }

  /// Applies `--set`, and then translates the former values, whether the file or the option has
  /// them.
  static Model with(Model original, Map<String, String> constants, PrintWriter out) {
    Model model = original;
    try {
      for (Map.Entry<String, String> constant : constants.entrySet()) {
        model = model.with(constant.getKey().strip(), constant.getValue());
      }
      return FormerValues.translate(model, out::println);
    } catch (CheckException wrong) {
      throw CommandException.usage("--set: " + wrong.getMessage());
    }
  }

  /// The configuration in `file`, with the modules beside it.
  private static Model read(Path file) throws IOException {
    String configuration = TextFile.read(file);
    Map<String, String> modules = new HashMap<>();
    try (var beside = Files.newDirectoryStream(file.toAbsolutePath().getParent(), "[!.]*.tla")) {
      for (Path module : beside) {
        modules.put(CheckArgument.withoutEnding(module), TextFile.read(module));
      }
    }
    return new Model(CheckArgument.withoutEnding(file), configuration, modules);
  }

  private static String held(Model model, CheckRun.Outcome outcome) {
    List<String> idle =
        outcome.report().actions().entrySet().stream()
            .filter(it -> it.getValue() == 0)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return String.format(
            Locale.ROOT,
            "%s holds: none of its %,d states breaks a property.%n",
            model.name(),
            outcome.report().distinctStates())
        + (idle.isEmpty()
            ? ""
            : "The model never takes these actions, so it does not check them: %s.%n"
                .formatted(String.join(", ", idle)));
  }
}
