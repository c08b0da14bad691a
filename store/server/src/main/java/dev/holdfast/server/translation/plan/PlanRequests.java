package dev.holdfast.server.translation.plan;

import com.google.protobuf.ByteString;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.AbandonPlanRequest;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.SealPlanRequest;
import dev.holdfast.v1.StageRecordSetsRequest;
import java.util.List;
import java.util.Optional;

/// Requests of the plan service as commands.
public final class PlanRequests {

  private PlanRequests() {}

  public static Command.StageRecordSets stage(StageRecordSetsRequest request) {
    List<Command.Desired> endpoints = EndpointMessages.desired(request.getEndpointsList());
    return new Command.StageRecordSets(
        Field.of("generation").generation(request.getGeneration()),
        Field.of("chunk_index").number(request.getChunkIndex(), 0, Integer.MAX_VALUE),
        endpoints);
  }

  public static Command.SealPlan seal(SealPlanRequest request, String caller) {
    return new Command.SealPlan(
        Field.of("generation").generation(request.getGeneration()),
        Field.of("digest").read(() -> Digest.of(request.getDigest().toByteArray())),
        Field.of("endpoint_count").number(request.getEndpointCount(), 0, Long.MAX_VALUE),
        Field.of("record_set_count").number(request.getRecordSetCount(), 0, Long.MAX_VALUE),
        request.hasOffer()
            ? Optional.of(HeadMessages.offer(request.getOffer(), caller))
            : Optional.empty());
  }

  public static Command.AbandonPlan abandon(AbandonPlanRequest request) {
    return new Command.AbandonPlan(Field.of("generation").generation(request.getGeneration()));
  }

  public static Command.EnactPlan enact(EnactPlanRequest request) {
    return new Command.EnactPlan(
        Field.of("generation").generation(request.getGeneration()),
        scope(request),
        mode(request.getMode()),
        Field.overrides(request.getOverrideIdsList()),
        reviewed(request.getReviewedDigest()),
        request.getWantedOnly());
  }

  private static Optional<Digest> reviewed(ByteString digest) {
    return digest.isEmpty()
        ? Optional.empty()
        : Optional.of(Field.of("reviewed_digest").read(() -> Digest.of(digest.toByteArray())));
  }

  /// The command whose effect a diff shows: by default each endpoint is judged by itself.
  public static Command.EnactPlan judge(DiffPlanRequest request) {
    List<String> endpoints = request.getEndpointsList();
    return new Command.EnactPlan(
        Field.of("generation").generation(request.getGeneration()),
        endpoints.isEmpty()
            ? new Command.Scope.All()
            : new Command.Scope.Named(Names.readDistinct(Field.of("endpoints"), endpoints, 1)),
        request.getMode() == EnactMode.ENACT_MODE_UNSPECIFIED
            ? Command.Mode.INDEPENDENT
            : mode(request.getMode()),
        Field.overrides(request.getOverrideIdsList()));
  }

  private static Command.Scope scope(EnactPlanRequest request) {
    Field field = Field.of("endpoints");
    if (request.getAllEndpoints() == (request.getEndpointsCount() > 0)) {
      throw field.invalid(
          request.getAllEndpoints()
              ? "is given beside all_endpoints; give one of them"
              : "is empty; list the DNS names, or set all_endpoints");
    }
    if (request.getWantedOnly() && !request.getAllEndpoints()) {
      throw Field.of("wanted_only").invalid("is set without all_endpoints; set both");
    }
    return request.getAllEndpoints()
        ? new Command.Scope.All()
        : new Command.Scope.Named(Names.readDistinct(field, request.getEndpointsList(), 1));
  }

  private static Command.Mode mode(EnactMode mode) {
    return switch (mode) {
      case ENACT_MODE_UNSPECIFIED, ENACT_MODE_ATOMIC -> Command.Mode.ATOMIC;
      case ENACT_MODE_INDEPENDENT -> Command.Mode.INDEPENDENT;
      case UNRECOGNIZED -> throw Field.of("mode").invalid("is not a mode that this node knows");
    };
  }

  public static Command.RollBack rollBack(RollBackRequest request) {
    return new Command.RollBack(
        selection(request),
        request.hasToGeneration()
            ? new Command.Destination.Generation(
                Field.of("to_generation").generation(request.getToGeneration()))
            : new Command.Destination.Previous(),
        Field.overrides(request.getOverrideIdsList()),
        !request.getLeaveUnfrozen(),
        Optional.of(request.getType())
            .filter(type -> !type.isEmpty())
            .map(type -> RecordSetMessages.type(Field.of("type"), type)));
  }

  private static Command.Selection selection(RollBackRequest request) {
    Field field = Field.of("endpoints");
    boolean named = request.getEndpointsCount() > 0;
    boolean ofPlan = request.getAllOfPlan() != 0;
    if (named == ofPlan) {
      throw field.invalid(
          named
              ? "is given beside all_of_plan; give one of them"
              : "is empty; list the DNS names, or the plan in all_of_plan");
    }
    if (ofPlan) {
      return new Command.Selection.LiveFrom(
          Field.of("all_of_plan").generation(request.getAllOfPlan()));
    }
    List<DomainName> endpoints = Names.readDistinct(field, request.getEndpointsList(), 1);
    return new Command.Selection.Endpoints(endpoints);
  }
}
