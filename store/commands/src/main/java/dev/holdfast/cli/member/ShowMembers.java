package dev.holdfast.cli.member;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.Membership;
import picocli.CommandLine.Command;

/// Shows the members as the leader knows them.
@Command(
    name = "status",
    description = {
      "Shows the members of the cluster, whether they vote, and how far each is behind"
          + " the leader.",
      "The leader answers this command. If there is no leader, use 'holdfast status',"
          + " which asks every node."
    },
    footer = {"  holdfast cluster status", "  holdfast cluster status --output json"})
final class ShowMembers extends ClusterCommand {

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    Membership members = client.membership().members();
    console.show(members, () -> MembersText.of(members));
    return ExitCode.DONE;
  }
}
