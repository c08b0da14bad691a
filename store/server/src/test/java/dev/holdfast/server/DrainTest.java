package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.contract.Failure;
import dev.holdfast.server.translation.Times;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.DrainServiceGrpc.DrainServiceBlockingStub;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.ListDrainsRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SurveyDrainRequest;
import dev.holdfast.v1.SurveyDrainResponse;
import dev.holdfast.v1.UndrainRequest;
import dev.holdfast.v1.UndrainedName;
import dev.holdfast.v1.WatchDrainsRequest;
import dev.holdfast.v1.WatchDrainsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: drains follow the roles, and a planner learns of each one that concerns its names.
class DrainTest {

  private static final AccessScope STORE = AccessScope.newBuilder().setStore(true).build();
  private static final AccessScope OWN = AccessScope.newBuilder().setZone("example.").build();
  private static final AccessScope OTHER = AccessScope.newBuilder().setZone("other.").build();

  @RegisterExtension private final OneNode one = new OneNode();

  private RunningNode.Connection connection;
  private DrainServiceBlockingStub admin;

  /// An operator of the zone `other.` only.
  private DrainServiceBlockingStub team;

  @BeforeEach
  void grantRoles() {
    new Planner(one.node(), "other.").importZone(address("www.other.", "192.0.2.1"));
    one.planner()
        .importZone(
            address("a.example.", "192.0.2.1"),
            address("b.example.", "192.0.2.127"),
            address("c.example.", "192.0.2.128"));
    var access = AccessServiceGrpc.newBlockingStub(one.node().channel());
    var grant = GrantRoleRequest.newBuilder();
    access.grantRole(
        grant.setPrincipal("tester").setRole(AccessRole.ACCESS_ROLE_ADMIN).setScope(STORE).build());
    access.grantRole(
        grant
            .setPrincipal("team")
            .setRole(AccessRole.ACCESS_ROLE_OPERATOR)
            .setScope(OTHER)
            .build());
    access.enableAccess(EnableAccessRequest.getDefaultInstance());
    connection = one.node().connectAs("team");
    admin = DrainServiceGrpc.newBlockingStub(one.node().channel());
    team = DrainServiceGrpc.newBlockingStub(connection.channel());
  }

  @AfterEach
  void disconnect() {
    connection.close();
  }

  private static DrainRequest request(AccessScope... scopes) {
    return DrainRequest.newBuilder()
        .setHeader(RequestHeader.newBuilder().setReason("power work"))
        .addNetworks("192.0.2.0/25")
        .addAllScopes(List.of(scopes))
        .build();
  }

  private static UndrainRequest undrain(long id) {
    return UndrainRequest.newBuilder().setId(id).build();
  }

  @Test
  void aTeamDrainsAndSeesOnlyItsOwnNames() {
    long secret = admin.drain(request(OWN)).getDrain().getId();
    long both = admin.drain(request(OWN, OTHER)).getDrain().getId();

    assertThat(admin.drain(request()).getDrain().getScopesList()).containsExactly(STORE);
    assertThat(team.drain(request()).getDrain().getScopesList()).containsExactly(OTHER);
    Failures.of(Failure.NotPermitted.class, () -> team.drain(request(OWN)));
    assertThat(
            Failures.of(Failure.NotPermitted.class, () -> team.undrain(undrain(both))).toString())
        .doesNotContain("example.");
    assertThat(team.listDrains(ListDrainsRequest.getDefaultInstance()).getDrainsList())
        .extracting(DrainInForce::getScopesList, DrainInForce::getHiddenScopeCount)
        .containsExactly(
            tuple(List.of(OTHER), 1), tuple(List.of(STORE), 0), tuple(List.of(OTHER), 0));

    SurveyDrainResponse survey =
        team.surveyDrain(SurveyDrainRequest.newBuilder().setId(both).build());
    assertThat(survey.getNamesList())
        .extracting(UndrainedName::getName)
        .containsExactly("www.other.");
    assertThat(survey.getSummary().getPartial()).isTrue();
    Failures.of(
        Failure.NotFound.class,
        () -> team.surveyDrain(SurveyDrainRequest.newBuilder().setId(secret).build()));
  }

  @Test
  void aWatchReportsEachStartEndAndExpiry() {
    Iterator<WatchDrainsResponse> watch =
        team.withDeadlineAfter(2, TimeUnit.MINUTES)
            .watchDrains(WatchDrainsRequest.getDefaultInstance());
    assertThat(watch.next().getIdsList()).isEmpty();

    admin.drain(request(OWN));
    long lasting = admin.drain(request()).getDrain().getId();
    readUntil(watch, List.of(lasting));

    DrainInForce expiring =
        admin
            .drain(request().toBuilder().setValidFor(Times.message(Duration.ofSeconds(5))).build())
            .getDrain();
    readUntil(watch, List.of(lasting, expiring.getId()));
    readUntil(watch, List.of(lasting));
    assertThat(one.replica().clock().now().getEpochSecond())
        .isGreaterThanOrEqualTo(expiring.getUntil().getSeconds());

    admin.undrain(undrain(lasting));
    readUntil(watch, List.of());
  }

  /// The stream's deadline ends the wait.
  private static void readUntil(Iterator<WatchDrainsResponse> watch, List<Long> ids) {
    List<Long> last;
    do {
      last = watch.next().getIdsList();
    } while (!last.equals(ids));
  }

  @Test
  void thePagesOfASurveyHaveEachNameInTheNetworkOnce() {
    var request = SurveyDrainRequest.newBuilder().addNetworks("192.0.2.0/25").addNetworks("::/0");
    request.getPageBuilder().setPageSize(1);
    List<String> names = new ArrayList<>();
    do {
      SurveyDrainResponse page = admin.surveyDrain(request.build());
      page.getNamesList().forEach(name -> names.add(name.getName()));
      request.getPageBuilder().setPageToken(page.getNextPageToken());
    } while (!request.getPage().getPageToken().isEmpty());

    assertThat(names).containsExactly("a.example.", "b.example.", "www.other.");
    request.addScopesBuilder().setSuffix("b.example.");
    assertThat(admin.surveyDrain(request.build()).getSummary().getRemainingCount()).isOne();
  }

  @Test
  void refusesADrainThatCouldNotDoWhatItsAuthorMeans() {
    AccessScope misspelt = AccessScope.newBuilder().setZone("exampel.").build();
    Failures.of(Failure.NotFound.class, () -> admin.drain(request(misspelt)));
    Map.of(
            "header.reason", request().toBuilder().clearHeader(),
            "networks", request().toBuilder().clearNetworks(),
            "networks[1]", request().toBuilder().addNetworks("192.0.2.1/24"),
            "networks[0]", request().toBuilder().setNetworks(0, "192.0.2"),
            "valid_for", request().toBuilder().setValidFor(Times.message(Duration.ZERO)))
        .forEach((field, wrong) ->
            assertThat(
                    Failures.of(Failure.InvalidInput.class, () -> admin.drain(wrong.build()))
                        .field())
                .isEqualTo(field));
    assertThat(admin.listDrains(ListDrainsRequest.getDefaultInstance()).getDrainsList()).isEmpty();
  }
}
