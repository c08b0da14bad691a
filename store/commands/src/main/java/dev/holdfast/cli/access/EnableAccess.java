package dev.holdfast.cli.access;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.EnableAccessRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Makes roles count.
@Command(
    name = "enable",
    description = {
      "Turns access control on, so that each client needs a role for what it does.",
      "You must already have the role admin for the whole store, so that you can turn"
          + " access control off again."
    },
    footer = "  holdfast access enable --reason 'going live'")
final class EnableAccess extends ClusterCommand {

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    console.show(
        client.access().enable(EnableAccessRequest.newBuilder().setHeader(change.header()).build()),
        () ->
            "Access control is enabled: each client needs a role. To see the roles: holdfast"
                + " access list");
    return ExitCode.DONE;
  }
}
