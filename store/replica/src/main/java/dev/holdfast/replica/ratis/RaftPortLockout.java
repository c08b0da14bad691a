package dev.holdfast.replica.ratis;

import dev.holdfast.contract.HostAndPort;
import dev.holdfast.replica.membership.RemovedNodes;
import dev.holdfast.tls.PeerNames;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// Refuses the certificates of [RemovedNodes] at the Raft port.
///
/// Connections and streams can be older than the removal, so each message is checked, and not the
/// TLS handshake. One request is still answered: a pre-vote in the removed node's own name, whose
/// reply makes that node stop; see [ConfirmedRemoval]. A pre-vote in the name of a member is
/// refused, because granting it would postpone this node's own election.
///
/// Without TLS, nothing proves who calls, and all calls pass.
final class RaftPortLockout implements ServerInterceptor {

  private static final String VOTE =
      RaftServerProtocolServiceGrpc.getRequestVoteMethod().getFullMethodName();

  private final String cluster;
  private final RemovedNodes removed;

  RaftPortLockout(String cluster, RemovedNodes removed) {
    this.cluster = cluster;
    this.removed = removed;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (session == null) {
      return next.startCall(call, headers);
    }
    CheckedCall<Q, R> checked = new CheckedCall<>(call, nodeOf(session));
    boolean mayBePreVote = call.getMethodDescriptor().getFullMethodName().equals(VOTE);
    if (!checked.admit(mayBePreVote)) {
      return new ServerCall.Listener<>() {};
    }
    return new SimpleForwardingServerCallListener<>(next.startCall(checked, headers)) {
      private boolean isOwnPreVote;

      @Override
      public void onMessage(Q message) {
        isOwnPreVote =
            message instanceof RequestVoteRequestProto vote
                && vote.getPreVote()
                && vote.getServerRequest().getRequestorId().toStringUtf8().equals(checked.node);
        if (checked.admit(isOwnPreVote)) {
          super.onMessage(message);
        }
      }

      /// gRPC runs a unary call here, and the caller decides when that is.
      @Override
      public void onHalfClose() {
        if (checked.admit(isOwnPreVote)) {
          super.onHalfClose();
        }
      }
    };
  }

  private String nodeOf(SSLSession session) {
    try {
      return PeerNames.nodeOf((X509Certificate) session.getPeerCertificates()[0], cluster)
          .orElseThrow(() -> new SSLPeerUnverifiedException("the certificate names no node"));
    } catch (SSLPeerUnverifiedException impossible) {
      throw new IllegalStateException("the handshake admits only nodes of the cluster", impossible);
    }
  }

  /// A call that drops what its service sends after a refusal. Ratis answers from threads of its
  /// own, and gRPC would throw there.
  private final class CheckedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final String node;
    private volatile boolean refused;
    private boolean closed;

    CheckedCall(ServerCall<Q, R> call, String node) {
      super(call);
      this.node = node;
    }

    /// Returns whether the call may go on, and closes it otherwise.
    boolean admit(boolean isExempt) {
      if (!refused && !isExempt && removed.contains(node)) {
        refused = true;
        String reason = removed.refuse(node, "a call to the Raft port", from());
        close(Status.UNAUTHENTICATED.withDescription(reason), new Metadata());
      }
      return !refused;
    }

    private String from() {
      return getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress peer
          ? HostAndPort.text(peer.getAddress())
          : "an unknown address";
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
      if (!refused) {
        super.sendHeaders(headers);
      }
    }

    @Override
    public synchronized void sendMessage(R message) {
      if (!refused) {
        super.sendMessage(message);
      }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      if (!closed) {
        closed = true;
        super.close(status, trailers);
      }
    }
  }
}
