package dev.holdfast.cli.outside;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ForgetTargetRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Drops what is known of a target.
@Command(
    name = "forget",
    description = {
      "Deletes all claims and reports of an external provider that no longer exists.",
      "The cleanup may then delete the plans that only this target held."
    },
    footer = "  holdfast target forget edge-1 --reason 'switched off'")
final class ForgetTarget extends ClusterCommand {

  @Parameters(
      paramLabel = "TARGET",
      description = "The name under which the store lists the external provider.")
  private String name;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ForgetTargetRequest request =
        ForgetTargetRequest.newBuilder().setHeader(change.header()).setTarget(name).build();
    console.show(client.targets().forget(request), () -> "Target %s was deleted.".formatted(name));
    return ExitCode.DONE;
  }
}
