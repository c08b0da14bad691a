package dev.holdfast.server.zone;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.translation.Field;
import dev.holdfast.server.translation.Names;
import dev.holdfast.server.translation.PlanRequests;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Imports zones, either from a sealed plan or from contents in the request.
///
/// Contents in the request also become a plan. The commands that stage, seal and import it are
/// submitted without waiting in between, so they usually share a log entry. Enactors then never see
/// the plan sealed but not yet imported, and cannot enact parts of an import that is refused.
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
    // The state machine answers a repeated request without looking at its plan.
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

  /// The contents of the sealed plan. If there is no such plan they are empty, and the state
  /// machine refuses the request.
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

  /// Warns about a zone that lies within another zone without being delegated there. The nodes
  /// answer for both, but the outer zone's secondaries deny that the inner zone's names exist.
  private static final class MissingDelegations {

    /// Warnings that one response lists.
    private static final int MOST_LISTED = 10;

    private MissingDelegations() {}

    /// The warnings after an import of the zone `apex`. They concern that zone and the zones
    /// directly inside it.
    static List<String> around(DomainName apex, Zones zones) {
      return zones.apexes().tailSet(apex, true).stream()
          .takeWhile(inner -> inner.isWithin(apex))
          .flatMap(inner -> warning(apex, inner, zones).stream())
          .limit(MOST_LISTED)
          .toList();
    }

    private static Optional<String> warning(DomainName imported, DomainName inner, Zones zones) {
      return zones
          .zoneAbove(inner)
          .filter(outer -> inner.equals(imported) || outer.name().equals(imported))
          .filter(outer -> !zones.at(inner.in(outer.name())).contents().has(RecordType.NS))
          .map(outer ->
              "%s does not delegate %s, so secondaries of %s deny the names in it. %s"
                  .formatted(outer.name(), inner, outer.name(), remedy(outer, inner, zones)));
    }

    private static String remedy(Zone outer, DomainName inner, Zones zones) {
      if (Signatures.areIn(outer)) {
        return "Add its NS records and glue to the file of %s, sign it and import it."
            .formatted(outer.name());
      }
      List<String> commands = new ArrayList<>();
      for (RecordSet servers : zones.contents(inner).find(RecordType.NS).stream().toList()) {
        commands.add(command(inner, outer, servers));
        servers.rdata().stream()
            .map(server -> DomainName.of(RdataText.print(RecordType.NS, server)))
            .filter(server -> server.isWithin(inner))
            .flatMap(server ->
                Stream.of(RecordType.A, RecordType.AAAA)
                    .flatMap(type -> zones.contents(server).find(type).stream())
                    .map(addresses -> command(server, outer, addresses)))
            .forEach(commands::add);
      }
      return "Delegate it:\n  " + String.join("\n  ", commands);
    }

    private static String command(DomainName owner, Zone outer, RecordSet set) {
      return "holdfast records put %s %d %s %s"
          .formatted(
              owner.in(outer.name()),
              set.ttlSeconds(),
              set.type(),
              set.rdata().stream()
                  .map(value -> RdataText.print(set.type(), value))
                  .collect(Collectors.joining(" ")));
    }
  }
}
