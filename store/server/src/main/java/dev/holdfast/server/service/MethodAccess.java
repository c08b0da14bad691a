package dev.holdfast.server.service;

import com.google.protobuf.Message;
import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.RequiredAccess;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AuditServiceGrpc;
import dev.holdfast.v1.BackendServiceGrpc;
import dev.holdfast.v1.BackupServiceGrpc;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.ConditionServiceGrpc;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainServiceGrpc;
import dev.holdfast.v1.ExportKeysRequest;
import dev.holdfast.v1.ExportZoneRequest;
import dev.holdfast.v1.FreezeServiceGrpc;
import dev.holdfast.v1.GetGuardsRequest;
import dev.holdfast.v1.GetHistoryRequest;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.GetZoneRequest;
import dev.holdfast.v1.GuardServiceGrpc;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListConditionsRequest;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListFreezesRequest;
import dev.holdfast.v1.ListGuardsRequest;
import dev.holdfast.v1.ListRecordSetsRequest;
import dev.holdfast.v1.MembershipServiceGrpc;
import dev.holdfast.v1.NotifySecondariesRequest;
import dev.holdfast.v1.OutcomeServiceGrpc;
import dev.holdfast.v1.OverrideServiceGrpc;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.PreviewPlanRequest;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadTrafficRequest;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.RetirementServiceGrpc;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.RollOutServiceGrpc;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.SessionServiceGrpc;
import dev.holdfast.v1.SigningServiceGrpc;
import dev.holdfast.v1.SourceServiceGrpc;
import dev.holdfast.v1.TargetServiceGrpc;
import dev.holdfast.v1.TrafficServiceGrpc;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.ZoneServiceGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthGrpc;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The access that each method requires, once access control is enabled.
///
/// A read requires the role `reader` over everything that it could return. So a caller with a role
/// for one zone must name that zone, or names in it. Responses are never filtered silently, so a
/// list never looks shorter than it is.
final class MethodAccess {

  private static final RequiredAccess.Changing CHANGING = new RequiredAccess.Changing();
  private static final RequiredAccess.BeingNode BEING_NODE = new RequiredAccess.BeingNode();

  /// Requires a role for any area, which is enough if the response names no endpoint.
  private static final RequiredAccess.Reading ANYTHING =
      reading((_, _) -> Stream.of(new Area.Nowhere()));

  private static final RequiredAccess.OverStore EVERYTHING =
      new RequiredAccess.OverStore(Role.READER);
  private static final RequiredAccess.OverStore ADMINISTERING =
      new RequiredAccess.OverStore(Role.ADMIN);

  private final Map<String, RequiredAccess> byMethod = new HashMap<>();

  private MethodAccess() {}

  /// The needs of all methods, by their full names.
  static Map<String, RequiredAccess> all() {
    MethodAccess needs = new MethodAccess();
    Services.changingMethods().forEach(method -> needs.byMethod.put(method, CHANGING));
    needs.recordSets();
    needs.plans();
    needs.zonesAndRules();
    needs.cluster();
    return Map.copyOf(needs.byMethod);
  }

  private void put(MethodDescriptor<?, ?> method, RequiredAccess need) {
    byMethod.put(method.getFullMethodName(), need);
  }

  private <Q extends Message> void reads(
      MethodDescriptor<Q, ?> method, Function<Q, Stream<Area>> areas) {
    put(method, reading((request, _) -> areas.apply(cast(request))));
  }

  private <Q extends Message> void readsPlan(
      MethodDescriptor<Q, ?> method, ToLongFunction<Q> generation) {
    put(
        method,
        new RequiredAccess.ReadingPlan(
            Role.READER,
            (request, state) -> planned(generation.applyAsLong(cast(request)), state)));
  }

  private static RequiredAccess.Reading reading(BiFunction<Message, State, Stream<Area>> areas) {
    return new RequiredAccess.Reading(Role.READER, areas);
  }

  /// The cast is safe, because a method is only called with its own type of request.
  @SuppressWarnings("unchecked")
  private static <Q extends Message> Q cast(Message request) {
    return (Q) request;
  }

  private void recordSets() {
    // The service checks each further name to which the query leads.
    reads(
        ExplainServiceGrpc.getExplainMethod(),
        (ExplainRequest request) -> names(List.of(request.getName())));
    reads(
        ConditionServiceGrpc.getListConditionsMethod(),
        (ListConditionsRequest request) ->
            request.getZone().isEmpty()
                ? names(request.getNamesList())
                : zone("zone", request.getZone()));
    reads(
        RecordSetServiceGrpc.getGetRecordSetsMethod(),
        (GetRecordSetsRequest request) -> names(request.getNamesList()));
    reads(
        RecordSetServiceGrpc.getListRecordSetsMethod(),
        (ListRecordSetsRequest request) -> selected(request.getSelection()));
    reads(
        RecordSetServiceGrpc.getWatchRecordSetsMethod(),
        (WatchRecordSetsRequest request) -> selected(request.getSelection()));
    reads(
        RecordSetServiceGrpc.getGetHistoryMethod(),
        (GetHistoryRequest request) -> names(List.of(request.getName())));
  }

  private void plans() {
    put(PlanServiceGrpc.getListPlansMethod(), ANYTHING);
    put(PlanServiceGrpc.getWatchPlansMethod(), ANYTHING);
    // The service checks each name itself, so that one forbidden name holds up no other.
    put(
        PlannerServiceGrpc.getInspectEndpointsMethod(),
        new RequiredAccess.Reading(Role.PLANNER, (_, _) -> Stream.of(new Area.Nowhere())));
    reads(
        PlannerServiceGrpc.getListDriftMethod(),
        (ListDriftRequest request) ->
            request.getZone().isEmpty()
                ? Stream.of(Area.store())
                : zone("zone", request.getZone()));
    readsPlan(PlanServiceGrpc.getGetPlanMethod(), GetPlanRequest::getGeneration);
    readsPlan(PlanServiceGrpc.getDiffPlanMethod(), DiffPlanRequest::getGeneration);
    reads(
        PlanServiceGrpc.getPreviewPlanMethod(),
        (PreviewPlanRequest request) ->
            names(
                Stream.concat(
                        request.getEndpointsList().stream().map(PlannedEndpoint::getName),
                        request.getOrphansList().stream()
                            .flatMap(list -> list.getNamesList().stream()))
                    .toList()));
    reads(
        PlanServiceGrpc.getPreviewRollBackMethod(),
        (RollBackRequest request) ->
            request.getAllOfPlan() == 0
                ? names(request.getEndpointsList())
                : Stream.of(Area.store()));
  }

  private void zonesAndRules() {
    put(ZoneServiceGrpc.getListZonesMethod(), EVERYTHING);
    put(ZoneServiceGrpc.getListSecondariesMethod(), EVERYTHING);
    // This call does not pass through the state machine, so this is its only check.
    put(
        ZoneServiceGrpc.getNotifySecondariesMethod(),
        new RequiredAccess.Reading(
            Role.OPERATOR,
            (request, _) -> zone("zone", ((NotifySecondariesRequest) request).getZone())));
    reads(
        TrafficServiceGrpc.getReadTrafficMethod(),
        (ReadTrafficRequest request) ->
            request.getZone().isEmpty()
                ? names(request.getName().isEmpty() ? List.of() : List.of(request.getName()))
                : zone("zone", request.getZone()));
    reads(
        ZoneServiceGrpc.getGetZoneMethod(),
        (GetZoneRequest request) -> zone("name", request.getName()));
    reads(
        ZoneServiceGrpc.getExportZoneMethod(),
        (ExportZoneRequest request) -> zone("name", request.getName()));
    reads(
        SigningServiceGrpc.getGetSigningMethod(),
        (GetSigningRequest request) -> zone("zone", request.getZone()));
    put(
        SigningServiceGrpc.getExportKeysMethod(),
        new RequiredAccess.Reading(
            Role.ADMIN, (request, _) -> zone("zone", ((ExportKeysRequest) request).getZone())));
    reads(
        FreezeServiceGrpc.getListFreezesMethod(),
        (ListFreezesRequest request) ->
            request.getHolding().isEmpty()
                ? Stream.of(Area.store())
                : names(List.of(request.getHolding())));
    reads(
        GuardServiceGrpc.getGetGuardsMethod(),
        (GetGuardsRequest request) -> names(List.of(request.getName())));
    reads(
        GuardServiceGrpc.getListGuardsMethod(),
        (ListGuardsRequest request) -> zone("zone", request.getZone()));
    // Each planner needs the drains that concern its names, so the service selects them itself.
    put(DrainServiceGrpc.getListDrainsMethod(), ANYTHING);
    put(DrainServiceGrpc.getWatchDrainsMethod(), ANYTHING);
    put(DrainServiceGrpc.getSurveyDrainMethod(), ANYTHING);
    reads(
        RollOutServiceGrpc.getGetRollOutMethod(),
        (GetRollOutRequest request) -> zone("zone", request.getZone()));
    put(RollOutServiceGrpc.getListRollOutsMethod(), ANYTHING);
    put(RetirementServiceGrpc.getListRetirementsMethod(), ANYTHING);
    put(RetirementServiceGrpc.getListLiveNamesMethod(), ANYTHING);
    put(SourceServiceGrpc.getListHeadsMethod(), ANYTHING);
    put(SourceServiceGrpc.getCheckCommitMethod(), ANYTHING);
    put(SourceServiceGrpc.getFindSourceMethod(), ANYTHING);
    put(SourceServiceGrpc.getListSourceNamesMethod(), ANYTHING);
    put(
        SourceServiceGrpc.getFollowHeadsMethod(),
        new RequiredAccess.Reading(Role.PLANNER, (_, _) -> Stream.of(new Area.Nowhere())));
    put(
        SourceServiceGrpc.getJudgeVersionsMethod(),
        new RequiredAccess.Reading(Role.PLANNER, (_, _) -> Stream.of(new Area.Nowhere())));
    put(OverrideServiceGrpc.getListOverridesMethod(), EVERYTHING);
    put(TargetServiceGrpc.getListTargetsMethod(), EVERYTHING);
    put(TargetServiceGrpc.getListHeldEndpointsMethod(), EVERYTHING);
    reads(BackendServiceGrpc.getListBackendsMethod(), MethodAccess::backends);
    // The response has only names at which the caller may plan.
    put(
        PlannerServiceGrpc.getFollowDefinitionsMethod(),
        new RequiredAccess.Reading(Role.PLANNER, (_, _) -> Stream.of(new Area.Nowhere())));
    // The response has only checks that the caller has reported.
    put(
        BackendServiceGrpc.getGetAgreedHealthMethod(),
        new RequiredAccess.Reading(Role.PLANNER, (_, _) -> Stream.of(new Area.Nowhere())));
    put(AuditServiceGrpc.getStreamAuditMethod(), EVERYTHING);
    reads(
        AuditServiceGrpc.getReadJournalMethod(),
        (ReadJournalRequest request) ->
            request.getNamesCount() == 0
                    || request.getWordsCount() > 0
                    || !request.getUnder().isEmpty()
                ? Stream.of(Area.store())
                : names(request.getNamesList()));
    put(AccessServiceGrpc.getListRolesMethod(), EVERYTHING);
    put(AccessServiceGrpc.getListTokensMethod(), EVERYTHING);
    put(OutcomeServiceGrpc.getGetOutcomeMethod(), ANYTHING);
    put(BackupServiceGrpc.getSaveBackupMethod(), new RequiredAccess.OverStore(Role.BACKUP));
  }

  private void cluster() {
    put(ClusterServiceGrpc.getStatusMethod(), ANYTHING);
    OverviewServiceGrpc.getServiceDescriptor()
        .getMethods()
        .forEach(method -> put(method, ANYTHING));
    put(ClusterServiceGrpc.getConfirmMethod(), BEING_NODE);
    put(MembershipServiceGrpc.getGetMembershipMethod(), ANYTHING);
    // These calls do not pass through the state machine, so this is their only check.
    Stream.of(
            MembershipServiceGrpc.getAddMemberMethod(),
            MembershipServiceGrpc.getPromoteMemberMethod(),
            MembershipServiceGrpc.getRemoveMemberMethod(),
            MembershipServiceGrpc.getTransferLeadershipMethod())
        .forEach(method -> put(method, ADMINISTERING));
    // Each call in this stream is checked on its own.
    put(SessionServiceGrpc.getExchangeMethod(), CHANGING);
    put(HealthGrpc.getCheckMethod(), new RequiredAccess.Nothing());
    put(HealthGrpc.getWatchMethod(), new RequiredAccess.Nothing());
    put(io.grpc.reflection.v1.ServerReflectionGrpc.getServerReflectionInfoMethod(), ANYTHING);
    put(io.grpc.reflection.v1alpha.ServerReflectionGrpc.getServerReflectionInfoMethod(), ANYTHING);
  }

  private static Stream<Area> names(Collection<String> names) {
    return names.isEmpty()
        ? Stream.of(new Area.Nowhere())
        : names.stream().map(name -> new Area.Name(Names.endpoint(Field.of("name"), name)));
  }

  private static Stream<Area> zone(String field, String name) {
    return Stream.of(Area.zone(Names.read(Field.of(field), name)));
  }

  /// The service checks each further name to which an alias leads.
  private static Stream<Area> backends(ListBackendsRequest request) {
    if (!request.getName().isEmpty()) {
      return names(List.of(request.getName()));
    }
    return request.getZone().isEmpty() ? Stream.of(Area.store()) : zone("zone", request.getZone());
  }

  private static Stream<Area> selected(Selection selection) {
    if (!selection.getZone().isEmpty()) {
      return zone("selection.zone", selection.getZone());
    }
    if (!selection.getUnder().isEmpty()) {
      DomainName under = Names.read(Field.of("selection.under"), selection.getUnder());
      return Stream.of(new Area.All(new Scope.Suffix(under)));
    }
    if (selection.getNamesCount() > 0
        && selection.getNamePrefix().isEmpty()
        && selection.getNamePart().isEmpty()) {
      return names(selection.getNamesList());
    }
    return Stream.of(Area.store());
  }

  /// Every name the plan is about.
  private static SortedTable<DomainName, ?> planned(long generation, State state) {
    return switch (state.plans().find(generation).orElse(null)) {
      case Plan.Open open -> open.contents().endpoints();
      case Plan.Sealed sealed -> sealed.contents().endpoints();
      case Plan.Cleaned _ -> SortedTable.<DomainName, Object>empty();
      case null -> SortedTable.<DomainName, Object>empty();
    };
  }
}
