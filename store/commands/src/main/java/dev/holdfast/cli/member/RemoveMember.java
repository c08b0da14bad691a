package dev.holdfast.cli.member;

import dev.holdfast.cli.console.Console;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.Membership;
import dev.holdfast.v1.RemoveMemberRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Removes a member.
@Command(
    name = "remove",
    description = {
      "Removes a member from the cluster permanently.",
      "Its id cannot be used again. The node does not have to be running. If it is the"
          + " leader, it first transfers the leadership to another voter."
    },
    footer = {"  holdfast cluster remove n3 --reason 'its disk is gone'"})
final class RemoveMember extends MemberCommand {

  @Parameters(paramLabel = "ID", description = "The id of the member.")
  private String id;

  @Mixin private IfConfiguration expected = new IfConfiguration();

  @Override
  void change(HoldfastClient client, Console console) {
    Membership after =
        client
            .membership()
            .remove(
                RemoveMemberRequest.newBuilder()
                    .setHeader(header())
                    .setNodeId(id)
                    .setIfVersion(expected.version(client.membership().members()))
                    .build());
    console.show(
        after, () -> "%s is no longer a member.\n\n%s".formatted(id, MembersText.of(after)));
  }
}
