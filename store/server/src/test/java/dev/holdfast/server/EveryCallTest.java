package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.client.Credentials;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.service.Services;
import dev.holdfast.v1.CarriedResult;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.WatchRecordSetsRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.MetadataUtils;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: with access control enabled, each role permits exactly its calls in its scope, and a
/// caller without credentials gets nothing.
@Tag("thorough")
class EveryCallTest {

  private static final MethodDescriptor<GetRecordSetsRequest, GetRecordSetsResponse> READ =
      RecordSetServiceGrpc.getGetRecordSetsMethod();
  private static final GetRecordSetsRequest ONE_NAME =
      GetRecordSetsRequest.newBuilder().addNames("api.example.").build();
  private static final MethodDescriptor<PutRecordSetsRequest, PutRecordSetsResponse> PUT =
      RecordSetServiceGrpc.getPutRecordSetsMethod();
  private static final PutRecordSetsRequest ONE_ADDRESS =
      PutRecordSetsRequest.newBuilder()
          .addRecordSets(set("api.example.", "A", "192.0.2.1"))
          .build();

  private static final TestCertificates CERTIFICATES = TestCertificates.create();
  private static final Scope ELSEWHERE = new Scope.OneZone(DomainName.of("elsewhere."));
  private static final Scope ZONE = new Scope.OneZone(DomainName.of("example."));

  @RegisterExtension private final OneNode one = new OneNode(CERTIFICATES::protect);

  @BeforeEach
  void enableAccess() {
    Planner planner = one.planner();
    planner.importZone(address("api.example.", "192.0.2.1"));
    planner.open();
    grant("root", Role.ADMIN, Scope.STORE);
    change("root", new Command.EnableAccess());
  }

  private void change(String caller, Command command) {
    one.replica().submit(Request.of(caller, command)).join();
  }

  private void grant(String name, Role role, Scope scope) {
    change("root", new Command.GrantRole(new Grant(new Principal(name), role, scope)));
  }

  private void revoke(String name, Role role, Scope scope) {
    change("root", new Command.RevokeRole(new Grant(new Principal(name), role, scope)));
  }

  @Test
  void bothTablesListEveryMethodOfTheContract() {
    Set<String> tried = new HashSet<>(EveryCall.apart());
    EveryCall.all().forEach(call -> tried.add(call.fullName()));

    assertThat(tried).containsAll(EveryCall.contract().keySet());
    assertThat(Services.needs().keySet()).containsAll(EveryCall.contract().keySet());
  }

  @Test
  void allowsEachCallOnlyToTheRolesThatIncludeIt() {
    List<String> wrong = new ArrayList<>();
    for (Role role : Role.values()) {
      for (Scope scope : List.of(Scope.STORE, ZONE, ELSEWHERE)) {
        String name = "%s-%s".formatted(role, scope.toString().replaceAll("[^a-z]+", "-"));
        change("root", new Command.EnableAccess());
        grant(name, role, scope);
        try (RunningNode.Connection connection = one.node().connectAs(name)) {
          for (EveryCall call : EveryCall.all()) {
            boolean allowed = role.includes(call.role().orElseThrow()) && counts(scope, call);
            Status.Code code = call.make(connection.channel());
            if (allowed == (code == Status.Code.PERMISSION_DENIED)) {
              wrong.add("%s as %s: %s".formatted(call.method(), name, code));
            }
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  private static boolean counts(Scope scope, EveryCall call) {
    return switch (call.where()) {
      case ANYWHERE -> true;
      case ZONE -> !scope.equals(ELSEWHERE);
      case STORE -> scope.equals(Scope.STORE);
    };
  }

  @Test
  void deniesEveryCallToACallerWithoutARole() {
    try (RunningNode.Connection nobody = one.node().connectAs("nobody")) {
      for (EveryCall call : EveryCall.all()) {
        assertThat(call.make(nobody.channel()))
            .as(call.method())
            .isEqualTo(Status.Code.PERMISSION_DENIED);
      }
      Failure.NotPermitted denied =
          Failures.of(
              Failure.NotPermitted.class,
              () ->
                  dev.holdfast.v1.ClusterServiceGrpc.newBlockingStub(nobody.channel())
                      .status(StatusRequest.getDefaultInstance()));
      assertThat(denied.refusals().getFirst().getRule()).isEqualTo("not-permitted");
      assertThat(denied.message()).contains("nobody", "needs the role reader", "has no role");
    }
  }

  @Test
  void aDenialNamesTheRequiredScope() {
    grant("bob", Role.PLANNER, ZONE);
    try (RunningNode.Connection bob = one.node().connectAs("bob")) {
      Failure.NotPermitted denied =
          Failures.of(
              Failure.NotPermitted.class,
              () ->
                  dev.holdfast.v1.MembershipServiceGrpc.newBlockingStub(bob.channel())
                      .transferLeadership(
                          dev.holdfast.v1.TransferLeadershipRequest.getDefaultInstance()));
      assertThat(denied.message()).contains("role admin over the store");
    }
  }

  @Test
  void anUnauthenticatedCallerGetsOnlyTheHealthStatus() {
    ManagedChannel stranger = one.node().channelWith(Credentials.of(CERTIFICATES.nobody()));
    try {
      EveryCall.contract()
          .forEach((name, method) ->
              assertThat(EveryCall.make(stranger, method, ""))
                  .as(name)
                  .isEqualTo(Status.Code.UNAUTHENTICATED));
      assertThat(EveryCall.make(stranger, io.grpc.health.v1.HealthGrpc.getCheckMethod(), ""))
          .isEqualTo(Status.Code.OK);
      assertThat(
              EveryCall.make(
                  stranger,
                  io.grpc.reflection.v1.ServerReflectionGrpc.getServerReflectionInfoMethod(),
                  "list_services: ''"))
          .isEqualTo(Status.Code.UNAUTHENTICATED);
    } finally {
      stranger.shutdownNow();
    }
  }

  @Test
  void onlyNodesMayCallInternalMethods() {
    grant("planner", Role.ADMIN, Scope.STORE);
    var confirm = EveryCall.contract().get("holdfast.v1.ClusterService/Confirm");
    try (RunningNode.Connection planner = one.node().connectAs("planner")) {
      assertThat(EveryCall.make(planner.channel(), confirm, ""))
          .isEqualTo(Status.Code.UNAUTHENTICATED);
    }
    ManagedChannel node = one.node().channelWith(Credentials.of(CERTIFICATES.node("test", "n9")));
    assertThat(EveryCall.make(node, confirm, "")).isEqualTo(Status.Code.OK);
    node.shutdownNow();
  }

  @Test
  void aTokenAuthenticatesItsPrincipalUntilItIsRevoked() {
    BearerToken token = BearerToken.fresh("night-shift");
    grant("ada", Role.READER, Scope.STORE);
    change(
        "root",
        new Command.AddToken(
            token.id(),
            new Principal("ada"),
            Digest.of(token.secretDigest()),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    Credentials shown = Credentials.of(CERTIFICATES.nobody()).withToken(token.text());
    ManagedChannel channel = one.node().channelWith(shown);
    ManagedChannel forger =
        one.node()
            .channelWith(
                Credentials.of(CERTIFICATES.nobody())
                    .withToken(BearerToken.fresh(token.id()).text()));
    try {
      EveryCall status = call("ClusterService/Status");
      assertThat(status.make(channel)).isEqualTo(Status.Code.OK);
      assertThat(status.make(forger)).isEqualTo(Status.Code.UNAUTHENTICATED);
      assertThat(call("CleanUpService/CleanUp").make(channel))
          .isEqualTo(Status.Code.PERMISSION_DENIED);

      change("root", new Command.RevokeToken(token.id()));

      assertThat(status.make(channel)).isEqualTo(Status.Code.UNAUTHENTICATED);
    } finally {
      channel.shutdownNow();
      forger.shutdownNow();
    }
  }

  @Test
  void checksEachCallOfASharedStream() {
    BearerToken token = BearerToken.fresh("many-calls");
    grant("ada", Role.READER, Scope.STORE);
    change(
        "root",
        new Command.AddToken(
            token.id(),
            new Principal("ada"),
            Digest.of(token.secretDigest()),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    ManagedChannel channel =
        one.node().channelWith(Credentials.of(CERTIFICATES.nobody()).withToken(token.text()));
    ManagedChannel stranger = one.node().channelWith(Credentials.of(CERTIFICATES.nobody()));
    try {
      ExchangeClient carrier = new ExchangeClient(channel);
      assertThat(status(carrier.call(READ, ONE_NAME))).isEqualTo(Status.Code.OK);
      assertThat(status(carrier.call(PUT, ONE_ADDRESS))).isEqualTo(Status.Code.PERMISSION_DENIED);
      assertThat(status(new ExchangeClient(stranger).call(READ, ONE_NAME)))
          .isEqualTo(Status.Code.UNAUTHENTICATED);

      change("root", new Command.RevokeToken(token.id()));

      assertThat(status(carrier.call(READ, ONE_NAME))).isEqualTo(Status.Code.UNAUTHENTICATED);
    } finally {
      channel.shutdownNow();
      stranger.shutdownNow();
    }
  }

  private static Status.Code status(CompletableFuture<CarriedResult> result) {
    return Status.fromCodeValue(result.join().getStatus().getCode()).getCode();
  }

  private static EveryCall call(String method) {
    return EveryCall.all().stream()
        .filter(call -> call.method().equals(method))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theCertificateNamesTheCallerAndNotTheMetadata() {
    grant("ada", Role.READER, Scope.STORE);
    Metadata claim = new Metadata();
    claim.put(CallMetadata.CALLER, "root");
    claim.put(CallMetadata.FORWARDED_BY, "n1");
    try (RunningNode.Connection ada = one.node().connectAs("ada")) {
      Channel claiming =
          ClientInterceptors.intercept(
              ada.channel(), MetadataUtils.newAttachHeadersInterceptor(claim));
      assertThat(call("CleanUpService/CleanUp").make(claiming))
          .isEqualTo(Status.Code.PERMISSION_DENIED);
    }
  }

  @Test
  void aWatchEndsWhenItsRoleIsRevoked() throws Exception {
    grant("ada", Role.READER, Scope.STORE);
    grant("ops", Role.OPERATOR, Scope.STORE);
    try (RunningNode.Connection ada = one.node().connectAs("ada");
        RunningNode.Connection ops = one.node().connectAs("ops")) {
      var watch =
          RecordSetServiceGrpc.newBlockingV2Stub(ada.channel())
              .watchRecordSets(
                  WatchRecordSetsRequest.newBuilder()
                      .setSelection(Selection.newBuilder().setZone("example."))
                      .setCurrentFirst(true)
                      .build());
      assertThat(watch.read()).isNotNull();

      revoke("ada", Role.READER, Scope.STORE);
      call("RecordSetService/PutRecordSets").make(ops.channel());

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            try {
              return watch.read() == null;
            } catch (StatusException ended) {
              return ended.getStatus().getCode() == Status.Code.PERMISSION_DENIED;
            }
          });
    }
  }

  @Test
  void aWatchEndsWhenItsNameMovesToAForbiddenZone() throws Exception {
    grant("ada", Role.READER, ZONE);
    try (RunningNode.Connection ada = one.node().connectAs("ada");
        RunningNode.Connection root = one.node().connectAs("root")) {
      var watch =
          RecordSetServiceGrpc.newBlockingV2Stub(ada.channel())
              .watchRecordSets(
                  WatchRecordSetsRequest.newBuilder()
                      .setSelection(Selection.newBuilder().addNames("api.eu.example."))
                      .build());
      assertThat(watch.read()).isNotNull();

      new Planner(root.channel(), "eu.example.")
          .importZone(address("api.eu.example.", "192.0.2.7"));

      assertThatExceptionOfType(StatusException.class)
          .isThrownBy(() -> {
            while (watch.read().getEndpointsCount() == 0) {
              // A bookmark does not contain the name.
            }
          })
          .satisfies(ended ->
              assertThat(ended.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED));
    }
  }

  @Test
  void metricsNeedTheRoleReader() {
    grant("tester", Role.READER, ELSEWHERE);
    assertThat(one.node().get("/metrics").statusCode()).isEqualTo(200);

    revoke("tester", Role.READER, ELSEWHERE);

    HttpResponse<String> refused = one.node().get("/metrics");
    assertThat(refused.statusCode()).isEqualTo(403);
    assertThat(refused.body()).contains("reader");
    assertThat(one.node().get("/livez").statusCode()).isEqualTo(200);
    assertThat(one.node().get("/readyz").body()).isIn("ready\n", "not ready\n");
  }
}
