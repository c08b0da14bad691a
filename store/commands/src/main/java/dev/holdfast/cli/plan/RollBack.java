package dev.holdfast.cli.plan;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.OverrideOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.freeze.Freeze;
import dev.holdfast.client.HoldfastClient;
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
      "Restores the earlier records of endpoints, under a new generation.",
      "Either all of the endpoints are restored or none, and no enactor is needed. The"
          + " command then freezes the endpoints, so that the next plan does not undo the"
          + " rollback. 'holdfast unfreeze' ends the freeze."
    },
    footer = {
      "  holdfast plan rollback api.eu.example. --reason 'the new address does not answer'",
      "  holdfast plan rollback --plan 17",
      "  holdfast plan rollback api.eu.example. --to 12 --leave-unfrozen"
    })
final class RollBack extends ClusterCommand {

  @ArgGroup(multiplicity = "1")
  private What what;

  static final class What {

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "The endpoints to roll back.")
    private List<String> names = new ArrayList<>();

    @Option(
        names = "--plan",
        paramLabel = "GEN",
        description =
            "Roll back the endpoints that this plan changed, except those that were changed"
                + " again afterwards.")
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
          "Do not freeze the endpoints. The next plan that names them then replaces the"
              + " restored records.")
  private boolean leaveUnfrozen;

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private OverrideOptions overrides = new OverrideOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    RollBackRequest.Builder request =
        RollBackRequest.newBuilder()
            .setHeader(change.header())
            .addAllEndpoints(what.names)
            .setLeaveUnfrozen(leaveUnfrozen)
            .addAllOverrideIds(overrides.ids());
    what.plan.ifPresent(request::setAllOfPlan);
    to.ifPresent(request::setToGeneration);
    RollBackResponse response = client.plans().rollBack(request.build());
    console.show(response, () -> text(response) + names(response.getScope()));
    if (response.getFrozen()) {
      console.note(Freeze.STOPS_FAIL_OVER);
    }
    if (isCut(response.getScope())) {
      console.note(
          "Not all names are listed. 'holdfast plan show %d --contents' lists the plan's endpoints, and 'holdfast records history NAME' shows whether one was restored."
              .formatted(request.getAllOfPlan()));
    }
    return ExitCode.DONE;
  }

  private static boolean isCut(PlanRollBackScope scope) {
    return scope.getRestoredCount() > scope.getRestoredNamesCount()
        || scope.getAddedCount() > scope.getAddedNamesCount()
        || scope.getChangedAgainCount() > scope.getChangedAgainNamesCount()
        || scope.getUnknownCount() > scope.getUnknownNamesCount();
  }

  private static String names(PlanRollBackScope scope) {
    return line("Restored", scope.getRestoredNamesList(), scope.getRestoredCount())
        + line(
            "Left as they are, because the plan added them",
            scope.getAddedNamesList(),
            scope.getAddedCount())
        + line(
            "Not restored, because they were changed again after the plan",
            scope.getChangedAgainNamesList(),
            scope.getChangedAgainCount())
        + line(
            "Not restored, because an earlier release did not record which plan changed them; see 'holdfast records history NAME'",
            scope.getUnknownNamesList(),
            scope.getUnknownCount());
  }

  private static String line(String what, List<String> names, long count) {
    if (count == 0) {
      return "";
    }
    String more = count > names.size() ? " and %d more".formatted(count - names.size()) : "";
    return "\n%s: %s"
        .formatted(
            what,
            names.isEmpty() ? Texts.counted(count, "endpoint") : String.join(" ", names) + more);
  }

  private String text(RollBackResponse response) {
    String text =
        "Rolled back %s: the earlier records are live as generation %d."
            .formatted(
                Texts.counted(response.getRolledBackCount(), "endpoint"), response.getGeneration());
    if (!response.getFrozen()) {
      return text + " Not frozen: the next plan can change it again.";
    }
    return what.names.isEmpty()
        ? text + " Frozen; 'holdfast freezes' lists what to unfreeze."
        : text + " Frozen. To unfreeze: holdfast unfreeze " + String.join(" ", what.names);
  }
}
