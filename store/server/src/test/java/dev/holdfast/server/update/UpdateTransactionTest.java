package dev.holdfast.server.update;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Failure;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Applied;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Goal: an update gets an error only if it will never be applied, or with the reason that its
/// outcome is unknown. Each call of the leader takes 15 seconds on the test's clock.
class UpdateTransactionTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final Applied STORE =
      new Applied(
          1,
          State.EMPTY.with(
              State.EMPTY
                  .zones()
                  .with(Zone.create(ZONE, new Soa(60, ZONE, ZONE, 60, 60, 600, 60), 0))));

  private static final Failure LOST =
      new Failure.OutcomeUnknown("", true, "the leader has changed");
  private static final Failure NO_LEADER = new Failure.Unavailable("no leader", Duration.ZERO);
  private static final Failure FULL = new Failure.OverLimit("disk", "1 GiB", "2 GiB");
  private static final Failure BUSY =
      new Failure.OverLimit("calls", "1 a second", "one more", Optional.of(Duration.ofMillis(1)));

  private final Queue<Failure> failures = new ArrayDeque<>();
  private final List<TransactRequest> sent = new ArrayList<>();
  private long nanos;
  private final UpdateTransaction transaction =
      new UpdateTransaction(
          () -> CompletableFuture.completedFuture(STORE),
          () -> STORE,
          (request, _, _) -> transact(request),
          new LostAddresses(InstantSource.system()),
          () -> nanos);

  private TransactResponse transact(TransactRequest request) {
    sent.add(request);
    nanos += Duration.ofSeconds(15).toNanos();
    if (!failures.isEmpty()) {
      throw failures.remove().toException();
    }
    return TransactResponse.newBuilder().setComparisonsHeld(true).build();
  }

  private UpdateTransaction.Order order() throws IOException {
    Update update = new Update(Name.fromConstantString("example."));
    update.add(Name.fromConstantString("www.example."), Type.A, 60, "192.0.2.1");
    return transaction.order(update, "dhcp", Optional.empty(), "id", "a test", false);
  }

  private UpdateOutcome after(Failure... first) throws Exception {
    failures.addAll(List.of(first));
    return transaction.carryOut(order(), () -> {});
  }

  @Test
  void repeatsALostTransactionUntilTheLogHasDecided() throws Exception {
    assertThat(after(LOST, NO_LEADER, FULL)).isEqualTo(UpdateOutcome.DONE);
    assertThat(sent).hasSize(4).containsOnly(sent.getFirst());
  }

  @Test
  void aRefusalByTheLogIsTheOutcomeOfALostTransaction() throws Exception {
    Refusal frozen = Refusal.newBuilder().setRule("frozen").build();

    assertThat(
            after(
                    LOST,
                    new Failure.Refused(
                        List.of(frozen), ResponseHeader.newBuilder().setRevision(1).build()))
                .rcode())
        .isEqualTo(Rcode.REFUSED);
  }

  @Test
  void reportsAnOutcomeThatStaysUnknownAsSuch() throws Exception {
    assertThat(after(LOST, NO_LEADER, NO_LEADER, NO_LEADER))
        .isEqualTo(UpdateOutcome.unknown("no leader"));
  }

  @Test
  void failsEarlyWithoutALeader() throws Exception {
    assertThat(after(NO_LEADER, NO_LEADER)).isEqualTo(UpdateOutcome.failed("no leader"));
    assertThat(after()).isEqualTo(UpdateOutcome.DONE);
    assertThat(after(NO_LEADER)).as("a new outage").isEqualTo(UpdateOutcome.DONE);
  }

  @Test
  void waitsWhileTheCallerIsAtALimitThatPasses() throws Exception {
    assertThat(after(BUSY, BUSY, BUSY)).isEqualTo(UpdateOutcome.DONE);
    assertThat(after(FULL)).isEqualTo(UpdateOutcome.failed(FULL.message()));
  }

  @Test
  void doesNotSendAnUpdateThatHasWaitedTooLong() throws Exception {
    UpdateTransaction.Order order = order();
    nanos += UpdateTransaction.TIMEOUT.toNanos();

    assertThat(transaction.carryOut(order, () -> {}).reason()).startsWith("not applied");
    assertThat(sent).isEmpty();
  }
}
