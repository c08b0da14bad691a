package dev.holdfast.server.change;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.backend.BackendReports;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.format.Feature;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Times;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.AlarmException;
import dev.holdfast.replica.Committed;
import dev.holdfast.replica.HeapShortageException;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.replica.OutcomeUnknownException;
import dev.holdfast.replica.OverloadedException;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.RequestTooLargeException;
import dev.holdfast.replica.consistency.Alarm;
import dev.holdfast.replica.heap.HeapShortage;
import dev.holdfast.server.call.AsyncResponse;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.Forwarding;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.call.WaitLimit;
import dev.holdfast.server.effect.ActionCommands;
import dev.holdfast.server.effect.AppliedCommand;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.tracing.ChangeSpans;
import dev.holdfast.server.translation.RequestKeys;
import dev.holdfast.server.translation.refusal.Redaction;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.ResponseHeader;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Submits changes to the replicated log, and returns their outcomes. Every service that changes
/// the store goes through this class. It runs on the leader, because other nodes forward such
/// calls.
///
/// [#answer] responds asynchronously, and serves the frequent writes of record sets. [#make] waits
/// for the outcome. [#begin] submits a change and lets the caller wait later, so that several can
/// be under way.
public final class Changes {

  private static final Logger LOG = LoggerFactory.getLogger(Changes.class);

  private static final Duration RETRY_AFTER = Duration.ofMillis(200);

  /// How far the clocks of two leaders may differ without harm. One leader's clock stamps the
  /// stored replies, and another's decides whether they reach back to a request's first attempt.
  private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(1);

  private final Replica replica;
  private final RequestedEffects effects;
  private final ResponseHeaders headers;
  private final Reviews reviews;
  private final Consumer<String> refusedRules;
  private final DenialLog denials = new DenialLog(System::nanoTime);
  private final Executor answering =
      new SerialExecutor(Executors.newVirtualThreadPerTaskExecutor());

  /// @param refusedRules receives the rule of every refusal
  public Changes(
      Replica replica, ResponseHeaders headers, Reviews reviews, Consumer<String> refusedRules) {
    this.replica = replica;
    this.effects = new RequestedEffects(replica);
    this.headers = headers;
    this.reviews = reviews;
    this.refusedRules = refusedRules;
  }

  /// The outcome of an accepted change.
  ///
  /// @param after the state after the change, or a later one
  public record Accepted<O extends Outcome>(O outcome, ResponseHeader header, State after) {

    public Accepted<O> withWarnings(List<String> more) {
      return more.isEmpty()
          ? this
          : new Accepted<>(outcome, header.toBuilder().addAllWarnings(more).build(), after);
    }

    /// The change is made, so a failure of its review must not look like a failure of the change.
    public Accepted<O> reviewed(Supplier<Warnings> review) {
      try {
        return new Accepted<>(outcome, review.get().addedTo(header), after);
      } catch (RuntimeException failure) {
        LOG.error("The record checks have failed for revision {}", header.getRevision(), failure);
        return withWarnings(
            List.of(
                "Warning: the change is made, but its record checks have failed. The log of node %s has the cause."
                    .formatted(header.getNodeId())));
      }
    }
  }

  /// Puts `command`, made from `message`, through the log and waits for the outcome.
  ///
  /// @param expected the type of the command's outcome if it is not refused
  public <O extends Outcome> Accepted<O> make(Message message, Command command, Class<O> expected) {
    RequestHeader header = header(message);
    Request request = request(message, header, command);
    if (header.getFailOnWarnings() && !isAnswered(header)) {
      refuseWarnings(message, request);
    }
    return header.getWithEffect() && ActionCommands.isAct(message)
        ? effects.around(request, () -> begin(message, request, expected).get())
        : begin(message, request, expected).get();
  }

  /// Tries the request on a copy of the state. If the store would refuse it, it goes on to the log,
  /// which gives the refusal with its advice and remembers it.
  private void refuseWarnings(Message message, Request request) {
    judge(request);
    SerialExecutor.pass();
    State now = state();
    if (Formats.of(request.command()) <= now.rules().format()) {
      AppliedCommand act = AppliedCommand.tried(now, request.caller(), request.command(), now());
      if (!act.isRefused()) {
        reviews.ofTrial(message, act).refuse();
      }
    }
  }

  /// The header of any request that changes the store.
  public static RequestHeader header(Message request) {
    return (RequestHeader)
        request.getField(request.getDescriptorForType().findFieldByName("header"));
  }

  public Reviews reviews() {
    return reviews;
  }

  /// Puts `command`, made from `message`, through the log, and sends a response that has nothing
  /// but its header.
  @SuppressWarnings("unchecked")
  public <R extends Message> void acknowledge(
      Message message, Command command, StreamObserver<R> caller, R empty) {
    var field = empty.getDescriptorForType().findFieldByName("header");
    var header = make(message, command, Outcome.class).header();
    caller.onNext((R) empty.toBuilder().setField(field, header).build());
    caller.onCompleted();
  }

  /// Wraps `command` in a request, with the caller and the request id.
  public Request request(Message message, RequestHeader header, Command command) {
    Instant now = replica.clock().now();
    RequestKeys.triedFor(header, now)
        .ifPresent(since -> requireRemembered(header.getRequestId(), since, now));
    String caller = CallerInterceptor.name();
    return new Request(
        key(message, header, caller), caller, reason(header.getReason()), fitted(command));
  }

  /// A leader whose state is behind may leave out a field that the cluster could store already.
  /// That is as harmless as it was a moment earlier.
  private Command fitted(Command command) {
    return Formats.fitted(command, state().rules().format());
  }

  /// The key by which the store recognizes a repeated request. If an older release has already
  /// carried this request out, it is that release's form of the key, so that the caller gets the
  /// stored outcome during an upgrade too.
  private Optional<Request.Key> key(Message message, RequestHeader header, String caller) {
    Optional<Request.Key> key = RequestKeys.of(message, header, caller);
    State now = replica.applied().state();
    // Finding the caller of a stored request scans the audit log, so that comes last.
    return key.flatMap(own ->
            now.requests().find(own.id()).filter(stored -> !stored.body().equals(own.body())))
        .flatMap(stored ->
            RequestKeys.otherForms(message, header, caller)
                .filter(form -> form.body().equals(stored.body()))
                .findFirst())
        .filter(form -> new VisibleRequests(now, caller, false).find(form.id()).isPresent())
        .or(() -> key);
  }

  /// Refuses a retry that is older than the store's memory of outcomes. The first attempt may have
  /// been carried out, and carrying it out again could overwrite later changes.
  private void requireRemembered(String id, Duration triedFor, Instant now) {
    Instant firstSent = now.minus(triedFor).minus(CLOCKS_DIFFER);
    RequestTable requests = replica.applied().state().requests();
    if (!requests.remembersSince(firstSent, now) && requests.find(id).isEmpty()) {
      Duration age = Duration.ofSeconds(triedFor.toSeconds());
      throw Refusals.forgotten(id, Times.readable(age) + " ago").toException();
    }
  }

  /// Carries out a command that is harmless to repeat and needs no request id.
  public <O extends Outcome> Accepted<O> make(Command command, Class<O> expected) {
    return begin(command, expected).get();
  }

  /// Submits a command that is harmless to repeat. It enters the log after those submitted before.
  ///
  /// @return a supplier that waits for the outcome, and throws if the command failed
  public <O extends Outcome> Supplier<Accepted<O>> begin(Command command, Class<O> expected) {
    return begin(Request.of(CallerInterceptor.name(), fitted(command)), expected);
  }

  /// Whether the request with the id in `header` was carried out before, so that it only has to be
  /// answered again.
  public boolean isAnswered(RequestHeader header) {
    return replica.applied().state().requests().find(header.getRequestId()).isPresent();
  }

  /// The reports of backends that have not expired.
  public BackendReports reports() {
    return replica.applied().state().backends().withoutExpired(replica.clock().now());
  }

  public boolean hasZone(DomainName apex) {
    return replica.applied().state().zones().find(apex).isPresent();
  }

  public State state() {
    return replica.applied().state();
  }

  public Instant now() {
    return replica.clock().now();
  }

  public Instant timeOfDay() {
    return replica.clock().timeOfDay();
  }

  /// Refuses a caller without `role` before work is done for its command.
  public void require(Role role, Area area) {
    Permissions.judge(state(), CallerInterceptor.name(), role, area)
        .ifPresent(refusal -> {
          refusedRules.accept(refusal.rule());
          throw Refusals.denied(refusal);
        });
  }

  /// The name under which a plan must list `owner` of the zone `apex`. If an inner zone answers for
  /// that name, it is the outer side of the zone cut.
  public DomainName nameIn(DomainName apex, DomainName owner) {
    State now = replica.applied().state();
    return now.has(Feature.ZONE_CUTS)
            && now.zones().enclosing(owner).filter(zone -> zone.name().isBelow(apex)).isPresent()
        ? owner.in(apex)
        : owner;
  }

  /// Submits `command`, and later sends the result of `response` to the caller. It returns without
  /// waiting, because small changes come in great numbers, and a waiting thread for each would cost
  /// as much as all other work for them.
  ///
  /// @param expected the type of the command's outcome if it is not refused
  public <R, O extends Outcome> void answer(
      MethodDescriptor<?, R> method,
      StreamObserver<R> caller,
      Message message,
      RequestHeader header,
      Command command,
      Class<O> expected,
      Function<Accepted<O>, R> response) {
    if (header.getWithEffect() || header.getFailOnWarnings()) {
      // An effect or a trial must not hold up the responses to other callers.
      caller.onNext(response.apply(make(message, command, expected)));
      caller.onCompleted();
      return;
    }
    Request request = request(message, header, command);
    judge(request);
    AsyncResponse<R> answer = new AsyncResponse<>(method, caller, request.caller(), id(request));
    WaitLimit timeout = WaitLimit.ofThisCall();
    ChangeSpans spans = ChangeSpans.begin(request);
    State before = state();
    timeout
        .limit(replica.submit(request, timeout.left()))
        .whenCompleteAsync(
            (committed, failure) ->
                answer.give(() -> {
                  if (failure != null) {
                    throw lost(request, timeout, spans, cause(failure));
                  }
                  spans.committed(committed);
                  return response.apply(accepted(message, request, before, committed, expected));
                }),
            answering);
  }

  /// Unwraps the failure of a dependent future.
  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
  }

  /// Submits `request`, and returns a supplier that waits for its outcome.
  public <O extends Outcome> Supplier<Accepted<O>> begin(Request request, Class<O> expected) {
    return begin(Empty.getDefaultInstance(), request, expected);
  }

  /// @param message has the values as they were typed, for the review
  private <O extends Outcome> Supplier<Accepted<O>> begin(
      Message message, Request request, Class<O> expected) {
    judge(request);
    State before = state();
    WaitLimit timeout = WaitLimit.ofThisCall();
    ChangeSpans spans = ChangeSpans.begin(request);
    CompletableFuture<Committed> log = replica.submit(request, timeout.left());
    return () -> accepted(message, request, before, commit(request, log, timeout, spans), expected);
  }

  private <O extends Outcome> Accepted<O> accepted(
      Message message, Request request, State before, Committed committed, Class<O> expected) {
    State after = replica.applied().state();
    ResponseHeader header = headers.of(committed);
    Outcome stored =
        committed.reply().repeat()
            ? Permissions.disclosed(committed.reply().outcome(), after, request.caller())
            : committed.reply().outcome();
    Outcome outcome = Redaction.of(stored, after, request.caller());
    outcome.refusals().forEach(refusal -> refusedRules.accept(refusal.rule()));
    ChangeLog.committed(request, committed);
    if (outcome instanceof Outcome.Refused refused) {
      throw Refusals.failure(refused, request.command(), after, header).toException();
    }
    var act = new AppliedCommand(before, after, request.caller(), request.command(), outcome);
    return new Accepted<>(expected.cast(outcome), header, after)
        .reviewed(() -> reviews.ofAccepted(message, act, header.getRevision()));
  }

  /// Checks the caller's roles before the request enters the log, so that callers without a role
  /// cannot fill it. The decisive check happens when the log entry is applied.
  public void judge(Request request) {
    State now = replica.applied().state();
    Permissions.judge(now, request.caller(), request.command())
        .filter(_ -> !mayRepeat(now, request))
        .ifPresent(refusal -> {
          refusedRules.accept(refusal.rule());
          denials.log(request, refusal);
          throw Refusals.denied(Permissions.disclosed(refusal, request.command()));
        });
  }

  /// The failure of a request that is refused before it enters the log.
  public RuntimeException refused(Refusal refusal) {
    refusedRules.accept(refusal.rule());
    return new Failure.Refused(List.of(Refusals.message(refusal)), 1, Optional.empty())
        .toException();
  }

  /// Whether this repeats an earlier request whose outcome the caller may read. As for
  /// `GetOutcome`, any role is enough. The caller's roles may have changed since, perhaps through
  /// this very request.
  private static boolean mayRepeat(State now, Request request) {
    return request
            .key()
            .filter(key ->
                now.requests()
                    .find(key.id())
                    .filter(it -> it.body().equals(key.body()))
                    .isPresent())
            .isPresent()
        && Permissions.mayRead(now, request.caller(), new Area.Nowhere());
  }

  private Committed commit(
      Request request, CompletableFuture<Committed> log, WaitLimit timeout, ChangeSpans spans) {
    try {
      Committed committed = timeout.await(log);
      spans.committed(committed);
      return committed;
    } catch (TimeoutException late) {
      throw lost(request, timeout, spans, late);
    } catch (ExecutionException failed) {
      throw lost(request, timeout, spans, failed.getCause());
    }
  }

  private RuntimeException lost(
      Request request, WaitLimit timeout, ChangeSpans spans, Throwable why) {
    spans.lost(why);
    if (!(why instanceof TimeoutException)) {
      return failure(why, id(request));
    }
    ChangeLog.unknown(request);
    return new Failure.OutcomeUnknown(
            id(request),
            !timeout.ofCaller(),
            "The change was put into the log and no outcome came in time: it may have happened")
        .toException();
  }

  /// The request id; empty where it has none.
  private static String id(Request request) {
    return request.key().map(Request.Key::id).orElse("");
  }

  private RuntimeException failure(Throwable cause, String requestId) {
    return switch (cause) {
      case NotLeaderException _ -> Forwarding.notLeader(replica.standing().node()).toException();
      case OverloadedException overloaded ->
          new Failure.Unavailable(overloaded.getMessage(), RETRY_AFTER).toException();
      case OutcomeUnknownException unknown ->
          new Failure.OutcomeUnknown(requestId, true, unknown.getMessage()).toException();
      case AlarmException alarm -> alarmed(alarm.alarm());
      case HeapShortageException lacking -> lacking(lacking.shortage());
      case RequestTooLargeException large ->
          new Failure.OverLimit(
                  "request size", Limits.REQUEST_OCTETS + " bytes", large.getMessage())
              .toException();
      default -> new IllegalStateException("the replica failed", cause);
    };
  }

  private RuntimeException alarmed(Alarm alarm) {
    refusedRules.accept(alarm.kind().rule());
    return new Failure.OverLimit(alarm.subject(), alarm.limitText(), alarm.figureText())
        .toException();
  }

  private RuntimeException lacking(HeapShortage shortage) {
    refusedRules.accept(Alarm.Kind.MEMORY.rule());
    return new Failure.OverLimit(shortage.subject(), shortage.limitText(), shortage.figureText())
        .toException();
  }

  public static String reason(String reason) {
    Field field = Field.of("header.reason");
    if (reason.length() > Limits.REASON_CHARACTERS) {
      throw field.invalid(
          "has %d characters; the limit is %d"
              .formatted(reason.length(), Limits.REASON_CHARACTERS));
    }
    if (reason.chars().anyMatch(Character::isISOControl)) {
      throw field.invalid("contains a control character");
    }
    return reason;
  }
}
