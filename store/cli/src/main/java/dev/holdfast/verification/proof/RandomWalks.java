package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.mapping.Advice;
import dev.holdfast.spec.Exploration;
import dev.holdfast.spec.Model;
import dev.holdfast.spec.story.CounterexampleFinder;
import dev.holdfast.spec.story.CounterexampleText;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Runs `holdfast check --explore`, and prints each finding with the command that repeats it.
record RandomWalks(Duration time, long seed, PrintWriter out, Picture picture) {

  /// Explores configurations of the specification.
  ExitCode run(List<Model> models) throws InterruptedException {
    return run(models, model -> Advice.command("holdfast check %s", model.name()));
  }

  /// Explores one configuration with the user's own constants, or a file of the user.
  ExitCode run(String name, Model model, Map<String, String> constants)
      throws InterruptedException {
    StringBuilder command = new StringBuilder(Advice.command("holdfast check %s", name));
    constants.forEach(
        (constant, value) -> command.append(Advice.command(" --set %s", constant + "=" + value)));
    return run(List.of(model), _ -> command.toString());
  }

  /// @param command the command that selects a model alone
  private ExitCode run(List<Model> models, Function<Model, String> command)
      throws InterruptedException {
    int width = models.stream().mapToInt(model -> model.name().length()).reduce(13, Math::max);
    String line = "%-" + width + "s  %-7s %9s  %s\n";
    print("Taking random walks for %s with seed %d.\n\n".formatted(Durations.print(time), seed));
    print(line.formatted("configuration", "result", "walks", "bounds"));
    List<Exploration.Result> results =
        Exploration.run(
            models,
            time,
            seed,
            result -> {
              print(row(line, result));
              if (!result.holds()) {
                print(finding(result, command.apply(result.model())));
              }
            });
    print("\n" + conclusion(results, models.size()));
    return results.stream().allMatch(Exploration.Result::holds) ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private static String row(String line, Exploration.Result result) {
    return line.formatted(
        result.model().name(),
        result.holds() ? "passes" : "FAILED",
        String.format(Locale.ROOT, "%,d", result.outcome().report().walks().orElse(0)),
        result.model().bounds().entrySet().stream()
            .map(bound -> bound.getKey() + "=" + bound.getValue())
            .collect(Collectors.joining(" ")));
  }

  private String finding(Exploration.Result result, String command) {
    String steps =
        switch (CounterexampleFinder.describe(result)) {
          case CounterexampleText.Found found -> {
            picture.offer(found::story);
            yield found.text();
          }
          case CounterexampleText.Missing(String why) -> why + "\n";
        };
    return "\n%s\nTo repeat this: %s\n\n"
        .formatted(
            steps,
            command + Advice.command(" --explore %s --seed %d", Durations.print(time), seed));
  }

  private static String conclusion(List<Exploration.Result> results, int models) {
    List<String> failed =
        results.stream().filter(it -> !it.holds()).map(it -> it.model().name()).toList();
    return (failed.isEmpty()
            ? "No walk broke a property.\n"
            : "The walks failed in %s.\n".formatted(String.join(", ", failed)))
        + (results.size() == models
            ? ""
            : "The time was enough for %d of the %d configurations. Another seed selects others.\n"
                .formatted(results.size(), models));
  }

  private void print(String text) {
    out.print(text);
    out.flush();
  }
}
