package dev.holdfast.client;

import dev.holdfast.contract.Limits;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.BackendServiceGrpc;
import dev.holdfast.v1.GetAgreedHealthRequest;
import dev.holdfast.v1.GetAgreedHealthResponse;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListBackendsResponse;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.ReportBackendsResponse;
import dev.holdfast.v1.UpdateBackendsRequest;
import dev.holdfast.v1.UpdateBackendsResponse;
import java.util.stream.Stream;

/// Calls of the backend service.
public final class BackendClient {

  private final Calls calls;

  BackendClient(Calls calls) {
    this.calls = calls;
  }

  public ReportBackendsResponse report(ReportBackendsRequest request) {
    return calls.change(BackendServiceGrpc.getReportBackendsMethod(), request);
  }

  public UpdateBackendsResponse update(UpdateBackendsRequest request) {
    return calls.change(BackendServiceGrpc.getUpdateBackendsMethod(), request);
  }

  public GetAgreedHealthResponse agreed(GetAgreedHealthRequest request) {
    return calls.read(BackendServiceGrpc.getGetAgreedHealthMethod(), request);
  }

  /// All backends in order of their checks, fetched page by page.
  public Stream<Backend> list(ListBackendsRequest request) {
    return Paging.stream(
        token ->
            calls.read(
                BackendServiceGrpc.getListBackendsMethod(),
                request.toBuilder()
                    .setPage(
                        PageRequest.newBuilder()
                            .setPageSize(Limits.PAGE_SIZE_MAX)
                            .setPageToken(token))
                    .build()),
        ListBackendsResponse::getBackendsList,
        ListBackendsResponse::getNextPageToken);
  }
}
