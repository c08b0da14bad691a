package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetZoneRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Precondition;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: names that are equal by RFC 4343 are one name in every call, in any spelling.
@Tag("thorough")
class NameSpellingTest {

  @RegisterExtension private final OneNode one = new OneNode();

  @BeforeEach
  void importZone() {
    one.planner().importZone(address("api.example.", "192.0.2.1"));
  }

  private LiveEndpoint get(String name) {
    return one.node()
        .recordSets()
        .getRecordSets(GetRecordSetsRequest.newBuilder().addNames(name).build())
        .getEndpoints(0);
  }

  private void put(RecordSet set, Precondition... preconditions) {
    PutRecordSetsRequest.Builder request = PutRecordSetsRequest.newBuilder().addRecordSets(set);
    for (Precondition precondition : preconditions) {
      request.addPreconditions(precondition);
    }
    one.node().recordSets().putRecordSets(request.build());
  }

  @ParameterizedTest
  @CsvSource({
    "API.Example.,       api.example.",
    "api.example,        api.example.",
    "\\097\\112i.example., api.example.",
    "A\\.B.example.,      a\\.b.example.",
    "a\\046b.example.,    a\\.b.example.",
    "c\\032d.example.,    c\\032d.example.",
    "'c\\ D.example.',    c\\032d.example.",
    "e\\\\.example.,      e\\\\.example.",
    "\\200.example.,      \\200.example.",
  })
  void findsAnEndpointByAnySpelling(String spelled, String canonical) {
    put(set(spelled, "A", "192.0.2.7"));

    for (String name : new String[] {spelled, canonical, canonical.toUpperCase()}) {
      assertThat(get(name).getName()).as(name).isEqualTo(canonical);
      assertThat(get(name).getRecordSets(0).getValuesList()).containsExactly("192.0.2.7");
    }
  }

  @Test
  void comparesNamesInValuesWithoutCase() {
    BadInput.bad(
            "record_sets[0].values[1]",
            "same as record_sets[0].values[0]",
            node ->
                node.recordSets()
                    .putRecordSets(
                        PutRecordSetsRequest.newBuilder()
                            .addRecordSets(set("x.example.", "NS", "ns1.Example.", "NS1.example."))
                            .build()))
        .assertRefusedWithoutEffect(one);
  }

  @Test
  void aPreconditionMatchesItsEndpointInAnyCase() {
    long generation = get("api.example.").getGeneration();

    put(
        set("api.EXAMPLE.", "A", "192.0.2.8"),
        Precondition.newBuilder().setName("API.example").setGeneration(generation).build());

    assertThat(get("api.example.").getRecordSets(0).getValuesList()).containsExactly("192.0.2.8");
  }

  @Test
  void findsAZoneInAnyCase() {
    assertThat(
            one.node()
                .zones()
                .getZone(GetZoneRequest.newBuilder().setName("EXAMPLE").build())
                .getZone()
                .getName())
        .isEqualTo("example.");
  }

  @Test
  void aPlanNamesAnEndpointOnceInAnyCase() {
    Planner planner = one.planner();
    long generation = planner.open();

    Refused.of(
            one,
            () ->
                planner.seal(
                    generation,
                    address("w.example.", "192.0.2.1"),
                    address("W.EXAMPLE", "192.0.2.2")))
        .by("endpoint-twice")
        .withMessage("names w.example. a second time", "Open a new plan");
  }

  @Test
  void enactsAPlanAtItsEndpointsInAnyCase() {
    Planner planner = one.planner();
    long plan = planner.seal(address("API.Example.", "192.0.2.9"));

    planner.enact(plan, EnactMode.ENACT_MODE_ATOMIC, "aPi.eXample");

    assertThat(get("api.example.").getGeneration()).isEqualTo(plan);
  }

  @Test
  void anOverrideCoversItsEndpointInAnyCase() {
    long override = TestRequests.grant(one.node(), "never-empty", "API.EXAMPLE");

    put(set("api.example.", "TXT", "\"still\""));
    one.node()
        .recordSets()
        .deleteRecordSets(
            DeleteRecordSetsRequest.newBuilder()
                .addKeys(RecordSetKey.newBuilder().setName("Api.example"))
                .addOverrideIds(override)
                .build());

    assertThat(get("api.example.").getRecordSetsList()).isEmpty();
  }

  @Test
  void answersQueriesInAnyCase() {
    assertThat(one.node().dig().values("ApI.eXaMpLe.", "A")).containsExactly("192.0.2.1");
  }
}
