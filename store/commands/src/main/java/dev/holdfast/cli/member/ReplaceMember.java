package dev.holdfast.cli.member;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.v1.AddMemberRequest;
import dev.holdfast.v1.Membership;
import dev.holdfast.v1.PromoteMemberRequest;
import dev.holdfast.v1.RemoveMemberRequest;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Puts a new member in the place of another.
@Command(
    name = "replace",
    description = {
      "Replaces a member with a new node, whether the old one still runs or not.",
      "Start the new node first, with 'join: true' in its configuration. The command"
          + " adds that node, makes it a voter when it has caught up, and then removes the old"
          + " member permanently. If the old member does not answer, the command removes it before"
          + " the new node becomes a voter.",
      "While only the old member has some entries of the audit log, the command waits until another"
          + " member has copied them. If none can, it says which entries are lost.",
      "If the command is interrupted, run it again. It continues where it stopped."
    },
    footer = {
      "  holdfast cluster replace n3 --config n4.yaml --reason 'disk of n3 is gone'",
      "  holdfast cluster replace n3 n4 --raft 10.0.0.4:7101 --grpc 10.0.0.4:7201 --dns 10.0.0.4:53"
          + " --http 10.0.0.4:7301"
    })
final class ReplaceMember extends MemberCommand {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  @Parameters(index = "0", paramLabel = "OLD", description = "The id of the member to remove.")
  private String old;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NEW",
      description = "The id of the new node. You can leave it out if you give --config.")
  private Optional<String> id = Optional.empty();

  @Mixin private NewMember member = new NewMember();

  @Option(
      names = "--wait",
      converter = Durations.class,
      paramLabel = "TIME",
      description =
          "How long to wait for the new member to catch up and to copy the audit log. Default: 10m.")
  private Duration timeout = Duration.ofMinutes(10);

  @Mixin private JournalHandover journal = new JournalHandover();

  @Override
  void change(HoldfastClient client, Console console) throws InterruptedException {
    AddMemberRequest request = member.request(id, header());
    Replacement replacement = new Replacement(old, request.getNodeId());
    if (replacement.old().equals(replacement.newcomer())) {
      throw CommandException.usage(
          "%s cannot replace itself: the id of a removed member cannot be used again. Give the new node another id."
              .formatted(old));
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      Membership seen = client.membership().members();
      switch (replacement.next(seen)) {
        case UNKNOWN ->
            throw CommandException.refused(
                "%s is not a member and never was. Nothing was changed.\n%s"
                    .formatted(old, MembersText.of(seen)));
        case DONE -> {
          // The leader also lists members that are not committed yet. A repeated removal changes
          // nothing, and returns only when they are.
          remove(client, seen);
          if (client.membership().members().getVersion() != seen.getVersion()) {
            continue;
          }
          show(console, replacement, seen);
          return;
        }
        case ADD -> {
          console.note(
              "Adding %s and waiting until it has caught up.".formatted(request.getNodeId()));
          client.membership().add(request.toBuilder().setIfVersion(seen.getVersion()).build());
        }
        case PROMOTE -> promote(client, console, seen, request.getNodeId(), deadline);
        case REMOVE -> {
          journal.await(client, console, seen, old, deadline);
          console.note("Removing %s.".formatted(old));
          // The client may know only the removed node, which cannot forward another call.
          Membership after = remove(client, seen);
          if (replacement.next(after) == Replacement.Step.DONE) {
            show(console, replacement, after);
            return;
          }
        }
      }
    }
  }

  private static void show(Console console, Replacement done, Membership members) {
    console.show(
        members,
        () ->
            "%s has replaced %s.\n\n%s"
                .formatted(done.newcomer(), done.old(), MembersText.of(members)));
  }

  /// Returns the members, once they are committed.
  private Membership remove(HoldfastClient client, Membership seen) {
    return client
        .membership()
        .remove(
            RemoveMemberRequest.newBuilder()
                .setHeader(header())
                .setNodeId(old)
                .setIfVersion(seen.getVersion())
                .build());
  }

  /// A newcomer that is not there yet, or not far enough, is waited for.
  private void promote(
      HoldfastClient client, Console console, Membership seen, String newcomer, long deadline)
      throws InterruptedException {
    console.note("Making %s a voter.".formatted(newcomer));
    try {
      client
          .membership()
          .promote(
              PromoteMemberRequest.newBuilder()
                  .setHeader(header())
                  .setNodeId(newcomer)
                  .setIfVersion(seen.getVersion())
                  .build());
    } catch (RefusedException refused) {
      boolean waits = refused.names("lags-behind") || refused.names("not-heard-of");
      if (!waits || System.nanoTime() > deadline) {
        throw refused;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }
}
