package dev.holdfast.replica.ratis;

import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;

/// Passes entries and requests for votes to Ratis one after the other.
///
/// Ratis checks whether a leader's term is still valid, releases its lock, and only then appends
/// the leader's entries. A thread that is delayed between the two would continue after a newer
/// leader was elected, and cut off entries which that one has committed; a vote given in between
/// could go to a candidate that lacks an entry which is about to be acknowledged. So each call
/// waits here until the one before it has finished.
///
/// Once closed it passes nothing on: Ratis would log an error with a stack trace for each message
/// that arrives while it stops. The senders notice the stop when the port closes, a moment later.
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

      /// A call with one message is only carried out now.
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
