package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.ReadTrafficRequest;
import dev.holdfast.v1.ReadTrafficResponse;
import dev.holdfast.v1.ReferenceList;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.TrafficServiceGrpc;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: before a deletion, a client can learn which records point to the name, and how often the
/// name is queried.
class ReferencesTest {

  @RegisterExtension private static final OneNode ONE = new OneNode();

  private final Planner planner = ONE.plannerOfNewZone();

  private PlannedEndpoint pointing(String label, String type, String value) {
    return endpoint(planner.name(label), set("", type, planner.name(value)));
  }

  private static ReferenceList references(String name) {
    return ONE.node()
        .recordSets()
        .getRecordSets(
            GetRecordSetsRequest.newBuilder().addNames(name).setWithReferences(true).build())
        .getReferences(0);
  }

  private List<String> listed(String name) {
    return references(name).getRecordSetsList().stream()
        .map(it -> "%s %s %s".formatted(it.getName(), it.getType(), it.getTarget()))
        .map(line -> line.replace("." + planner.zone(), ""))
        .toList();
  }

  @Test
  void manyAliasesDoNotPushTheMxRecordOutOfTheList() {
    planner.importZone(
        Stream.concat(
                IntStream.range(10, 40).mapToObj(i -> pointing("a" + i, "CNAME", "mail")),
                Stream.of(
                    pointing("z", "MX", "10 mail"),
                    address(planner.name("mail"), "192.0.2.25"),
                    address(planner.name("unused"), "192.0.2.26")))
            .toArray(PlannedEndpoint[]::new));

    assertThat(listed(planner.name("mail"))).hasSize(20).startsWith("z MX mail", "a10 CNAME mail");
    assertThat(references(planner.name("mail")).getMore()).isTrue();
    assertThat(references(planner.name("unused")))
        .isEqualTo(ReferenceList.newBuilder().setName(planner.name("unused")).build());
  }

  @Test
  void aWildcardAndADelegationHaveTheReferencesOfTheNamesThatTheyAnswerForAndAnApexHasNot() {
    planner.importZone(
        address(planner.name("*.apps"), "192.0.2.1"),
        address(planner.name("own.apps"), "192.0.2.2"),
        pointing("dev", "NS", "ns.dev"),
        pointing("a", "CNAME", "shop.apps"),
        pointing("b", "CNAME", "own.apps"),
        pointing("c", "CNAME", "below.own.apps"),
        pointing("d", "MX", "10 mail.dev"));

    assertThat(listed(planner.name("*.apps"))).containsExactly("a CNAME shop.apps");
    assertThat(listed(planner.name("dev"))).containsExactly("d MX mail.dev");
    assertThat(listed(planner.zone())).isEmpty();
  }

  @Test
  void theRecordsOfAParentWithinAnotherZoneHaveReferencesAndAreReferences() {
    planner.importZone(
        address(planner.name("lb"), "192.0.2.1"), pointing("z", "MX", "10 mail.corp"));
    ONE.node()
        .zones()
        .createZone(
            CreateZoneRequest.newBuilder()
                .setName(planner.name("corp"))
                .setSoa(Planner.SOA)
                .addApex(set(planner.name("corp"), "NS", "ns.invalid."))
                .build());
    String side = "@" + planner.zone();
    ONE.node()
        .recordSets()
        .putRecordSets(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(set(planner.name("mail.corp") + side, "A", "192.0.2.25"))
                .addRecordSets(set(planner.name("www.corp") + side, "CNAME", planner.name("lb")))
                .build());

    assertThat(listed(planner.name("mail.corp") + side)).containsExactly("z MX mail.corp");
    assertThat(listed(planner.name("lb"))).containsExactly("www.corp" + side + " CNAME lb");
  }

  @Test
  void theSearchForAWildcardStopsInAZoneOfManyOtherTargetsAndSaysSo() {
    planner.importZone(
        address(planner.name("*"), "192.0.2.1"), address(planner.name("mail"), "192.0.2.2"));
    for (int part = 0; part < 21; part++) {
      PutRecordSetsRequest.Builder put = PutRecordSetsRequest.newBuilder();
      for (int i = 0; i < 1000; i++) {
        put.addRecordSets(
            set(planner.name("h%d-%d".formatted(part, i)), "MX", "1 " + planner.name("mail")));
      }
      ONE.node().recordSets().putRecordSets(put.build());
    }

    assertThat(references(planner.name("*")))
        .isEqualTo(ReferenceList.newBuilder().setName(planner.name("*")).setMore(true).build());
  }

  private static ReadTrafficResponse traffic(String name) {
    return TrafficServiceGrpc.newBlockingStub(ONE.node().channel())
        .readTraffic(ReadTrafficRequest.newBuilder().setName(name).setLimit(1).build());
  }

  @Test
  void theQueriesOfAWildcardAreThoseOfTheNamesThatItAnswersFor() throws IOException {
    planner.importZone(
        address(planner.name("*"), "192.0.2.1"),
        address(planner.name("www"), "192.0.2.2"),
        address(planner.name("unused"), "192.0.2.3"));
    await()
        .atMost(TestTimeouts.WAIT)
        .until(
            () -> ONE.node().cluster().status(StatusRequest.getDefaultInstance()),
            it -> it.getDnsRevision() >= ONE.replica().applied().state().revision());

    for (String label : List.of("a", "b", "b", "www", "www", "www", "www", "below.www")) {
      ONE.node().dig().ask(planner.name(label), "A");
    }

    assertThat(traffic(planner.name("*")).getNameQueries()).isEqualTo(3);
    assertThat(traffic(planner.name("www")).getNameQueries()).isEqualTo(4);
    assertThat(traffic(planner.name("unused")))
        .returns(true, ReadTrafficResponse::hasNameQueries)
        .returns(0L, ReadTrafficResponse::getNameQueries);
  }
}
