package dev.holdfast.server.console;

import dev.holdfast.server.gateway.ApiBridge;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PreviewPlanRequest;
import dev.holdfast.v1.PreviewedImport;
import dev.holdfast.v1.RecordWarning;
import java.io.IOException;
import java.util.List;

/// Tries a small import on a copy of the store. A new zone and a new SOA record have no preview of
/// their own, and are judged like such an import.
record ImportTrial(ApiBridge api, Forms.Caller caller) {

  /// The warnings of the record checks.
  ///
  /// @throws io.grpc.StatusRuntimeException with the refusals, if the store would refuse the import
  List<String> warnings(ImportZoneRequest request) throws IOException {
    PreviewPlanRequest preview =
        PreviewPlanRequest.newBuilder()
            .addAllEndpoints(request.getEndpointsList())
            .setZoneImport(
                PreviewedImport.newBuilder().setRequest(request.toBuilder().clearEndpoints()))
            .build();
    return api
        .ask(PlanServiceGrpc.getPreviewPlanMethod(), preview, caller.shown())
        .getHeader()
        .getRecordWarningsList()
        .stream()
        .map(RecordWarning::getText)
        .toList();
  }
}
