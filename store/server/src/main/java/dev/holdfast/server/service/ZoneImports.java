package dev.holdfast.server.service;

import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.Command;
import dev.holdfast.protocol.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.server.translation.Field;
import dev.holdfast.server.translation.Names;
import dev.holdfast.server.translation.PlanRequests;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// Imports zones from a sealed plan, or from contents that come with the request.
///
/// Such contents still become a plan, as everything that goes live does. Its steps follow each
/// other into the log without waiting, so they usually share an entry: enactors then never see the
/// plan sealed and not imported, and do not enact parts of an import that is refused.
final class ZoneImports {

  private final Changes changes;

  ZoneImports(Changes changes) {
    this.changes = changes;
  }

  Changes.Accepted<Outcome.ZoneImported> run(ImportZoneRequest request) {
    Changes.Accepted<Outcome.ZoneImported> accepted = accepted(request);
    return accepted.withWarnings(
        MissingDelegations.around(accepted.outcome().zone(), accepted.after().zones()));
  }

  private Changes.Accepted<Outcome.ZoneImported> accepted(ImportZoneRequest request) {
    // The log answers a repeated request without looking at its plan.
    if (changes.isAnswered(request.getHeader())) {
      long generation = request.getEndpointsCount() == 0 ? 0 : 1;
      return begin(request, Math.max(generation, request.getGeneration())).get();
    }
    if (request.getEndpointsCount() == 0) {
      List<String> warnings = check(request, sealed(request.getGeneration()));
      return begin(request, request.getGeneration()).get().withWarnings(warnings);
    }
    List<Command.Desired> endpoints = endpoints(request);
    PlanContents contents = contents(endpoints);
    List<String> warnings = check(request, contents);
    return withContents(request, endpoints, contents).withWarnings(warnings);
  }

  /// Refuses a signed zone that resolvers would reject.
  ///
  /// @return warnings about signatures that end
  private List<String> check(ImportZoneRequest request, PlanContents contents) {
    Command.ImportZone command = command(request, Math.max(1, request.getGeneration()));
    if (!ImportedSignatures.areIn(command.zone(), contents)
        || changes.state().zones().find(command.zone()).flatMap(Zone::signing).isPresent()) {
      return List.of();
    }
    changes.judge(changes.request(request, request.getHeader(), command));
    ZoneFile zone = ImportedSignatures.file(command, contents);
    ImportedSignatures.refusal(zone)
        .ifPresent(refusal -> {
          throw changes.refused(refusal);
        });
    return ImportedSignatures.warnings(zone, changes.now());
  }

  /// Nothing if there is no such plan: the log refuses the request then.
  private PlanContents sealed(long generation) {
    return changes.state().plans().find(generation).orElse(null) instanceof Plan.Sealed plan
        ? plan.contents()
        : PlanContents.NONE;
  }

  private List<Command.Desired> endpoints(ImportZoneRequest request) {
    DomainName zone = zone(request);
    return PlanRequests.endpoints(request.getEndpointsList()).stream()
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
    boolean isNew = !changes.hasZone(zone(request));
    long generation =
        request.getGeneration() == 0 ? open(request.getHeader()) : request.getGeneration();
    boolean leftOver = true;
    try {
      var staged =
          changes.begin(
              new Command.StageRecordSets(generation, 0, endpoints),
              Outcome.RecordSetsStaged.class);
      var sealed = changes.begin(seal(generation, contents), Outcome.PlanSealed.class);
      var imported = begin(request, generation);
      if (isNew) {
        abandon(generation);
        leftOver = false;
      }
      staged.get();
      sealed.get();
      var accepted = imported.get();
      leftOver = false;
      return accepted;
    } finally {
      if (leftOver) {
        abandon(generation);
      }
    }
  }

  /// A failure here does not matter to the import: clean-up deletes the plan later.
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

  private static Command.SealPlan seal(long generation, PlanContents contents) {
    return new Command.SealPlan(
        generation, contents.digest(), contents.endpoints().size(), contents.recordSets());
  }

  private static PlanContents contents(List<Command.Desired> endpoints) {
    SequencedMap<DomainName, RecordSets> staged = new LinkedHashMap<>();
    endpoints.forEach(endpoint -> staged.put(endpoint.owner(), endpoint.contents()));
    return PlanContents.NONE.withAll(staged);
  }

  /// @param generation of the sealed plan
  private static Command.ImportZone command(ImportZoneRequest request, long generation) {
    return new Command.ImportZone(
        zone(request),
        ZoneService.soa(request.hasSoa(), request.getSoa()),
        Serial.of(Integer.toUnsignedLong(request.getSerial())),
        Field.of("generation").generation(generation),
        Field.overrides(request.getOverrideIdsList()));
  }

  private static DomainName zone(ImportZoneRequest request) {
    return Names.read(Field.of("zone"), request.getZone());
  }
}
