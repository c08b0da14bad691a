package dev.holdfast.server.plan;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.Times;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.plan.TargetMessages;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.ClaimEnactmentRequest;
import dev.holdfast.v1.ClaimEnactmentResponse;
import dev.holdfast.v1.ForgetTargetRequest;
import dev.holdfast.v1.ForgetTargetResponse;
import dev.holdfast.v1.ListHeldEndpointsRequest;
import dev.holdfast.v1.ListHeldEndpointsResponse;
import dev.holdfast.v1.ListTargetsRequest;
import dev.holdfast.v1.ListTargetsResponse;
import dev.holdfast.v1.ReportEnactmentRequest;
import dev.holdfast.v1.ReportEnactmentResponse;
import dev.holdfast.v1.TargetServiceGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Receives the claims and reports of enactors for external providers, and lists and forgets
/// targets.
public final class TargetService extends TargetServiceGrpc.TargetServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          TargetServiceGrpc.getClaimEnactmentMethod(),
          TargetServiceGrpc.getReportEnactmentMethod(),
          TargetServiceGrpc.getForgetTargetMethod());

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final BiConsumer<String, Duration> delays;

  public TargetService(
      Changes changes, Reads reads, ResponseHeaders headers, BiConsumer<String, Duration> delays) {
    this.delays = delays;
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
  }

  @Override
  public void claimEnactment(
      ClaimEnactmentRequest request, StreamObserver<ClaimEnactmentResponse> observer) {
    var claimed = changes.make(request, command(request), Outcome.EnactmentClaimed.class);
    observer.onNext(
        ClaimEnactmentResponse.newBuilder()
            .setHeader(claimed.header())
            .setExpiresAt(TimeMessages.message(claimed.outcome().expiresAt()))
            .build());
    observer.onCompleted();
  }

  @Override
  public void reportEnactment(
      ReportEnactmentRequest request, StreamObserver<ReportEnactmentResponse> observer) {
    Command.ReportEnactment command = command(request);
    Duration delay =
        Times.duration(Field.of("delay"), request.getDelay(), Duration.ZERO, Duration.ofDays(7));
    var reported = changes.make(request, command, Outcome.EnactmentReported.class);
    Outcome.EnactmentReported outcome = reported.outcome();
    if (request.hasDelay() && outcome.reported() > 0) {
      delays.accept(request.getTarget(), delay);
    }
    observer.onNext(
        ReportEnactmentResponse.newBuilder()
            .setHeader(reported.header())
            .setReportedCount(outcome.reported())
            .setAlreadyReportedCount(outcome.alreadyReported())
            .addAllRefusals(
                outcome.refused().stream()
                    .map(refusal -> Refusals.message(refusal, command, reported.after()))
                    .toList())
            .build());
    observer.onCompleted();
  }

  @Override
  public void forgetTarget(
      ForgetTargetRequest request, StreamObserver<ForgetTargetResponse> observer) {
    changes.acknowledge(
        request, command(request), observer, ForgetTargetResponse.getDefaultInstance());
  }

  @Override
  public void listTargets(
      ListTargetsRequest request, StreamObserver<ListTargetsResponse> observer) {
    Pagination page = Pagination.of(request);
    ReadState moment = reads.at(request.getRead());
    State state = moment.state();
    var targets = state.targets().byName();
    var rest = page.after().isPresent() ? targets.tailMap(page.after().get(), false) : targets;
    var filled =
        page.fill(
            rest.values().iterator(),
            ExternalProvider::name,
            target -> Optional.of(TargetMessages.target(target, moment.now())));
    observer.onNext(
        ListTargetsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllTargets(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  @Override
  public void listHeldEndpoints(
      ListHeldEndpointsRequest request, StreamObserver<ListHeldEndpointsResponse> observer) {
    Pagination page = Pagination.of(request);
    Optional<DomainName> after = page.afterAs(DomainName::ofEndpoint);
    ReadState moment = reads.at(request.getRead());
    var holds = find(moment.state(), request.getTarget()).holds();
    var rest = after.isPresent() ? holds.tailMap(after.get(), false) : holds;
    var filled =
        page.fill(
            rest.entrySet().iterator(),
            entry -> entry.getKey().toString(),
            entry -> Optional.of(TargetMessages.held(entry.getKey(), entry.getValue())));
    observer.onNext(
        ListHeldEndpointsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllEndpoints(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  private static ExternalProvider find(State state, String name) {
    return state
        .targets()
        .find(name)
        .orElseThrow(() ->
            new Failure.NotFound(
                    Rule.NO_SUCH_TARGET,
                    "There is no target '%s'; list the targets to see which exist".formatted(name))
                .toException());
  }

  private static Command.ClaimEnactment command(ClaimEnactmentRequest request) {
    if (!request.hasValidFor()) {
      throw Field.of("valid_for").invalid("is missing; every claim must expire");
    }
    long generation = Field.of("generation").generation(request.getGeneration());
    var validFor =
        Times.duration(
            Field.of("valid_for"),
            request.getValidFor(),
            Limits.CLAIM_LIFE_MIN,
            Limits.CLAIM_LIFE_MAX);
    return naming(() -> new Command.ClaimEnactment(request.getTarget(), generation, validFor));
  }

  private static Command.ReportEnactment command(ReportEnactmentRequest request) {
    long generation = Field.of("generation").generation(request.getGeneration());
    var endpoints = Names.readDistinct(Field.of("endpoints"), request.getEndpointsList(), 1);
    return naming(() -> new Command.ReportEnactment(request.getTarget(), generation, endpoints));
  }

  private static Command.ForgetTarget command(ForgetTargetRequest request) {
    return naming(() -> new Command.ForgetTarget(request.getTarget()));
  }

  /// Creates a command whose other arguments were already checked, so that any error concerns the
  /// target's name.
  private static <C extends Command> C naming(Supplier<C> command) {
    try {
      return command.get();
    } catch (IllegalArgumentException wrong) {
      throw Field.of("target").invalid(wrong.getMessage());
    }
  }
}
