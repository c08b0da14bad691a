package dev.holdfast.server.translation.plan;

import com.google.protobuf.ByteString;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.endpoint.Change;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanEvent;
import dev.holdfast.v1.PlanState;

/// Plans as messages.
public final class PlanMessages {

  private PlanMessages() {}

  public static Plan plan(dev.holdfast.plan.Plan plan) {
    Change opened = plan.opened();
    PlanOrigin origin = plan.origin();
    Plan.Builder message =
        Plan.newBuilder()
            .setGeneration(plan.generation())
            .setState(state(plan))
            .setAuthor(opened.author())
            .setReason(opened.reason())
            .setDigest(ByteString.copyFrom(plan.digest().toBytes()))
            .setOpenedAt(TimeMessages.message(opened.at()))
            .setSource(PlannerMessages.message(origin.source()))
            .setPlanner(origin.planner());
    origin.sourceFiles().map(VersionMessages::message).ifPresent(message::setFiles);
    origin.atomicity().map(PlannerMessages::message).ifPresent(message::setAtomicity);
    if (origin.isPlanner()) {
      message.setFilesVersion(PlannerMessages.message(origin.files()));
    }
    switch (plan) {
      case dev.holdfast.plan.Plan.Open open ->
          counted(message, open.contents()).setNextChunkIndex(open.chunks());
      case dev.holdfast.plan.Plan.Sealed sealed ->
          counted(message, sealed.contents())
              .setSealedAt(TimeMessages.message(sealed.sealed().at()));
      case dev.holdfast.plan.Plan.Cleaned cleaned ->
          cleaned
              .sealedAt()
              .map(TimeMessages::message)
              .map(message::setSealedAt)
              .orElse(message)
              .setCleanedAt(TimeMessages.message(cleaned.cleaned().at()));
    }
    return message.build();
  }

  public static PlanEvent event(PlanEvent.Kind kind, dev.holdfast.plan.Plan plan) {
    return PlanEvent.newBuilder().setKind(kind).setPlan(plan(plan)).build();
  }

  public static PlanState state(dev.holdfast.plan.Plan plan) {
    return switch (plan) {
      case dev.holdfast.plan.Plan.Open _ -> PlanState.PLAN_STATE_OPEN;
      case dev.holdfast.plan.Plan.Sealed _ -> PlanState.PLAN_STATE_SEALED;
      case dev.holdfast.plan.Plan.Cleaned _ -> PlanState.PLAN_STATE_CLEANED;
    };
  }

  private static Plan.Builder counted(Plan.Builder message, PlanContents contents) {
    return message
        .setEndpointCount(contents.endpoints().size())
        .setRecordSetCount(contents.recordSets());
  }
}
