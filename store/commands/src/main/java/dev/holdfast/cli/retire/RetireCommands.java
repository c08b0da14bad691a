package dev.holdfast.cli.retire;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ListRetirementsRequest;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RetirementPermission;
import java.util.List;
import picocli.CommandLine.Command;

/// The group of the `retire` commands.
@Command(
    name = "retire",
    description = {
      "Allows routine deletions of names, within a delay and a budget.",
      "Without such a permission, a name that leaves the plan files stays live, and its deletion needs an override of never-empty. With it, the store deletes the name once the rest of that version has been live for the delay. The files must come from a planner, or from 'holdfast plan submit --source'. DNS updates and 'holdfast records delete' may then delete names that are in no such files at once, from the same budget."
    },
    subcommands = {AllowRetiring.class, RevokeRetiring.class, ListRetirements.class},
    footer = {
      "  holdfast retire allow eu.example. --delay 1h --budget 20/1d",
      "  holdfast retire list"
    })
public final class RetireCommands {

  static List<RetirementPermission> all(HoldfastClient client, ReadOptions read) {
    return client
        .retirements()
        .list(ListRetirementsRequest.newBuilder().setRead(read).build())
        .toList();
  }
}
