package dev.holdfast.client;

import dev.holdfast.contract.Limits;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.DeleteRecordSetsResponse;
import dev.holdfast.v1.GetHistoryRequest;
import dev.holdfast.v1.GetHistoryResponse;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.GiveBackRequest;
import dev.holdfast.v1.GiveBackResponse;
import dev.holdfast.v1.ListRecordSetsRequest;
import dev.holdfast.v1.ListRecordSetsResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.NameDetails;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Calls of the record set service.
public final class RecordSetClient {

  /// One entry of [#listWithDetails].
  public record DetailedName(LiveEndpoint endpoint, NameDetails details) {}

  private final Calls calls;

  RecordSetClient(Calls calls) {
    this.calls = calls;
  }

  /// The live records of the requested names, all from one moment.
  public GetRecordSetsResponse read(GetRecordSetsRequest request) {
    return calls.read(RecordSetServiceGrpc.getGetRecordSetsMethod(), request);
  }

  /// The live records of this name, if it ever had any. A retired name has no record sets.
  public Optional<LiveEndpoint> find(String name) {
    return read(GetRecordSetsRequest.newBuilder().addNames(name).build())
        .getEndpointsList()
        .stream()
        .findFirst();
  }

  /// The live record set of this name and type, such as `A`, if there is one.
  public Optional<RecordSet> get(String name, String type) {
    return read(GetRecordSetsRequest.newBuilder().addNames(name).addTypes(type).build())
        .getEndpointsList()
        .stream()
        .flatMap(endpoint -> endpoint.getRecordSetsList().stream())
        .findFirst();
  }

  /// One page of a list.
  public ListRecordSetsResponse page(ListRecordSetsRequest request) {
    return calls.read(RecordSetServiceGrpc.getListRecordSetsMethod(), request);
  }

  /// All names that `request` selects, fetched page by page.
  public Stream<LiveEndpoint> list(ListRecordSetsRequest request) {
    return paged(request, ListRecordSetsResponse::getEndpointsList);
  }

  /// Like [#list], with the owner and the health of each name, and the values that match the
  /// request's `value` and `value_part`. The stream continues after a partial page.
  public Stream<DetailedName> listWithDetails(ListRecordSetsRequest request) {
    return paged(
        request.toBuilder().setWithDetails(true).build(),
        page ->
            IntStream.range(0, page.getEndpointsCount())
                .mapToObj(i -> new DetailedName(page.getEndpoints(i), page.getDetails(i)))
                .toList());
  }

  private <T> Stream<T> paged(
      ListRecordSetsRequest request, Function<ListRecordSetsResponse, List<T>> entries) {
    PageRequest page =
        request.getPage().getPageSize() > 0
            ? request.getPage()
            : PageRequest.newBuilder().setPageSize(Limits.PAGE_SIZE_MAX).build();
    return Paging.stream(
        token -> page(request.toBuilder().setPage(page.toBuilder().setPageToken(token)).build()),
        entries,
        ListRecordSetsResponse::getNextPageToken);
  }

  /// One page of a name's current and earlier contents, newest first.
  public GetHistoryResponse history(GetHistoryRequest request) {
    return calls.read(RecordSetServiceGrpc.getGetHistoryMethod(), request);
  }

  /// Creates or replaces the record set of this name and type, and leaves other types alone.
  ///
  /// @param values as in a zone file, so a TXT value has double quotes
  public PutRecordSetsResponse put(String name, int ttlSeconds, String type, String... values) {
    return put(name, ttlSeconds, type, List.of(values));
  }

  /// As [#put(String, int, String, String...)].
  public PutRecordSetsResponse put(String name, int ttlSeconds, String type, List<String> values) {
    RecordSet.Builder set =
        RecordSet.newBuilder()
            .setName(name)
            .setTtlSeconds(ttlSeconds)
            .setType(type)
            .addAllValues(values);
    return put(PutRecordSetsRequest.newBuilder().addRecordSets(set).build());
  }

  public PutRecordSetsResponse put(PutRecordSetsRequest request) {
    return calls.change(RecordSetServiceGrpc.getPutRecordSetsMethod(), request);
  }

  public DeleteRecordSetsResponse delete(DeleteRecordSetsRequest request) {
    return calls.change(RecordSetServiceGrpc.getDeleteRecordSetsMethod(), request);
  }

  public TransactResponse transact(TransactRequest request) {
    return calls.change(RecordSetServiceGrpc.getTransactMethod(), request);
  }

  /// Gives names that were changed manually back to their planner.
  public GiveBackResponse giveBack(GiveBackRequest request) {
    return calls.change(RecordSetServiceGrpc.getGiveBackMethod(), request);
  }

  /// Watches one name. The first events are its current records, and a bookmark.
  public Watch<WatchRecordSetsResponse> watch(String name) {
    return watch(
        WatchRecordSetsRequest.newBuilder()
            .setSelection(Selection.newBuilder().addNames(name))
            .setCurrentFirst(true)
            .build());
  }

  /// Watches changes. The watch has begun when this method returns.
  public Watch<WatchRecordSetsResponse> watch(WatchRecordSetsRequest request) {
    return ResumingWatch.open(
        calls, new WatchSource.OfRecordSets(), request, ResumingWatch.SILENCE);
  }
}
