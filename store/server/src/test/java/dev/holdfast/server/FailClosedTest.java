package dev.holdfast.server;

import static dev.holdfast.server.PooledNames.failingClosed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RevokeOverrideRequest;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Placeholder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.xbill.DNS.Name;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Goal: one lasting permission lets a name fail closed, and its placeholder is never taken for a
/// record that somebody wants.
class FailClosedTest {
  private static final String WEB = "web.example.";
  private static final String SERVER = "192.0.2.1";
  private static final String PLACEHOLDER = '"' + Placeholder.TEXT + '"';
  private static final RequestHeader REASON =
      RequestHeader.newBuilder().setReason("it is meant").build();

  @RegisterExtension
  private final OneNode one = new OneNode(file -> file.with("dns.local_updates", true));

  private final PooledNames names = new PooledNames(one);

  @BeforeEach
  void letTheOnlyBackendDie() {
    one.planner().importZone();
    names.up(SERVER);
    names.enact(failingClosed(WEB, SERVER));
    names.down(SERVER);
  }

  private static GrantOverrideRequest.Builder permission(String name) {
    return GrantOverrideRequest.newBuilder()
        .setHeader(REASON)
        .addRules("fail-closed")
        .addEndpoints(name)
        .setWithoutEnd(true);
  }

  private List<String> warningsOf(GrantOverrideRequest.Builder request) {
    return one.node().overrides().grantOverride(request.build()).getHeader().getWarningsList();
  }

  private void failClosed() {
    assertThat(warningsOf(permission("example."))).isEmpty();
    names.awaitAnswer(WEB, PLACEHOLDER);
  }

  @Test
  void theConditionRecommendsThePermissionWhichServesEveryOutage() {
    assertThat(names.condition(WEB).getNextStep()).contains("--rule fail-closed");
    assertThat(names.drift().getFirst().getNextStep()).contains("--rule fail-closed");
    failClosed();
    names.up(SERVER);
    names.awaitAnswer(WEB, SERVER);
    names.down(SERVER);
    names.awaitAnswer(WEB, PLACEHOLDER);
  }

  @Test
  void aGrantThatCannotDoWhatItsAuthorMeansIsRefusedOrWarnedOf() {
    assertThat(
            Stream.of(
                    permission(WEB).addRules("velocity"),
                    permission(WEB).setUses(3),
                    permission(WEB).setRules(0, "dead-answer"))
                .map(it -> Failures.of(Failure.InvalidInput.class, () -> warningsOf(it)).field()))
        .containsExactly("rules", "uses", "without_end");
    assertThat(warningsOf(permission("wbe.example.")))
        .singleElement()
        .asString()
        .contains("no effect");
    assertThat(warningsOf(permission(WEB).setRules(0, "never-empty").setForEnactors(true)))
        .singleElement()
        .asString()
        .contains("--rule fail-closed");
  }

  @Test
  void aPlanThatEmptiesTheHealthyNamePassesWithTheOverrideThatItsRefusalNames() {
    names.up(SERVER);
    long plan = names.seal(new Command.Desired(DomainName.of(WEB), RecordSets.NONE, Intent.NONE));
    var diff = DiffPlanRequest.newBuilder().setGeneration(plan);
    assertThat(
            one.node().plans().diffPlan(diff.build()).getEndpoints(0).getRefusals(0).getMessage())
        .contains(
            "holdfast override grant --plan %d --rule never-empty --at %s --reason TEXT"
                .formatted(plan, WEB));

    GrantOverrideRequest.Builder grant =
        permission(WEB)
            .setRules(0, "never-empty")
            .setWithoutEnd(false)
            .setExpiresIn(TimeMessages.message(Duration.ofHours(1)));
    long tied =
        one.node()
            .overrides()
            .grantOverride(grant.clone().setPlan(plan).build())
            .getOverride()
            .getId();
    assertThat(one.node().plans().diffPlan(diff.build()).getWouldEnactCount()).isOne();
    one.node().overrides().revokeOverride(RevokeOverrideRequest.newBuilder().setId(tied).build());

    long id = one.node().overrides().grantOverride(grant.build()).getOverride().getId();

    assertThat(one.node().plans().diffPlan(diff.addOverrideIds(id).build()).getWouldEnactCount())
        .isOne();
  }

  @Test
  void thePlaceholderIsNeitherDriftNorADifferenceFromAPlan() {
    failClosed();

    long same = names.seal(failingClosed(WEB, SERVER));

    var diff =
        one.node()
            .plans()
            .diffPlan(DiffPlanRequest.newBuilder().setGeneration(same).build())
            .getEndpoints(0);
    assertThat(diff.getLive().getRecordSetsList()).isEmpty();
    assertThat(diff.getChangesContent()).isFalse();
    assertThat(names.drift()).isEmpty();
  }

  @Test
  void theTextOfADnsUpdateReplacesThePlaceholderUntilItIsDeleted() throws IOException {
    failClosed();
    Name web = Name.fromString(WEB);
    Update add = new Update(Name.fromString("example."));
    add.add(web, Type.TXT, 60, "token");
    Update delete = new Update(Name.fromString("example."));
    delete.delete(web, Type.TXT);
    SimpleResolver node =
        new SimpleResolver(
            new InetSocketAddress(
                InetAddress.getLoopbackAddress(), one.config().self().dns().port()));
    node.setTimeout(TestTimeouts.WAIT);

    node.send(add);
    assertThat(names.answer(WEB)).containsExactly("\"token\"");
    node.send(delete);
    assertThat(names.answer(WEB)).containsExactly(PLACEHOLDER);

    names.up(SERVER);
    names.awaitAnswer(WEB, SERVER);
  }
}
