package dev.holdfast.server.plan;

import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Times;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.server.change.Changes;
import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.CleanUpResponse;
import dev.holdfast.v1.CleanUpServiceGrpc;
import dev.holdfast.v1.SparedPlan;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Deletes plans that are no longer needed.
public final class CleanUpService extends CleanUpServiceGrpc.CleanUpServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(CleanUpServiceGrpc.getCleanUpMethod());

  /// The default age from which open plans are cleaned up.
  private static final Duration OPEN_OLDER_THAN = Duration.ofHours(24);

  private final Changes changes;

  public CleanUpService(Changes changes) {
    this.changes = changes;
  }

  @Override
  public void cleanUp(CleanUpRequest request, StreamObserver<CleanUpResponse> observer) {
    var cleaned = changes.make(request, command(request), Outcome.CleanedUp.class);
    observer.onNext(
        CleanUpResponse.newBuilder()
            .setHeader(cleaned.header())
            .setForgottenNameCount(cleaned.outcome().forgotten())
            .addAllCleanedGenerations(cleaned.outcome().cleaned())
            .addAllSpared(cleaned.outcome().spared().stream().map(CleanUpService::spared).toList())
            .build());
    observer.onCompleted();
  }

  private static Command.CleanUp command(CleanUpRequest request) {
    return new Command.CleanUp(
        Field.of("keep_newest").number(request.getKeepNewest(), 1, Integer.MAX_VALUE),
        request.hasOpenOlderThan()
            ? Times.duration(
                Field.of("open_older_than"),
                request.getOpenOlderThan(),
                Duration.ZERO,
                Limits.MAX_DURATION)
            : OPEN_OLDER_THAN,
        request.hasDeletedOlderThan()
            ? Optional.of(
                Times.duration(
                    Field.of("deleted_older_than"),
                    request.getDeletedOlderThan(),
                    Duration.ZERO,
                    Limits.MAX_DURATION))
            : Optional.empty());
  }

  private static SparedPlan spared(Outcome.SparedPlan plan) {
    return SparedPlan.newBuilder()
        .setGeneration(plan.generation())
        .setReason(reason(plan.because()))
        .build();
  }

  private static SparedPlan.Reason reason(Outcome.Spared because) {
    return switch (because) {
      case LIVE -> SparedPlan.Reason.REASON_LIVE;
      case HELD -> SparedPlan.Reason.REASON_HELD;
      case CLAIMED -> SparedPlan.Reason.REASON_CLAIMED;
      case IN_HISTORY -> SparedPlan.Reason.REASON_IN_HISTORY;
      case WANTED -> SparedPlan.Reason.REASON_WANTED;
    };
  }
}
