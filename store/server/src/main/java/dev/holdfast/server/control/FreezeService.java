package dev.holdfast.server.control;

import dev.holdfast.endpoint.Change;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.effect.ActionCommands;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.control.FreezeMessages;
import dev.holdfast.v1.FreezeInForce;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.FreezeResponse;
import dev.holdfast.v1.FreezeServiceGrpc;
import dev.holdfast.v1.ListFreezesRequest;
import dev.holdfast.v1.ListFreezesResponse;
import dev.holdfast.v1.UnfreezeRequest;
import dev.holdfast.v1.UnfreezeResponse;
import dev.holdfast.zone.Zone;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Freezes and unfreezes the store, zones and endpoints, and lists the freezes.
public final class FreezeService extends FreezeServiceGrpc.FreezeServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(FreezeServiceGrpc.getFreezeMethod(), FreezeServiceGrpc.getUnfreezeMethod());

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;

  public FreezeService(Changes changes, Reads reads, ResponseHeaders headers) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
  }

  @Override
  public void freeze(FreezeRequest request, StreamObserver<FreezeResponse> observer) {
    if (request.getHeader().getReason().isBlank()) {
      throw Field.of("header.reason").invalid("is missing; refusals of frozen changes show it");
    }
    var frozen = changes.make(request, ActionCommands.freeze(request), Outcome.Frozen.class);
    observer.onNext(
        FreezeResponse.newBuilder()
            .setHeader(frozen.header())
            .setFrozenCount(frozen.outcome().subjects())
            .build());
    observer.onCompleted();
  }

  @Override
  public void unfreeze(UnfreezeRequest request, StreamObserver<UnfreezeResponse> observer) {
    var unfrozen = changes.make(request, ActionCommands.unfreeze(request), Outcome.Unfrozen.class);
    observer.onNext(
        UnfreezeResponse.newBuilder()
            .setHeader(unfrozen.header())
            .setUnfrozenCount(unfrozen.outcome().subjects())
            .build());
    observer.onCompleted();
  }

  @Override
  public void listFreezes(
      ListFreezesRequest request, StreamObserver<ListFreezesResponse> observer) {
    Pagination page = Pagination.of(request);
    Optional<FreezeListing.Place> after = page.afterAs(FreezeListing.Place::parse);
    Optional<DomainName> holding =
        request.getHolding().isEmpty()
            ? Optional.empty()
            : Optional.of(Names.endpoint(Field.of("holding"), request.getHolding()));
    ReadState moment = reads.at(request.getRead());
    ListFreezesResponse.Builder response =
        ListFreezesResponse.newBuilder().setHeader(headers.of(moment));
    if (holding.isPresent()) {
      addHolding(moment.state(), holding.get(), response);
    } else {
      var filled =
          page.fill(
              FreezeListing.of(moment.state().freezes(), after),
              listed -> listed.place().toString(),
              listed -> Optional.of(listed.message()));
      response.addAllFreezes(filled.messages()).setNextPageToken(filled.nextToken());
    }
    observer.onNext(response.build());
    observer.onCompleted();
  }

  private static void addHolding(
      State state, DomainName owner, ListFreezesResponse.Builder response) {
    Optional<DomainName> apex = state.zones().enclosing(owner).map(Zone::name);
    FreezeMessages.holding(state.freezes(), apex, owner).forEach(response::addFreezes);
  }

  /// Lists all freezes in a fixed order: that of the store, then those of zones, then those of
  /// endpoints.
  private static final class FreezeListing {

    private FreezeListing() {}

    record Listed(Place place, FreezeInForce message) {}

    /// A position in the listing, as a page token stores it.
    sealed interface Place {
      record OfStore() implements Place {
        @Override
        public String toString() {
          return "store";
        }
      }

      record OfZone(DomainName apex) implements Place {
        @Override
        public String toString() {
          return "zone " + apex;
        }
      }

      record OfEndpoint(DomainName owner) implements Place {
        @Override
        public String toString() {
          return "endpoint " + owner;
        }
      }

      static Place parse(String text) {
        String[] words = text.split(" ", 2);
        return switch (words[0]) {
          case "store" -> new OfStore();
          case "zone" -> new OfZone(DomainName.of(words[1]));
          case "endpoint" -> new OfEndpoint(DomainName.ofEndpoint(words[1]));
          default ->
              throw new IllegalArgumentException("not a position in the list of freezes: " + text);
        };
      }
    }

    /// @param after the position to continue after; absent for the first page
    static Iterator<Listed> of(Freezes freezes, Optional<Place> after) {
      Stream<Listed> store =
          after.isPresent()
              ? Stream.empty()
              : freezes.store().stream()
                  .map(by -> new Listed(new Place.OfStore(), FreezeMessages.store(by)));
      Stream<Listed> zones =
          switch (after.orElseGet(Place.OfStore::new)) {
            case Place.OfStore() -> zones(freezes.zones());
            case Place.OfZone(DomainName apex) -> zones(freezes.zones().tailMap(apex, false));
            case Place.OfEndpoint _ -> Stream.empty();
          };
      Stream<Listed> endpoints =
          switch (after.orElseGet(Place.OfStore::new)) {
            case Place.OfStore(), Place.OfZone _ -> endpoints(freezes.endpoints());
            case Place.OfEndpoint(DomainName owner) ->
                endpoints(freezes.endpoints().tailMap(owner, false));
          };
      return Stream.concat(store, Stream.concat(zones, endpoints)).iterator();
    }

    private static Stream<Listed> zones(Map<DomainName, ZoneFreeze> zones) {
      return zones.entrySet().stream()
          .map(entry ->
              new Listed(
                  new Place.OfZone(entry.getKey()),
                  FreezeMessages.zone(entry.getKey(), entry.getValue())));
    }

    private static Stream<Listed> endpoints(Map<DomainName, Change> endpoints) {
      return endpoints.entrySet().stream()
          .map(entry ->
              new Listed(
                  new Place.OfEndpoint(entry.getKey()),
                  FreezeMessages.endpoint(entry.getKey(), entry.getValue())));
    }
  }
}
