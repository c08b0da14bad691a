package dev.holdfast.server.zone;

import dev.holdfast.contract.Failure;
import dev.holdfast.dns.review.Check;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.change.Warnings;
import dev.holdfast.server.effect.AppliedCommand;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.v1.ImportSeal;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.zone.Serial;
import io.grpc.StatusRuntimeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Imports zones from a sealed plan, from an open plan, or from contents in the request, which also
/// become a plan.
///
/// The plan is sealed for its import, so the store lets no enactor make it live. Before format 9,
/// enactors would enact the allowed names of a refused import. So the commands that seal, import
/// and abandon a plan are also submitted without waiting in between. They keep their order, and are
/// all queued before an enactor can read the plan.
final class ZoneImports {

  private static final int REVIEWS_KEPT = 16;

  private final Changes changes;

  /// The reviews of the last staged imports, by caller, request id and plan. A large import takes
  /// longer than a client waits for one attempt, and the repeated request must still get its
  /// warnings.
  private final SequencedMap<List<String>, CompletableFuture<Warnings>> reviews =
      new LinkedHashMap<>();

  ZoneImports(Changes changes) {
    this.changes = changes;
  }

  Changes.Accepted<Outcome.ZoneImported> run(ImportZoneRequest request) {
    Changes.Accepted<Outcome.ZoneImported> accepted = accepted(request);
    State after = accepted.after();
    return accepted.reviewed(() ->
        new Warnings()
            .add(
                Check.MISSING_DELEGATION,
                MissingDelegations.around(
                    accepted.outcome().zone(), after.zones(), Lookups.readable(after))));
  }

  private Changes.Accepted<Outcome.ZoneImported> accepted(ImportZoneRequest request) {
    // The state machine answers a repeated request without looking at its plan.
    if (changes.isAnswered(request.getHeader())) {
      long generation = request.getEndpointsCount() == 0 ? 0 : 1;
      return begin(request, Math.max(generation, request.getGeneration()))
          .get()
          .reviewed(
              () -> keptReview(request).map(CompletableFuture::join).orElseGet(Warnings::new));
    }
    if (request.hasSeal()) {
      return ofOpenPlan(request);
    }
    if (request.getEndpointsCount() == 0) {
      Supplier<Warnings> review = check(request, planned(request.getGeneration()));
      return begin(request, request.getGeneration()).get().reviewed(review);
    }
    List<Command.Desired> endpoints = endpoints(request);
    PlanContents contents = contents(endpoints);
    Supplier<Warnings> review = check(request, contents);
    return withContents(request, endpoints, contents).reviewed(review);
  }

  /// Refuses a signed zone that resolvers would reject, and warnings if the request asks for that.
  ///
  /// @return the review of the contents against the present state
  private Supplier<Warnings> check(ImportZoneRequest request, PlanContents contents) {
    Command.ImportZone command = command(request, Math.max(1, request.getGeneration()));
    State before = changes.state();
    if (ImportedSignatures.areKept(command.zone(), contents, before.zones())) {
      changes.judge(changes.request(request, request.getHeader(), command));
      ImportedSignatures.refusal(ImportedSignatures.file(command, contents))
          .ifPresent(refusal -> {
            throw changes.refused(refusal);
          });
    }
    var preview =
        new ImportPreview(
            before.at(changes.now()), ResponseHeader.getDefaultInstance(), changes.reviews());
    if (request.getHeader().getFailOnWarnings()) {
      changes.judge(changes.request(request, request.getHeader(), command));
      SerialExecutor.pass();
      preview.refuseWarnings(request, contents);
      return Warnings::new;
    }
    return () -> preview.ofContents(request, contents);
  }

  /// Reviews a large import while the nodes apply it.
  private synchronized CompletableFuture<Warnings> startReview(
      ImportZoneRequest request, Supplier<Warnings> review) {
    CompletableFuture<Warnings> started =
        keptReview(request)
            .orElseGet(() -> CompletableFuture.supplyAsync(review, Thread::startVirtualThread));
    if (!request.getHeader().getRequestId().isEmpty()) {
      reviews.putLast(reviewKey(request), started);
    }
    if (reviews.size() > REVIEWS_KEPT) {
      reviews.pollFirstEntry();
    }
    return started;
  }

  private synchronized Optional<CompletableFuture<Warnings>> keptReview(ImportZoneRequest request) {
    return Optional.ofNullable(reviews.get(reviewKey(request)));
  }

  private static List<String> reviewKey(ImportZoneRequest request) {
    return List.of(
        CallerInterceptor.name(),
        request.getHeader().getRequestId(),
        Long.toString(request.getGeneration()));
  }

  /// The contents of a plan. If there is no such plan they are empty, and the state machine refuses
  /// the request.
  private PlanContents planned(long generation) {
    return switch (changes.state().plans().find(generation).orElse(null)) {
      case Plan.Open plan -> plan.contents();
      case Plan.Sealed plan -> plan.contents();
      case Plan.Cleaned _ -> PlanContents.NONE;
      case null -> PlanContents.NONE;
    };
  }

  /// The plan is abandoned whatever the outcome, because trying a large import first would take as
  /// long as the import.
  private Changes.Accepted<Outcome.ZoneImported> ofOpenPlan(ImportZoneRequest request) {
    long generation = request.getGeneration();
    Command.SealPlan seal = seal(request);
    Request load = changes.request(request, request.getHeader(), command(request, generation));
    changes.judge(load);
    CompletableFuture<Warnings> review = startReview(request, check(request, planned(generation)));
    var sealed = changes.begin(seal, Outcome.PlanSealed.class);
    var imported = changes.begin(load, Outcome.ZoneImported.class);
    abandon(generation);
    try {
      var _ = sealed.get();
    } catch (StatusRuntimeException failed) {
      // An earlier attempt of this request may have abandoned the plan. The import then has that
      // attempt's outcome.
      if (!(Failure.of(failed) instanceof Failure.Refused refused
          && refused.refusals().getFirst().getRule().equals(Rule.PLAN_CLEANED))) {
        throw failed;
      }
    }
    return imported.get().reviewed(review::join);
  }

  private List<Command.Desired> endpoints(ImportZoneRequest request) {
    DomainName zone = zone(request);
    return EndpointMessages.endpoints(request.getEndpointsList()).stream()
        .map(one -> new Command.Desired(changes.nameIn(zone, one.owner()), one.contents()))
        .toList();
  }

  private Supplier<Changes.Accepted<Outcome.ZoneImported>> begin(
      ImportZoneRequest request, long generation) {
    return changes.begin(
        changes.request(request, request.getHeader(), command(request, generation)),
        Outcome.ZoneImported.class);
  }

  private Changes.Accepted<Outcome.ZoneImported> withContents(
      ImportZoneRequest request, List<Command.Desired> endpoints, PlanContents contents) {

    long generation =
        request.getGeneration() == 0 ? open(request.getHeader()) : request.getGeneration();
    boolean leftOver = true;
    try {
      var stage = new Command.StageRecordSets(generation, 0, endpoints);
      var seal = seal(generation, contents);
      boolean keepsPlan =
          changes.hasZone(zone(request)) && wouldAccept(stage, seal, command(request, generation));
      var staged = changes.begin(stage, Outcome.RecordSetsStaged.class);
      var sealed = changes.begin(seal, Outcome.PlanSealed.class);
      var imported = begin(request, generation);
      if (!keepsPlan) {
        abandon(generation);
        leftOver = false;
      }
      var _ = staged.get();
      var _ = sealed.get();
      var accepted = imported.get();
      leftOver = false;
      return accepted;
    } finally {
      if (leftOver) {
        abandon(generation);
      }
    }
  }

  /// Tries the commands on a copy of the state. Waiting for the real refusal would give enactors
  /// the time to take the plan.
  private boolean wouldAccept(Command... commands) {
    SerialExecutor.pass();
    State state = changes.state();
    int format = state.rules().format();
    for (Command asked : commands) {
      Command command = Formats.fitted(asked, format);
      if (Formats.of(command) > format) {
        return false;
      }
      AppliedCommand act =
          AppliedCommand.tried(state, CallerInterceptor.name(), command, changes.now());
      if (act.outcome() instanceof Outcome.Refused) {
        return false;
      }
      state = act.after();
    }
    return true;
  }

  /// A failure here does not matter to the import: cleanup deletes the plan later.
  private void abandon(long generation) {
    changes.begin(new Command.AbandonPlan(generation), Outcome.PlanAbandoned.class);
  }

  private long open(RequestHeader header) {
    RequestHeader reason = RequestHeader.newBuilder().setReason(header.getReason()).build();
    return changes
        .make(
            OpenPlanRequest.newBuilder().setHeader(reason).build(),
            new Command.OpenPlan(),
            Outcome.PlanOpened.class)
        .outcome()
        .generation();
  }

  private static Command.SealPlan seal(ImportZoneRequest request) {
    Field field = Field.of("seal");
    if (request.getEndpointsCount() > 0) {
      throw field.invalid("is given beside endpoints; give one of them");
    }
    ImportSeal seal = request.getSeal();
    return new Command.SealPlan(
        Field.of("generation").generation(request.getGeneration()),
        field.child("digest").read(() -> Digest.of(seal.getDigest().toByteArray())),
        field.child("endpoint_count").number(seal.getEndpointCount(), 0, Long.MAX_VALUE),
        field.child("record_set_count").number(seal.getRecordSetCount(), 0, Long.MAX_VALUE),
        Optional.empty(),
        true);
  }

  static Command.SealPlan seal(long generation, PlanContents contents) {
    return new Command.SealPlan(
        generation,
        contents.digest(),
        contents.endpoints().size(),
        contents.recordSets(),
        Optional.empty(),
        true);
  }

  static PlanContents contents(List<Command.Desired> endpoints) {
    SequencedMap<DomainName, RecordSets> staged = new LinkedHashMap<>();
    endpoints.forEach(endpoint -> staged.put(endpoint.owner(), endpoint.contents()));
    return PlanContents.NONE.withAll(staged);
  }

  /// @param generation of the sealed plan
  static Command.ImportZone command(ImportZoneRequest request, long generation) {
    return new Command.ImportZone(
        zone(request),
        ZoneService.soa(request.hasSoa(), request.getSoa()),
        Serial.of(Integer.toUnsignedLong(request.getSerial())),
        Field.of("generation").generation(generation),
        Field.overrides(request.getOverrideIdsList()),
        request.getOnlyNew());
  }

  static DomainName zone(ImportZoneRequest request) {
    return Names.read(Field.of("zone"), request.getZone());
  }
}
