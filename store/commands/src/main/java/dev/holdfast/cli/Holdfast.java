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
import dev.holdfast.cli.cluster.Probe;
import dev.holdfast.cli.cluster.Status;
import dev.holdfast.cli.condition.ShowConditions;
import dev.holdfast.cli.config.ConfigCommands;
import dev.holdfast.cli.drain.EndDrain;
import dev.holdfast.cli.drain.ListDrains;
import dev.holdfast.cli.drain.StartDrain;
import dev.holdfast.cli.drift.ShowDrift;
import dev.holdfast.cli.explain.Explain;
import dev.holdfast.cli.freeze.Freeze;
import dev.holdfast.cli.freeze.ListFreezes;
import dev.holdfast.cli.freeze.Unfreeze;
import dev.holdfast.cli.guard.GuardCommands;
import dev.holdfast.cli.health.ShowHealth;
import dev.holdfast.cli.importing.ImportZone;
import dev.holdfast.cli.local.Down;
import dev.holdfast.cli.local.RunExampleBackends;
import dev.holdfast.cli.local.RunLocalAgents;
import dev.holdfast.cli.local.Up;
import dev.holdfast.cli.member.MemberCommands;
import dev.holdfast.cli.outside.TargetCommands;
import dev.holdfast.cli.override.OverrideCommands;
import dev.holdfast.cli.plan.DiffPlan;
import dev.holdfast.cli.plan.PlanCommands;
import dev.holdfast.cli.plan.RollBack;
import dev.holdfast.cli.records.AddValues;
import dev.holdfast.cli.records.DeleteRecords;
import dev.holdfast.cli.records.GetRecords;
import dev.holdfast.cli.records.GiveBack;
import dev.holdfast.cli.records.PutRecords;
import dev.holdfast.cli.records.RecordCommands;
import dev.holdfast.cli.retire.RetireCommands;
import dev.holdfast.cli.rollout.AbortRollOut;
import dev.holdfast.cli.rollout.RollOutCommands;
import dev.holdfast.cli.signing.SignZone;
import dev.holdfast.cli.source.SourceCommands;
import dev.holdfast.cli.traffic.ShowTraffic;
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
    description =
        "Holdfast answers DNS queries. It is an authoritative name server, replicated by Raft.",
    versionProvider = Version.class,
    footer = {
      "  holdfast up",
      "  holdfast status",
      "  holdfast zone import eu.example.zone",
      "  holdfast records put www.eu.example. 300 A 192.0.2.80",
      "  holdfast plan diff plans/",
      "  holdfast plan submit plans/ --enact",
      "",
      "Exit codes: 0 done, 1 refused, 2 invalid input, 3 no answer (a change may have been made)."
    })
final class Holdfast {

  /// The commands that the help lists under one heading.
  ///
  /// @param nested subcommands of other groups that the heading lists first
  record Task(String title, List<Nested> nested, List<Class<?>> commands) {
    Task(String title, List<Class<?>> commands) {
      this(title, List.of(), commands);
    }
  }

  record Nested(Class<?> group, Class<?> command) {}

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
    return named(commands(tasks(List.of())), arguments)
        .or(() -> named(all(), arguments))
        .map(List::<Class<?>>of)
        .orElseGet(Holdfast::all);
  }

  private static List<Class<?>> all() {
    return commands(tasks());
  }

  private static List<Class<?>> commands(List<Task> tasks) {
    return tasks.stream().flatMap(task -> task.commands().stream()).toList();
  }

  static List<Task> tasks() {
    return tasks(AddedCommands.find());
  }

  private static List<Task> tasks(List<AddedCommands> added) {
    List<Class<?>> checking = new ArrayList<>(List.of(RunBench.class));
    added.forEach(jar -> checking.addAll(jar.commands()));
    return List.of(
        new Task("Run a cluster on this machine", List.of(Up.class, Down.class)),
        new Task(
            "Everyday tasks",
            List.of(
                new Nested(RecordCommands.class, GetRecords.class),
                new Nested(RecordCommands.class, AddValues.class),
                new Nested(RecordCommands.class, PutRecords.class),
                new Nested(RecordCommands.class, DeleteRecords.class),
                new Nested(PlanCommands.class, DiffPlan.class),
                new Nested(ZoneCommands.class, ImportZone.class),
                new Nested(ZoneCommands.class, SignZone.class)),
            List.of()),
        new Task(
            "All commands for zones, records and plans",
            List.of(
                ZoneCommands.class,
                RecordCommands.class,
                PlanCommands.class,
                SourceCommands.class,
                TargetCommands.class)),
        new Task(
            "Monitor and troubleshoot (start with status)",
            List.of(
                Status.class,
                Explain.class,
                ShowConditions.class,
                ShowDrift.class,
                ShowHealth.class,
                ShowTraffic.class,
                ShowAudit.class,
                ShowOutcome.class)),
        new Task(
            "Act in an incident",
            List.of(
                new Nested(PlanCommands.class, RollBack.class),
                new Nested(RollOutCommands.class, AbortRollOut.class),
                new Nested(RecordCommands.class, GiveBack.class)),
            List.of(
                StartDrain.class,
                EndDrain.class,
                ListDrains.class,
                Freeze.class,
                Unfreeze.class,
                ListFreezes.class)),
        new Task(
            "Protect zones",
            List.of(
                GuardCommands.class,
                OverrideCommands.class,
                RollOutCommands.class,
                RetireCommands.class,
                AccessCommands.class)),
        new Task(
            "Set up and maintain a cluster",
            List.of(
                CertCommands.class,
                ConfigCommands.class,
                RunNode.class,
                Probe.class,
                RunPlanner.class,
                RunEnactor.class,
                MemberCommands.class,
                BackupCommands.class,
                CleanUp.class,
                Completion.class,
                RunExampleBackends.class,
                RunLocalAgents.class,
                HelpTexts.class,
                WarmUp.class)),
        new Task("Check and measure Holdfast", checking));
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
