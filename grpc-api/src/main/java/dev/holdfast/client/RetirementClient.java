package dev.holdfast.client;

import dev.holdfast.contract.Limits;
import dev.holdfast.v1.ListLiveNamesRequest;
import dev.holdfast.v1.ListLiveNamesResponse;
import dev.holdfast.v1.ListRetirementsRequest;
import dev.holdfast.v1.ListRetirementsResponse;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.ReportOrphansRequest;
import dev.holdfast.v1.ReportOrphansResponse;
import dev.holdfast.v1.RetirementPermission;
import dev.holdfast.v1.RetirementServiceGrpc;
import dev.holdfast.v1.SetRetirementRequest;
import dev.holdfast.v1.SetRetirementResponse;
import java.util.stream.Stream;

/// Calls of the retirement service.
public final class RetirementClient {

  private final Calls calls;

  RetirementClient(Calls calls) {
    this.calls = calls;
  }

  public SetRetirementResponse set(SetRetirementRequest request) {
    return calls.change(RetirementServiceGrpc.getSetRetirementMethod(), request);
  }

  /// The permissions that the principal may read, fetched page by page.
  public Stream<RetirementPermission> list(ListRetirementsRequest request) {
    return Paging.stream(
        token ->
            calls.read(
                RetirementServiceGrpc.getListRetirementsMethod(),
                request.toBuilder()
                    .setPage(
                        PageRequest.newBuilder()
                            .setPageSize(Limits.PAGE_SIZE_MAX)
                            .setPageToken(token))
                    .build()),
        ListRetirementsResponse::getPermissionsList,
        ListRetirementsResponse::getNextPageToken);
  }

  /// One page of the names that can be orphans.
  public ListLiveNamesResponse liveNames(ListLiveNamesRequest request) {
    return calls.read(RetirementServiceGrpc.getListLiveNamesMethod(), request);
  }

  public ReportOrphansResponse report(ReportOrphansRequest request) {
    return calls.change(RetirementServiceGrpc.getReportOrphansMethod(), request);
  }
}
