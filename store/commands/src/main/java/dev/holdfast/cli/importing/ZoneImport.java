package dev.holdfast.cli.importing;

import dev.holdfast.agents.planfile.contents.PlanSize;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.OutcomeUnknownException;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.client.StagedPlan;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.contract.Limits;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ImportSeal;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.ImportZoneResponse;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PreviewedImport;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RequestHeader;
import io.grpc.Status;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Imports a zone file in one log entry: with one call if it is small enough, else as a plan that
/// is staged in chunks.
public record ZoneImport(HoldfastClient client, RequestHeader header, List<Long> overrideIds) {

  /// Leaves room for the rest of the request.
  private static final int MAX_CONTENTS_BYTES = Limits.REQUEST_OCTETS - (64 << 10);

  /// As many as slow nodes make live within one request's time.
  private static final int ENDPOINTS_IN_TIME = 50_000;

  /// @param what the plan is called in the record unless the header gives a reason
  public ImportZoneResponse run(ZoneFile zone, String what) {
    return run(zone, what, 0, Set.of(), List.of());
  }

  /// @param generation of an open plan that holds nothing yet; 0 to have one opened
  /// @param without names in the file that are left out
  /// @param deleted names that are to answer nothing
  ImportZoneResponse run(
      ZoneFile zone,
      String what,
      long generation,
      Set<DomainName> without,
      Collection<DomainName> deleted) {
    ImportZoneRequest.Builder request = request(zone, what, generation);
    Iterable<PlannedEndpoint> endpoints = () -> endpoints(zone, without, deleted).iterator();
    int waits = zone.endpoints().size() / ENDPOINTS_IN_TIME;
    return atOnce(request.clone(), endpoints).orElseGet(() -> staged(request, endpoints, waits));
  }

  /// Has a node try the import without making it.
  ///
  /// @param without names in the file that are left out
  /// @param unfreezes whether the zone's freeze would be ended first
  /// @return why the import could not be tried; empty if the store would accept it
  /// @throws RefusedException if the store would refuse it
  Optional<String> preview(
      ZoneFile zone,
      String what,
      Set<DomainName> without,
      Collection<DomainName> deleted,
      boolean unfreezes) {
    PreviewedImport previewed =
        PreviewedImport.newBuilder()
            .setRequest(request(zone, what, 0))
            .setUnfreezes(unfreezes)
            .build();
    Optional<String> oldNodes = Optional.of("Not all nodes are upgraded.");
    try {
      return client
              .plans()
              .previewImport(previewed, () -> endpoints(zone, without, deleted).iterator())
          ? Optional.empty()
          : oldNodes;
    } catch (OverLimitException | NotPermittedException failure) {
      return Optional.of(failure.getMessage());
    } catch (BrokenException failure) {
      if (failure.code() != Status.Code.UNIMPLEMENTED) {
        throw failure;
      }
      return oldNodes;
    }
  }

  private ImportZoneRequest.Builder request(ZoneFile zone, String what, long generation) {
    PlanSize.problem(zone.endpoints())
        .ifPresent(reason -> {
          throw CommandException.refused(
              "%s cannot be imported: %s. Nothing was sent.".formatted(what, reason));
        });
    return ImportZoneRequest.newBuilder()
        .setHeader(header.toBuilder().setReason(reason(what)))
        .setZone(zone.apex().toString())
        .setSoa(SoaMessages.message(zone.soa()))
        .setSerial((int) zone.serial())
        .setGeneration(generation)
        .addAllOverrideIds(overrideIds);
  }

  /// Why the change is made, for the record.
  String reason(String what) {
    return header.getReason().isEmpty() ? what : header.getReason();
  }

  /// Empty if the contents are too large for one request, or the node is of an older release that
  /// supports only sealed plans.
  private Optional<ImportZoneResponse> atOnce(
      ImportZoneRequest.Builder request, Iterable<PlannedEndpoint> endpoints) {
    int bytes = 0;
    for (PlannedEndpoint endpoint : endpoints) {
      bytes += endpoint.getSerializedSize() + Long.BYTES;
      if (bytes > MAX_CONTENTS_BYTES) {
        return Optional.empty();
      }
      request.addEndpoints(endpoint);
    }
    try {
      return Optional.of(client.zones().importPlan(request.build()));
    } catch (InvalidInputException old) {
      if (old.field().equals("generation")) {
        return Optional.empty();
      }
      throw old;
    } catch (RefusedException old) {
      if (old.names("plan-not-sealed")) {
        return Optional.empty();
      }
      throw old;
    }
  }

  private ImportZoneResponse staged(
      ImportZoneRequest.Builder request, Iterable<PlannedEndpoint> endpoints, int waits) {
    String reason = request.getHeader().getReason();
    long generation =
        request.getGeneration() == 0 ? client.plans().open(reason) : request.getGeneration();
    try {
      UnaryOperator<PlannedEndpoint> named = namedIn(DomainName.of(request.getZone()));
      Iterable<PlannedEndpoint> planned =
          () -> StreamSupport.stream(endpoints.spliterator(), false).map(named).iterator();
      return sealAndImport(
          request.setGeneration(generation), client.plans().stage(generation, planned), waits);
    } catch (UnreachableException | OutcomeUnknownException lost) {
      throw lost;
    } catch (HoldfastException refused) {
      abandon(generation);
      throw refused;
    }
  }

  /// The leader seals the plan together with its import, so that no enactor takes the plan first.
  /// Nodes of release 0.3.0 and earlier need a plan that is already sealed.
  private ImportZoneResponse sealAndImport(
      ImportZoneRequest.Builder request, StagedPlan staged, int waits) {
    ImportSeal.Builder seal =
        ImportSeal.newBuilder()
            .setDigest(staged.digest())
            .setEndpointCount(staged.endpointCount())
            .setRecordSetCount(staged.recordSetCount());
    try {
      return imported(request.clone().setSeal(seal), waits);
    } catch (RefusedException refused) {
      if (!refused.names("format-not-yet")) {
        throw refused;
      }
    }
    client.plans().seal(request.getHeader().getReason(), staged);
    return imported(request, waits);
  }

  /// Names as `zone` has them where a zone within it answers for them. An enactor may see the plan
  /// before the import and must not write to the inner zone.
  private UnaryOperator<PlannedEndpoint> namedIn(DomainName zone) {
    List<DomainName> inner =
        client
            .zones()
            .list(ReadOptions.getDefaultInstance())
            .map(other -> DomainName.of(other.getName()))
            .filter(other -> other.isBelow(zone))
            .toList();
    if (inner.isEmpty()) {
      return UnaryOperator.identity();
    }
    return endpoint -> {
      DomainName owner = DomainName.of(endpoint.getName());
      return inner.stream().anyMatch(owner::isWithin)
          ? endpoint.toBuilder().setName(owner.in(zone).toString()).build()
          : endpoint;
    };
  }

  /// Nodes make a large zone live in one step, which takes longer than a request may: then the same
  /// request is sent again until it is answered.
  private ImportZoneResponse imported(ImportZoneRequest.Builder request, int waits) {
    try {
      return client.zones().importPlan(request.build());
    } catch (OutcomeUnknownException unknown) {
      if (waits == 0 || unknown.isForgotten()) {
        throw unknown;
      }
      request.getHeaderBuilder().setRequestId(unknown.requestId());
      return imported(request, waits - 1);
    }
  }

  /// Gives up the plan of an import that came to nothing, so that enactors do not make parts of it
  /// live.
  void abandon(long generation) {
    try {
      client.plans().abandon(generation, "its import failed");
    } catch (HoldfastException _) {
      // An open plan makes room by itself after a while.
    }
  }

  /// The result as a sentence. If nothing changed, it says so, because `0 endpoints` would read
  /// like an empty zone.
  public static String summary(ImportZoneResponse response) {
    return "Zone %s is live with serial %d: %s."
        .formatted(
            response.getZone().getName(),
            Integer.toUnsignedLong(response.getZone().getSerial()),
            response.getEnactedCount() == 0
                ? "nothing changed, because the whole file was already live"
                : Texts.counted(response.getEnactedCount(), "name") + " made live");
  }

  private static Stream<PlannedEndpoint> endpoints(
      ZoneFile zone, Set<DomainName> without, Collection<DomainName> deleted) {
    if (deleted.isEmpty() && without.containsAll(zone.endpoints().keySet())) {
      return Stream.of(SoaMessages.placeholder(zone.apex().toString()));
    }
    return Stream.concat(
        zone.endpoints().entrySet().stream()
            .filter(endpoint -> !without.contains(endpoint.getKey()))
            .map(endpoint -> EndpointMessages.planned(endpoint.getKey(), endpoint.getValue())),
        deleted.stream()
            .map(name -> PlannedEndpoint.newBuilder().setName(name.toString()).build()));
  }
}
