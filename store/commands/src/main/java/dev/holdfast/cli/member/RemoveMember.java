package dev.holdfast.cli.member;

import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.Membership;
import dev.holdfast.v1.RemoveMemberRequest;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Removes a member.
@Command(
    name = "remove",
    description = {
      "Removes a member from the cluster permanently.",
      "Its id cannot be used again. The node does not have to be running. If it is the"
          + " leader, it first transfers the leadership to another voter.",
      "While only this member has some entries of the audit log, the command waits until another"
          + " member has copied them. If none can, it says which entries are lost."
    },
    footer = {"  holdfast cluster remove n3 --reason 'its disk is gone'"})
final class RemoveMember extends MemberCommand {

  @Parameters(paramLabel = "ID", description = "The id of the member.")
  private String id;

  @Mixin private IfConfiguration expected = new IfConfiguration();

  @Option(
      names = "--wait",
      converter = Durations.class,
      paramLabel = "TIME",
      description = "How long to wait for the other members to copy the audit log. Default: 10m.")
  private Duration timeout = Duration.ofMinutes(10);

  @Mixin private JournalHandover journal = new JournalHandover();

  @Override
  void change(HoldfastClient client, Console console) throws InterruptedException {
    Membership seen = client.membership().members();
    long version = expected.version(seen);
    journal.await(client, console, seen, id, System.nanoTime() + timeout.toNanos());
    Membership after =
        client
            .membership()
            .remove(
                RemoveMemberRequest.newBuilder()
                    .setHeader(header())
                    .setNodeId(id)
                    .setIfVersion(version)
                    .build());
    console.show(
        after, () -> "%s is no longer a member.\n\n%s".formatted(id, MembersText.of(after)));
  }
}
