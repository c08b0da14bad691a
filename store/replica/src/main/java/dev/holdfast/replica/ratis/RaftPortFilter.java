package dev.holdfast.replica.ratis;

import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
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
  private static final String SNAPSHOT =
      RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName();

  private final RaftPortThreads portThreads;
  private final List<InetSocketAddress> furtherAddresses;
  private final List<ServerServiceDefinition> own;
  private final Set<String> ownNames;
  private final LeaderFailureDetector failureDetector;
  private final RaftCallSerializer serializer;
  private final LogSync logSync;
  private final BooleanSupplier lostNothing;
  private final BooleanSupplier mayVote;
  private final ConsensusObserver observer;
  private final TransitionVotes votes;
  private final ConfirmedRemoval removal;
  private final LoggedMembers members;
  private final RaftPortLockout lockout;

  /// @param portThreads the threads that serve the port
  /// @param furtherAddresses to listen at, because Ratis binds only one
  /// @param own the services offered beside Raft
  /// @param failureDetector watches the calls over which leaders send entries
  /// @param serializer serialises entries and requests for votes
  /// @param logSync tracks which entries of this node's log are on the disk
  /// @param lostNothing whether this node's directory is known to be complete
  /// @param mayVote whether this node answers requests for its vote
  /// @param observer records how Ratis has processed the entries
  /// @param votes gives the votes that Ratis withholds during a change of the members
  /// @param removal keeps this node running until its removal is committed
  /// @param members keeps the members that Ratis uses equal to those in the log
  /// @param lockout refuses removed nodes
  RaftPortFilter(
      RaftPortThreads portThreads,
      List<InetSocketAddress> furtherAddresses,
      List<ServerServiceDefinition> own,
      LeaderFailureDetector failureDetector,
      RaftCallSerializer serializer,
      LogSync logSync,
      BooleanSupplier lostNothing,
      BooleanSupplier mayVote,
      ConsensusObserver observer,
      TransitionVotes votes,
      ConfirmedRemoval removal,
      LoggedMembers members,
      RaftPortLockout lockout) {
    this.portThreads = portThreads;
    this.furtherAddresses = furtherAddresses;
    this.own = List.copyOf(own);
    this.ownNames =
        own.stream()
            .map(service -> service.getServiceDescriptor().getName())
            .collect(Collectors.toUnmodifiableSet());
    this.failureDetector = failureDetector;
    this.serializer = serializer;
    this.logSync = logSync;
    this.lostNothing = lostNothing;
    this.mayVote = mayVote;
    this.observer = observer;
    this.votes = votes;
    this.removal = removal;
    this.members = members;
    this.lockout = lockout;
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
    portThreads.serve(builder);
    furtherAddresses.forEach(builder::addListenAddress);
    own.forEach(builder::addService);
    // gRPC runs the interceptor that was added last first.
    return builder.intercept(this).intercept(lockout);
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
    if (method.equals(VOTE) && !mayVote.getAsBoolean()) {
      call.close(
          Status.UNAVAILABLE.withDescription("this node is busy with a log entry that may fail"),
          new Metadata());
      return new ServerCall.Listener<>() {};
    }
    if (method.equals(APPEND)) {
      ServerCall.Listener<Q> ratis =
          fromLeader(next.startCall(new SyncedReplies<>(call, logSync::synced), headers));
      return failureDetector.follow(
          serializer.before(observer.follow(new CommitLimit<>(ratis, logSync::unreplaced))));
    }
    if (method.equals(VOTE)) {
      ServerCall<Q, R> replies = new FirstVotes<>(removal.stoppingOnlyRemoved(call), lostNothing);
      return serializer.before(votes.before(call, next.startCall(replies, headers)));
    }
    ServerCall.Listener<Q> ratis = next.startCall(call, headers);
    return method.equals(SNAPSHOT) ? fromLeader(ratis) : ratis;
  }

  private <Q> ServerCall.Listener<Q> fromLeader(ServerCall.Listener<Q> ratis) {
    return new SimpleForwardingServerCallListener<>(members.around(ratis)) {
      @Override
      public void onMessage(Q message) {
        super.onMessage(message);
        votes.leaderCalled();
        removal.check();
      }
    };
  }
}
