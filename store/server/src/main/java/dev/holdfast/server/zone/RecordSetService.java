package dev.holdfast.server.zone;

import dev.holdfast.access.Area;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.dns.lookup.LookupPath;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.effect.ActionCommands;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.read.ScanLimit;
import dev.holdfast.server.read.WatchStarter;
import dev.holdfast.server.translation.control.FreezeMessages;
import dev.holdfast.server.translation.zone.ClientViews;
import dev.holdfast.server.translation.zone.RecordSetRequests;
import dev.holdfast.server.translation.zone.TransactRequests;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.DeleteRecordSetsResponse;
import dev.holdfast.v1.FreezeInForce;
import dev.holdfast.v1.GetHistoryRequest;
import dev.holdfast.v1.GetHistoryResponse;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.GiveBackRequest;
import dev.holdfast.v1.GiveBackResponse;
import dev.holdfast.v1.ListRecordSetsRequest;
import dev.holdfast.v1.ListRecordSetsResponse;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import dev.holdfast.v1.WildcardAnswer;
import dev.holdfast.zone.Zone;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Reads, lists, puts, deletes and watches live record sets.
public final class RecordSetService extends RecordSetServiceGrpc.RecordSetServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          RecordSetServiceGrpc.getPutRecordSetsMethod(),
          RecordSetServiceGrpc.getDeleteRecordSetsMethod(),
          RecordSetServiceGrpc.getTransactMethod(),
          RecordSetServiceGrpc.getGiveBackMethod());

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final HistoryReads histories;
  private final WatchStarter watches;
  private final Supplier<GeoIpTable> places;

  public RecordSetService(
      Changes changes,
      Reads reads,
      ResponseHeaders headers,
      WatchStarter watches,
      Supplier<GeoIpTable> places) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
    this.histories = new HistoryReads(reads, headers);
    this.watches = watches;
    this.places = places;
  }

  @Override
  public void getRecordSets(
      GetRecordSetsRequest request, StreamObserver<GetRecordSetsResponse> observer) {
    List<DomainName> names = Names.readDistinct(Field.of("names"), request.getNamesList(), 1);
    Predicate<RecordType> types = RecordSetRequests.types(request.getTypesList());
    ReadState moment = reads.at(request.getRead());
    GetRecordSetsResponse.Builder response =
        GetRecordSetsResponse.newBuilder().setHeader(headers.of(moment));
    Optional<ClientViews> view =
        Optional.of(request.getClient())
            .filter(client -> !client.isEmpty())
            .map(client -> new ClientViews(client, places.get()));
    boolean onlyDs = request.getTypesCount() == 1 && types.test(RecordType.DS);
    for (DomainName asked : names) {
      DomainName name = onlyDs ? moment.state().zones().endpointOf(asked, RecordType.DS) : asked;
      Optional<Zone> zone = moment.state().zones().enclosing(name);
      Optional<Endpoint> endpoint = zone.flatMap(found -> found.endpoint(name));
      if (endpoint.isPresent()) {
        response.addEndpoints(
            EndpointMessages.with(
                EndpointMessages.live(zone.get().name(), name, endpoint.get().live(), types),
                endpoint.get().live().definition().only(types)));
        view.ifPresent(answers ->
            endpoint.get().live().contents().asList().stream()
                .filter(set -> types.test(set.type()))
                .forEach(set -> answers.add(name, set)));
      } else {
        response.addMissing(name.toString());
      }
      if (endpoint.map(Endpoint::isRetired).orElse(true) && !name.isOuterSide()) {
        wildcardFor(name, moment).ifPresent(response::addWildcards);
      }
    }
    view.ifPresent(answers -> response.setClientView(answers.message()));
    if (request.getWithReferences()) {
      ReferenceSearch search =
          new ReferenceSearch(moment.state(), CallerInterceptor.name(), ScanLimit.ofThisCall());
      names.forEach(name -> response.addReferences(search.to(name)));
    }
    observer.onNext(receivable(response.build()));
    observer.onCompleted();
  }

  private static Optional<WildcardAnswer> wildcardFor(DomainName name, ReadState moment) {
    Predicate<DomainName> isReadable =
        it -> Permissions.mayRead(moment.state(), CallerInterceptor.name(), new Area.Name(it));
    return LookupPath.wildcardFor(moment.state().zones(), name)
        .map(it ->
            WildcardAnswer.newBuilder()
                .setName(name.toString())
                .setWildcard(isReadable.test(it) ? it.toString() : "")
                .build());
  }

  /// Refuses a response that is larger than clients accept. A few names can have many records.
  private static GetRecordSetsResponse receivable(GetRecordSetsResponse response) {
    if (response.getSerializedSize() > Limits.INBOUND_OCTETS) {
      throw new Failure.OverLimit(
              "response size",
              Limits.INBOUND_OCTETS + " bytes",
              response.getSerializedSize() + " bytes; ask for fewer names or types")
          .toException();
    }
    return response;
  }

  @Override
  public void listRecordSets(
      ListRecordSetsRequest request, StreamObserver<ListRecordSetsResponse> observer) {
    RecordSetSearch search = new RecordSetSearch(request);
    ReadState moment = reads.at(request.getRead());
    observer.onNext(
        search.page(moment, ScanLimit.ofThisCall()).setHeader(headers.of(moment)).build());
    observer.onCompleted();
  }

  @Override
  public void getHistory(GetHistoryRequest request, StreamObserver<GetHistoryResponse> observer) {
    observer.onNext(histories.history(request));
    observer.onCompleted();
  }

  @Override
  public void putRecordSets(
      PutRecordSetsRequest request, StreamObserver<PutRecordSetsResponse> observer) {
    Command command = RecordSetRequests.put(request);
    changes.answer(
        RecordSetServiceGrpc.getPutRecordSetsMethod(),
        observer,
        request,
        request.getHeader(),
        command,
        Outcome.RecordSetsPut.class,
        put ->
            PutRecordSetsResponse.newBuilder()
                .setHeader(put.header())
                .setGeneration(put.outcome().generation())
                .setEnactedCount(put.outcome().endpoints())
                .build());
  }

  @Override
  public void deleteRecordSets(
      DeleteRecordSetsRequest request, StreamObserver<DeleteRecordSetsResponse> observer) {
    Command command = RecordSetRequests.delete(request);
    changes.answer(
        RecordSetServiceGrpc.getDeleteRecordSetsMethod(),
        observer,
        request,
        request.getHeader(),
        command,
        Outcome.RecordSetsDeleted.class,
        deleted ->
            DeleteRecordSetsResponse.newBuilder()
                .setHeader(deleted.header())
                .setGeneration(deleted.outcome().generation())
                .setDeletedCount(deleted.outcome().recordSets())
                .build());
  }

  @Override
  public void transact(TransactRequest request, StreamObserver<TransactResponse> observer) {
    Command command = TransactRequests.transact(request);
    changes.answer(
        RecordSetServiceGrpc.getTransactMethod(),
        observer,
        request,
        request.getHeader(),
        command,
        Outcome.Transacted.class,
        made ->
            TransactResponse.newBuilder()
                .setHeader(made.header())
                .setComparisonsHeld(made.outcome().held())
                .setGeneration(made.outcome().generation())
                .setEnactedCount(made.outcome().endpoints())
                .build());
  }

  @Override
  public void giveBack(GiveBackRequest request, StreamObserver<GiveBackResponse> observer) {
    Command.GiveBack command = ActionCommands.giveBack(request);
    var given = changes.make(request, command, Outcome.GivenBack.class);
    observer.onNext(givenBack(command, given.outcome()).setHeader(given.header()).build());
    observer.onCompleted();
  }

  /// The response to a give-back or to its preview, without a header.
  public static GiveBackResponse.Builder givenBack(
      Command.GiveBack command, Outcome.GivenBack outcome) {
    List<DomainName> names = outcome.names();
    var response = GiveBackResponse.newBuilder().setGivenCount(names.size());
    names.stream()
        .limit(Limits.NAMES_PER_CALL)
        .forEach(owner -> response.addNames(owner.toString()));
    command.names().stream()
        .filter(owner -> !names.contains(owner))
        .forEach(owner -> response.addUnchanged(owner.toString()));
    return response;
  }

  @Override
  public void watchRecordSets(
      WatchRecordSetsRequest request, StreamObserver<WatchRecordSetsResponse> observer) {
    EndpointSelection selected = EndpointSelection.of(request.getSelection());
    watches.start(
        "WatchRecordSets",
        WatchStarter.Beginning.of(
            request.hasAfterRevision(), request.getAfterRevision(), request.getCurrentFirst()),
        request.getRead(),
        new RecordSetEventMessages(
            selected, Integer.toUnsignedLong(request.getNamesOnlyFrom()), request.getEditsOnly()),
        observer);
  }

  /// Reads the live contents and the history of one endpoint.
  private static final class HistoryReads {

    private final Reads reads;
    private final ResponseHeaders headers;

    HistoryReads(Reads reads, ResponseHeaders headers) {
      this.reads = reads;
      this.headers = headers;
    }

    GetHistoryResponse history(GetHistoryRequest request) {
      DomainName owner = Names.endpoint(Field.of("name"), request.getName());
      Pagination page = Pagination.of(request);
      long before = page.afterAs(Long::valueOf).orElse(Long.MAX_VALUE);
      ReadState moment = reads.at(request.getRead());
      Zone zone = Lookups.enclosingZone(moment.state(), owner);
      Endpoint endpoint = zone.endpoint(owner).orElseThrow(() -> neverLive(owner));
      var filled =
          page.fill(
              Stream.concat(Stream.of(endpoint.live()), endpoint.history().stream())
                  .filter(contents -> contents.generation() < before)
                  .iterator(),
              contents -> Long.toString(contents.generation()),
              (Live contents) ->
                  Optional.of(
                      EndpointMessages.with(
                          EndpointMessages.live(zone.name(), owner, contents).toBuilder()
                              .setEditGeneration(editGeneration(moment.state(), endpoint, contents))
                              .build(),
                          contents.wanted().definition())));
      GetHistoryResponse.Builder response =
          GetHistoryResponse.newBuilder()
              .setHeader(headers.of(moment))
              .addAllContents(filled.messages())
              .setNextPageToken(filled.nextToken())
              .setHistoryLimit(zone.settings().historyLimit());
      nearest(moment.state().freezes(), zone, owner).ifPresent(response::setFreeze);
      return response.build();
    }

    private static long editGeneration(State state, Endpoint endpoint, Live version) {
      if (version.change().isRefresh()) {
        return 0;
      }
      return version.equals(endpoint.lastEdit())
          ? PlanChanges.author(state, endpoint)
          : version.change().generation();
    }

    private static Optional<FreezeInForce> nearest(Freezes freezes, Zone zone, DomainName owner) {
      return FreezeMessages.holding(freezes, Optional.of(zone.name()), owner)
          .reduce((_, nearer) -> nearer);
    }

    private static RuntimeException neverLive(DomainName owner) {
      return new Failure.NotFound(
              Rule.NOT_IN_HISTORY,
              "Nothing was ever live at %s; list the record sets to see what is live"
                  .formatted(owner))
          .toException();
    }
  }
}
