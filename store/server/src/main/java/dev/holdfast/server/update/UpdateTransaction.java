package dev.holdfast.server.update;

import dev.holdfast.access.Area;
import dev.holdfast.access.KeyLimit;
import dev.holdfast.access.Role;
import dev.holdfast.contract.Failure;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.dns.tsig.UpdateLimit;
import dev.holdfast.dns.update.UpdateEvaluation;
import dev.holdfast.dns.update.UpdateResult;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.NeededRoles;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Applied;
import dev.holdfast.server.change.UsableOverrides;
import dev.holdfast.server.translation.refusal.Redaction;
import dev.holdfast.server.translation.refusal.RefusalText;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import dev.holdfast.zone.Zones;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// Carries out an update as one transaction.
///
/// If a name has changed since the update was evaluated, the transaction has no effect, and the
/// update is evaluated again. Each attempt has a request id that is derived from the message, so a
/// repeated message gets the outcome of the first copy.
///
/// A transaction whose response is lost may still be in the log. It is therefore sent again,
/// unchanged, until the log has decided on its request id. An error before that could be untrue.
public final class UpdateTransaction {

  /// No transaction begins later than this after the update's arrival. The search for a lost
  /// outcome may take as long again.
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  /// How long an update waits for a cluster that decides nothing. Clients repeat a message after 2
  /// to 5 seconds, and an early error lets them try another node.
  static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(4);

  private static final Duration PAUSE = Duration.ofMillis(50);

  private final Supplier<CompletableFuture<Applied>> upToDate;
  private final Supplier<Applied> answering;
  private final Leader leader;
  private final LostAddresses lostAddresses;
  private final UpdateWarnings warnings = new UpdateWarnings();
  private final LongSupplier nanos;

  /// When attempts began to fail; empty if the last one has reached a decision. All updates share
  /// it, so those that have waited through an outage in the queue do not wait for it again.
  private final AtomicReference<OptionalLong> outageBegan =
      new AtomicReference<>(OptionalLong.empty());

  /// @param upToDate the state with everything that was acknowledged before the call
  /// @param answering the state that this node's DNS answers come from
  /// @param nanos a clock like [System#nanoTime]
  public UpdateTransaction(
      Supplier<CompletableFuture<Applied>> upToDate,
      Supplier<Applied> answering,
      Leader leader,
      LostAddresses lostAddresses,
      LongSupplier nanos) {
    this.upToDate = upToDate;
    this.answering = answering;
    this.leader = leader;
    this.lostAddresses = lostAddresses;
    this.nanos = nanos;
  }

  /// An update to carry out.
  ///
  /// @param id the same for each copy of the message, and for no other message
  /// @param reason for the audit log
  /// @param isZoneHidden whether the zone is private to other networks than that of the sender
  record Order(
      Message message,
      String caller,
      Optional<KeyLimit> limit,
      String id,
      String reason,
      boolean isZoneHidden,
      long arrivedNanos) {}

  /// The result of one attempt.
  private sealed interface Attempt {

    /// @param revision this node must answer DNS from it before the response is sent
    record Decided(UpdateOutcome outcome, long revision) implements Attempt {
      Decided(UpdateOutcome error) {
        this(error, 0);
      }
    }

    /// A name has changed since it was read.
    record Overtaken() implements Attempt {}

    /// The leader works, but the caller is at one of its limits.
    record Busy(String problem, Duration pause) implements Attempt {}

    /// The cluster has decided nothing, and no transaction is under way.
    record Failed(String problem) implements Attempt {}
  }

  Order order(
      Message message,
      String caller,
      Optional<KeyLimit> limit,
      String id,
      String reason,
      boolean isZoneHidden) {
    return new Order(message, caller, limit, id, reason, isZoneHidden, nanos.getAsLong());
  }

  /// The names at which `order` keeps its place in the queue. A name that the caller may not write
  /// is paired with the caller, so that it cannot hold up the updates of the name's owners.
  Set<?> names(Order order) {
    State state = answering.get().state();
    return Stream.of(Section.PREREQ, Section.UPDATE)
        .flatMap(section -> order.message().getSection(section).stream())
        .map(record -> endpoint(state, order, record))
        .map(name ->
            Permissions.judge(state, order.caller(), Role.WRITER, new Area.Name(name)).isEmpty()
                    && order.limit().stream().allMatch(it -> it.allows(name))
                ? name
                : Map.entry(name, order.caller()))
        .collect(Collectors.toSet());
  }

  /// After a success, waits until this node answers with it: clients read back what they wrote.
  ///
  /// @param decided is called before that wait
  UpdateOutcome carryOut(Order order, Runnable decided) throws InterruptedException {
    Attempt.Decided decision = decide(order);
    decided.run();
    long began = nanos.getAsLong();
    while (answering.get().state().revision() < decision.revision() && !hasPassed(TIMEOUT, began)) {
      Thread.sleep(2);
    }
    return decision.outcome();
  }

  private boolean hasPassed(Duration time, long sinceNanos) {
    return nanos.getAsLong() - sinceNanos >= time.toNanos();
  }

  private Attempt.Decided decide(Order order) throws InterruptedException {
    String problem = "it has waited %d s behind other updates".formatted(TIMEOUT.toSeconds());
    int overtaken = 0;
    while (!hasPassed(TIMEOUT, order.arrivedNanos())) {
      switch (attempt(order, order.id() + "-" + overtaken)) {
        case Attempt.Decided decided -> {
          outageBegan.set(OptionalLong.empty());
          return decided;
        }
        case Attempt.Overtaken _ -> {
          problem = "other changes kept changing the names of the update";
          overtaken++;
        }
        case Attempt.Busy busy -> {
          problem = busy.problem();
          Thread.sleep(busy.pause().plus(PAUSE));
        }
        case Attempt.Failed failed -> {
          problem = failed.problem();
          if (hasPassed(OUTAGE_TIMEOUT, noteOutage())
              && hasPassed(OUTAGE_TIMEOUT, order.arrivedNanos())) {
            return new Attempt.Decided(UpdateOutcome.failed(problem));
          }
          Thread.sleep(PAUSE);
        }
      }
    }
    return new Attempt.Decided(UpdateOutcome.failed(problem));
  }

  /// Returns when the outage began.
  private long noteOutage() {
    return outageBegan.updateAndGet(began -> OptionalLong.of(began.orElseGet(nanos))).orElseThrow();
  }

  private Attempt attempt(Order order, String id) throws InterruptedException {
    State state;
    try {
      state = upToDate.get().get(OUTAGE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS).state();
    } catch (ExecutionException | TimeoutException unconfirmed) {
      return new Attempt.Failed("this node has no contact with a majority of the nodes");
    }
    Optional<Refusal> forbidden = forbidden(state, order);
    if (forbidden.isPresent()) {
      return refused(forbidden.get());
    }
    Optional<Outcome> earlier =
        state.requests().find(id).map(repeated -> repeated.reply().outcome());
    if (earlier.isPresent()) {
      return repeated(earlier.get(), state, order.caller());
    }
    Zones zones = order.isZoneHidden() ? Zones.NONE : state.zones();
    Optional<String> beyondLimit =
        order.limit().flatMap(it -> UpdateLimit.refusal(it, zones, order.message()));
    if (beyondLimit.isPresent()) {
      return new Attempt.Decided(UpdateOutcome.refused(beyondLimit.get(), UpdateLimit.RULE));
    }
    return switch (UpdateEvaluation.evaluate(zones, order.message())) {
      case UpdateResult.Rejected rejected ->
          new Attempt.Decided(new UpdateOutcome(rejected.rcode(), rejected.reason()));
      case UpdateResult.Accepted accepted ->
          accepted.changed().isEmpty()
              ? new Attempt.Decided(UpdateOutcome.done(accepted.ignored()), state.revision())
              : transact(state, accepted, order, id);
    };
  }

  private static Attempt repeated(Outcome earlier, State state, String caller) {
    return switch (Redaction.of(Permissions.disclosed(earlier, state, caller), state, caller)) {
      case Outcome.Refused refused -> refused(refused.refusals().getFirst());
      case Outcome.Transacted made when !made.held() -> new Attempt.Overtaken();
      default -> new Attempt.Decided(UpdateOutcome.DONE, state.revision());
    };
  }

  private static Attempt refused(Refusal refusal) {
    return new Attempt.Decided(UpdateOutcome.refused(RefusalText.of(refusal), refusal.rule()));
  }

  /// Checks the caller's roles. The leader checks them too, but without this check the answers to
  /// prerequisites would reveal records to callers who may not read them. Names outside the zone
  /// are left to the evaluation, which answers NOTZONE.
  private static Optional<Refusal> forbidden(State state, Order order) {
    return Stream.concat(
            forbidden(state, order, Section.UPDATE, NeededRoles.toWrite(state, List.of())),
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

  private Attempt transact(State state, UpdateResult.Accepted update, Order order, String id)
      throws InterruptedException {
    RequestHeader header =
        RequestHeader.newBuilder().setRequestId(id).setReason(order.reason()).build();
    boolean isOperator =
        UsableOverrides.mayUseAll(state, order.caller(), update.changed().keySet());
    TransactRequest request = TransactMessage.of(state, update, header, order.caller());
    long began = nanos.getAsLong();
    boolean mayBeInLog = false;
    while (true) {
      try {
        TransactResponse response = leader.transact(request, order.caller(), OUTAGE_TIMEOUT);
        if (!response.getComparisonsHeld()) {
          return new Attempt.Overtaken();
        }
        long revision = response.getHeader().getRevision();
        lostAddresses.examine(state, update.changed(), order.caller(), revision);
        warnings.log(response.getHeader().getRecordWarningsList(), order.caller());
        return new Attempt.Decided(UpdateOutcome.done(update.ignored()), revision);
      } catch (StatusRuntimeException thrown) {
        Failure failure = Failure.of(thrown);
        mayBeInLog |= failure instanceof Failure.OutcomeUnknown;
        if (!mayBeInLog || isDecidedByLog(failure)) {
          return failed(failure, isOperator);
        }
        if (hasPassed(TIMEOUT, began)) {
          return new Attempt.Decided(UpdateOutcome.unknown(failure.message()));
        }
        Thread.sleep(PAUSE);
      }
    }
  }

  private static boolean isDecidedByLog(Failure failure) {
    return switch (failure) {
      case Failure.Refused refused -> refused.header().isPresent();
      case Failure.NotPermitted denied -> denied.header().isPresent();
      case Failure.Throttled _ -> true;
      default -> false;
    };
  }

  private static Attempt failed(Failure failure, boolean isOperator) {
    String reason = failure.message();
    return switch (failure) {
      case Failure.Refused refused -> {
        String rule = refused.refusals().getFirst().getRule();
        String advice =
            OverrideAdvice.needed(refused.refusals())
                .map(needed ->
                    ". "
                        + (isOperator
                            ? OverrideAdvice.forNames(needed, false)
                            : OverrideAdvice.FOR_WRITER))
                .orElse("");
        // A copy of the message was faster at another node; the next attempt finds its outcome.
        yield rule.equals(Rule.REQUEST_ID_REUSED)
            ? new Attempt.Busy(reason, Duration.ZERO)
            : new Attempt.Decided(UpdateOutcome.refused(reason + advice, rule));
      }
      case Failure.NotPermitted _, Failure.Unauthenticated _, Failure.InvalidInput _ ->
          new Attempt.Decided(UpdateOutcome.refused(reason));
      case Failure.OverLimit limit when limit.retryAfter().isPresent() ->
          new Attempt.Busy(reason, limit.retryAfter().orElseThrow());
      case Failure.Throttled _, Failure.OverLimit _ ->
          new Attempt.Decided(UpdateOutcome.failed(reason));
      case Failure.OutcomeUnknown _, Failure.OutcomeForgotten _, Failure.Broken _ ->
          new Attempt.Decided(UpdateOutcome.unknown(reason));
      case Failure.Unavailable _, Failure.TlsMismatch _, Failure.TooLate _ ->
          new Attempt.Failed(reason);
      case Failure.NotFound _, Failure.HistoryGone _, Failure.AuditGone _ ->
          new Attempt.Failed(reason);
    };
  }
}
