package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.review.Check;
import dev.holdfast.dns.review.ShadowedName;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordWarning;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Writes and previews warn if a name loses the address of a wildcard, and only then.
class ShadowedNamesTest {

  @RegisterExtension private static final OneNode ONE = new OneNode();

  @BeforeAll
  static void importZone() {
    ONE.planner()
        .importZone(
            address("*.example.", "192.0.2.1"),
            address("blog.example.", "192.0.2.2"),
            address("old.example.", "192.0.2.2"),
            challenge("old"),
            address("db.site.example.", "192.0.2.3"),
            endpoint("*.cdn.example.", set("", "CNAME", "cdn.example.net.")),
            endpoint("*.mail.example.", set("", "MX", "1 mx.example.net.")),
            endpoint("child.example.", set("", "NS", "ns.example.net.")),
            address("*.child.example.", "192.0.2.4"));
  }

  private static PlannedEndpoint challenge(String host) {
    return endpoint("_acme-challenge." + host + ".example.", set("", "TXT", "token"));
  }

  private static List<String> put(String name, String type, String value) {
    var request = PutRecordSetsRequest.newBuilder().addRecordSets(set(name, type, value));
    return losses(ONE.node().recordSets().putRecordSets(request.build()).getHeader());
  }

  private static List<String> diff(PlannedEndpoint... endpoints) {
    var request = DiffPlanRequest.newBuilder().setGeneration(ONE.planner().seal(endpoints));
    return losses(ONE.node().plans().diffPlan(request.build()).getHeader());
  }

  private static List<String> losses(ResponseHeader header) {
    return header.getRecordWarningsList().stream()
        .filter(it -> it.getCheck().equals(Check.LOST_WILDCARD.id()))
        .map(RecordWarning::getText)
        .toList();
  }

  private static Zones zones() {
    return ONE.replica().applied().state().zones();
  }

  @ParameterizedTest
  @CsvSource({
    "_acme-challenge.a, TXT, token, a",
    "_acme-challenge.b, NS, ns.example.net., b",
    "_sip._tcp.c, TXT, token, c",
    "_acme-challenge.x.d, TXT, token, d x.d",
    "www.e, A, 192.0.2.9, e",
    "*.f, A, 192.0.2.9, f",
    "g, TXT, token, g",
    "_acme-challenge.h.cdn, TXT, token, h.cdn",
    "i, A, 192.0.2.9,",
    "_acme-challenge, TXT, token,",
    "s1._domainkey, TXT, token,",
    "_acme-challenge.blog, TXT, token,",
    "_acme-challenge.x.blog, TXT, token,",
    "_acme-challenge.x.site, TXT, token,",
    "_acme-challenge.x.mail, TXT, token,",
    "_acme-challenge.x.child, TXT, token,"
  })
  void aDiffAndAPutNameTheSameLosses(String label, String type, String value, String losers) {
    String name = label + ".example.";
    List<String> foreseen = diff(endpoint(name, set("", type, value)));

    assertThat(put(name, type, value))
        .isEqualTo(foreseen)
        .map(it -> it.replaceAll(".*change, (\\S+)\\.example\\. gets no address.*", "$1"))
        .isEqualTo(losers == null ? List.of() : List.of(losers.split(" ")));
    assertThat(put(name, type, value)).isEmpty();
  }

  @Test
  void aPlanIsJudgedAsAWhole() {
    assertThat(diff(address("new.example.", "192.0.2.9"), challenge("new"))).isEmpty();
    assertThat(diff(endpoint("old.example."), endpoint("_acme-challenge.old.example."))).isEmpty();
    assertThat(diff(endpoint("old.example.")))
        .singleElement()
        .asString()
        .contains("_acme-challenge.old.example. makes it exist");
  }

  @Test
  void manyLossesAreCounted() {
    assertThat(
            diff(
                IntStream.range(0, 50)
                    .mapToObj(i -> challenge("n" + i))
                    .toArray(PlannedEndpoint[]::new)))
        .hasSize(10)
        .last()
        .asString()
        .contains("50 warnings");
  }

  @Test
  void aFindingTakesFewLookupsAndHoldsUntilTheNameHasAnAddress() {
    Zones before = zones();
    DomainName cause = DomainName.of("_acme-challenge.shop.example.");
    put(cause.toString(), "TXT", "token");
    List<DomainName> lookups = new ArrayList<>();
    ShadowedName found =
        ShadowedName.byChange(
                before,
                name -> {
                  lookups.add(name);
                  return zones().at(name).wanted();
                },
                List.of(cause))
            .getFirst();

    assertThat(lookups).hasSizeLessThanOrEqualTo(6);
    assertThat(ShadowedName.by(cause, DomainName.of("example."), name -> zones().at(name).wanted()))
        .containsExactly(found);
    assertThat(found.text(_ -> false)).doesNotContain("*", "_acme");
    assertThat(found.holdsIn(zones())).isTrue();
    put("shop.example.", "A", "192.0.2.9");
    assertThat(found.holdsIn(zones())).isFalse();
  }
}
