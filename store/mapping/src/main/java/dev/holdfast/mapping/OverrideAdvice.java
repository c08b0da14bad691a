package dev.holdfast.mapping;

import dev.holdfast.v1.NeededOverride;
import dev.holdfast.v1.Refusal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The one command that gets a change past the guards that refuse it. Nodes, enactors and commands
/// take its wording from here, so an operator reads the same in an error, a log and the console.
public final class OverrideAdvice {

  /// For a direct write that a `holdfast` command has sent.
  public static final String FOR_COMMAND =
      "To allow it, repeat the command with --grant-override --reason TEXT.";

  /// For the preview of such a write.
  public static final String FOR_DRY_RUN =
      "To allow it, run the command with --grant-override --reason TEXT in place of --dry-run.";

  /// For the preview of files, which have no generation yet.
  public static final String FOR_FILES =
      "Once the files are submitted, '%s' allows it".formatted(commandForPlan("PLAN"));

  private OverrideAdvice() {}

  public static String forPlan(long generation) {
    return toRun(commandForPlan(Long.toString(generation)));
  }

  private static String commandForPlan(String plan) {
    return Advice.command("holdfast override grant --plan %s --reason TEXT", plan);
  }

  /// For a write that is neither a plan nor a command, such as a DNS update or a failover.
  ///
  /// @param forEnactors whether an enactor or the store itself makes the change
  public static String forNames(NeededOverride needed, boolean forEnactors) {
    return toRun(commandForNames(needed) + (forEnactors ? " --for-enactors" : ""));
  }

  /// Commas separate the names, so a comma within a name is written as its DNS escape.
  public static String commandForNames(NeededOverride needed) {
    String names =
        needed.getEndpointsList().stream()
            .map(name -> name.replace(",", "\\044"))
            .collect(Collectors.joining(","));
    return Advice.command(
        "holdfast override grant --rule %s --at %s --for 10m --reason TEXT",
        String.join(",", needed.getRulesList()), names);
  }

  private static String toRun(String command) {
    return "To allow it, run '%s'".formatted(command);
  }

  public static NeededOverride needed(String rule, String name) {
    return NeededOverride.newBuilder().addRules(rule).addEndpoints(name).build();
  }

  /// The one override that lifts as many of `refusals` as overrides can; empty if they lift none.
  public static Optional<NeededOverride> needed(Collection<Refusal> refusals) {
    List<NeededOverride> parts =
        refusals.stream()
            .filter(Refusal::hasNeededOverride)
            .map(Refusal::getNeededOverride)
            .toList();
    return parts.isEmpty() ? Optional.empty() : Optional.of(union(parts));
  }

  public static NeededOverride union(List<NeededOverride> parts) {
    return NeededOverride.newBuilder()
        .addAllRules(sorted(parts, NeededOverride::getRulesList))
        .addAllEndpoints(sorted(parts, NeededOverride::getEndpointsList))
        .build();
  }

  private static List<String> sorted(
      List<NeededOverride> parts, Function<NeededOverride, List<String>> values) {
    return parts.stream().map(values).flatMap(List::stream).distinct().sorted().toList();
  }
}
