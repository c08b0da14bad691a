package dev.holdfast.server.powerdns;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.gateway.Gateway;
import dev.holdfast.server.overview.Viewer;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.v1.GetZoneRequest;
import dev.holdfast.v1.ListZoneSummariesRequest;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.ZoneServiceGrpc;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.util.function.Supplier;

/// The store as the client of one request may see it.
///
/// Each read makes a small call, which checks the client's roles and limits, and waits until this
/// node has every acknowledged change. The data then come from the node's immutable state. The
/// stream of `ExportZone` would queue megabytes of messages for each slow reader, and tools read
/// their whole zone before every change.
///
/// @param states returns the node's newest state
record Store(Gateway.Client client, Supplier<State> states) {

  /// The API has no field for a reason, so the audit log says which way the change came.
  static final RequestHeader HEADER = RequestHeader.newBuilder().setReason("PowerDNS API").build();

  /// @throws io.grpc.StatusRuntimeException if the client may not read the zone, or there is none
  Zone zone(DomainName apex) throws IOException {
    var _ =
        client.ask(
            ZoneServiceGrpc.getGetZoneMethod(),
            GetZoneRequest.newBuilder().setName(apex.toString()).build());
    return Lookups.zone(states.get(), apex);
  }

  /// Fails if there is no such zone, and the client may know that. PowerDNS says so before it reads
  /// the body of a request.
  void refuseAbsent(DomainName apex) throws IOException {
    State state = states.get();
    if (state.zones().find(apex).isEmpty() && viewer(state).seesZone(apex)) {
      var _ = zone(apex);
    }
  }

  boolean isOperator(DomainName apex) {
    return Permissions.judge(states.get(), client.name(), Role.OPERATOR, Area.zone(apex)).isEmpty();
  }

  private Viewer viewer(State state) {
    return new Viewer(state, state.clock(), client.name());
  }

  /// The zones that `ListZoneSummaries` would list.
  Iterable<Zone> zones() throws IOException {
    var _ =
        client.ask(
            OverviewServiceGrpc.getListZoneSummariesMethod(),
            ListZoneSummariesRequest.newBuilder()
                .setPage(PageRequest.newBuilder().setPageSize(1))
                .build());
    State state = states.get();
    Viewer viewer = viewer(state);
    return () -> state.zones().all().stream().filter(it -> viewer.seesZone(it.name())).iterator();
  }
}
