package dev.holdfast.cli.retire;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RetirementPermission;
import dev.holdfast.v1.SetRetirementRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Takes a permission back.
@Command(
    name = "revoke",
    description =
        "Revokes a permission to retire names. Names that still wait for their delay"
            + " stay live.",
    footer = "  holdfast retire revoke eu.example.")
final class RevokeRetiring extends ClusterCommand {

  @Parameters(paramLabel = "SUFFIX", description = "The suffix for which the permission was given.")
  private String suffix = "";

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    DomainName name = DomainName.of(suffix);
    console.show(
        client
            .retirements()
            .set(
                SetRetirementRequest.newBuilder()
                    .setHeader(change.header())
                    .setSuffix(suffix)
                    .build()),
        () -> "%s has no permission of its own to retire names.".formatted(name));
    for (RetirementPermission other :
        RetireCommands.all(client, ReadOptions.getDefaultInstance())) {
      DomainName covered = DomainName.of(other.getSuffix());
      if (name.isWithin(covered) || covered.isWithin(name)) {
        console.note(
            "The permission for %s in zone %s stays in force.".formatted(covered, other.getZone()));
      }
    }
    return ExitCode.DONE;
  }
}
