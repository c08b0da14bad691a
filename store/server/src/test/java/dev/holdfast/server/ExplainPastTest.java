package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.State;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainResponse;
import dev.holdfast.v1.ExplainServiceGrpc;
import dev.holdfast.v1.PutRecordSetsRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: the explanation of an earlier time has the answer that DNS gave then, or reports that the
/// journal does not show it.
@Tag("thorough")
class ExplainPastTest {

  private static final String WWW = "www.example.";

  @RegisterExtension private final OneNode one = new OneNode();

  private State state() {
    return one.replica().applied().state();
  }

  /// The time of the last change. The next change gets a later one.
  private Instant moment() {
    Instant last = state().clock();
    await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(TestTimeouts.WAIT)
        .until(() -> one.replica().clock().now().isAfter(last.plusMillis(2)));
    return last.plusMillis(1);
  }

  private ExplainResponse explain(String name, Instant time) {
    return ExplainServiceGrpc.newBlockingStub(one.node().channel())
        .explain(
            ExplainRequest.newBuilder()
                .setName(name)
                .setType("A")
                .setAt(TimeMessages.message(time))
                .build());
  }

  /// The last entries are a gap until the journal has written them.
  private void awaitJournal() {
    Instant beforeLast = state().clock().minusMillis(1);
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> explain("unused.example.", beforeLast).getWarningsList().isEmpty());
  }

  private void put(String name, String type, String value) {
    one.node()
        .recordSets()
        .putRecordSets(
            PutRecordSetsRequest.newBuilder().addRecordSets(set(name, type, value)).build());
  }

  private void delete(String name, String type) {
    var request =
        DeleteRecordSetsRequest.newBuilder()
            .addOverrideIds(TestRequests.grant(one.node(), "never-empty", name));
    request.addKeysBuilder().setName(name).setType(type);
    one.node().recordSets().deleteRecordSets(request.build());
  }

  @Test
  void hasTheAnswersThatDnsGaveAfterEachChange() {
    record Asked(String name, Instant time, Dig.Answer answer) {}
    List<Runnable> changes =
        List.of(
            () -> new Planner(one.node(), "other.").importZone(),
            () -> one.planner().importZone(address(WWW, "192.0.2.1")),
            () -> put("*.example.", "A", "192.0.2.2"),
            () -> put("deep.b.example.", "A", "192.0.2.3"),
            () -> put("c.example.", "CNAME", "a.example."),
            () -> put("*.b.example.", "CNAME", "c.example."),
            () -> put("a.example.", "A", "192.0.2.4"),
            () -> put("c.example.", "CNAME", WWW),
            () -> delete("*.b.example.", "CNAME"),
            () -> delete("deep.b.example.", "A"),
            () -> put("b.example.", "DNAME", "example."),
            () -> put("cut.example.", "NS", "ns1.example."),
            () ->
                one.node()
                    .zones()
                    .createZone(
                        CreateZoneRequest.newBuilder()
                            .setName("cut.example.")
                            .setSoa(Planner.SOA)
                            .addApex(set("", "NS", "ns1.example."))
                            .build()),
            () -> put("x.cut.example.", "A", "192.0.2.5"),
            () -> put("www.other.", "A", "192.0.2.6"),
            () -> TestRequests.deleteZone(one.node(), "other."),
            () -> put("*.example.", "A", "192.0.2.7"));
    List<Asked> asked = new ArrayList<>();
    for (Runnable change : changes) {
      change.run();
      Instant time = moment();
      Stream.of("b.example.", "a.b.example.", "c.example.", "x.cut.example.", "www.other.")
          .forEach(it -> asked.add(new Asked(it, time, one.node().dig().ask(it, "A"))));
    }
    awaitJournal();

    for (Asked it : asked) {
      ExplainResponse response = explain(it.name(), it.time());
      assertThat(ExplainTest.answer(response))
          .as("query %d: %s", asked.indexOf(it), response)
          .isEqualTo(it.answer());
      assertThat(response.getUncertain()).isFalse();
    }
  }

  @Test
  void showsTheFailedCheckAndTheCommitOfThatTime() {
    PooledNames names = new PooledNames(one);
    one.planner().importZone(endpoint("shop.example.", set("", "CNAME", WWW)));
    TestSource source = new TestSource(one.node().channel(), "shop");
    one.planner()
        .enactAll(
            source.plan(
                source.version("p", "a", TestSource.files("example.", 1)),
                "db.example.",
                "192.0.2.9"));
    names.up("192.0.2.1", "192.0.2.2");
    names.enact(PooledNames.pooled(WWW, "192.0.2.1 192.0.2.2"));
    names.down("192.0.2.1");
    names.awaitAnswer(WWW, "192.0.2.2");
    Instant outage = moment();
    names.up("192.0.2.1");
    names.awaitAnswer(WWW, "192.0.2.1", "192.0.2.2");
    put("db.example.", "A", "192.0.2.10");
    awaitJournal();

    assertThat(ExplainTest.text(explain("shop.example.", outage)))
        .containsSubsequence(
            "cname:",
            "answers with 192.0.2.2, and not with 192.0.2.1",
            "!check: 192.0.2.1 was down at T: refused.",
            "fail-over:",
            "last-edit: Plan");
    assertThat(ExplainTest.text(explain("db.example.", outage)))
        .contains("192.0.2.9", "commit aaaaaaaa by Ada: Move the shop");
  }

  @Test
  void givesNoAnswerForATimeInAGapAndReportsALaterGap() {
    one.planner().importZone(address(WWW, "192.0.2.1"), address("same.example.", "192.0.2.9"));
    Instant before = moment();
    put("new.example.", "A", "192.0.2.8");
    moment();
    applyUnseen("192.0.2.2");
    Instant within = moment();
    applyUnseen("192.0.2.3");
    moment();
    put(WWW, "A", "192.0.2.4");
    moment();
    put(WWW, "A", "192.0.2.5");
    awaitJournal();

    ExplainResponse unknown = explain(WWW, within);
    ExplainResponse earlier = explain(WWW, before);
    ExplainResponse unchanged = explain("same.example.", within);

    assertThat(unknown.getUncertain()).isTrue();
    assertThat(unknown.toString())
        .contains("The audit log does not show")
        .doesNotContain("192.0.2.", "NOERROR");
    assertThat(ExplainTest.answer(earlier).values()).containsExactly("192.0.2.1");
    assertThat(earlier.getUncertain()).isFalse();
    assertThat(ExplainTest.answer(unchanged).values()).containsExactly("192.0.2.9");
    assertThat(List.of(unknown, earlier, unchanged))
        .allSatisfy(it ->
            assertThat(it.getWarningsList())
                .anyMatch(text -> text.startsWith("The audit log lacks")));
  }

  /// Changes the state as the installation of a snapshot does.
  private void applyUnseen(String address) {
    one.replica()
        .continueFrom(
            Protocol.apply(state(), TestRequests.put(WWW, address), one.replica().clock().now())
                .state());
  }
}
