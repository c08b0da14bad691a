package dev.holdfast.cli;

import dev.holdfast.cli.access.AccessCommands;
import dev.holdfast.cli.agent.RunEnactor;
import dev.holdfast.cli.agent.RunNode;
import dev.holdfast.cli.agent.RunPlanner;
import dev.holdfast.cli.audit.ShowAudit;
import dev.holdfast.cli.audit.ShowOutcome;
import dev.holdfast.cli.backup.BackupCommands;
import dev.holdfast.cli.bench.RunBench;
import dev.holdfast.cli.certs.CertCommands;
import dev.holdfast.cli.cluster.CleanUp;
import dev.holdfast.cli.cluster.Status;
import dev.holdfast.cli.condition.ShowConditions;
import dev.holdfast.cli.config.ConfigCommands;
import dev.holdfast.cli.drain.EndDrain;
import dev.holdfast.cli.drain.ListDrains;
import dev.holdfast.cli.drain.StartDrain;
import dev.holdfast.cli.drift.ShowDrift;
import dev.holdfast.cli.freeze.Freeze;
import dev.holdfast.cli.freeze.ListFreezes;
import dev.holdfast.cli.freeze.Unfreeze;
import dev.holdfast.cli.guard.GuardCommands;
import dev.holdfast.cli.health.ShowHealth;
import dev.holdfast.cli.local.Down;
import dev.holdfast.cli.local.RunExampleBackends;
import dev.holdfast.cli.local.Up;
import dev.holdfast.cli.member.MemberCommands;
import dev.holdfast.cli.outside.TargetCommands;
import dev.holdfast.cli.override.OverrideCommands;
import dev.holdfast.cli.plan.PlanCommands;
import dev.holdfast.cli.records.RecordCommands;
import dev.holdfast.cli.rollout.RollOutCommands;
import dev.holdfast.cli.zone.ZoneCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// The `holdfast` command, of which all others are subcommands.
@Command(
    name = "holdfast",
    description = "A store for DNS record sets that cannot go backwards, go missing or go empty.",
    versionProvider = Version.class,
    footer = {
      "  holdfast up",
      "  holdfast zone import eu.example.zone",
      "  holdfast plan submit plans/ --enact",
      "",
      "Exit codes: 0 done, 1 refused, 2 invalid input, 3 no answer (a change may have been made)."
    })
final class Holdfast {

  /// Those of this jar, in the order of the help text.
  private static final List<Class<?>> SUBCOMMANDS =
      List.of(
          Up.class,
          Down.class,
          Status.class,
          ZoneCommands.class,
          RecordCommands.class,
          PlanCommands.class,
          GuardCommands.class,
          OverrideCommands.class,
          Freeze.class,
          Unfreeze.class,
          ListFreezes.class,
          StartDrain.class,
          EndDrain.class,
          ListDrains.class,
          RollOutCommands.class,
          TargetCommands.class,
          ShowHealth.class,
          ShowConditions.class,
          ShowDrift.class,
          AccessCommands.class,
          ShowAudit.class,
          BackupCommands.class,
          MemberCommands.class,
          ShowOutcome.class,
          CleanUp.class,
          CertCommands.class,
          ConfigCommands.class,
          RunNode.class,
          RunPlanner.class,
          RunEnactor.class,
          RunBench.class,
          Completion.class,
          RunExampleBackends.class,
          HelpTexts.class,
          WarmUp.class);

  @Option(
      names = "--debug",
      scope = ScopeType.INHERIT,
      description = "Log more, and print the stack trace if the command fails.")
  private boolean debug;

  boolean debug() {
    return debug;
  }

  /// The subcommands that `arguments` may be for: the one they begin with, or all. Other jars are
  /// only searched if this one does not have it.
  static List<Class<?>> subcommands(String... arguments) {
    return named(SUBCOMMANDS, arguments)
        .or(() -> named(all(), arguments))
        .map(List::<Class<?>>of)
        .orElseGet(Holdfast::all);
  }

  /// Added commands stand behind the one that measures.
  private static List<Class<?>> all() {
    List<Class<?>> all = new ArrayList<>(SUBCOMMANDS);
    int place = all.indexOf(RunBench.class) + 1;
    AddedCommands.find().forEach(added -> all.addAll(place, added.commands()));
    return all;
  }

  private static Optional<Class<?>> named(List<Class<?>> commands, String... arguments) {
    return commands.stream()
        .filter(command -> arguments.length > 0 && name(command).equals(arguments[0]))
        .findFirst();
  }

  static String name(Class<?> command) {
    return command.getAnnotation(Command.class).name();
  }
}
