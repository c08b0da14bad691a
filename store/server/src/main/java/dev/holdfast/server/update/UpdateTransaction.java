package dev.holdfast.server.update;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.contract.Failure;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.dns.update.UpdateEvaluation;
import dev.holdfast.dns.update.UpdateResult;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Applied;
import dev.holdfast.server.translation.Disclosure;
import dev.holdfast.server.translation.RefusalText;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.TransactResponse;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// Carries out an update as one transaction.
///
/// If a name has changed since the update was evaluated, the transaction has no effect, and the
/// update is evaluated again. Each attempt has a request id that is derived from the message, so a
/// repeated message gets the outcome of the first copy.
public final class UpdateTransaction {

  /// Clients repeat a message after 2 to 5 seconds.
  private static final long TIMEOUT_SECONDS = 4;

  private static final long PAUSE_MILLIS = 20;

  private final Supplier<CompletableFuture<Applied>> upToDate;
  private final Supplier<Applied> answering;
  private final LeaderCalls leader;

  /// @param upToDate the state with everything that was acknowledged before the call
  /// @param answering the state that this node's DNS answers come from
  public UpdateTransaction(
      Supplier<CompletableFuture<Applied>> upToDate,
      Supplier<Applied> answering,
      LeaderCalls leader) {
    this.upToDate = upToDate;
    this.answering = answering;
    this.leader = leader;
  }

  /// An update to carry out.
  ///
  /// @param id the same for each copy of the message, and for no other message
  /// @param reason for the audit log
  record Order(Message message, String caller, String id, String reason) {}

  UpdateOutcome carryOut(Order order) throws InterruptedException {
    Deadline end = Deadline.after(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    String problem = "other changes kept changing the names of the update; try again";
    int overtaken = 0;
    while (!end.isExpired()) {
      try {
        Optional<UpdateOutcome> outcome = attempt(order, order.id() + "-" + overtaken, end);
        if (outcome.isPresent()) {
          return outcome.get();
        }
        overtaken++;
      } catch (StatusRuntimeException thrown) {
        Failure failure = Failure.of(thrown);
        Optional<UpdateOutcome> refusal = refusal(failure);
        if (refusal.isPresent()) {
          return refusal.get();
        }
        problem = failure.message();
        Thread.sleep(PAUSE_MILLIS);
      } catch (ExecutionException | TimeoutException unconfirmed) {
        problem = "this node has no contact to a majority of the nodes";
        Thread.sleep(PAUSE_MILLIS);
      }
    }
    return UpdateOutcome.failed(problem);
  }

  /// Empty if a name has changed since it was read.
  private Optional<UpdateOutcome> attempt(Order order, String id, Deadline end)
      throws InterruptedException, ExecutionException, TimeoutException {
    State state =
        upToDate.get().get(end.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS).state();
    Optional<Refusal> forbidden = forbidden(state, order);
    if (forbidden.isPresent()) {
      return Optional.of(UpdateOutcome.refused(RefusalText.of(forbidden.get())));
    }
    Optional<Outcome> earlier =
        state.requests().find(id).map(repeated -> repeated.reply().outcome());
    if (earlier.isPresent()) {
      return outcome(
          Disclosure.of(
              Permissions.disclosed(earlier.get(), state, order.caller()), state, order.caller()));
    }
    return switch (UpdateEvaluation.evaluate(state.zones(), order.message())) {
      case UpdateResult.Rejected rejected ->
          Optional.of(new UpdateOutcome(rejected.rcode(), rejected.reason()));
      case UpdateResult.Accepted accepted ->
          accepted.changed().isEmpty() || transact(state, accepted, order, id, end)
              ? Optional.of(UpdateOutcome.done(accepted.ignored()))
              : Optional.empty();
    };
  }

  private static Optional<UpdateOutcome> outcome(Outcome earlier) {
    return switch (earlier) {
      case Outcome.Refused refused ->
          Optional.of(UpdateOutcome.refused(RefusalText.of(refused.refusals().getFirst())));
      case Outcome.Transacted made when !made.held() -> Optional.empty();
      default -> Optional.of(UpdateOutcome.DONE);
    };
  }

  /// Checks the caller's roles. The leader checks them too, but without this check the answers to
  /// prerequisites would reveal records to callers who may not read them. Names outside the zone
  /// are left to the evaluation, which answers NOTZONE.
  private static Optional<Refusal> forbidden(State state, Order order) {
    return Stream.concat(
            forbidden(state, order, Section.UPDATE, Role.OPERATOR),
            forbidden(state, order, Section.PREREQ, Role.READER))
        .findFirst();
  }

  private static Stream<Refusal> forbidden(State state, Order order, int section, Role role) {
    List<Record> zone = order.message().getSection(Section.ZONE);
    return order.message().getSection(section).stream()
        .filter(record -> zone.isEmpty() || record.getName().subdomain(zone.getFirst().getName()))
        .map(record -> new Area.Name(endpoint(state, order, record)))
        .flatMap(name -> Permissions.judge(state, order.caller(), role, name).stream());
  }

  /// The endpoint of the record. At a zone cut, the message's zone has a side of its own.
  private static DomainName endpoint(State state, Order order, Record record) {
    DomainName owner = DnsjavaRecords.name(record.getName());
    return order.message().getSection(Section.ZONE).stream()
        .findFirst()
        .map(zone -> DnsjavaRecords.name(zone.getName()))
        .filter(zone -> owner.isWithin(zone) && state.zones().find(zone).isPresent())
        .map(zone -> state.zones().nameIn(zone, owner))
        .orElse(owner);
  }

  /// Returns whether all names were still the same. After a change, waits until this node answers
  /// with it: clients read back what they wrote.
  private boolean transact(
      State state, UpdateResult.Accepted update, Order order, String id, Deadline end)
      throws InterruptedException {
    RequestHeader header =
        RequestHeader.newBuilder().setRequestId(id).setReason(order.reason()).build();
    TransactResponse response =
        leader.transact(
            TransactMessage.of(state, update, header),
            order.caller(),
            Duration.ofNanos(end.timeRemaining(TimeUnit.NANOSECONDS)));
    while (response.getComparisonsHeld()
        && answering.get().index() < response.getHeader().getLogIndex()
        && !end.isExpired()) {
      Thread.sleep(1);
    }
    return response.getComparisonsHeld();
  }

  /// Empty if another try may succeed.
  private static Optional<UpdateOutcome> refusal(Failure failure) {
    return switch (failure) {
      // A copy of the message was faster; the next try finds its outcome.
      case Failure.Refused refused
          when refused.refusals().getFirst().getRule().equals(Rule.REQUEST_ID_REUSED) ->
          Optional.empty();
      case Failure.Refused _, Failure.NotPermitted _, Failure.Unauthenticated _ ->
          Optional.of(UpdateOutcome.refused(failure.message()));
      case Failure.InvalidInput _ -> Optional.of(UpdateOutcome.refused(failure.message()));
      case Failure.Throttled _, Failure.OverLimit _, Failure.Broken _ ->
          Optional.of(UpdateOutcome.failed(failure.message()));
      case Failure.Unavailable _, Failure.TlsMismatch _, Failure.TooLate _ -> Optional.empty();
      case Failure.OutcomeUnknown _, Failure.OutcomeForgotten _ -> Optional.empty();
      case Failure.NotFound _, Failure.HistoryGone _, Failure.AuditGone _ -> Optional.empty();
    };
  }
}
