package dev.holdfast.server.refresh;

import dev.holdfast.access.Area;
import dev.holdfast.contract.Failure;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.health.ConditionMessages;
import dev.holdfast.v1.ConditionServiceGrpc;
import dev.holdfast.v1.ListConditionsRequest;
import dev.holdfast.v1.ListConditionsResponse;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.Zone;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Lists the conditions of names.
public final class ConditionService extends ConditionServiceGrpc.ConditionServiceImplBase {

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /// A position in the list, which has the worst conditions first.
  private record Place(NameCondition.Kind kind, DomainName owner) {
    static final Comparator<Place> ORDER =
        Comparator.comparing(Place::kind).reversed().thenComparing(Place::owner);

    static Place parse(String text) {
      String[] parts = text.split(" ", 2);
      return new Place(
          NameCondition.Kind.valueOf(parts[0]), DomainName.ofEndpoint(parts[parts.length - 1]));
    }

    String text() {
      return kind + " " + owner;
    }
  }

  private final Reads reads;
  private final ResponseHeaders headers;
  private final Refresher refresher;

  public ConditionService(Reads reads, ResponseHeaders headers, Refresher refresher) {
    this.reads = reads;
    this.headers = headers;
    this.refresher = refresher;
  }

  @Override
  public void listConditions(
      ListConditionsRequest request, StreamObserver<ListConditionsResponse> observer) {
    List<DomainName> names = Names.readDistinct(Field.of("names"), request.getNamesList(), 0);
    Optional<DomainName> zone =
        Optional.of(request.getZone())
            .filter(name -> !name.isEmpty())
            .map(name -> Names.read(Field.of("zone"), name));
    Pagination page = Pagination.of(request);
    Optional<Place> after = page.afterAs(Place::parse);
    ReadState moment = reads.at(request.getRead());
    zone.ifPresent(apex -> Lookups.zone(moment.state(), apex));
    State state = moment.state();
    String caller = CallerInterceptor.name();
    boolean isPartial =
        zone.isEmpty() && names.isEmpty() && !Permissions.mayRead(state, caller, Area.store());
    Map<DomainName, NameCondition> all = names.isEmpty() ? abnormal() : named(names, moment);
    List<Place> places =
        all.entrySet().stream()
            .map(it -> new Place(it.getValue().kind(), it.getKey()))
            .filter(it ->
                zone.isEmpty() || zone.equals(state.zones().enclosing(it.owner()).map(Zone::name)))
            .filter(
                it -> !isPartial || Permissions.mayRead(state, caller, new Area.Name(it.owner())))
            .sorted(Place.ORDER)
            .toList();
    var response =
        ListConditionsResponse.newBuilder().setHeader(headers.of(moment)).setPartial(isPartial);
    if (after.isEmpty()) {
      response.addAllCounts(
          ConditionMessages.counts(places.stream().map(it -> all.get(it.owner()))));
    }
    var filled =
        page.fill(
            places.stream()
                .filter(it -> after.isEmpty() || Place.ORDER.compare(it, after.get()) > 0)
                .iterator(),
            Place::text,
            it -> Optional.of(ConditionMessages.condition(it.owner(), all.get(it.owner()))));
    observer.onNext(
        response.addAllNames(filled.messages()).setNextPageToken(filled.nextToken()).build());
    observer.onCompleted();
  }

  private Map<DomainName, NameCondition> abnormal() {
    NameConditions conditions = refresher.currentConditions();
    if (conditions.isOutdated()) {
      throw new Failure.Unavailable(
              "This node has not computed the conditions of all names yet; try again, and read its log if that lasts",
              RETRY_AFTER)
          .toException();
    }
    return conditions.abnormal();
  }

  private static Map<DomainName, NameCondition> named(List<DomainName> names, ReadState moment) {
    var conditions = Conditions.reader(moment.state(), moment.now());
    Map<DomainName, NameCondition> found = new HashMap<>();
    names.forEach(owner -> conditions.apply(owner).ifPresent(it -> found.put(owner, it)));
    return found;
  }
}
