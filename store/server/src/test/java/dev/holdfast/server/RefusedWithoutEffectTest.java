package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;

import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.StageRecordSetsRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a valid request that the store cannot accept is refused with subject, limit, figure and
/// next step, and changes nothing. So all tests can share one zone.
class RefusedWithoutEffectTest {

  @RegisterExtension private static final OneNode one = new OneNode();

  @BeforeAll
  static void importZone() {
    one.planner()
        .importZone(
            address("api.example.", "192.0.2.1"),
            endpoint("alias.example.", set("", "CNAME", "api.example.")));
  }

  private Refused refusedPut(RecordSet... sets) {
    PutRecordSetsRequest request =
        PutRecordSetsRequest.newBuilder().addAllRecordSets(List.of(sets)).build();
    return Refused.of(one, () -> one.node().recordSets().putRecordSets(request));
  }

  @Test
  void refusesACnameBesideLiveAddresses() {
    refusedPut(set("api.example.", "CNAME", "www.example."))
        .by("cname-alone")
        .withMessage("api.example.", "CNAME");
  }

  @Test
  void refusesAddressesBesideALiveCname() {
    refusedPut(set("alias.example.", "A", "192.0.2.2"))
        .by("cname-alone")
        .withMessage("alias.example.");
  }

  @Test
  void refusesACnameAndATextAtOneName() {
    refusedPut(
            set("new.example.", "TXT", "\"x\""),
            set("NEW.example.", "CNAME", "api.example."),
            set("other.example.", "A", "192.0.2.3"))
        .by("cname-alone")
        .withMessage("new.example.");
  }

  @Test
  void refusesACnameAtTheApex() {
    long plan = one.planner().seal(endpoint("example.", set("", "CNAME", "api.example.")));

    Refused.of(one, () -> one.planner().enactAll(plan))
        .by("cname-alone")
        .withMessage("example.", "cannot have a CNAME");
  }

  @Test
  void refusesAllRecordSetsIfOneIsInNoZone() {
    refusedPut(set("api.example.", "A", "192.0.2.4"), set("www.elsewhere.", "A", "192.0.2.4"))
        .by("no-such-zone")
        .withMessage("no zone holds www.elsewhere.", "Create or import the zone first");
  }

  @Test
  void refusesAPlanWithANameInNoZone() {
    long plan =
        one.planner()
            .seal(address("api.example.", "192.0.2.4"), address("www.elsewhere.", "192.0.2.4"));

    Refused.of(one, () -> one.planner().enactAll(plan))
        .by("no-such-zone")
        .withMessage("no zone holds www.elsewhere.");
  }

  @Test
  void refusesToImportNamesOutsideTheZone() {
    Planner planner = new Planner(one.node(), "other.");
    long plan =
        planner.seal(
            endpoint("other.", set("", "NS", "ns1.example.")),
            address("www.other.", "192.0.2.4"),
            address("api.example.", "192.0.2.4"),
            address("www.elsewhere.", "192.0.2.4"));

    Refused.of(one, () -> planner.importZone(plan))
        .by("outside-zone", "outside-zone")
        .withMessage("not in zone other.", "import it into its own zone");
  }

  @Test
  void refusesAZoneThatExistsInAnotherCase() {
    CreateZoneRequest request =
        CreateZoneRequest.newBuilder()
            .setName("EXAMPLE")
            .setSoa(Planner.SOA)
            .addApex(set("example.", "NS", "ns1.example."))
            .build();

    Refused.of(one, () -> one.node().zones().createZone(request))
        .by("zone-exists")
        .withMessage("example.", "Change it by a plan");
  }

  @Test
  void refusesAChunkForASealedPlan() {
    long plan = one.planner().seal(address("api.example.", "192.0.2.4"));

    for (int index : new int[] {0, 1, 2}) {
      Refused.of(one, () -> one.planner().stage(chunk(plan, index)))
          .by("plan-not-open")
          .withMessage("plan " + plan, "sealed already", "Open a new plan");
    }
  }

  @Test
  void refusesAChunkForAMissingPlan() {
    Refused.of(one, () -> one.planner().stage(chunk(99, 0)))
        .by("plan-not-found")
        .withMessage("no plan 99", "'holdfast plan list' shows the plans");
  }

  private static StageRecordSetsRequest chunk(long generation, int index) {
    PlannedEndpoint endpoint = address("chunk-%d.example.".formatted(index), "192.0.2.1");
    return StageRecordSetsRequest.newBuilder()
        .setGeneration(generation)
        .setChunkIndex(index)
        .addEndpoints(endpoint)
        .build();
  }
}
