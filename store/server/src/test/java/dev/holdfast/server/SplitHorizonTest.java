package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainResponse;
import dev.holdfast.v1.ExplainServiceGrpc;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a node applies its private zones and internal networks, and explains them. The test's own
/// queries come from outside these networks.
class SplitHorizonTest {
  private static final String OUTSIDE = "127.0.0.1";

  @RegisterExtension
  private static final OneNode ONE =
      new OneNode(file ->
          file.with("dns.private_zones", "corp.example.=10.0.0.0/8, lab.=10.0.0.0/8")
              .with("dns.internal_networks", "10.0.0.0/8"));

  @BeforeAll
  static void publish() {
    ONE.planner()
        .importZone(
            endpoint("corp.example.", set("", "NS", "ns.corp.example."), set("", "A", "192.0.2.1")),
            address("ns.corp.example.", "10.0.0.53"),
            address("stray.corp.example.", "10.0.0.9"),
            endpoint("link.example.", set("", "CNAME", "db.lab.")),
            split("app.example.", "10.0.0.0/8"),
            split("open.example.", "172.16.0.0/12"));
    new Planner(ONE.node(), "corp.example.").importZone(address("db.corp.example.", "10.0.0.1"));
    new Planner(ONE.node(), "lab.").importZone(address("db.lab.", "10.0.0.2"));
  }

  private static PlannedEndpoint split(String name, String subnet) {
    RecordSet.Builder varied = set("", "A", "192.0.2.2").toBuilder();
    varied.addVariantsBuilder().addSubnets(subnet).addValues("10.0.0.3");
    return endpoint(name, varied.build());
  }

  private static ExplainResponse explain(String name, String client) {
    return ExplainServiceGrpc.newBlockingStub(ONE.node().channel())
        .explain(ExplainRequest.newBuilder().setName(name).setType("A").setClient(client).build());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          corp.example.    | 192.0.2.1 | is outside its networks, so zone example. answers
          db.corp.example. | NXDOMAIN  | is outside its networks, so zone example. answers
          ns.corp.example. | NXDOMAIN  | The A records are hidden from this client
          db.lab.          | REFUSED   | The name is in a private zone
          link.example.    | a CNAME   | The name is in a private zone
          app.example.     | 192.0.2.2 | The default rule answers
          """)
  void explainsWhatAnOutsiderGets(String name, String summary, String fact) {
    ExplainResponse explained = explain(name, OUTSIDE);

    assertThat(ExplainTest.answer(explained)).isEqualTo(ONE.node().dig().ask(name, "A"));
    assertThat(explained.getSummary()).contains(summary);
    assertThat(ExplainTest.text(explained)).contains(fact);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          db.corp.example. | 10.1.2.3   | 10.0.0.1 | 10.1.2.3/32 is within its networks
          db.corp.example. | ''         | 10.0.0.1 | this is the answer within its networks
          link.example.    | 10.1.2.3   | 10.0.0.2 | Zone lab. is private
          app.example.     | 10.1.2.3   | 10.0.0.3 | an outside sender cannot claim it
          open.example.    | 172.16.0.1 | 10.0.0.3 | next: Add 172.16.0.0/12 to dns.internal_networks
          """)
  void explainsWhatAnInsiderGets(String name, String client, String address, String fact) {
    ExplainResponse explained = explain(name, client);

    assertThat(explained.getSummary()).contains(address);
    assertThat(ExplainTest.text(explained)).contains(fact);
  }

  @Test
  void theNodeBelievesAClaimOnlyOutsideItsInternalNetworks() {
    Dig dig = ONE.node().dig();

    assertThat(dig.claiming("10.1.2.3").values("app.example.", "A")).containsExactly("192.0.2.2");
    assertThat(dig.claiming("172.16.0.1").values("open.example.", "A")).containsExactly("10.0.0.3");
  }

  @Test
  void aDiffWarnsOfAVariantThatAnySenderCanClaim() {
    assertThat(warnings("10.1.0.0/16")).isEmpty();
    assertThat(warnings("10.0.0.0/7"))
        .singleElement()
        .asString()
        .contains("new.example. by claiming the subnet 10.0.0.0/7");
  }

  private static List<String> warnings(String subnet) {
    long plan = ONE.planner().seal(split("new.example.", subnet));
    return ONE.node()
        .plans()
        .diffPlan(DiffPlanRequest.newBuilder().setGeneration(plan).build())
        .getHeader()
        .getWarningsList();
  }

  @Test
  void theStatusReportsAPrivateAddressThatTheParentShows() {
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(status().getPrivateZoneWarningsList())
                .singleElement()
                .asString()
                .contains("private addresses", "(at stray.corp.example.)"));
    assertThat(status().getInternalNetworksList()).containsExactly("10.0.0.0/8");
  }

  private static StatusResponse status() {
    return ClusterServiceGrpc.newBlockingStub(ONE.node().channel())
        .status(StatusRequest.getDefaultInstance());
  }
}
