package dev.holdfast.cli.freeze;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.FreezePurpose;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.OperatorAction;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Holds something as it is.
@Command(
    name = "freeze",
    description = {
      "Freezes names, a zone or the whole store, so that their records cannot change.",
      "The store refuses every change until you run 'holdfast unfreeze', and no"
          + " override lifts a freeze. Reads and DNS keep working, but failover stops."
    },
    footer = {
      "  holdfast freeze api.eu.example. --reason 'investigating timeouts'",
      "  holdfast freeze --zone eu.example. --reason 'moving the load balancers'",
      "  holdfast freeze --store --reason 'change freeze during the incident'"
    })
public final class Freeze extends ClusterCommand {

  @ArgGroup(multiplicity = "1")
  private HeldOptions held;

  @Option(
      names = "--reason",
      required = true,
      paramLabel = "TEXT",
      description = "Why you freeze. Every refusal that the freeze causes shows this text.")
  private String reason;

  @Option(
      names = "--request-id",
      paramLabel = "ID",
      description =
          "Retry an attempt whose result is unknown, with the request id that it printed. The"
              + " retry is idempotent: the store makes the change only once, even if the earlier"
              + " attempt succeeded.")
  private String requestId = "";

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    FreezeRequest request =
        FreezeRequest.newBuilder()
            .setPurpose(FreezePurpose.FREEZE_PURPOSE_OTHER)
            .setHeader(ChangeOptions.headerOfAct(reason, requestId))
            .setStore(held.store())
            .setZone(held.zone())
            .addAllEndpoints(held.names())
            .build();
    if (dryRun.isAsked()) {
      return DryRun.show(client, console, OperatorAction.newBuilder().setFreeze(request));
    }
    var response = client.freezes().freeze(request);
    console.show(
        response,
        () ->
            EffectText.after(
                FreezeText.begun(held.text() + " " + held.verb(), held.unfreeze()),
                response.getHeader()));
    return ExitCode.DONE;
  }
}
