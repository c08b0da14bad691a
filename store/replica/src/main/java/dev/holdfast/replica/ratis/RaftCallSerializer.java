package dev.holdfast.replica.ratis;

import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;

/// Passes entries and requests for votes to Ratis one at a time.
///
/// The defect is in `RaftServerImpl.appendEntriesAsync`. It checks that the leader's term is still
/// valid, releases the server's lock, and only then appends the entries. A thread that is delayed
/// between the two steps can continue after a newer leader was elected, and truncate entries which
/// that leader has committed. A vote between the two steps can also go to a candidate that lacks an
/// entry which this node is about to acknowledge.
///
/// The lock of this class covers both steps only if Ratis appends on the calling thread, which
/// [RaftSettings] ensures. The calls `installSnapshot` and `startLeaderElection` do not take the
/// lock.
///
/// After [#close], no message is passed on, because Ratis would log an error with a stack trace for
/// each message that arrives while it stops. The senders notice the stop a moment later, when the
/// port closes.
final class RaftCallSerializer {

  private final ReentrantLock passing = new ReentrantLock(true);
  private volatile boolean closed;

  /// Passes on the messages of `caller`, each when no other call is being processed.
  <Q> ServerCall.Listener<Q> before(ServerCall.Listener<Q> caller) {
    return new SimpleForwardingServerCallListener<>(caller) {
      @Override
      public void onMessage(Q message) {
        pass(() -> super.onMessage(message));
      }

      /// gRPC runs a call with a single request here, and not in `onMessage`.
      @Override
      public void onHalfClose() {
        pass(super::onHalfClose);
      }
    };
  }

  void close() {
    closed = true;
  }

  private void pass(Runnable one) {
    passing.lock();
    try {
      if (!closed) {
        one.run();
      }
    } finally {
      passing.unlock();
    }
  }
}
