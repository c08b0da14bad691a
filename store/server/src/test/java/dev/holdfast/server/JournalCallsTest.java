package dev.holdfast.server;

import static dev.holdfast.server.PooledNames.pooled;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.AuditServiceGrpc;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.DownBackend;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadOptions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: the API returns failovers with their causes, within the caller's roles and without a
/// leader.
class JournalCallsTest {
  private static final String WEB = "web.example.";
  private static final ReadJournalRequest OF_WEB =
      ReadJournalRequest.newBuilder().addNames("WEB.example").build();
  private static final TestCertificates CERTIFICATES = TestCertificates.create();

  @RegisterExtension private final OneNode one = new OneNode(CERTIFICATES::protect);
  private final PooledNames names = new PooledNames(one);

  @BeforeEach
  void failOver() {
    one.planner().importZone();
    names.up("192.0.2.1", "192.0.2.2", "192.0.2.77");
    names.enact(
        pooled(WEB, "192.0.2.1 192.0.2.2"), pooled("other.example.", "192.0.2.77 192.0.2.2"));
    names.down("192.0.2.1", "192.0.2.77");
    names.awaitAnswer(WEB, "192.0.2.2");
  }

  @Test
  void hasTheCauseOfAFailOverAndAnEditOfOnlyThePoolAlsoWithoutALeader() {
    long plan = names.seal(pooled(WEB, "192.0.2.2"));
    one.planner().enactAll(plan);
    one.replica().loseTheLeader(Duration.ofMinutes(1));
    ReadJournalRequest local =
        OF_WEB.toBuilder()
            .setRead(ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_LOCAL))
            .build();

    List<JournalChange> changes =
        one.node().audit().readJournal(local).getEntriesList().stream()
            .map(it -> it.getChanges(0))
            .toList();

    assertThat(changes).map(JournalChange::getReason).containsExactly("", "192.0.2.1 is down", "");
    assertThat(changes.get(1).getDownList())
        .containsExactly(
            DownBackend.newBuilder().setValue("192.0.2.1").setProblem("refused").build());
    assertThat(changes.get(2).getBefore()).isEqualTo(changes.get(1).getAfter());
    assertThat(changes.get(2).getAfter().getDefinition().getPooled(0).getPools(0).getMembersCount())
        .isOne();
    assertThat(
            one.node()
                .audit()
                .readJournal(local.toBuilder().clearNames().setPlan(plan).build())
                .getEntriesList())
        .map(it -> it.getChanges(0))
        .containsExactly(changes.get(2));
  }

  @Test
  void aReaderOfOneNameLearnsNothingOfOthers() {
    Stream.of(
            new Command.GrantRole(new Grant(new Principal("tester"), Role.ADMIN, Scope.STORE)),
            new Command.GrantRole(
                new Grant(new Principal("bob"), Role.READER, new Scope.Suffix(DomainName.of(WEB)))),
            new Command.EnableAccess())
        .forEach(it -> one.replica().submit(Request.of("tester", it)).join());

    assertThat(one.node().audit().readJournal(OF_WEB).toString())
        .contains("other.example.", "192.0.2.77");
    try (RunningNode.Connection bob = one.node().connectAs("bob")) {
      var stub = AuditServiceGrpc.newBlockingStub(bob.channel());
      assertThat(stub.readJournal(OF_WEB).toString())
          .contains("192.0.2.1 is down")
          .doesNotContain("other.example.", "192.0.2.77");
      for (var wider :
          List.of(
              OF_WEB.toBuilder().clearNames(),
              OF_WEB.toBuilder().addNames("other.example."),
              OF_WEB.toBuilder().addWords("other"),
              OF_WEB.toBuilder().setUnder("example."))) {
        Failures.of(Failure.NotPermitted.class, () -> stub.readJournal(wider.build()));
      }
    }
  }
}
