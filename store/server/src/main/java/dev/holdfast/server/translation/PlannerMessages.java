package dev.holdfast.server.translation;

import dev.holdfast.backend.Reporter;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.legacy.Pools;
import dev.holdfast.protocol.reports.EndpointStatus.Waiting;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.EndpointStatus;
import dev.holdfast.v1.ForgetPlannerRequest;
import dev.holdfast.v1.HandEdit;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlannedPool;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.WaitingPlan;
import dev.holdfast.wanted.Intent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/// Requests and responses of the planner service, and the origin of plans.
public final class PlannerMessages {

  public static final EndpointStatus NOT_PERMITTED =
      EndpointStatus.newBuilder().setNotPermitted(true).build();

  private PlannerMessages() {}

  public static Command.OpenPlan open(OpenPlanRequest request) {
    Optional<PlanOrigin.Source> source =
        switch (request.getSource()) {
          case PLAN_SOURCE_UNSPECIFIED ->
              Optional.of(PlanOrigin.Source.OTHER)
                  .filter(_ -> request.getStatesDefinitions() || request.hasFiles());
          case PLAN_SOURCE_FILES -> Optional.of(PlanOrigin.Source.FILES);
          case PLAN_SOURCE_HEALTH -> Optional.of(PlanOrigin.Source.HEALTH);
          case PLAN_SOURCE_OTHER -> Optional.of(PlanOrigin.Source.OTHER);
          case UNRECOGNIZED -> throw Field.of("source").invalid("is no source this node knows");
        };
    String planner = plannerName(request.getPlanner(), 0);
    FilesVersion files =
        new FilesVersion(
            request.getFilesVersion().getDigest(),
            Field.of("files_version.since_revision")
                .number(request.getFilesVersion().getSinceRevision(), 0, Long.MAX_VALUE));
    return new Command.OpenPlan(
        source.map(stated ->
            new PlanOrigin(
                stated,
                planner,
                files,
                request.getKeepsHandEdits(),
                request.getStatesDefinitions(),
                Optional.of(request.getFiles())
                    .filter(_ -> request.hasFiles())
                    .map(SourceRequests::files))));
  }

  private static String plannerName(String name, int least) {
    Field field = Field.of("planner");
    field.count(name.length(), least, Limits.PLANNER_NAME, "characters");
    if (name.chars().anyMatch(Character::isISOControl)) {
      throw field.invalid("holds a control character");
    }
    return name;
  }

  static dev.holdfast.v1.FilesVersion files(FilesVersion files) {
    return dev.holdfast.v1.FilesVersion.newBuilder()
        .setDigest(files.digest())
        .setSinceRevision(files.since())
        .build();
  }

  static PlanSource source(PlanOrigin origin) {
    return switch (origin.source()) {
      case FILES -> PlanSource.PLAN_SOURCE_FILES;
      case HEALTH -> PlanSource.PLAN_SOURCE_HEALTH;
      case OTHER -> PlanSource.PLAN_SOURCE_OTHER;
    };
  }

  public static EndpointStatus status(
      dev.holdfast.protocol.reports.EndpointStatus status, boolean withDefinitions) {
    EndpointStatus.Builder message =
        EndpointStatus.newBuilder()
            .setGeneration(status.generation())
            .setRevision(status.revision())
            .addAllRecordSets(recordSets(status.live()))
            .setRemovableAddresses(status.removable())
            .addAllTypesOwnedByNodes(types(status.ownedByNodes()))
            .setCountsPlans(status.countsPlans())
            .setLeastAddresses(status.leastAddresses())
            .setStaged(status.isStaged())
            .addAllRestorablePools(pools(status.restorablePools()))
            .setSource(status.source())
            .setEditedAt(Times.message(status.editedAt()))
            .setPlannedBySource(status.provenance().files().hasSource())
            .setApex(status.isApex());
    status.zone().ifPresent(zone -> message.setZoneLabelCount(zone.labelCount()));
    if (status.provenance() instanceof Provenance.InDoubt) {
      message.setInDoubt(true);
    } else if (!(status.provenance() instanceof Provenance.Unknown)) {
      message.setFilesVersion(files(status.provenance().files()));
    }
    if (withDefinitions && !status.definition().isEmpty()) {
      message.setDefinition(DefinitionMessages.message(status.definition()));
    } else {
      message.addAllPools(pools(status.pools()));
    }
    if (status.provenance() instanceof Provenance.ByHand edit) {
      message.setByHand(
          HandEdit.newBuilder()
              .addAllPlanned(recordSets(edit.planned()))
              .addAllTypes(types(edit.types())));
      if (withDefinitions && !edit.definition().isEmpty()) {
        message.getByHandBuilder().setDefinition(DefinitionMessages.message(edit.definition()));
      }
    }
    status.waiting().ifPresent(plan -> message.setWaiting(waiting(plan, withDefinitions)));
    status
        .waiting()
        .flatMap(plan -> plan.origin().sourceFiles())
        .ifPresent(files -> message.getWaitingBuilder().setFiles(SourceMessages.message(files)));
    return message.build();
  }

  private static WaitingPlan.Builder waiting(Waiting plan, boolean withDefinitions) {
    Intent intent = plan.intent();
    WaitingPlan.Builder message =
        WaitingPlan.newBuilder()
            .setGeneration(plan.generation())
            .setSource(source(plan.origin()))
            .setPlanner(plan.origin().planner())
            .setFilesVersion(files(plan.origin().files()))
            .setKeepsHandEdits(plan.origin().keepsHandEdits())
            .setStatesDefinitions(plan.origin().statesDefinitions())
            .setOpenedRevision(plan.openedAt())
            .setHeld(plan.isHeld())
            .addAllRecordSets(recordSets(plan.contents()))
            .addAllKeptTypes(types(intent.keptTypes()))
            .setEndsHandEdit(intent.endsHandEdit());
    return withDefinitions && !intent.definition().isEmpty()
        ? message.setDefinition(DefinitionMessages.message(intent.definition()))
        : message.addAllPools(pools(plan.pools()));
  }

  private static List<PlannedPool> pools(Pools pools) {
    List<PlannedPool> messages = new ArrayList<>(pools.inOrder().size());
    for (Pools.Pool pool : pools.inOrder()) {
      PlannedPool.Builder message =
          PlannedPool.newBuilder()
              .setType(TypeText.print(pool.type()))
              .setTtlSeconds(pool.ttlSeconds())
              .setVariant(pool.variant());
      pool.values().forEach(value -> message.addValues(RdataText.print(pool.type(), value)));
      messages.add(message.build());
    }
    return messages;
  }

  /// Without their name, which the caller has sent.
  private static List<RecordSet> recordSets(RecordSets contents) {
    return contents.asList().stream().map(set -> EndpointMessages.recordSet("", set)).toList();
  }

  private static List<String> types(List<RecordType> types) {
    return types.stream().map(TypeText::print).toList();
  }

  /// @param caller who sends the request
  public static Command.ReportPlanner report(ReportPlannerRequest request, String caller) {
    return new Command.ReportPlanner(
        key(request.getPlanner(), caller),
        new PlannerStatus.Summary(
            request.getTrouble(),
            Field.of("unlisted_count").number(request.getUnlistedCount(), 0, Integer.MAX_VALUE),
            Field.of("missed_count").number(request.getMissedCount(), 0, Long.MAX_VALUE),
            request.getKnowsSources()),
        request.getPart(),
        each(
            "zones",
            request.getZonesList(),
            (field, zone) ->
                new Command.ReportedZone(
                    Names.read(field.child("name"), zone.getName()), zone.getProblem())),
        each("zones_gone", request.getZonesGoneList(), Names::read),
        each(
            "drifts",
            request.getDriftsList(),
            (field, drift) -> {
              DomainName owner = Names.endpoint(field.child("name"), drift.getName());
              Drift.Cause cause = cause(field.child("cause"), drift.getCause());
              return new Command.ReportedDrift(owner, new Drift(cause, drift.getDetail()));
            }),
        each("resolved", request.getResolvedList(), Names::endpoint));
  }

  public static Command.ForgetPlanner forget(ForgetPlannerRequest request) {
    return new Command.ForgetPlanner(key(request.getPlanner(), request.getCaller()));
  }

  /// The text under which the store keeps the planner's reports.
  public static String key(String planner, String caller) {
    return plannerName(new Reporter(plannerName(planner, 1), caller).key(), 1);
  }

  static <M, T> List<T> each(String name, List<M> all, BiFunction<Field, M, T> reader) {
    Field field = Field.of(name);
    return IntStream.range(0, all.size())
        .mapToObj(i -> reader.apply(field.at(i), all.get(i)))
        .toList();
  }

  private static Drift.Cause cause(Field field, DriftCause cause) {
    return switch (cause) {
      case DRIFT_CAUSE_CHANGED_BY_HAND -> Drift.Cause.CHANGED_BY_HAND;
      case DRIFT_CAUSE_NEWER_FILES -> Drift.Cause.NEWER_FILES;
      case DRIFT_CAUSE_HEALTH_UNKNOWN -> Drift.Cause.HEALTH_UNKNOWN;
      case DRIFT_CAUSE_REMOVAL_LIMITED -> Drift.Cause.REMOVAL_LIMITED;
      case DRIFT_CAUSE_FILE_ERROR -> Drift.Cause.FILE_ERROR;
      case DRIFT_CAUSE_NOT_PROPOSED -> Drift.Cause.NOT_PROPOSED;
      case DRIFT_CAUSE_LOOKUP_FAILED -> Drift.Cause.LOOKUP_FAILED;
      case DRIFT_CAUSE_WAITING_FOR_ENACTOR,
          DRIFT_CAUSE_NOT_IN_FILES,
          DRIFT_CAUSE_RETIRING,
          DRIFT_CAUSE_FILES_BEHIND,
          DRIFT_CAUSE_FILES_DIVERGED,
          DRIFT_CAUSE_FILES_NOT_COMPARABLE,
          DRIFT_CAUSE_FILES_CONTESTED,
          DRIFT_CAUSE_DEAD_ANSWER,
          DRIFT_CAUSE_FILES_NOT_LIVE,
          DRIFT_CAUSE_FROZEN,
          DRIFT_CAUSE_REFUSED_BY_GUARD,
          DRIFT_CAUSE_NO_SUCH_ZONE,
          DRIFT_CAUSE_NOT_EXAMINED,
          DRIFT_CAUSE_WAITING_FOR_STAGE,
          DRIFT_CAUSE_ROLLOUT_ABORTED,
          DRIFT_CAUSE_ROLLED_BACK,
          DRIFT_CAUSE_UNSPECIFIED,
          UNRECOGNIZED ->
          throw field.invalid("is no cause that a planner reports");
    };
  }
}
