package dev.holdfast.cli.access;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GrantRoleRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Gives a role.
@Command(
    name = "grant",
    description = {
      "Grants a principal a role for the store, for a zone, or for a name and all names"
          + " below it.",
      "A reader may only read. Every other role except backup may read too. A planner may submit"
          + " plans. An enactor may enact plans, claim and report them for external providers,"
          + " and clean up. An operator may do all of that, and also change records, zones,"
          + " guards, overrides and freezes, and roll back. An admin may do everything, which"
          + " includes managing roles and tokens. The role backup may only save backups."
    },
    footer = {
      "  holdfast access grant ada admin --store --reason 'first admin'",
      "  holdfast access grant planner-eu planner --suffix eu.example.",
      "  holdfast access grant enactor-eu enactor --zone eu.example."
    })
final class GrantRole extends ClusterCommand {

  @Mixin private RoleOptions role = new RoleOptions();

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    GrantRoleRequest request =
        GrantRoleRequest.newBuilder()
            .setHeader(change.header())
            .setPrincipal(role.principal())
            .setRole(role.role())
            .setScope(role.scope())
            .build();
    console.show(
        client.access().grant(request),
        () -> "%s is now %s".formatted(role.principal(), role.text()));
    return ExitCode.DONE;
  }
}
