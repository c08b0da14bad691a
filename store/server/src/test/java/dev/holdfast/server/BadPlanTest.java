package dev.holdfast.server;

import static dev.holdfast.server.BadInput.bad;
import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PooledRecordSet;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.SealPlanRequest;
import dev.holdfast.v1.StageRecordSetsRequest;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: an invalid plan is refused with its field and the problem, and changes nothing.
class BadPlanTest {

  @RegisterExtension private static final OneNode one = new OneNode();

  @BeforeAll
  static void importZone() {
    one.planner().importZone(address("api.example.", "192.0.2.1"));
  }

  private static BadInput badChunk(String field, String problem, PlannedEndpoint... endpoints) {
    return bad(
        field,
        problem,
        node ->
            new Planner(node)
                .stage(
                    StageRecordSetsRequest.newBuilder()
                        .setGeneration(1)
                        .addAllEndpoints(List.of(endpoints))
                        .build()));
  }

  private static BadInput badPool(
      String field, String problem, Consumer<PooledRecordSet.Builder> edit) {
    PlannedEndpoint.Builder endpoint = Planner.pooled("www.example.", "127.0.0.1").toBuilder();
    edit.accept(endpoint.getDefinitionBuilder().getPooledBuilder(0));
    return badChunk("endpoints[0].definition.pooled[0]" + field, problem, endpoint.build());
  }

  static Stream<BadInput> plans() {
    return Stream.of(
        badPool(".check.path", "is not a path", it -> it.getCheckBuilder().setPath("/a\r\nb")),
        badPool(
            ".check.host", "is not the name of a host", it -> it.getCheckBuilder().setHost("a b")),
        badPool(
            ".check.interval_millis",
            "1 is not in 100..",
            it -> it.getCheckBuilder().setIntervalMillis(1)),
        badPool(".check.port", "0 is not in 1..", it -> it.getCheckBuilder().clearPort()),
        badPool(".policy", "is missing", it -> it.clearPolicy()),
        badPool(".pools", "holds 0 entries", it -> it.clearPools()),
        badPool(
            ".pools[0].members[0]",
            "nowhere",
            it -> it.getPoolsBuilder(0).getMembersBuilder(0).setValue("nowhere")),
        badPool("", "A, AAAA or CNAME", it -> it.setType("TXT")),
        badChunk(
            "endpoints[0]",
            "must be alone",
            Planner.pooled("www.example.", "127.0.0.1").toBuilder()
                .setRecordSets(0, set("", "CNAME", "api.example."))
                .build()),
        badChunk("endpoints", "holds 0 endpoints"),
        badChunk("endpoints[0].name", "is missing", address("", "192.0.2.1")),
        badChunk(
            "endpoints[1].record_sets[0].values[0]",
            "AAAA value",
            address("api.example.", "192.0.2.1"),
            endpoint("www.example.", set("", "AAAA", "192.0.2.1"))),
        badChunk(
            "endpoints[0].record_sets",
            "A is given twice",
            endpoint("www.example.", set("", "A", "192.0.2.1"), set("", "A", "192.0.2.2"))),
        badChunk(
            "endpoints[0].record_sets",
            "CNAME stands beside other record sets",
            endpoint("www.example.", set("", "A", "192.0.2.1"), set("", "CNAME", "api.example."))),
        badChunk(
            "endpoints[1].name",
            "write its A-label form 'xn--bcher-kva.example.'",
            address("api.example.", "192.0.2.1"),
            address("bücher.example.", "192.0.2.1")),
        badChunk(
            "endpoints[0].name",
            "label 2 has 64 octets; the limit is 63",
            address("www.%s.example.".formatted("a".repeat(64)), "192.0.2.1")),
        badChunk(
            "endpoints[0].record_sets[0].values[1]",
            "same as endpoints[0].record_sets[0].values[0]",
            address("www.example.", "192.0.2.1", "192.0.2.1")),
        badChunk(
            "endpoints[0].record_sets[0].ttl_seconds",
            "4294967295 is not in 0..2147483647",
            endpoint(
                "www.example.", set("", "A", "192.0.2.1").toBuilder().setTtlSeconds(-1).build())),
        badChunk(
            "endpoints[0].record_sets[1].name",
            "is not the name of its endpoint, www.example.",
            endpoint(
                "www.example.",
                set("WWW.example", "A", "192.0.2.1"),
                set("w.example.", "TXT", "\"x\""))),
        bad(
            "digest",
            "has 32 octets, not 2",
            node ->
                node.plans()
                    .sealPlan(
                        SealPlanRequest.newBuilder()
                            .setGeneration(1)
                            .setDigest(ByteString.copyFromUtf8("no"))
                            .build())),
        bad(
            "endpoints",
            "list the DNS names, or set all_endpoints",
            node -> node.plans().enactPlan(EnactPlanRequest.newBuilder().setGeneration(1).build())),
        bad(
            "endpoints",
            "beside all_endpoints",
            node ->
                node.plans()
                    .enactPlan(
                        EnactPlanRequest.newBuilder()
                            .setGeneration(1)
                            .addEndpoints("api.example.")
                            .setAllEndpoints(true)
                            .build())),
        bad(
            "endpoints[1]",
            "api.example. is given twice",
            node ->
                node.plans()
                    .enactPlan(
                        EnactPlanRequest.newBuilder()
                            .setGeneration(1)
                            .addEndpoints("api.example.")
                            .addEndpoints("API.EXAMPLE")
                            .build())),
        bad(
            "mode",
            "not a mode that this node knows",
            node ->
                node.plans()
                    .enactPlan(
                        EnactPlanRequest.newBuilder()
                            .setGeneration(1)
                            .setAllEndpoints(true)
                            .setModeValue(77)
                            .build())),
        bad(
            "endpoints",
            "or the plan in all_of_plan",
            node -> node.plans().rollBack(RollBackRequest.getDefaultInstance())),
        bad(
            "to_generation",
            "0 is not a generation",
            node ->
                node.plans()
                    .rollBack(
                        RollBackRequest.newBuilder()
                            .addEndpoints("api.example.")
                            .setToGeneration(0)
                            .build())));
  }

  @ParameterizedTest
  @MethodSource({"plans"})
  void refusesAnInvalidValueWithoutEffect(BadInput bad) {
    bad.assertRefusedWithoutEffect(one);
  }

  @Test
  void refusesChunksOfTwoPlansInOneStream() {
    Planner planner = one.planner();
    long first = planner.open();
    long second = planner.open();

    Failure.InvalidInput invalid =
        Failures.of(
            Failure.InvalidInput.class,
            () ->
                planner.stage(
                    chunk(first, address("a.example.", "192.0.2.1")),
                    chunk(second, address("b.example.", "192.0.2.1"))));

    assertThat(invalid.field()).isEqualTo("generation");
    assertThat(invalid.problem())
        .contains("is %d in a stream of chunks of plan %d".formatted(second, first));
  }

  @Test
  void refusesAStreamWithoutAChunk() {
    assertThat(Failures.of(Failure.InvalidInput.class, () -> one.planner().stage()).problem())
        .contains("held no chunk");
  }

  private static StageRecordSetsRequest chunk(long generation, PlannedEndpoint endpoint) {
    return StageRecordSetsRequest.newBuilder()
        .setGeneration(generation)
        .addEndpoints(endpoint)
        .build();
  }
}
