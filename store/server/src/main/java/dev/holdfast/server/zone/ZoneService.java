package dev.holdfast.server.zone;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.dns.transfer.Secondary;
import dev.holdfast.dns.transfer.SecondaryNotifier;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.ResponseStream;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.change.SecondaryLimits;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.zone.SecondaryMessages;
import dev.holdfast.server.translation.zone.ZoneMessages;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.CreateZoneResponse;
import dev.holdfast.v1.DeleteZoneRequest;
import dev.holdfast.v1.DeleteZoneResponse;
import dev.holdfast.v1.ExportChunk;
import dev.holdfast.v1.ExportHeader;
import dev.holdfast.v1.ExportZoneRequest;
import dev.holdfast.v1.ExportZoneResponse;
import dev.holdfast.v1.GetZoneRequest;
import dev.holdfast.v1.GetZoneResponse;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.ImportZoneResponse;
import dev.holdfast.v1.ListSecondariesRequest;
import dev.holdfast.v1.ListSecondariesResponse;
import dev.holdfast.v1.ListZonesRequest;
import dev.holdfast.v1.ListZonesResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.NotifySecondariesRequest;
import dev.holdfast.v1.NotifySecondariesResponse;
import dev.holdfast.v1.SetHistoryLimitRequest;
import dev.holdfast.v1.SetHistoryLimitResponse;
import dev.holdfast.v1.ZoneServiceGrpc;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Sweep;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Creates, imports, reads, deletes and exports zones.
public final class ZoneService extends ZoneServiceGrpc.ZoneServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          ZoneServiceGrpc.getCreateZoneMethod(),
          ZoneServiceGrpc.getImportZoneMethod(),
          ZoneServiceGrpc.getDeleteZoneMethod(),
          ZoneServiceGrpc.getSetHistoryLimitMethod(),
          ZoneServiceGrpc.getListSecondariesMethod(),
          ZoneServiceGrpc.getNotifySecondariesMethod());

  /// The size of one message of an export. It is small, so that a slow reader holds little memory.
  private static final int CHUNK_BYTES = Limits.RESPONSE_OCTETS / 4;

  private final Changes changes;
  private final ZoneImports imports;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final SecondaryNotifier notifier;
  private final Supplier<List<Secondary>> exposedCopies;

  /// @param exposedCopies the private zones for which outside secondaries still answer
  public ZoneService(
      Changes changes,
      Reads reads,
      ResponseHeaders headers,
      SecondaryNotifier notifier,
      Supplier<List<Secondary>> exposedCopies) {
    this.changes = changes;
    this.imports = new ZoneImports(changes);
    this.reads = reads;
    this.headers = headers;
    this.notifier = notifier;
    this.exposedCopies = exposedCopies;
  }

  @Override
  public void createZone(CreateZoneRequest request, StreamObserver<CreateZoneResponse> observer) {
    var created = changes.make(request, command(request), Outcome.ZoneCreated.class);
    observer.onNext(
        CreateZoneResponse.newBuilder()
            .setHeader(created.header())
            .setZone(zone(created.after(), created.outcome().zone()))
            .setGeneration(created.outcome().generation())
            .build());
    observer.onCompleted();
  }

  @Override
  public void importZone(ImportZoneRequest request, StreamObserver<ImportZoneResponse> observer) {
    var imported = imports.run(request);
    observer.onNext(
        ImportZoneResponse.newBuilder()
            .setHeader(imported.header())
            .setZone(zone(imported.after(), imported.outcome().zone()))
            .setEnactedCount(imported.outcome().endpoints())
            .setGeneration(imported.outcome().generation())
            .build());
    observer.onCompleted();
  }

  @Override
  public void deleteZone(DeleteZoneRequest request, StreamObserver<DeleteZoneResponse> observer) {
    Command.DeleteZone command = command(request);
    List<String> warnings =
        changes
            .state()
            .zones()
            .find(command.zone())
            .filter(Zone::isStaged)
            .map(zone ->
                "The rollout policy of zone %s was deleted with it. If you create the zone again, set the policy again with 'holdfast rollout set'."
                    .formatted(zone.name()))
            .stream()
            .toList();
    var deleted = changes.make(request, command, Outcome.class).withWarnings(warnings);
    observer.onNext(DeleteZoneResponse.newBuilder().setHeader(deleted.header()).build());
    observer.onCompleted();
  }

  @Override
  public void setHistoryLimit(
      SetHistoryLimitRequest request, StreamObserver<SetHistoryLimitResponse> observer) {
    var set = changes.make(request, command(request), Outcome.HistoryLimitSet.class);
    observer.onNext(
        SetHistoryLimitResponse.newBuilder()
            .setHeader(set.header())
            .setZone(zone(set.after(), set.outcome().zone()))
            .build());
    observer.onCompleted();
  }

  /// The zone's current state, or only its name if it has been deleted meanwhile.
  private static dev.holdfast.v1.Zone zone(State state, DomainName name) {
    return state
        .zones()
        .find(name)
        .map(found -> ZoneMessages.zone(found, state.freezes()))
        .orElseGet(() -> dev.holdfast.v1.Zone.newBuilder().setName(name.toString()).build());
  }

  @Override
  public void getZone(GetZoneRequest request, StreamObserver<GetZoneResponse> observer) {
    DomainName name = Names.read(Field.of("name"), request.getName());
    ReadState moment = reads.at(request.getRead());
    observer.onNext(
        GetZoneResponse.newBuilder()
            .setHeader(headers.of(moment))
            .setZone(
                ZoneMessages.zone(Lookups.zone(moment.state(), name), moment.state().freezes()))
            .build());
    observer.onCompleted();
  }

  @Override
  public void listZones(ListZonesRequest request, StreamObserver<ListZonesResponse> observer) {
    Pagination page = Pagination.of(request);
    Optional<DomainName> after = page.afterAs(DomainName::of);
    ReadState moment = reads.at(request.getRead());
    var zones = moment.state().zones().byName();
    var rest = after.isPresent() ? zones.tailMap(after.get(), false) : zones;
    var filled =
        page.fill(
            rest.values().iterator(),
            zone -> zone.name().toString(),
            zone -> Optional.of(ZoneMessages.zone(zone, moment.state().freezes())));
    observer.onNext(
        ListZonesResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllZones(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  @Override
  public void listSecondaries(
      ListSecondariesRequest request, StreamObserver<ListSecondariesResponse> observer) {
    Pagination page = Pagination.of(request);
    Optional<DomainName> zone =
        Optional.of(request.getZone())
            .filter(text -> !text.isEmpty())
            .map(text -> Names.read(Field.of("zone"), text));
    var filled =
        page.fill(
            Stream.concat(notifier.secondaries().stream(), exposedCopies.get().stream())
                .filter(one -> zone.map(one.zone()::equals).orElse(true))
                .filter(one -> page.after().filter(key -> key(one).compareTo(key) <= 0).isEmpty())
                .sorted(Comparator.comparing(ZoneService::key))
                .iterator(),
            ZoneService::key,
            one -> Optional.of(message(one)));
    observer.onNext(
        ListSecondariesResponse.newBuilder()
            .addAllSecondaries(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  @Override
  public void notifySecondaries(
      NotifySecondariesRequest request, StreamObserver<NotifySecondariesResponse> observer) {
    DomainName zone = Names.read(Field.of("zone"), request.getZone());
    SerialExecutor.pass();
    List<CompletableFuture<SecondaryNotifier.Notified>> results =
        notifier
            .request(zone)
            .orElseThrow(() ->
                new Failure.Unavailable("The leader has changed; try again", Duration.ofMillis(50))
                    .toException());
    // The catalog zone has secondaries, but is not in the store.
    if (results.isEmpty()) {
      var _ = Lookups.zone(changes.state(), zone);
    }
    NotifySecondariesResponse.Builder response = NotifySecondariesResponse.newBuilder();
    results.forEach(it -> response.addSecondaries(SecondaryMessages.message(it.join())));
    observer.onNext(response.build());
    observer.onCompleted();
  }

  private dev.holdfast.v1.Secondary message(Secondary one) {
    dev.holdfast.v1.Secondary message = SecondaryMessages.message(one);
    return message.hasBehind() && message.getProblem().isEmpty()
        ? message.toBuilder().setProblem(SecondaryLimits.cause(one, changes.state())).build()
        : message;
  }

  private static String key(Secondary secondary) {
    return secondary.zone() + " " + secondary.address();
  }

  @Override
  public void exportZone(ExportZoneRequest request, StreamObserver<ExportZoneResponse> observer) {
    DomainName name = Names.read(Field.of("name"), request.getName());
    ReadState moment = reads.at(request.getRead());
    Zone zone = Lookups.zone(moment.state(), name);
    ExportHeader header =
        ExportHeader.newBuilder()
            .setHeader(headers.of(moment))
            .setZone(ZoneMessages.zone(zone, moment.state().freezes()))
            .setForgottenAboveGeneration(
                zone.floorsBelow().byApex().values().stream().reduce(zone.floor(), Math::max))
            .setForgottenBelowGeneration(
                zone.sweep().equals(Sweep.NEVER) ? 0 : moment.state().lastGeneration())
            .build();
    ResponseStream.start("ExportZone", observer, out -> export(zone, header, out));
  }

  /// Sends one immutable version of the zone, so the export is consistent however long it takes.
  private static void export(
      Zone zone, ExportHeader header, ResponseStream<ExportZoneResponse> out) {
    if (!out.send(ExportZoneResponse.newBuilder().setExport(header).build())) {
      return;
    }
    ExportChunk.Builder chunk = ExportChunk.newBuilder();
    int octets = 0;
    for (Map.Entry<DomainName, Endpoint> entry : zone.endpoints().entrySet()) {
      if (entry.getValue().isRetired()) {
        continue;
      }
      LiveEndpoint endpoint =
          EndpointMessages.live(zone.name(), entry.getKey(), entry.getValue().live());
      if (octets > 0 && octets + endpoint.getSerializedSize() > CHUNK_BYTES) {
        if (!out.send(ExportZoneResponse.newBuilder().setChunk(chunk).build())) {
          return;
        }
        chunk.clear();
        octets = 0;
      }
      chunk.addEndpoints(endpoint);
      octets += endpoint.getSerializedSize();
    }
    if (octets > 0) {
      out.send(ExportZoneResponse.newBuilder().setChunk(chunk).build());
    }
  }

  private static Command.CreateZone command(CreateZoneRequest request) {
    DomainName zone = Names.read(Field.of("name"), request.getName());
    return new Command.CreateZone(
        zone,
        soa(request.hasSoa(), request.getSoa()),
        Serial.of(Integer.toUnsignedLong(request.getSerial())),
        RecordSetMessages.contents(Field.of("apex"), zone, request.getApexList()));
  }

  private static Command.DeleteZone command(DeleteZoneRequest request) {
    return new Command.DeleteZone(
        Names.read(Field.of("name"), request.getName()),
        Field.overrides(request.getOverrideIdsList()));
  }

  private static Command.SetHistoryLimit command(SetHistoryLimitRequest request) {
    Field field = Field.of("contents");
    if (!request.hasContents()) {
      throw field.invalid(
          "is missing; give how many earlier contents to keep, 0 to " + ZoneSettings.MAX_HISTORY);
    }
    return new Command.SetHistoryLimit(
        Names.read(Field.of("zone"), request.getZone()),
        field.number(request.getContents(), 0, ZoneSettings.MAX_HISTORY));
  }

  static Soa soa(boolean given, dev.holdfast.v1.Soa message) {
    Field field = Field.of("soa");
    if (!given) {
      throw field.invalid("is missing; a zone needs its SOA fields");
    }
    return SoaMessages.soa(field, message);
  }
}
