package dev.holdfast.server;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.holdfast.access.Role;
import dev.holdfast.testing.TestTimeouts;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One valid call of each method, with the lowest role that it needs, and the scope of that role.
///
/// @param request as text
/// @param role empty if it needs none
record EveryCall(String method, String request, Optional<Role> role, Where where) {

  /// The scope that the role must cover.
  enum Where {
    /// At names in the zone of the test.
    ZONE,
    /// Over the whole store.
    STORE,
    /// Any scope.
    ANYWHERE
  }

  /// Read once, since that loads every class of the contract.
  private static final Map<String, MethodDescriptor<?, ?>> CONTRACT = readContract();

  private static final String NAMES = "names: 'api.example.'";
  private static final String SOA =
      "soa { primary_name_server: 'ns1.example.' responsible_mailbox: 'admin.example.'"
          + " refresh_seconds: 3600 retry_seconds: 600 expire_seconds: 86400 minimum_seconds: 60"
          + " ttl_seconds: 60 }";

  private static EveryCall of(String method, Role role, Where where, String request) {
    return new EveryCall(method, request, Optional.of(role), where);
  }

  /// All methods. Plan 1 is sealed and contains `api.example.`; plan 2 is open and empty.
  static List<EveryCall> all() {
    return List.of(
        of("ZoneService/CreateZone", Role.OPERATOR, Where.ZONE, "name: 'example.' " + SOA),
        of(
            "ZoneService/ImportZone",
            Role.OPERATOR,
            Where.ZONE,
            "zone: 'example.' generation: 1 " + SOA),
        of("ZoneService/GetZone", Role.READER, Where.ZONE, "name: 'example.'"),
        of("ZoneService/ListZones", Role.READER, Where.STORE, ""),
        of("ZoneService/DeleteZone", Role.OPERATOR, Where.ZONE, "name: 'example.'"),
        of(
            "ZoneService/SetHistoryLimit",
            Role.OPERATOR,
            Where.ZONE,
            "zone: 'example.' contents: 5"),
        of("ZoneService/ExportZone", Role.READER, Where.ZONE, "name: 'example.'"),
        of("SigningService/SignZone", Role.OPERATOR, Where.ZONE, "zone: 'example.'"),
        of("SigningService/RollKey", Role.OPERATOR, Where.ZONE, "zone: 'example.'"),
        of("SigningService/CancelRollover", Role.OPERATOR, Where.ZONE, "zone: 'example.'"),
        of("SigningService/ConfirmDs", Role.OPERATOR, Where.ZONE, "zone: 'example.' gone: true"),
        of("SigningService/GetSigning", Role.READER, Where.ZONE, "zone: 'example.'"),
        of("SigningService/ExportKeys", Role.ADMIN, Where.ZONE, "zone: 'example.'"),
        of(
            "SigningService/UnsignZone",
            Role.OPERATOR,
            Where.ZONE,
            "zone: 'example.' at_once: true"),
        of("RecordSetService/GetRecordSets", Role.READER, Where.ZONE, NAMES),
        of(
            "RecordSetService/ListRecordSets",
            Role.READER,
            Where.ZONE,
            "selection { zone: 'example.' }"),
        of("RecordSetService/GetHistory", Role.READER, Where.ZONE, "name: 'api.example.'"),
        of(
            "RecordSetService/PutRecordSets",
            Role.WRITER,
            Where.ZONE,
            "record_sets { name: 'api.example.' type: 'A' ttl_seconds: 60 values: '192.0.2.1' }"),
        of(
            "RecordSetService/DeleteRecordSets",
            Role.WRITER,
            Where.ZONE,
            "keys { name: 'api.example.' type: 'AAAA' }"),
        of(
            "RecordSetService/WatchRecordSets",
            Role.READER,
            Where.ZONE,
            "selection { zone: 'example.' } current_first: true"),
        of("RecordSetService/GiveBack", Role.OPERATOR, Where.ZONE, NAMES),
        of("TrafficService/ReadTraffic", Role.READER, Where.ZONE, "zone: 'example.'"),
        of("ExplainService/Explain", Role.READER, Where.ZONE, "name: 'api.example.'"),
        of("ConditionService/ListConditions", Role.READER, Where.ZONE, NAMES),
        of("OverviewService/GetOverview", Role.READER, Where.ANYWHERE, ""),
        of("OverviewService/ListZoneSummaries", Role.READER, Where.ANYWHERE, ""),
        of(
            "OverviewService/PreviewAction",
            Role.READER,
            Where.ANYWHERE,
            "action {undrain {id: 1}}"),
        of("PlanService/OpenPlan", Role.PLANNER, Where.ANYWHERE, ""),
        of(
            "PlanService/StageRecordSets",
            Role.PLANNER,
            Where.ZONE,
            "generation: 99 endpoints { name: 'api.example.' record_sets { type: 'A' ttl_seconds:"
                + " 60 values: '192.0.2.1' } }"),
        of(
            "PlanService/SealPlan",
            Role.PLANNER,
            Where.ZONE,
            "generation: 1 digest: '12345678901234567890123456789012' endpoint_count: 7"),
        of("PlanService/GetPlan", Role.READER, Where.ZONE, "generation: 1"),
        of("PlanService/ListPlans", Role.READER, Where.ANYWHERE, ""),
        of("PlanService/DiffPlan", Role.READER, Where.ZONE, "generation: 1"),
        of("PlanService/EnactPlan", Role.ENACTOR, Where.ZONE, "generation: 1 all_endpoints: true"),
        of(
            "PlanService/RollBack",
            Role.OPERATOR,
            Where.ZONE,
            "endpoints: 'api.example.' to_generation: 99"),
        of("PlanService/PreviewRollBack", Role.READER, Where.ZONE, "endpoints: 'api.example.'"),
        of("PlanService/AbandonPlan", Role.PLANNER, Where.ANYWHERE, "generation: 99"),
        of("PlanService/WatchPlans", Role.READER, Where.ANYWHERE, "current_first: true"),
        of("CleanUpService/CleanUp", Role.ENACTOR, Where.STORE, "keep_newest: 100"),
        of(
            "OverrideService/GrantOverride",
            Role.OPERATOR,
            Where.ZONE,
            "header { reason: 'test' } rules: 'never-empty' endpoints: 'api.example.' expires_in {"
                + " seconds: 60 }"),
        of("OverrideService/ListOverrides", Role.READER, Where.STORE, ""),
        of("OverrideService/RevokeOverride", Role.OPERATOR, Where.ANYWHERE, "id: 999"),
        of(
            "FreezeService/Freeze",
            Role.OPERATOR,
            Where.ZONE,
            "header { reason: 'test' } endpoints: 'api.example.'"),
        of("FreezeService/Unfreeze", Role.OPERATOR, Where.ZONE, "endpoints: 'api.example.'"),
        of("FreezeService/ListFreezes", Role.READER, Where.STORE, ""),
        of(
            "DrainService/Drain",
            Role.OPERATOR,
            Where.ZONE,
            "header { reason: 'test' } networks: '192.0.2.77' scopes { zone: 'example.' }"),
        of("DrainService/Undrain", Role.OPERATOR, Where.ANYWHERE, "id: 999999"),
        of("DrainService/ListDrains", Role.READER, Where.ANYWHERE, ""),
        of("DrainService/WatchDrains", Role.READER, Where.ANYWHERE, ""),
        of("DrainService/SurveyDrain", Role.READER, Where.ANYWHERE, "networks: '192.0.2.77'"),
        of("RollOutService/SetRollOutPolicy", Role.ADMIN, Where.ZONE, "zone: 'example.'"),
        of("RollOutService/GetRollOut", Role.READER, Where.ZONE, "zone: 'example.'"),
        of("RollOutService/ListRollOuts", Role.READER, Where.ANYWHERE, ""),
        of(
            "RollOutService/ReportGate",
            Role.ENACTOR,
            Where.ZONE,
            "zone: 'example.' step: 1 answer { verdict: GATE_VERDICT_PASSED asked_at { seconds: 1 } }"),
        of("RollOutService/ApproveStage", Role.OPERATOR, Where.ZONE, "zone: 'example.' step: 1"),
        of("RollOutService/AbortRollOut", Role.OPERATOR, Where.ZONE, "zone: 'example.' id: 1"),
        of("RollOutService/ResumeRollOut", Role.OPERATOR, Where.ZONE, "zone: 'example.' id: 1"),
        of("GuardService/SetGuards", Role.OPERATOR, Where.ZONE, "zone: 'example.' settings {}"),
        of("GuardService/GetGuards", Role.READER, Where.ZONE, "name: 'api.example.'"),
        of("GuardService/ListGuards", Role.READER, Where.ZONE, "zone: 'example.'"),
        of(
            "TargetService/ClaimEnactment",
            Role.ENACTOR,
            Where.ANYWHERE,
            "target: 'edge' generation: 1 valid_for { seconds: 60 }"),
        of(
            "TargetService/ReportEnactment",
            Role.ENACTOR,
            Where.ZONE,
            "target: 'edge' generation: 1 endpoints: 'api.example.'"),
        of("TargetService/ForgetTarget", Role.OPERATOR, Where.STORE, "target: 'none'"),
        of("TargetService/ListTargets", Role.READER, Where.STORE, ""),
        of("TargetService/ListHeldEndpoints", Role.READER, Where.STORE, "target: 'edge'"),
        of("AuditService/StreamAudit", Role.READER, Where.STORE, ""),
        of("AuditService/ReadJournal", Role.READER, Where.ZONE, "names: 'api.example.'"),
        of("BackupService/SaveBackup", Role.BACKUP, Where.STORE, ""),
        of("BackupService/ReportBackup", Role.BACKUP, Where.STORE, "taken_at {seconds: 1}"),
        of(
            "RecordSetService/Transact",
            Role.WRITER,
            Where.ZONE,
            "then { put { name: 'api.example.' type: 'A' ttl_seconds: 60 values: '192.0.2.1' } }"),
        of("OutcomeService/GetOutcome", Role.READER, Where.ANYWHERE, "request_id: 'one'"),
        of("AccessService/EnableAccess", Role.ADMIN, Where.STORE, ""),
        of(
            "AccessService/GrantRole",
            Role.ADMIN,
            Where.ZONE,
            "principal: 'p' role: ACCESS_ROLE_READER scope { zone: 'example.' }"),
        of(
            "AccessService/RevokeRole",
            Role.ADMIN,
            Where.ZONE,
            "principal: 'p' role: ACCESS_ROLE_PLANNER scope { zone: 'example.' }"),
        of("AccessService/ListRoles", Role.READER, Where.STORE, ""),
        of(
            "AccessService/AddToken",
            Role.ADMIN,
            Where.STORE,
            "token_id: 't1' principal: 'p' secret_sha256: '12345678901234567890123456789012'"),
        of("AccessService/RevokeToken", Role.ADMIN, Where.STORE, "token_id: 't2'"),
        of("AccessService/ListTokens", Role.READER, Where.STORE, ""),
        of("MembershipService/GetMembership", Role.READER, Where.ANYWHERE, ""),
        of("MembershipService/AddMember", Role.ADMIN, Where.STORE, ""),
        of("MembershipService/PromoteMember", Role.ADMIN, Where.STORE, ""),
        of("MembershipService/RemoveMember", Role.ADMIN, Where.STORE, ""),
        of("MembershipService/TransferLeadership", Role.ADMIN, Where.STORE, ""),
        of("ZoneService/NotifySecondaries", Role.OPERATOR, Where.ZONE, "zone: 'example.'"),
        of("ZoneService/ListSecondaries", Role.READER, Where.STORE, ""),
        of("ClusterService/Status", Role.READER, Where.ANYWHERE, ""),
        of("BackendService/ReportBackends", Role.PLANNER, Where.ANYWHERE, "planner: 'planner-1'"),
        of(
            "PlannerService/InspectEndpoints",
            Role.PLANNER,
            Where.ANYWHERE,
            "names: 'api.eu.example.'"),
        of(
            "PlannerService/FollowDefinitions",
            Role.PLANNER,
            Where.ANYWHERE,
            "planner: 'planner-1'"),
        of("PlannerService/ReportPlanner", Role.PLANNER, Where.ANYWHERE, "planner: 'planner-1'"),
        of(
            "SourceService/JoinSource",
            Role.PLANNER,
            Where.ANYWHERE,
            "planner: 'planner-1' source: 'dns'"),
        of(
            "SourceService/FindSource",
            Role.READER,
            Where.ANYWHERE,
            "files { names: 'api.example.' name_count: 1 }"),
        of("SourceService/FollowHeads", Role.PLANNER, Where.ANYWHERE, "planner: 'planner-1'"),
        of(
            "SourceService/JudgeVersions",
            Role.PLANNER,
            Where.ANYWHERE,
            "offer { source: 'dns' zones { zone: 'example.' } }"),
        of(
            "SourceService/OfferVersions",
            Role.PLANNER,
            Where.ANYWHERE,
            "offer { source: 'dns' zones { zone: 'example.' extent: HEAD_EXTENT_PLANNED } }"),
        of(
            "SourceService/ListSourceNames",
            Role.READER,
            Where.ANYWHERE,
            "source: 'dns' zone: 'example.'"),
        of("SourceService/ListHeads", Role.READER, Where.ANYWHERE, ""),
        of("SourceService/CheckCommit", Role.READER, Where.ANYWHERE, "commit: '3f2a9c1e'"),
        of(
            "SourceService/AcceptVersions",
            Role.OPERATOR,
            Where.ZONE,
            "source: 'dns' versions { zone: 'example.' version { digest: 1 } }"),
        of(
            "SourceService/ForgetSource",
            Role.OPERATOR,
            Where.ZONE,
            "source: 'dns' zone: 'example.'"),
        of(
            "SourceService/SetSourceBranch",
            Role.OPERATOR,
            Where.STORE,
            "source: 'dns' branch: 'main'"),
        of("RetirementService/SetRetirement", Role.OPERATOR, Where.ZONE, "suffix: 'example.'"),
        of("RetirementService/ListRetirements", Role.READER, Where.ANYWHERE, ""),
        of("RetirementService/ListLiveNames", Role.READER, Where.ANYWHERE, "zone: 'example.'"),
        of(
            "RetirementService/ReportOrphans",
            Role.PLANNER,
            Where.ANYWHERE,
            "planner: 'planner-1' orphans { zone: 'example.' }"),
        of(
            "PlanService/PreviewPlan",
            Role.READER,
            Where.ZONE,
            "endpoints { name: 'api.example.' }"),
        of("PlannerService/ForgetPlanner", Role.OPERATOR, Where.STORE, "planner: 'planner-1'"),
        of("BackendService/UpdateBackends", Role.PLANNER, Where.ANYWHERE, "planner: 'planner-1'"),
        of("BackendService/GetAgreedHealth", Role.PLANNER, Where.ANYWHERE, "planner: 'planner-1'"),
        of("PlannerService/ListDrift", Role.READER, Where.ZONE, "zone: 'example.'"),
        of("BackendService/ListBackends", Role.READER, Where.STORE, ""),
        // Last, since it disables the checks for all later calls.
        of("AccessService/DisableAccess", Role.ADMIN, Where.STORE, ""));
  }

  private static final String OWN_SCOPES = "any scope; only what concerns that scope is returned";

  /// What the role must cover where the request of the test cannot show it.
  private static final Map<String, String> OVER =
      Map.ofEntries(
          Map.entry(
              "RecordSetService/ListRecordSets",
              "the zone or suffix asked for, otherwise the store"),
          Map.entry(
              "RecordSetService/WatchRecordSets",
              "the zone or suffix asked for, otherwise the store"),
          Map.entry("FreezeService/ListFreezes", "the name asked for, otherwise the store"),
          Map.entry("FreezeService/Freeze", "the names, the zone or the store"),
          Map.entry("FreezeService/Unfreeze", "the names, the zone or the store"),
          Map.entry("AccessService/GrantRole", "the scope of the role"),
          Map.entry("AccessService/RevokeRole", "the scope of the role"),
          Map.entry("PlanService/AbandonPlan", "all names of the plan"),
          Map.entry("OverrideService/RevokeOverride", "the names of the override"),
          Map.entry(
              "OutcomeService/GetOutcome", "any scope for your own requests, otherwise the store"),
          Map.entry("DrainService/Drain", "the scopes of the drain"),
          Map.entry("DrainService/Undrain", "the scopes of the drain"),
          Map.entry("RollOutService/SetRollOutPolicy", "the zone; the store if the gate has a URL"),
          Map.entry("RollOutService/ListRollOuts", OWN_SCOPES),
          Map.entry("OverviewService/GetOverview", OWN_SCOPES),
          Map.entry("OverviewService/ListZoneSummaries", OWN_SCOPES),
          Map.entry("OverviewService/PreviewAction", OWN_SCOPES),
          Map.entry(
              "ConditionService/ListConditions",
              "the zone or names asked for; otherwise any scope, whose names are returned"),
          Map.entry(
              "TrafficService/ReadTraffic",
              "the zone asked for; otherwise any scope, whose zones and names are counted"),
          Map.entry("PlannerService/FollowDefinitions", OWN_SCOPES),
          Map.entry("BackendService/ListBackends", "the zone asked for, otherwise the store"),
          Map.entry("DrainService/ListDrains", OWN_SCOPES),
          Map.entry("RetirementService/ListRetirements", OWN_SCOPES),
          Map.entry("RetirementService/ListLiveNames", OWN_SCOPES),
          Map.entry("SourceService/FindSource", OWN_SCOPES),
          Map.entry("SourceService/FollowHeads", OWN_SCOPES),
          Map.entry("SourceService/ListSourceNames", OWN_SCOPES),
          Map.entry("SourceService/ListHeads", OWN_SCOPES),
          Map.entry("SourceService/CheckCommit", OWN_SCOPES),
          Map.entry("SourceService/JoinSource", "the names that the source has"),
          Map.entry("SourceService/JudgeVersions", "the names that the source has"),
          Map.entry("SourceService/OfferVersions", "the names that the source has"),
          Map.entry("SourceService/ForgetSource", "the zone asked for, otherwise the store"),
          Map.entry("DrainService/WatchDrains", OWN_SCOPES),
          Map.entry("DrainService/SurveyDrain", OWN_SCOPES));

  /// The rows of `docs/reference/roles.md`: one for all calls that need the same.
  static Stream<String> rows() {
    return all().stream()
        .sorted(Comparator.comparing((EveryCall call) -> call.role.orElseThrow()))
        .collect(
            Collectors.groupingBy(
                EveryCall::need,
                LinkedHashMap::new,
                Collectors.mapping(
                    call -> "`" + call.method.split("/")[1] + "`", Collectors.joining(", "))))
        .entrySet()
        .stream()
        .map(row -> "| %s | %s |".formatted(row.getKey(), row.getValue()));
  }

  private String need() {
    String over =
        switch (where) {
          case ZONE -> "the names or zone";
          case STORE -> "the store";
          case ANYWHERE -> "any scope";
        };
    return "%s | %s".formatted(role.orElseThrow(), OVER.getOrDefault(method, over));
  }

  /// Methods for nodes only, or without any required role.
  static List<String> apart() {
    return List.of(
        "holdfast.v1.ClusterService/Confirm",
        "holdfast.v1.SessionService/Exchange",
        "grpc.health.v1.Health/Check",
        "grpc.health.v1.Health/Watch");
  }

  String fullName() {
    return "holdfast.v1." + method;
  }

  /// Every method of the contract, by full name, as its generated code has them.
  static Map<String, MethodDescriptor<?, ?>> contract() {
    return CONTRACT;
  }

  private static Map<String, MethodDescriptor<?, ?>> readContract() {
    Map<String, MethodDescriptor<?, ?>> all = new TreeMap<>();
    for (ServiceDescriptor service : Contract.services()) {
      service.getMethods().forEach(method -> all.put(method.getFullMethodName(), method));
    }
    return Collections.unmodifiableMap(all);
  }

  /// The status of the call; OK as soon as it has returned a response.
  Status.Code make(Channel channel) {
    MethodDescriptor<?, ?> method = contract().get(fullName());
    return make(channel, method, request);
  }

  static <Q, R> Status.Code make(Channel channel, MethodDescriptor<Q, R> method, String text) {
    Q request = request(method, text);
    CallOptions options =
        CallOptions.DEFAULT.withDeadlineAfter(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS);
    try {
      switch (method.getType()) {
        case UNARY -> ClientCalls.blockingUnaryCall(channel, method, options, request);
        case SERVER_STREAMING -> {
          var call = ClientCalls.blockingV2ServerStreamingCall(channel, method, options, request);
          call.read();
          call.cancel("seen", null);
        }
        case CLIENT_STREAMING, BIDI_STREAMING -> {
          var call = ClientCalls.blockingBidiStreamingCall(channel, method, options);
          call.write(request);
          call.halfClose();
          call.read();
        }
        case UNKNOWN -> throw new IllegalStateException(method.getFullMethodName());
      }
      return Status.Code.OK;
    } catch (StatusRuntimeException ended) {
      return ended.getStatus().getCode();
    } catch (Exception failed) {
      return Status.fromThrowable(failed).getCode();
    }
  }

  /// A method's own request.
  @SuppressWarnings("unchecked")
  static <Q> Q request(MethodDescriptor<Q, ?> method, String text) {
    try {
      Message.Builder builder =
          ((Message)
                  ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller())
                      .getMessagePrototype())
              .newBuilderForType();
      TextFormat.merge(text, builder);
      return (Q) builder.build();
    } catch (TextFormat.ParseException wrong) {
      throw new IllegalStateException(method.getFullMethodName() + ": " + text, wrong);
    }
  }
}
