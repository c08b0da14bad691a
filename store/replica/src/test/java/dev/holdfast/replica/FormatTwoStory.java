package dev.holdfast.replica;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Command.Branch;
import dev.holdfast.protocol.state.Command.Comparison;
import dev.holdfast.protocol.state.Command.Condition;
import dev.holdfast.protocol.state.Command.Held;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The part of [FormatStory] for format 2 and later: transactions, roles and tokens. It ends with
/// access enabled and the store frozen.
final class FormatTwoStory {

  private static final Principal AUTHOR = new Principal("teller");
  private static final Principal PLANNER = new Principal("a planner");

  private final FormatStory story;

  FormatTwoStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    story.submit(new Command.Unfreeze(new Held.WholeStore()));
    transactions();
    story.submit(new Command.Freeze(new Held.WholeStore()));
    access();
  }

  private void transactions() {
    DomainName www = FormatStory.name("www");
    Branch put =
        new Branch(List.of(new Command.Put(www, FormatStory.addresses(60, 81))), List.of());
    Branch delete =
        new Branch(
            List.of(new Command.Put(FormatStory.name("other"), FormatStory.addresses(60, 82))),
            List.of(new Command.Deletion(www, Optional.of(RecordType.TXT))));
    transact(put, delete, new Comparison(www, Optional.empty(), new Condition.Exists(true)));
    transact(
        put,
        delete,
        new Comparison(www, Optional.of(RecordType.AAAA), new Condition.Exists(true)),
        new Comparison(www, Optional.empty(), new Condition.AtRevision(3)));
    transact(
        delete,
        put,
        new Comparison(www, Optional.empty(), new Condition.AtGeneration(1)),
        new Comparison(
            www, Optional.of(RecordType.A), new Condition.Contents(digest("something else"))));
  }

  private void transact(Branch then, Branch otherwise, Comparison... comparisons) {
    story.submit(new Command.Transact(List.of(comparisons), then, otherwise, List.of()));
  }

  private void access() {
    Grant admin = new Grant(AUTHOR, Role.ADMIN, Scope.STORE);
    Grant zone = new Grant(PLANNER, Role.PLANNER, new Scope.OneZone(FormatStory.ZONE));
    Grant suffix = new Grant(PLANNER, Role.READER, new Scope.Suffix(FormatStory.IMPORTED));
    story.refused(new Command.EnableAccess(), "enabler-not-admin");
    story.submit(new Command.GrantRole(admin));
    story.submit(new Command.GrantRole(zone));
    story.submit(new Command.GrantRole(suffix));
    addToken("lasting", Optional.empty());
    addToken("short", Optional.of(Duration.ofDays(9)));
    story.submit(new Command.EnableAccess());
    story.send(Request.of("a stranger", new Command.OpenPlan()), "not-permitted");
    story.refused(new Command.RevokeRole(admin), "last-admin");
    story.submit(new Command.RevokeRole(zone));
    addToken("gone", Optional.empty());
    story.submit(new Command.RevokeToken("gone"));
    story.submit(new Command.DisableAccess());
    story.submit(new Command.EnableAccess());
  }

  private void addToken(String id, Optional<Duration> validFor) {
    story.submit(
        new Command.AddToken(
            id,
            PLANNER,
            digest(id),
            Optional.empty(),
            validFor,
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  private static Digest digest(String of) {
    return Digest.ofContent(of.getBytes(StandardCharsets.UTF_8));
  }
}
