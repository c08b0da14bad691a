package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.Status;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.CarriedResult;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.StageRecordSetsRequest;
import dev.holdfast.v1.StageRecordSetsResponse;
import dev.holdfast.v1.WatchRecordSetsRequest;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Goal: any node can be called. Changes reach the leader with all their metadata, responses come
/// back unchanged, and reads include every write acknowledged before.
class ForwardingTest {

  private static final TestCluster cluster = TestCluster.sharedThree();

  private final RunningNode leader = cluster.leader();
  private final RunningNode follower = cluster.follower();

  @BeforeAll
  static void importZone() {
    new Planner(cluster.leader(), "onward.").importZone();
  }

  private static PutRecordSetsRequest put(String name, String address) {
    return PutRecordSetsRequest.newBuilder().addRecordSets(set(name, "A", address)).build();
  }

  private static GetRecordSetsRequest get(String name) {
    return GetRecordSetsRequest.newBuilder().addNames(name).build();
  }

  @Test
  void aForwardedChangeKeepsItsCallerAndReason() {
    PutRecordSetsResponse response =
        follower
            .recordSets()
            .putRecordSets(
                put("caller.onward.", "192.0.2.1").toBuilder()
                    .setHeader(RequestHeader.newBuilder().setReason("moving house"))
                    .build());

    LiveEndpoint live = leader.recordSets().getRecordSets(get("caller.onward.")).getEndpoints(0);
    assertThat(response.getHeader().getNodeId()).isEqualTo(leader.id());
    assertThat(response.getHeader().getLeaderId()).isEqualTo(leader.id());
    assertThat(response.getHeader().getLogIndex()).isPositive();
    assertThat(live.getAuthor()).isEqualTo("tester");
    assertThat(live.getReason()).isEqualTo("moving house");
  }

  @Test
  void forwardsChangesOfASharedStream() throws InvalidProtocolBufferException {
    CarriedResult result =
        new ExchangeClient(follower.channel())
            .call(
                RecordSetServiceGrpc.getPutRecordSetsMethod(), put("carried.onward.", "192.0.2.1"))
            .join();

    LiveEndpoint live = leader.recordSets().getRecordSets(get("carried.onward.")).getEndpoints(0);
    assertThat(PutRecordSetsResponse.parseFrom(result.getResponse()).getHeader().getNodeId())
        .isEqualTo(leader.id());
    assertThat(live.getAuthor()).isEqualTo("tester");
  }

  @Test
  void forwardedFailuresEqualThoseOfTheLeader() {
    Planner here = new Planner(leader, "onward.");
    Planner there = new Planner(follower, "onward.");
    long late = here.seal(address("late.onward.", "192.0.2.1"));
    here.enactAll(here.seal(address("late.onward.", "192.0.2.2")));

    assertThat(Failures.refusal(() -> there.enactAll(late)))
        .isEqualTo(Failures.refusal(() -> here.enactAll(late)));
    assertThat(details(() -> follower.recordSets().putRecordSets(put("x.onward.", "no"))))
        .isEqualTo(details(() -> leader.recordSets().putRecordSets(put("x.onward.", "no"))));
  }

  private static Status details(ThrowingCallable call) {
    return StatusProto.fromThrowable(
        Assertions.catchThrowableOfType(StatusRuntimeException.class, call));
  }

  @Test
  void forwardsALongStreamOfChunks() {
    Planner planner = new Planner(follower, "onward.");
    long generation = planner.open();
    StageRecordSetsRequest[] chunks =
        IntStream.range(0, 40)
            .mapToObj(i -> chunk(generation, i, 250))
            .toArray(StageRecordSetsRequest[]::new);

    StageRecordSetsResponse staged = planner.stage(chunks);

    assertThat(staged.getStagedEndpointCount()).isEqualTo(10_000);
    assertThat(staged.getNextChunkIndex()).isEqualTo(40);
    planner.seal(
        generation,
        staged.getStagedDigest(),
        staged.getStagedEndpointCount(),
        staged.getStagedRecordSetCount());
    assertThat(planner.enactAll(generation).getEnactedCount()).isEqualTo(10_000);
  }

  private static StageRecordSetsRequest chunk(long generation, int index, int endpoints) {
    List<PlannedEndpoint> contents =
        IntStream.range(0, endpoints)
            .mapToObj(i -> address("h%d-%d.onward.".formatted(index, i), "192.0.2.1", "192.0.2.2"))
            .toList();
    return StageRecordSetsRequest.newBuilder()
        .setGeneration(generation)
        .setChunkIndex(index)
        .addAllEndpoints(contents)
        .build();
  }

  @Test
  void aChunkThatTheLeaderRefusesEndsTheStream() {
    Planner planner = new Planner(follower, "onward.");
    long generation = planner.open();

    assertThat(
            Failures.refusal(() ->
                    planner.stage(
                        chunk(generation, 0, 2), chunk(generation, 2, 2), chunk(generation, 3, 2)))
                .getRule())
        .isEqualTo("chunk-gap");
  }

  @Test
  void forwardsACallOnlyOnce() {
    Metadata passedOn = new Metadata();
    passedOn.put(CallMetadata.FORWARDED_BY, "n9");

    Failure.Unavailable unavailable =
        Failures.of(
            Failure.Unavailable.class,
            () ->
                follower
                    .plans()
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(passedOn))
                    .openPlan(OpenPlanRequest.getDefaultInstance()));

    assertThat(unavailable.message())
        .contains("n9 forwarded this call")
        .contains("is not the leader");
    assertThat(unavailable.retryAfter()).isPositive();
  }

  @Test
  void aReadAtAnyNodeIncludesAcknowledgedWrites() {
    List<RunningNode> nodes = cluster.all();
    for (int i = 1; i <= 30; i++) {
      String address = "192.0.2." + i;
      nodes.get(i % 3).recordSets().putRecordSets(put("fresh.onward.", address));

      GetRecordSetsResponse read =
          nodes.get((i + 1) % 3).recordSets().getRecordSets(get("fresh.onward."));

      assertThat(read.getEndpoints(0).getRecordSets(0).getValuesList()).containsExactly(address);
    }
  }

  @Test
  void aLocalReadWithARevisionIncludesOwnWrites() {
    PutRecordSetsResponse put =
        follower.recordSets().putRecordSets(put("own.onward.", "192.0.2.77"));

    GetRecordSetsResponse read =
        follower
            .recordSets()
            .getRecordSets(
                get("own.onward.").toBuilder()
                    .setRead(
                        ReadOptions.newBuilder()
                            .setConsistency(Consistency.CONSISTENCY_LOCAL)
                            .setMinRevision(put.getHeader().getRevision()))
                    .build());

    assertThat(read.getEndpoints(0).getRecordSets(0).getValuesList()).containsExactly("192.0.2.77");
    assertThat(read.getHeader().hasAge()).isTrue();
    assertThat(read.getHeader().getNodeId()).isEqualTo(follower.id());
  }

  @Test
  void aWatchAtAFollowerSendsChangesMadeAtTheLeader() {
    var watch =
        follower
            .recordSets()
            .watchRecordSets(
                WatchRecordSetsRequest.newBuilder()
                    .setSelection(Selection.newBuilder().addNames("watched.onward."))
                    .build());
    watch.next();

    long revision =
        leader
            .recordSets()
            .putRecordSets(put("watched.onward.", "192.0.2.1"))
            .getHeader()
            .getRevision();

    assertThat(watch.next().getRevision()).isEqualTo(revision);
  }
}
