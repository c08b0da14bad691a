package dev.holdfast.mapping;

import dev.holdfast.v1.NeededOverride;
import dev.holdfast.v1.Refusal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The one command that gets a change past the guards that refuse it. Nodes, enactors and commands
/// take its wording from here, so an operator reads the same in an error, a log and the console.
public final class OverrideAdvice {

  /// For a direct write that a `holdfast` command has sent.
  public static final String FOR_COMMAND =
      "To allow it, repeat the command with --grant-override --reason TEXT.";

  /// For the preview of such a write.
  public static final String FOR_DRY_RUN =
      "To allow it, run the command with --grant-override --reason TEXT in place of --dry-run.";

  /// For a principal whose role permits no such override.
  public static final String FOR_WRITER =
      "The role writer cannot use an override. An operator can make the change, adjust the guard"
          + " with 'holdfast guards set', or permit deletions with 'holdfast retire allow'";

  private OverrideAdvice() {}

  /// For a plan. The command names the guard and the name of the refusal that it is shown with,
  /// because a plan can also hold other people's edits, which wait for good reasons.
  public static String forPlan(long generation, NeededOverride needed) {
    return toRun(commandForPlan(generation, needed));
  }

  /// For the preview of files, which have no generation yet.
  public static String forFiles(NeededOverride needed) {
    return "Once the files are submitted, '%s' allows it".formatted(commandForPlan("PLAN", needed));
  }

  private static String commandForPlan(Object plan, NeededOverride needed) {
    return Advice.command(
        "holdfast override grant --plan %s --rule %s --at %s --reason TEXT",
        plan, String.join(",", needed.getRulesList()), Advice.nameList(needed.getEndpointsList()));
  }

  /// For a write that is neither a plan nor a command, such as a DNS update or a failover.
  ///
  /// @param forEnactors whether an enactor or the store itself makes the change
  public static String forNames(NeededOverride needed, boolean forEnactors) {
    return toRun(commandForNames(needed) + (forEnactors ? " --for-enactors" : ""));
  }

  public static String commandForNames(NeededOverride needed) {
    return Advice.command(
        "holdfast override grant --rule %s --at %s --for 10m --reason TEXT",
        String.join(",", needed.getRulesList()), Advice.nameList(needed.getEndpointsList()));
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
