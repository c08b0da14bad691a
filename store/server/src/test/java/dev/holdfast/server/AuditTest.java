package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.Timestamp;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.AuditEntry.Facts;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal.RequestIdReused;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.AuditServiceGrpc;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RevokeRoleRequest;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.StreamAuditResponse;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: promise 8. A stream of the audit log sends every command and every refusal once and in
/// order, or fails.
@Tag("thorough")
class AuditTest {

  @RegisterExtension private final OneNode one = new OneNode();

  private List<AuditEntry> entries(StreamAuditRequest request) {
    List<AuditEntry> entries = new ArrayList<>();
    one.node()
        .audit()
        .streamAudit(request)
        .forEachRemaining(message -> entries.addAll(message.getEntriesList()));
    return entries;
  }

  private static StreamAuditRequest after(long sequence) {
    return StreamAuditRequest.newBuilder().setAfterSequence(sequence).build();
  }

  private static StreamAuditRequest following(long sequence) {
    return after(sequence).toBuilder().setFollow(true).build();
  }

  private static StreamAuditRequest since(Instant time) {
    return StreamAuditRequest.newBuilder()
        .setSince(Timestamp.newBuilder().setSeconds(time.getEpochSecond()).setNanos(time.getNano()))
        .build();
  }

  /// Applies commands directly at the replica, which refuses most of them.
  private void apply(int commands) {
    Request open = new Request(Optional.empty(), "busy", "x".repeat(500), new Command.OpenPlan());
    for (int i = 0; i < commands; i++) {
      one.replica().submit(open).join();
    }
  }

  @Test
  void logsEveryCommandWithAuthorReasonAndOutcome() {
    Planner planner = one.planner();
    long zone = planner.importZone(address("api.example.", "192.0.2.1"));
    one.node()
        .plans()
        .openPlan(
            OpenPlanRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("more capacity"))
                .build());

    List<AuditEntry> entries = entries(after(0));

    assertThat(entries)
        .extracting(AuditEntry::getCommand)
        .containsExactly("OpenPlan", "StageRecordSets", "SealPlan", "ImportZone", "OpenPlan");
    assertThat(entries).extracting(AuditEntry::getSequence).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(entries).allMatch(AuditEntry::getAccepted);
    assertThat(entries.get(3).getSubjectsList()).containsExactly("zone example.", "plan " + zone);
    assertThat(entries.getLast().getReason()).isEqualTo("more capacity");
    assertThat(entries.getLast().getCaller()).isEqualTo("tester");
    assertThat(entries.getLast().getRevision()).isEqualTo(5);
    assertThat(entries.getLast().getAt().getSeconds()).isPositive();
  }

  @Test
  void logsARefusedCommandWithRuleLimitAndFigure() {
    Planner planner = one.planner();
    long late = planner.importZone(address("api.example.", "192.0.2.1"));
    planner.enactAll(planner.seal(address("api.example.", "192.0.2.2")));
    Failures.refusal(() -> planner.enactAll(late));

    AuditEntry entry = entries(after(0)).getLast();

    assertThat(entry.getCommand()).isEqualTo("EnactPlan");
    assertThat(entry.getAccepted()).isFalse();
    assertThat(entry.getResult()).isEqualTo("refused");
    assertThat(entry.getRefusalsList())
        .anySatisfy(refusal ->
            assertThat(refusal).contains("stale-generation", "api.example.", "generation"));
  }

  private void useFormat(int format) {
    one.replica().continueFrom(one.replica().applied().state().with(Rules.of(format)));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void aNameThatLooksLikeATimeIsOnlyAName(int format) {
    useFormat(format);
    RevokeRoleRequest revoke =
        RevokeRoleRequest.newBuilder()
            .setPrincipal("2026-01-01T10:00Z")
            .setRole(AccessRole.ACCESS_ROLE_READER)
            .setScope(AccessScope.newBuilder().setStore(true))
            .build();

    Refusal refusal =
        Failures.refusal(
            () -> AccessServiceGrpc.newBlockingStub(one.node().channel()).revokeRole(revoke));
    apply(1);

    assertThat(refusal.getMessage()).startsWith("2026-01-01T10:00Z has no role (role-not-granted)");
    assertThat(entries(after(0))).hasSize(2);
    assertThat(entries(after(0)).getFirst().getRefusalsList())
        .containsExactly(
            format == 5
                ? "role-not-granted at 2026-01-01T10:00Z: the rule asks for reader over the store; found no role"
                : "2026-01-01T10:00Z has no role (role-not-granted)");
  }

  @Test
  void namesTheSettingThatRefusedEvenAfterItIsGone() {
    Planner planner = one.planner();
    planner.importZone(address("api.example.", "192.0.2.1", "192.0.2.2"));
    SetGuardsRequest none =
        SetGuardsRequest.newBuilder()
            .setZone("example.")
            .setEndpoint("api.example.")
            .setSettings(GuardSettings.getDefaultInstance())
            .build();
    one.node()
        .guards()
        .setGuards(
            none.toBuilder().setSettings(GuardSettings.newBuilder().setMinAddresses(2)).build());
    long plan = planner.seal(address("api.example.", "192.0.2.1"));
    Failures.refusal(() -> planner.enactAll(plan));
    one.node().guards().setGuards(none);

    AuditEntry entry = entries(after(0)).reversed().get(1);

    assertThat(entry.getRefusalsList())
        .containsExactly(
            "api.example. would have 1 address; its own setting requires 2 (min-addresses)");
    assertThat(entry.getRefusalDetails(0).getCause()).isEqualTo("too-few-addresses");
    assertThat(entry.getRefusalDetails(0).getFieldsMap())
        .containsEntry("least", "2")
        .containsEntry("set_by", "endpoint");
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void showsWhichEntryMadeAPlanLive(int format) {
    useFormat(format);
    Planner planner = one.planner();
    long imported = planner.importZone(address("api.example.", "192.0.2.1"));
    long plan = planner.seal(address("api.example.", "192.0.2.2"));
    planner.enactAll(plan);
    planner.enactAll(plan);
    Failures.refusal(() -> planner.enactAll(imported));

    assertThat(entries(after(0)))
        .filteredOn(entry -> entry.getEnactedPlan() > 0)
        .extracting(AuditEntry::getEnactedPlan, AuditEntry::getUnchanged)
        .containsExactly(
            tuple(imported, false), tuple(plan, false), tuple(plan, true), tuple(imported, true));
  }

  @Test
  void anEntryThatCannotBeShownDoesNotEndTheStream() {
    State empty = State.EMPTY;
    // No calendar has this time.
    var facts = new Facts(List.of(new RequestIdReused("r-1", Instant.MAX)), 1, false, 0, List.of());
    var broken =
        new dev.holdfast.protocol.state.AuditEntry(
            1,
            Instant.EPOCH,
            0,
            "ada",
            "",
            "OpenPlan",
            List.of(),
            false,
            "refused",
            List.of(),
            Optional.of(facts));
    one.replica()
        .continueFrom(
            new State(
                empty.rules(),
                empty.counters(),
                empty.zones(),
                empty.plans(),
                empty.targets(),
                empty.backends(),
                empty.freezes(),
                empty.overrides(),
                empty.access(),
                empty.requests(),
                empty.audit().with(broken),
                empty.planners(),
                empty.drains(),
                empty.sources(),
                empty.verdicts(),
                empty.rejections()));
    apply(1);

    List<AuditEntry> entries = entries(after(0));

    assertThat(entries).extracting(AuditEntry::getCaller).containsExactly("ada", "busy");
    assertThat(entries.getFirst().getResult()).contains("cannot be shown in full");
    assertThat(entries.getFirst().getRefusals(0)).contains("r-1");
  }

  @Test
  void invalidRequestsHaveNoEntry() {
    Failures.of(
        Failure.InvalidInput.class,
        () ->
            one.node()
                .plans()
                .openPlan(
                    OpenPlanRequest.newBuilder()
                        .setHeader(RequestHeader.newBuilder().setRequestId("not an id"))
                        .build()));

    assertThat(entries(after(0))).isEmpty();
  }

  @Test
  void aStreamContinuesAfterAGivenSequence() {
    apply(20);

    assertThat(entries(after(17)))
        .extracting(AuditEntry::getSequence)
        .containsExactly(18L, 19L, 20L);
    assertThat(entries(after(20))).isEmpty();
  }

  @Test
  void refusesASequenceThatDoesNotExistYet() {
    apply(3);

    Failure.InvalidInput invalid = Failures.of(Failure.InvalidInput.class, () -> entries(after(4)));

    assertThat(invalid).isEqualTo(new Failure.InvalidInput("after_sequence", "4 is not in 0..3"));
  }

  @Test
  void aStreamFromATimeReportsWhetherEarlierEntriesAreGone() {
    apply(AuditLog.KEPT + 5);
    Instant tenth = one.replica().applied().state().audit().entries().get(1_000L).at();

    Iterator<StreamAuditResponse> recent = one.node().audit().streamAudit(since(tenth));
    Iterator<StreamAuditResponse> all = one.node().audit().streamAudit(since(Instant.EPOCH));

    assertThat(recent.next().getEarlierGone()).isFalse();
    assertThat(recent.next().getEntries(0).getSequence()).isBetween(6L, 1_000L);
    assertThat(all.next().getEarlierGone()).isTrue();
    assertThat(all.next().getEntries(0).getSequence()).isEqualTo(6);
    assertThat(entries(since(Instant.now().plusSeconds(3600)))).isEmpty();
  }

  @Test
  void reportsDroppedEntriesWithTheOldestOneKept() {
    apply(AuditLog.KEPT + 5);

    Failure.AuditGone gone = Failures.of(Failure.AuditGone.class, () -> entries(after(4)));

    assertThat(gone).isEqualTo(new Failure.AuditGone(4, 6));
    assertThat(gone.message()).contains("start after 5");
    assertThat(entries(after(5)))
        .hasSize(AuditLog.KEPT)
        .extracting(AuditEntry::getSequence)
        .containsExactlyElementsOf(LongStream.rangeClosed(6, AuditLog.KEPT + 5).boxed().toList());
  }

  @Test
  void aStreamSendsEachCommandWhenItIsApplied() {
    Iterator<StreamAuditResponse> stream = one.node().audit().streamAudit(following(0));
    assertThat(stream.next().getHeader().getNodeId()).isEqualTo("n1");

    List<AuditEntry> received = new ArrayList<>();
    for (int i = 1; i <= 70; i++) {
      apply(1);
      while (received.size() < i) {
        received.addAll(stream.next().getEntriesList());
      }
    }

    assertThat(received)
        .extracting(AuditEntry::getSequence)
        .containsExactlyElementsOf(LongStream.rangeClosed(1, 70).boxed().toList());
    assertThat(received).filteredOn(entry -> !entry.getAccepted()).hasSize(6);
  }

  @Test
  void aSlowStreamEndsWithItsPositionAndSkipsNothing() throws InterruptedException {
    apply(100);
    BlockingClientCall<?, StreamAuditResponse> stream =
        AuditServiceGrpc.newBlockingV2Stub(one.node().channel()).streamAudit(following(0));
    apply(5 * AuditLog.KEPT);

    List<AuditEntry> received = new ArrayList<>();
    Failure.AuditGone gone = readToItsEnd(stream, received);

    assertThat(received)
        .extracting(AuditEntry::getSequence)
        .containsExactlyElementsOf(LongStream.rangeClosed(1, received.size()).boxed().toList());
    assertThat(gone.afterSequence()).isEqualTo(received.size());
    assertThat(gone.oldestSequence()).isGreaterThan(received.size() + 1L);
  }

  private static Failure.AuditGone readToItsEnd(
      BlockingClientCall<?, StreamAuditResponse> stream, List<AuditEntry> received)
      throws InterruptedException {
    try {
      while (true) {
        received.addAll(stream.read().getEntriesList());
      }
    } catch (StatusException ended) {
      assertThat(Failure.of(ended)).isInstanceOf(Failure.AuditGone.class);
      return (Failure.AuditGone) Failure.of(ended);
    }
  }

  @Test
  void shutdownEndsStreamsWithTheirPositions() {
    apply(3);
    Iterator<StreamAuditResponse> stream = one.node().audit().streamAudit(following(0));
    stream.next();
    assertThat(stream.next().getLastSequence()).isEqualTo(3);

    one.node().shutDown();

    Failure.Unavailable ended = Failures.of(Failure.Unavailable.class, stream::next);
    assertThat(ended.message()).contains("n1 is being shut down", "audit entry 3");
  }
}
