package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GiveBackRequest;
import dev.holdfast.v1.GiveBackResponse;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.PreviewActionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Ends manual changes, and the rejections of rollbacks.
@Command(
    name = "give-back",
    description = {
      "Returns names to their plan files after a manual change or a rollback.",
      "The planner then plans what its files have for the names, with their health checks, and also the values that a rollback has rejected. Freezes,"
          + " guards and stages apply to that plan. The exit code is 1 if a name has nothing to give back, also with --dry-run."
    },
    footer = {
      "  holdfast records give-back api.eu.example. --reason 'the incident is over'",
      "  holdfast records give-back --plan 17 --reason 'the plan was right after all'"
    })
public final class GiveBack extends ClusterCommand {

  @Parameters(paramLabel = "NAME", arity = "0..*", description = "The DNS names.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--plan",
      paramLabel = "GEN",
      description =
          "Instead of NAME: give back all names at which a rollback has rejected a value of this plan, and end the rollback's freezes there.")
  private Optional<Long> plan = Optional.empty();

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    if (names.isEmpty() == plan.isEmpty()) {
      throw CommandException.usage("Give either NAME or --plan GEN.");
    }
    GiveBackRequest request =
        GiveBackRequest.newBuilder()
            .setHeader(change.headerOfAct())
            .addAllNames(names)
            .setRejectedOfPlan(plan.orElse(0L))
            .build();
    if (dryRun.isAsked()) {
      PreviewActionResponse preview =
          client.cluster().preview(OperatorAction.newBuilder().setGiveBack(request).build());
      ExitCode shown = DryRun.show(console, preview);
      return preview.hasGiveBack() ? conclude(preview.getGiveBack(), console) : shown;
    }
    GiveBackResponse response = client.recordSets().giveBack(request);
    long given = plan.isPresent() ? response.getGivenCount() : response.getNamesCount();
    console.show(
        response,
        () ->
            EffectText.after(
                given == 0
                    ? "No name was given back."
                    : "Gave %s back.".formatted(Texts.counted(given, "name")),
                response.getHeader()));
    return conclude(response, console);
  }

  /// Reports a plan or names that have nothing to give back.
  private ExitCode conclude(GiveBackResponse response, Console console) {
    if (plan.isPresent() && response.getGivenCount() == 0) {
      console.note(
          "No value of plan %d is rejected. 'holdfast drift' lists the rejected values with their plans."
              .formatted(plan.get()));
      return ExitCode.REFUSED;
    }
    if (response.getUnchangedCount() == 0) {
      return ExitCode.DONE;
    }
    console.note(
        "These names have no manual change that overrules a planner, and no rejected value: "
            + Texts.listed(response.getUnchangedList(), false));
    return ExitCode.REFUSED;
  }
}
