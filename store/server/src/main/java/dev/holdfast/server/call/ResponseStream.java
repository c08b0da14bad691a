package dev.holdfast.server.call;

import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// A stream of responses with flow control. A virtual thread of its own sends the messages, and
/// waits while the receiver is not ready.
public final class ResponseStream<R> {

  /// Sends the messages, from first to last; an exception ends the stream with its status.
  public interface Source<R> {
    void flowInto(ResponseStream<R> out);
  }

  private final ServerCallStreamObserver<R> observer;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  private ResponseStream(ServerCallStreamObserver<R> observer) {
    this.observer = observer;
  }

  /// Starts to send the messages of `source` to `observer`. The service method itself must call
  /// this, because gRPC accepts handlers only there.
  ///
  /// @param method the call's name, for the log
  public static <R> void start(String method, StreamObserver<R> observer, Source<R> source) {
    ResponseStream<R> out = new ResponseStream<>((ServerCallStreamObserver<R>) observer);
    out.observer.setOnReadyHandler(out::wake);
    out.observer.setOnCancelHandler(out::wake);
    Thread.ofVirtual().name(method).start(Context.current().wrap(() -> out.run(method, source)));
  }

  private void run(String method, Source<R> source) {
    try {
      source.flowInto(this);
      if (isOpen()) {
        observer.onCompleted();
      }
    } catch (RuntimeException | Error thrown) {
      if (isOpen()) {
        observer.onError(UnexpectedFailure.explain(method, thrown));
      }
    }
  }

  /// Sends `message` as soon as flow control allows it.
  ///
  /// @return whether the receiver is still there
  public boolean send(R message) {
    if (awaitReady()) {
      observer.onNext(message);
    }
    return isOpen();
  }

  public boolean isOpen() {
    return !observer.isCancelled();
  }

  private boolean awaitReady() {
    lock.lock();
    try {
      while (isOpen() && !observer.isReady()) {
        changed.awaitUninterruptibly();
      }
      return isOpen();
    } finally {
      lock.unlock();
    }
  }

  private void wake() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
