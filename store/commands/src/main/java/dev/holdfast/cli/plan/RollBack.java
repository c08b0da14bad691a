package dev.holdfast.cli.plan;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.PlanRollBackScope;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.RollBackResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Puts earlier contents back.
@Command(
    name = "rollback",
    description = {
      "Restores the earlier records of names, under a new generation.",
      "Either all of the names are restored or none, and no enactor is needed. The store rejects"
          + " the undone values of a plan, so that no plan reapplies them until the files change"
          + " them or you run 'holdfast records give-back'.",
      "The command also freezes the restored names against all plans, until 'holdfast unfreeze'."
          + " They still fail over, and you can still change them."
    },
    footer = {
      "  holdfast plan rollback api.eu.example. --reason 'the new address does not answer'",
      "  holdfast plan rollback --plan 17 --dry-run",
      "  holdfast plan rollback api.eu.example. --type AAAA",
      "  holdfast plan rollback api.eu.example. --to 12 --leave-unfrozen"
    })
public final class RollBack extends ClusterCommand {

  @ArgGroup(multiplicity = "1")
  private Selection selection;

  static final class Selection {

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "The names to roll back.")
    private List<String> names = new ArrayList<>();

    @Option(
        names = "--plan",
        paramLabel = "GEN",
        description =
            "Roll back the names that this plan changed, except those that were changed again"
                + " afterwards. The plan's values are also rejected at names where the plan is"
                + " not live yet.")
    private Optional<Long> plan = Optional.empty();
  }

  @Option(
      names = "--to",
      paramLabel = "GEN",
      description =
          "Restore the records of this generation; 'holdfast records history' lists the"
              + " generations. Default: the records before the last change.")
  private Optional<Long> to = Optional.empty();

  @Option(
      names = "--leave-unfrozen",
      description =
          "Do not freeze the names, so that a corrected plan goes live at once. Rejected values"
              + " stay rejected.")
  private boolean leaveUnfrozen;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description = "Roll back only the record sets of this type, such as A. Default: all types.")
  private String type = "";

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();
  @Mixin private WriteOverrides overrides = new WriteOverrides();

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    RollBackRequest.Builder request =
        RollBackRequest.newBuilder()
            .setHeader(warnings.in(change.headerOfAct()))
            .addAllEndpoints(selection.names)
            .setType(type)
            .setLeaveUnfrozen(leaveUnfrozen)
            .addAllOverrideIds(overrides.ids());
    selection.plan.ifPresent(request::setAllOfPlan);
    to.ifPresent(request::setToGeneration);
    overrides.check(request.getHeader(), dryRun.isAsked());
    if (dryRun.isAsked()) {
      return DryRun.show(client, console, OperatorAction.newBuilder().setRollBack(request));
    }
    RollBackResponse response =
        overrides.send(client, console, request.build(), client.plans()::rollBack);
    console.show(response, () -> EffectText.after(text(response), response.getHeader()));
    return ExitCode.DONE;
  }

  private String text(RollBackResponse response) {
    if (response.getRolledBackCount() == 0) {
      return "No name was rolled back, and none was frozen.";
    }
    String text =
        "Rolled back %s: the earlier records are live as generation %d."
            .formatted(
                Texts.counted(response.getRolledBackCount(), "name"), response.getGeneration());
    return response.getHeader().hasEffect() ? text : text + withoutEffect(response);
  }

  /// A leader of an older release reports only these facts.
  private static String withoutEffect(RollBackResponse response) {
    PlanRollBackScope scope = response.getScope();
    long left = scope.getAddedCount() + scope.getChangedAgainCount() + scope.getUnknownCount();
    return (response.getFrozen() ? " " + FreezeText.AFTER_OLD_ROLLBACK : "")
        + (left == 0
            ? ""
            : " Not restored: %s that the plan has added, or that may have changed again."
                .formatted(Texts.counted(left, "name")));
  }
}
