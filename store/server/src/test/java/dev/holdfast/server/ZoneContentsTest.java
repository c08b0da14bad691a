package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.holdfast.contract.Failure;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.ImportZoneResponse;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.ZoneServiceGrpc;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Zones imported by one call, which brings their contents.
class ZoneContentsTest {

  private static final DomainName WWW = DomainName.of("www.example.");
  private static final PlannedEndpoint TOP = endpoint("example.", set("", "NS", "ns1.example."));

  @RegisterExtension private final OneNode one = new OneNode();

  private ImportZoneResponse load(String id, long generation, PlannedEndpoint... endpoints) {
    return ZoneServiceGrpc.newBlockingStub(one.node().channel())
        .importZone(
            ImportZoneRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setRequestId(id).setReason("moving in"))
                .setZone("example.")
                .setSoa(Planner.SOA)
                .setSerial(7)
                .setGeneration(generation)
                .addAllEndpoints(List.of(endpoints))
                .build());
  }

  private State state() {
    return one.replica().applied().state();
  }

  private Plan plan(long generation) {
    return state().plans().find(generation).orElseThrow();
  }

  @Test
  void importsNewZoneAndKeepsNoPlanOfIt() {
    ImportZoneResponse loaded = load("", 0, TOP, address("www.example.", "192.0.2.1"));

    assertThat(loaded.getZone().getSerial()).isEqualTo(7);
    assertThat(loaded.getEnactedCount()).isEqualTo(2);
    assertThat(state().zones().contents(WWW).size()).isEqualTo(1);
    assertThat(plan(loaded.getGeneration())).isInstanceOf(Plan.Cleaned.class);
    assertThat(plan(loaded.getGeneration()).opened().reason()).isEqualTo("moving in");
  }

  @Test
  void keepsPlanOfExistingZoneSoThatItCanBeRolledBack() {
    load("", 0, TOP, address("www.example.", "192.0.2.1"));

    long opened = one.planner().open();
    ImportZoneResponse changed = load("", opened, TOP, address("www.example.", "192.0.2.2"));

    assertThat(changed.getGeneration()).isEqualTo(opened);
    assertThat(plan(opened)).isInstanceOf(Plan.Sealed.class);
  }

  @Test
  void aRefusedImportLeavesNoPlan() {
    load("", 0, TOP, address("www.example.", "192.0.2.1"));
    var before = state().zones();

    Failure.Refused refused =
        Failures.of(
            Failure.Refused.class,
            () -> load("", 0, TOP, address("new.example.", "192.0.2.1"), endpoint("www.example.")));

    assertThat(refused.refusals().getFirst().getRule()).isEqualTo("never-empty");
    assertThat(state().zones()).isSameAs(before);
    assertThat(state().plans().sealedNewestFirst()).isEmpty();
    assertThat(state().plans().open()).isEmpty();
  }

  @Test
  void refusesDuplicateNames() {
    PlannedEndpoint www = address("www.example.", "192.0.2.1");

    Failure.Refused refused = Failures.of(Failure.Refused.class, () -> load("", 0, TOP, www, www));

    assertThat(refused.refusals().getFirst().getRule()).isEqualTo("endpoint-twice");
    assertThat(state().plans().open()).isEmpty();
  }

  @Test
  void answersRepeatedRequestWithoutAnotherPlan() {
    ImportZoneResponse first = load("once", 0, TOP, address("www.example.", "192.0.2.1"));
    long last = state().lastGeneration();

    ImportZoneResponse again = load("once", 0, TOP, address("www.example.", "192.0.2.1"));

    assertThat(again.getHeader().getRepeat()).isTrue();
    assertThat(again.getGeneration()).isEqualTo(first.getGeneration());
    assertThat(state().lastGeneration()).isEqualTo(last);
  }

  @Test
  void refusesAnOpenPlanWithOtherContentsThanItsSealStates() {
    long generation = one.planner().open();
    var stage =
        new Command.StageRecordSets(generation, 0, EndpointMessages.endpoints(List.of(TOP)));
    one.replica().submit(Request.of("tester", stage)).join();
    var request =
        ImportZoneRequest.newBuilder()
            .setZone("example.")
            .setSoa(Planner.SOA)
            .setGeneration(generation);
    request
        .getSealBuilder()
        .setDigest(ByteString.copyFrom(plan(generation).digest().toBytes()))
        .setEndpointCount(2)
        .setRecordSetCount(2);

    Failure.Refused refused =
        Failures.of(
            Failure.Refused.class,
            () ->
                ZoneServiceGrpc.newBlockingStub(one.node().channel()).importZone(request.build()));

    assertThat(refused.refusals().getFirst().getRule()).isEqualTo("count-mismatch");
    assertThat(state().zones().all()).isEmpty();
    assertThat(plan(generation)).isInstanceOf(Plan.Cleaned.class);
  }
}
