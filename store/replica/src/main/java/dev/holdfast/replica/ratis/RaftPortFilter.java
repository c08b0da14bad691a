package dev.holdfast.replica.ratis;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/// Restricts the port between nodes to Raft's own calls and Holdfast's services, and installs the
/// patches that intercept Raft's calls.
///
/// The defect is that `GrpcServicesImpl` always offers the services for clients and administrators,
/// without any authorisation. Anyone who can connect could write to the log and change the members.
final class RaftPortFilter implements GrpcServices.Customizer, ServerInterceptor {

  private static final String RAFT = "ratis.grpc.RaftServerProtocolService";
  private static final String APPEND =
      RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName();
  private static final String VOTE =
      RaftServerProtocolServiceGrpc.getRequestVoteMethod().getFullMethodName();

  private final RaftPortThreads portThreads;
  private final List<ServerServiceDefinition> own;
  private final Set<String> ownNames;
  private final LeaderFailureDetector failureDetector;
  private final RaftCallSerializer serializer;
  private final LongSupplier synced;
  private final BooleanSupplier lostNothing;
  private final ConsensusObserver observer;

  /// @param portThreads the threads that serve the port
  /// @param own the services offered beside Raft
  /// @param failureDetector watches the calls over which leaders send entries
  /// @param serializer serialises entries and requests for votes
  /// @param synced returns the last index of this node's log that is on the disk
  /// @param lostNothing whether this node's folder is known to be complete
  /// @param observer records how Ratis has processed the entries
  RaftPortFilter(
      RaftPortThreads portThreads,
      List<ServerServiceDefinition> own,
      LeaderFailureDetector failureDetector,
      RaftCallSerializer serializer,
      LongSupplier synced,
      BooleanSupplier lostNothing,
      ConsensusObserver observer) {
    this.portThreads = portThreads;
    this.own = List.copyOf(own);
    this.ownNames =
        own.stream()
            .map(service -> service.getServiceDescriptor().getName())
            .collect(Collectors.toUnmodifiableSet());
    this.failureDetector = failureDetector;
    this.serializer = serializer;
    this.synced = synced;
    this.lostNothing = lostNothing;
    this.observer = observer;
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
    portThreads.serve(builder);
    own.forEach(builder::addService);
    return builder.intercept(this);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    String service = call.getMethodDescriptor().getServiceName();
    if (RAFT.equals(service)) {
      return raft(call, headers, next);
    }
    if (ownNames.contains(service)) {
      return next.startCall(call, headers);
    }
    call.close(
        Status.PERMISSION_DENIED.withDescription(service + " is not offered between nodes"),
        new Metadata());
    return new ServerCall.Listener<>() {};
  }

  private <Q, R> ServerCall.Listener<Q> raft(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    String method = call.getMethodDescriptor().getFullMethodName();
    if (method.equals(APPEND)) {
      return failureDetector.follow(
          serializer.before(
              observer.follow(next.startCall(new SyncedReplies<>(call, synced), headers))));
    }
    return method.equals(VOTE)
        ? serializer.before(next.startCall(new FirstVotes<>(call, lostNothing), headers))
        : next.startCall(call, headers);
  }
}
