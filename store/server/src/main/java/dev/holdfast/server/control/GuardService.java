package dev.holdfast.server.control;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.GuardSettingsMessages;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.control.GuardMessages;
import dev.holdfast.server.translation.control.GuardRequests;
import dev.holdfast.v1.GetGuardsRequest;
import dev.holdfast.v1.GetGuardsResponse;
import dev.holdfast.v1.GuardServiceGrpc;
import dev.holdfast.v1.GuardsSet;
import dev.holdfast.v1.ListGuardsRequest;
import dev.holdfast.v1.ListGuardsResponse;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.SetGuardsResponse;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Sets and lists the settings of guards, and shows which guards apply at an endpoint.
public final class GuardService extends GuardServiceGrpc.GuardServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(GuardServiceGrpc.getSetGuardsMethod());

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;

  public GuardService(Changes changes, Reads reads, ResponseHeaders headers) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
  }

  @Override
  public void setGuards(SetGuardsRequest request, StreamObserver<SetGuardsResponse> observer) {
    var command = GuardRequests.set(request);
    var set = changes.make(request, command, Outcome.GuardsSet.class);
    observer.onNext(
        SetGuardsResponse.newBuilder()
            .setHeader(set.header())
            .setSettings(GuardSettingsMessages.message(command.settings()))
            .build());
    observer.onCompleted();
  }

  @Override
  public void getGuards(GetGuardsRequest request, StreamObserver<GetGuardsResponse> observer) {
    DomainName name = Names.endpoint(Field.of("name"), request.getName());
    ReadState moment = reads.at(request.getRead());
    Zone zone = Lookups.enclosingZone(moment.state(), name);
    GuardSettings own = zone.settings().guardsAt().getOrDefault(name, GuardSettings.NONE);
    GuardSettings around = zone.settings().guards();
    observer.onNext(
        GetGuardsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .setZone(zone.name().toString())
            .addAllGuards(GuardMessages.inForce(own, around))
            .setEndpointSettings(GuardSettingsMessages.message(own))
            .setZoneSettings(GuardSettingsMessages.message(around))
            .build());
    observer.onCompleted();
  }

  @Override
  public void listGuards(ListGuardsRequest request, StreamObserver<ListGuardsResponse> observer) {
    DomainName name = Names.read(Field.of("zone"), request.getZone());
    Pagination page = Pagination.of(request);
    Optional<Place> after = page.afterAs(Place::parse);
    ReadState moment = reads.at(request.getRead());
    Zone zone = Lookups.zone(moment.state(), name);
    var filled =
        page.fill(
            listed(zone.settings(), after),
            listed -> listed.place().toString(),
            listed -> Optional.of(listed.message()));
    observer.onNext(
        ListGuardsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllGuards(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  /// @param owner an endpoint; absent for the zone as a whole
  private record Place(Optional<DomainName> owner) {
    static Place parse(String text) {
      return new Place(
          text.equals("-") ? Optional.empty() : Optional.of(DomainName.ofEndpoint(text)));
    }

    @Override
    public String toString() {
      return owner.map(DomainName::toString).orElse("-");
    }
  }

  private record Listed(Place place, GuardSettings settings) {
    GuardsSet message() {
      return GuardsSet.newBuilder()
          .setEndpoint(place.owner().map(DomainName::toString).orElse(""))
          .setSettings(GuardSettingsMessages.message(settings))
          .build();
    }
  }

  private static Iterator<Listed> listed(ZoneSettings settings, Optional<Place> after) {
    Stream<Listed> zone =
        after.isPresent() || settings.guards().equals(GuardSettings.NONE)
            ? Stream.empty()
            : Stream.of(new Listed(new Place(Optional.empty()), settings.guards()));
    var rest =
        after
            .flatMap(Place::owner)
            .map(owner -> settings.guardsAt().tailMap(owner, false))
            .orElse(settings.guardsAt());
    return Stream.concat(
            zone,
            rest.entrySet().stream()
                .map(entry -> new Listed(new Place(Optional.of(entry.getKey())), entry.getValue())))
        .iterator();
  }
}
