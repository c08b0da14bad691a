package dev.holdfast.mapping;

import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.ForgetPlannerRequest;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.PlanAtomicity;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlannerClone;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportedDrift;
import dev.holdfast.v1.ReportedZone;
import java.util.Optional;
import java.util.stream.Stream;

/// Converts the origins of plans and the reports of planners to messages, and back.
public final class PlannerMessages {

  private PlannerMessages() {}

  public static OpenPlanRequest.Builder request(PlanOrigin origin) {
    OpenPlanRequest.Builder request =
        OpenPlanRequest.newBuilder()
            .setSource(message(origin.source()))
            .setPlanner(origin.planner())
            .setFilesVersion(message(origin.files()))
            .setKeepsHandEdits(origin.keepsHandEdits())
            .setStatesDefinitions(origin.statesDefinitions())
            .setAtomic(origin.atomicity().isPresent());
    origin.sourceFiles().map(VersionMessages::message).ifPresent(request::setFiles);
    return request;
  }

  public static ReportPlannerRequest request(Command.ReportPlanner report) {
    ReportPlannerRequest.Builder request =
        ReportPlannerRequest.newBuilder()
            .setPlanner(report.planner())
            .setPart(report.isPart())
            .setTrouble(report.summary().trouble())
            .setUnlistedCount(report.summary().unlisted())
            .setMissedCount(report.summary().missed())
            .setKnowsSources(report.summary().knowsSources())
            .addAllZonesGone(Names.texts(report.zonesGone()))
            .addAllResolved(Names.texts(report.resolved()));
    report.summary().gitClone().map(PlannerMessages::message).ifPresent(request::setGitClone);
    for (Command.ReportedZone zone : report.zones()) {
      request.addZones(
          ReportedZone.newBuilder().setName(zone.zone().toString()).setProblem(zone.problem()));
    }
    for (Command.ReportedDrift name : report.drifts()) {
      request.addDrifts(
          ReportedDrift.newBuilder()
              .setName(name.owner().toString())
              .setCause(message(name.drift().cause()))
              .setDetail(name.drift().detail()));
    }
    return request.build();
  }

  public static PlannerClone message(PlannerStatus.Clone clone) {
    PlannerClone.Builder message =
        PlannerClone.newBuilder().setBranch(clone.branch()).setStrict(clone.isStrict());
    clone.fetched().map(VersionMessages::message).ifPresent(message::setFetchedCommit);
    clone.fetchedSince().map(TimeMessages::message).ifPresent(message::setFetchedSince);
    return message.build();
  }

  public static dev.holdfast.v1.FilesVersion message(FilesVersion files) {
    return dev.holdfast.v1.FilesVersion.newBuilder()
        .setDigest(files.digest())
        .setSinceRevision(files.since())
        .build();
  }

  public static PlanSource message(PlanOrigin.Source source) {
    return switch (source) {
      case FILES -> PlanSource.PLAN_SOURCE_FILES;
      case HEALTH -> PlanSource.PLAN_SOURCE_HEALTH;
      case OTHER -> PlanSource.PLAN_SOURCE_OTHER;
    };
  }

  public static PlanAtomicity message(Atomicity status) {
    return switch (status) {
      case PENDING -> PlanAtomicity.PLAN_ATOMICITY_PENDING;
      case APPLIED -> PlanAtomicity.PLAN_ATOMICITY_APPLIED;
      case OVERTAKEN -> PlanAtomicity.PLAN_ATOMICITY_OVERTAKEN;
      case IMPORT -> PlanAtomicity.PLAN_ATOMICITY_IMPORT;
    };
  }

  static Optional<Atomicity> atomicity(PlanAtomicity message) {
    return Stream.of(Atomicity.values()).filter(it -> message(it) == message).findFirst();
  }

  public static DriftCause message(Drift.Cause cause) {
    return switch (cause) {
      case CHANGED_BY_HAND -> DriftCause.DRIFT_CAUSE_CHANGED_BY_HAND;
      case NEWER_FILES -> DriftCause.DRIFT_CAUSE_NEWER_FILES;
      case HEALTH_UNKNOWN -> DriftCause.DRIFT_CAUSE_HEALTH_UNKNOWN;
      case REMOVAL_LIMITED -> DriftCause.DRIFT_CAUSE_REMOVAL_LIMITED;
      case FILE_ERROR -> DriftCause.DRIFT_CAUSE_FILE_ERROR;
      case NOT_PROPOSED -> DriftCause.DRIFT_CAUSE_NOT_PROPOSED;
      case LOOKUP_FAILED -> DriftCause.DRIFT_CAUSE_LOOKUP_FAILED;
    };
  }

  public static Command.OpenPlan open(OpenPlanRequest request) {
    if (request.getSource() == PlanSource.UNRECOGNIZED) {
      throw Field.of("source").invalid("is not a source that this node knows");
    }
    boolean needsOrigin =
        request.getStatesDefinitions() || request.hasFiles() || request.getAtomic();
    Optional<PlanOrigin.Source> source =
        source(request.getSource())
            .or(() -> Optional.of(PlanOrigin.Source.OTHER).filter(_ -> needsOrigin));
    String planner = plannerName(request.getPlanner(), 0);
    FilesVersion files =
        files(Field.of("files_version"), request.getFilesVersion(), request.hasFiles());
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
                        .map(it -> VersionMessages.files(Field.of("files"), it)))
                .atomicIf(request.getAtomic())));
  }

  static Optional<PlanOrigin.Source> source(PlanSource message) {
    return switch (message) {
      case PLAN_SOURCE_FILES -> Optional.of(PlanOrigin.Source.FILES);
      case PLAN_SOURCE_HEALTH -> Optional.of(PlanOrigin.Source.HEALTH);
      case PLAN_SOURCE_OTHER -> Optional.of(PlanOrigin.Source.OTHER);
      case PLAN_SOURCE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
    };
  }

  static FilesVersion files(Field field, dev.holdfast.v1.FilesVersion message, boolean hasSource) {
    return new FilesVersion(
        message.getDigest(),
        field.child("since_revision").number(message.getSinceRevision(), 0, Long.MAX_VALUE),
        hasSource);
  }

  /// @param caller who sends the request
  public static Command.ReportPlanner report(ReportPlannerRequest request, String caller) {
    return new Command.ReportPlanner(
        key(request.getPlanner(), caller),
        new PlannerStatus.Summary(
            request.getTrouble(),
            Field.of("unlisted_count").number(request.getUnlistedCount(), 0, Integer.MAX_VALUE),
            Field.of("missed_count").number(request.getMissedCount(), 0, Long.MAX_VALUE),
            request.getKnowsSources(),
            request.hasGitClone()
                ? Optional.of(gitClone(Field.of("git_clone"), request.getGitClone()))
                : Optional.empty()),
        request.getPart(),
        Field.of("zones")
            .each(
                request.getZonesList(),
                (field, zone) ->
                    new Command.ReportedZone(
                        Names.read(field.child("name"), zone.getName()), zone.getProblem())),
        Field.of("zones_gone").each(request.getZonesGoneList(), Names::read),
        Field.of("drifts")
            .each(
                request.getDriftsList(),
                (field, drift) -> {
                  DomainName owner = Names.endpoint(field.child("name"), drift.getName());
                  Drift.Cause cause = cause(field.child("cause"), drift.getCause());
                  return new Command.ReportedDrift(owner, new Drift(cause, drift.getDetail()));
                }),
        Field.of("resolved").each(request.getResolvedList(), Names::endpoint));
  }

  private static PlannerStatus.Clone gitClone(Field field, PlannerClone message) {
    return field.construct(() ->
        new PlannerStatus.Clone(
            message.getBranch(),
            message.getStrict(),
            message.hasFetchedCommit()
                ? Optional.of(
                    VersionMessages.commit(
                        field.child("fetched_commit"), message.getFetchedCommit()))
                : Optional.empty(),
            message.hasFetchedSince()
                ? Optional.of(
                    Times.instant(field.child("fetched_since"), message.getFetchedSince()))
                : Optional.empty()));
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
          DRIFT_CAUSE_ATOMIC_PLAN,
          DRIFT_CAUSE_NAME_ORDER,
          DRIFT_CAUSE_SOA_DIFFERS,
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
          throw field.invalid("is not a cause that a planner reports");
    };
  }

  public static Command.ForgetPlanner forget(ForgetPlannerRequest request) {
    return new Command.ForgetPlanner(key(request.getPlanner(), request.getCaller()));
  }

  /// The text under which the store keeps the planner's reports.
  public static String key(String planner, String caller) {
    return plannerName(new Reporter(plannerName(planner, 1), caller).key(), 1);
  }

  /// The key of a planner, or nothing for files that are submitted once.
  public static String optionalKey(String name, String caller) {
    return name.isEmpty() ? "" : key(name, caller);
  }

  private static String plannerName(String name, int least) {
    Field field = Field.of("planner");
    field.count(name.length(), least, Limits.PLANNER_NAME, "characters");
    if (name.chars().anyMatch(Character::isISOControl)) {
      throw field.invalid("contains a control character");
    }
    return name;
  }
}
