package dev.holdfast.cli.member;

import dev.holdfast.cli.console.Console;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.Membership;
import dev.holdfast.v1.PromoteMemberRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Lets a learner vote.
@Command(
    name = "promote",
    description = "Makes a learner a voter, once it has caught up.",
    footer = {"  holdfast cluster promote n4"})
final class PromoteMember extends MemberCommand {

  @Parameters(paramLabel = "ID", description = "The id of the learner.")
  private String id;

  @Mixin private IfConfiguration expected = new IfConfiguration();

  @Override
  void change(HoldfastClient client, Console console) {
    Membership after =
        client
            .membership()
            .promote(
                PromoteMemberRequest.newBuilder()
                    .setHeader(header())
                    .setNodeId(id)
                    .setIfVersion(expected.version(client.membership().members()))
                    .build());
    console.show(after, () -> "%s votes.\n\n%s".formatted(id, MembersText.of(after)));
  }
}
