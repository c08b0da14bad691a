package dev.holdfast.client;

import dev.holdfast.contract.Limits;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DrainResponse;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.ListDrainsRequest;
import dev.holdfast.v1.ListDrainsResponse;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.SurveyDrainRequest;
import dev.holdfast.v1.SurveyDrainResponse;
import dev.holdfast.v1.UndrainRequest;
import dev.holdfast.v1.UndrainResponse;
import dev.holdfast.v1.WatchDrainsRequest;
import dev.holdfast.v1.WatchDrainsResponse;
import java.util.stream.Stream;

/// Calls of the drain service.
public final class DrainClient {

  private final Calls calls;

  DrainClient(Calls calls) {
    this.calls = calls;
  }

  public DrainResponse drain(DrainRequest request) {
    return calls.change(DrainServiceGrpc.getDrainMethod(), request);
  }

  public UndrainResponse undrain(UndrainRequest request) {
    return calls.change(DrainServiceGrpc.getUndrainMethod(), request);
  }

  /// The drains in force that concern names which the principal may read, fetched page by page.
  public Stream<DrainInForce> list(ListDrainsRequest request) {
    return Paging.stream(
        token ->
            calls.read(
                DrainServiceGrpc.getListDrainsMethod(),
                request.toBuilder()
                    .setPage(
                        PageRequest.newBuilder()
                            .setPageSize(Limits.PAGE_SIZE_MAX)
                            .setPageToken(token))
                    .build()),
        ListDrainsResponse::getDrainsList,
        ListDrainsResponse::getNextPageToken);
  }

  /// Follows the ids of the drains in force. Each event has all of them, so the watch needs no
  /// history when it changes nodes. Returns when the first event has arrived.
  public Watch<WatchDrainsResponse> watch() {
    return ResumingWatch.open(
        calls,
        new WatchSource.OfDrains(),
        WatchDrainsRequest.getDefaultInstance(),
        ResumingWatch.SILENCE);
  }

  /// One page of the names that answer with an address of a drain. The first page has the counts.
  public SurveyDrainResponse survey(SurveyDrainRequest request) {
    return calls.read(DrainServiceGrpc.getSurveyDrainMethod(), request);
  }
}
