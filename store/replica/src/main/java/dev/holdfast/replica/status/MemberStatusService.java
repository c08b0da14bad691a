package dev.holdfast.replica.status;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.clock.WallTime;
import dev.holdfast.replica.codec.StateSum;
import dev.holdfast.replica.codec.VitalsFormat;
import dev.holdfast.replica.codec.VitalsFormat.Vitals;
import dev.holdfast.replica.codec.VitalsFormat.VitalsRequest;
import dev.holdfast.replica.consistency.Alarm;
import dev.holdfast.replica.consistency.LocalAlarms;
import dev.holdfast.replica.consistency.StateSums;
import dev.holdfast.replica.port.RatisMarshallers;
import dev.holdfast.replica.storage.KnownNodeIds;
import dev.holdfast.replica.storage.SeenDirectoryStates;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/// Reports this node's status to the others, on the port that Raft itself uses.
public final class MemberStatusService {

  static final String NAME = "holdfast.replica.Vitals";

  static final MethodDescriptor<VitalsRequest, Vitals> STATUS =
      RatisMarshallers.unary(NAME, "Tell", VitalsRequest.parser(), Vitals.parser());

  private final ReplicaConfig config;
  private final StateSums sums;
  private final LocalAlarms alarms;
  private final KnownNodeIds knownPeers;
  private final SeenDirectoryStates seen;
  private final Supplier<WallTime> clock;
  private final long maxHeap;

  private MemberStatusService(
      ReplicaConfig config,
      StateSums sums,
      LocalAlarms alarms,
      KnownNodeIds knownPeers,
      SeenDirectoryStates seen,
      Supplier<WallTime> clock,
      long maxHeap) {
    this.config = config;
    this.sums = sums;
    this.alarms = alarms;
    this.knownPeers = knownPeers;
    this.seen = seen;
    this.clock = clock;
    this.maxHeap = maxHeap;
  }

  /// @param clock this node's wall clock
  /// @param maxHeap bytes of heap that this node can have
  public static ServerServiceDefinition of(
      ReplicaConfig config,
      StateSums sums,
      LocalAlarms alarms,
      KnownNodeIds knownPeers,
      SeenDirectoryStates seen,
      Supplier<WallTime> clock,
      long maxHeap) {
    MemberStatusService service =
        new MemberStatusService(config, sums, alarms, knownPeers, seen, clock, maxHeap);
    return ServerServiceDefinition.builder(NAME)
        .addMethod(STATUS, ServerCalls.asyncUnaryCall(service::status))
        .build();
  }

  private void status(VitalsRequest request, StreamObserver<Vitals> caller) {
    if (!request.getCluster().equals(config.cluster())) {
      caller.onError(
          Status.FAILED_PRECONDITION
              .withDescription(
                  "this node belongs to cluster '%s', and the requesting node to '%s'"
                      .formatted(config.cluster(), request.getCluster()))
              .asException());
      return;
    }
    ByteString sum =
        sums.digestAt(request.getIndex())
            .map(digest -> UnsafeByteOperations.unsafeWrap(digest.toBytes()))
            .orElse(ByteString.EMPTY);
    Vitals.Builder memberStatus = Vitals.newBuilder();
    seen.of(request.getCaller()).map(StaleDirectoryCheck::encode).ifPresent(memberStatus::setSeen);
    if (request.hasDirectory()) {
      seen.note(request.getCaller(), StaleDirectoryCheck.decode(request.getDirectory()));
    }
    WallTime time = clock.get();
    caller.onNext(
        memberStatus
            .setNode(config.node())
            .setSumVersion(StateSum.VERSION)
            .setSum(sum)
            .setRecounted(sums.recounted())
            .setKnowsCaller(knownPeers.include(request.getCaller()))
            .setUnixMillis(time.shown().toEpochMilli())
            .setJumpMillis(time.jump().toMillis())
            .setMaxHeap(maxHeap)
            .addAllAlarms(alarms.now().stream().map(MemberStatusService::encode).toList())
            .build());
    caller.onCompleted();
  }

  private static VitalsFormat.Alarm encode(Alarm alarm) {
    return VitalsFormat.Alarm.newBuilder()
        .setKind(
            switch (alarm.kind()) {
              case DISK_SPACE -> VitalsFormat.Alarm.Kind.DISK_SPACE;
              case MEMORY -> VitalsFormat.Alarm.Kind.MEMORY;
              case STATE_SIZE -> VitalsFormat.Alarm.Kind.STATE_SIZE;
              case STATE_DIFFERS -> VitalsFormat.Alarm.Kind.STATE_DIFFERS;
            })
        .setLimit(alarm.limit())
        .setFigure(alarm.figure())
        .build();
  }

  /// The alarms in a node's status; kinds that this software does not know are left out.
  static List<Alarm> alarms(Vitals memberStatus) {
    return memberStatus.getAlarmsList().stream()
        .flatMap(alarm ->
            kind(alarm.getKind())
                .map(kind ->
                    new Alarm(memberStatus.getNode(), kind, alarm.getLimit(), alarm.getFigure())))
        .toList();
  }

  private static Stream<Alarm.Kind> kind(VitalsFormat.Alarm.Kind kind) {
    return switch (kind) {
      case DISK_SPACE -> Stream.of(Alarm.Kind.DISK_SPACE);
      case MEMORY -> Stream.of(Alarm.Kind.MEMORY);
      case STATE_SIZE -> Stream.of(Alarm.Kind.STATE_SIZE);
      case STATE_DIFFERS -> Stream.of(Alarm.Kind.STATE_DIFFERS);
      case KIND_UNSPECIFIED, UNRECOGNIZED -> Stream.of();
    };
  }
}
