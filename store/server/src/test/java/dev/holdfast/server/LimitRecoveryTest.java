package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.v1.Refusal;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: no limit is a dead end. The refusal at each limit names a next step, and after it the
/// refused call is accepted.
@Tag("thorough")
class LimitRecoveryTest {

  private static final String OPEN = "PlanService/OpenPlan";
  private static final String ABANDON = "PlanService/AbandonPlan generation: 1";
  private static final String SOA =
      "soa { primary_name_server: 'ns1.example.' responsible_mailbox: 'admin.example.'"
          + " refresh_seconds: 3600 retry_seconds: 600 expire_seconds: 86400 minimum_seconds: 60"
          + " ttl_seconds: 60 }";
  private static final String FORGET_PLANNER =
      "PlannerService/ForgetPlanner planner: 'one' caller: 'tester'";
  private static final String OVERRIDE =
      "OverrideService/GrantOverride header { reason: 'test' } rules: 'min-addresses' endpoints:"
          + " 'a.example.' expires_in { seconds: 60 }";
  private static final String DRAIN = "DrainService/Drain header { reason: 'test' } networks: ";
  private static final String SEALED = "sealed plan";
  private static final String FORGET = "TargetService/ForgetTarget target: 'one'";

  @RegisterExtension private final OneNode one = new OneNode();

  /// @param most the limit in this test
  /// @param filling what is accepted before
  /// @param refused accepted again after `remedy`
  record Case(Limit limit, long most, List<String> filling, String refused, String remedy) {
    @Override
    public String toString() {
      return limit.name();
    }
  }

  static Stream<Case> cases() {
    return Stream.of(
        new Case(Limit.OPEN_PLANS_OF_CALLER, 1, List.of(OPEN), OPEN, ABANDON),
        new Case(Limit.OPEN_PLANS, 1, List.of(OPEN), OPEN, ABANDON),
        new Case(Limit.SEALED_PLANS, 1, List.of(SEALED), OPEN, ABANDON),
        new Case(
            Limit.STAGED_OCTETS_OF_CALLER,
            60,
            List.of(OPEN, stage(1, "a"), OPEN),
            stage(2, "b"),
            ABANDON),
        new Case(Limit.STAGED_OCTETS, 60, List.of(SEALED, OPEN), stage(2, "b"), ABANDON),
        new Case(Limit.FROZEN_ENDPOINTS, 1, List.of(freeze("a")), freeze("b"), unfreeze("a")),
        new Case(
            Limit.FROZEN_ZONES,
            1,
            List.of(create("a.example."), create("b.example."), freezeZone("a")),
            freezeZone("b"),
            "FreezeService/Unfreeze zone: 'a.example.'"),
        new Case(
            Limit.DRAINS,
            1,
            List.of(DRAIN + "'192.0.2.1'"),
            DRAIN + "'192.0.2.2'",
            "DrainService/Undrain id: 1"),
        new Case(
            Limit.DRAINS_OF_CALLER,
            1,
            List.of(
                "AccessService/GrantRole principal: 'tester' role: ACCESS_ROLE_OPERATOR scope { zone: 'example.' }",
                "AccessService/GrantRole principal: 'ann' role: ACCESS_ROLE_ADMIN scope { store: true }",
                "AccessService/GrantRole principal: 'tester' role: ACCESS_ROLE_ADMIN scope { store: true }",
                "AccessService/EnableAccess header { reason: 'test' }",
                "AccessService/RevokeRole principal: 'tester' role: ACCESS_ROLE_ADMIN scope { store: true }",
                DRAIN + "'192.0.2.1'"),
            DRAIN + "'192.0.2.2'",
            "DrainService/Undrain id: 6"),
        new Case(Limit.TARGETS, 1, List.of(SEALED, claim("one")), claim("two"), FORGET),
        new Case(Limit.CLAIMS, 1, List.of(SEALED, claim("one")), claim("two"), FORGET),
        new Case(Limit.REPORTS, 1, List.of(SEALED, report("one")), report("two"), FORGET),
        new Case(
            Limit.PLANNERS,
            1,
            List.of(backends("one") + " backends { check: 'web' }"),
            backends("two") + " backends { check: 'web' }",
            backends("one")),
        new Case(
            Limit.REPORTING_PLANNERS, 1, List.of(planner("one")), planner("two"), FORGET_PLANNER),
        new Case(Limit.PLANNER_ENTRIES, 1, List.of(planner("one")), planner("two"), FORGET_PLANNER),
        new Case(
            Limit.CHECKS,
            1,
            List.of("BackendService/UpdateBackends planner: 'one' backends { check: 'web' }"),
            "BackendService/UpdateBackends planner: 'one' backends { check: 'api' }",
            "BackendService/UpdateBackends planner: 'one' removed: 'web'"),
        new Case(
            Limit.OVERRIDES,
            1,
            List.of(OVERRIDE),
            OVERRIDE,
            "OverrideService/RevokeOverride id: 1"),
        new Case(
            Limit.NAMES_FOR_ENACTORS,
            1,
            List.of(OVERRIDE + " for_enactors: true"),
            OVERRIDE + " for_enactors: true",
            "OverrideService/RevokeOverride id: 1"),
        new Case(
            Limit.GRANTS,
            1,
            List.of(grant("Grant", "ann")),
            grant("Grant", "bob"),
            grant("Revoke", "ann")),
        new Case(
            Limit.TOKENS,
            1,
            List.of(token("t1")),
            token("t2"),
            "AccessService/RevokeToken token_id: 't1'"));
  }

  /// Limits of size: the next step is another request, since waiting does not help.
  static Stream<Case> casesOfSize() {
    return Stream.of(
        new Case(Limit.PLAN_ENDPOINTS, 1, List.of(OPEN, stage(1, "a")), stage(1, 1, "b"), OPEN),
        new Case(
            Limit.RECORD_SETS,
            1,
            List.of(create("example."), put("a", "A", "192.0.2.1")),
            put("a", "TXT", "x"),
            put("b", "TXT", "x")),
        new Case(
            Limit.ENDPOINT_OCTETS,
            40,
            List.of(create("example."), put("a", "A", "192.0.2.1")),
            put("a", "TXT", "x"),
            put("b", "TXT", "x")),
        new Case(
            Limit.GUARDED_ENDPOINTS,
            1,
            List.of(
                create("example."),
                put("a", "A", "192.0.2.1"),
                put("b", "A", "192.0.2.1"),
                guards("endpoint: 'a.example.'")),
            guards("endpoint: 'b.example.'"),
            guards("")));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void theNextStepOfARefusalMakesRoom(Case tried) {
    fill(tried);

    assertThat(refusal(tried.refused()).getMessage()).contains(tried.limit().remedy());

    call(tried.remedy());
    call(tried.refused());
  }

  @ParameterizedTest
  @MethodSource("casesOfSize")
  void theNextStepReplacesARequestThatIsTooLarge(Case tried) {
    fill(tried);

    assertThat(refusal(tried.refused()).getMessage()).contains(tried.limit().remedy());

    call(tried.remedy());
  }

  @Test
  void testsEveryLimit() {
    assertThat(Stream.concat(cases(), casesOfSize()).map(Case::limit))
        .containsExactlyInAnyOrderElementsOf(Arrays.asList(Limit.values()));
  }

  private void fill(Case tried) {
    Rules small = Rules.NEWEST.with(tried.limit(), tried.most());
    one.replica().continueFrom(one.replica().applied().state().with(small));
    tried.filling().forEach(this::call);
  }

  private Refusal refusal(String call) {
    StatusRuntimeException thrown =
        catchThrowableOfType(StatusRuntimeException.class, () -> call(call));
    assertThat(thrown).as(call).isNotNull();
    return switch (Failure.of(thrown)) {
      case Failure.Throttled full -> full.refusals().getFirst();
      case Failure.Refused refused -> refused.refusals().getFirst();
      case Failure other -> throw new AssertionError(call + ": " + other);
    };
  }

  /// @param call a method, and its request as text
  private void call(String call) {
    if (call.equals(SEALED)) {
      one.planner().seal(Planner.address("a.example.", "192.0.2.1"));
      return;
    }
    String[] parts = call.split(" ", 2);
    make(
        one.node().channel(),
        EveryCall.contract().get("holdfast.v1." + parts[0]),
        parts.length > 1 ? parts[1] : "");
  }

  private static <Q, R> void make(Channel channel, MethodDescriptor<Q, R> method, String text) {
    Q request = EveryCall.request(method, text);
    if (method.getType() == MethodDescriptor.MethodType.UNARY) {
      ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request);
      return;
    }
    var call = ClientCalls.blockingBidiStreamingCall(channel, method, CallOptions.DEFAULT);
    try {
      call.write(request);
      call.halfClose();
      call.read();
    } catch (io.grpc.StatusException ended) {
      throw new StatusRuntimeException(ended.getStatus(), ended.getTrailers());
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
  }

  private static String stage(long plan, String name) {
    return stage(plan, 0, name);
  }

  private static String stage(long plan, int chunk, String name) {
    return "PlanService/StageRecordSets generation: %d chunk_index: %d endpoints { name: '%s.example.' record_sets { type: 'A' ttl_seconds: 60 values: '192.0.2.1' } }"
        .formatted(plan, chunk, name);
  }

  private static String create(String zone) {
    return "ZoneService/CreateZone name: '%s' %s apex { type: 'NS' ttl_seconds: 60 values: 'ns1.example.' }"
        .formatted(zone, SOA);
  }

  private static String put(String name, String type, String value) {
    return "RecordSetService/PutRecordSets record_sets { name: '%s.example.' type: '%s' ttl_seconds: 60 values: '%s' }"
        .formatted(name, type, value);
  }

  private static String guards(String where) {
    return "GuardService/SetGuards zone: 'example.' %s settings { min_addresses: 1 }"
        .formatted(where);
  }

  private static String freeze(String name) {
    return "FreezeService/Freeze header { reason: 'test' } endpoints: '%s.example.'"
        .formatted(name);
  }

  private static String unfreeze(String name) {
    return "FreezeService/Unfreeze endpoints: '%s.example.'".formatted(name);
  }

  private static String freezeZone(String name) {
    return "FreezeService/Freeze header { reason: 'test' } zone: '%s.example.'".formatted(name);
  }

  private static String claim(String target) {
    return "TargetService/ClaimEnactment target: '%s' generation: 1 valid_for { seconds: 60 }"
        .formatted(target);
  }

  private static String report(String target) {
    return "TargetService/ReportEnactment target: '%s' generation: 1 endpoints: 'a.example.'"
        .formatted(target);
  }

  private static String planner(String name) {
    return "PlannerService/ReportPlanner planner: '%s' zones { name: 'example.' }".formatted(name);
  }

  private static String backends(String planner) {
    return "BackendService/ReportBackends planner: '%s'".formatted(planner);
  }

  private static String grant(String verb, String principal) {
    return "AccessService/%sRole principal: '%s' role: ACCESS_ROLE_READER scope { store: true }"
        .formatted(verb, principal);
  }

  private static String token(String id) {
    return "AccessService/AddToken token_id: '%s' principal: 'ann' secret_sha256: '12345678901234567890123456789012'"
        .formatted(id);
  }
}
