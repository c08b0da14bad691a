package dev.holdfast.cli.member;

import dev.holdfast.cli.console.Console;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.Advice;
import dev.holdfast.v1.Membership;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Adds a learner.
@Command(
    name = "add",
    description = {
      "Adds a new node to the cluster as a learner, which receives all changes but does"
          + " not vote.",
      "Start the node first, with 'join: true' in its configuration. The command"
          + " returns when the node has caught up. Then 'holdfast cluster promote' makes it a"
          + " voter."
    },
    footer = {
      "  holdfast cluster add --config n4.yaml",
      "  holdfast cluster add n4 --raft 10.0.0.4:7101 --grpc 10.0.0.4:7201 --dns 10.0.0.4:53 --http"
          + " 10.0.0.4:7301"
    })
final class AddMember extends MemberCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description = "The id of the new node. You can leave it out if you give --config.")
  private Optional<String> id = Optional.empty();

  @Mixin private NewMember member = new NewMember();

  @Mixin private IfConfiguration expected = new IfConfiguration();

  @Override
  void change(HoldfastClient client, Console console) {
    var request = member.request(id, header());
    long seen = expected.version(client.membership().members());
    Membership after = client.membership().add(request.toBuilder().setIfVersion(seen).build());
    console.show(
        after,
        () ->
            "%s has caught up and is a learner. ".formatted(request.getNodeId())
                + Advice.command(
                    "To make it a voter: holdfast cluster promote %s", request.getNodeId()));
  }
}
