package dev.holdfast.cli.freeze;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.UnfreezeRequest;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Lets go of something that is frozen.
@Command(
    name = "unfreeze",
    description = {
      "Ends a freeze.",
      "Name exactly what was frozen; 'holdfast freezes' lists it. Enactors then enact the newest"
          + " plan for these names, if that plan is newer than the live records."
    },
    footer = {
      "  holdfast unfreeze api.eu.example. --reason 'the timeouts are fixed'",
      "  holdfast unfreeze --zone eu.example.",
      "  holdfast unfreeze --store"
    })
public final class Unfreeze extends ClusterCommand {

  @ArgGroup(multiplicity = "1")
  private HeldOptions held;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    UnfreezeRequest request =
        UnfreezeRequest.newBuilder()
            .setHeader(change.headerOfAct())
            .setStore(held.store())
            .setZone(held.zone())
            .addAllEndpoints(held.names())
            .build();
    if (dryRun.isAsked()) {
      return DryRun.show(client, console, OperatorAction.newBuilder().setUnfreeze(request));
    }
    var response = client.freezes().unfreeze(request);
    console.show(
        response,
        () ->
            EffectText.after(
                "Ended %s.".formatted(Texts.counted(response.getUnfrozenCount(), "freeze")),
                response.getHeader()));
    return ExitCode.DONE;
  }
}
