package dev.holdfast.server.call;

import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/// The response to a call whose thread does not wait for the result. Another thread sends it, with
/// the call's gRPC context and logging context. An exception on that thread fails the call.
public final class AsyncResponse<R> {

  private final Context context = Context.current();
  private final MethodDescriptor<?, R> method;
  private final CallLogContext.Names names;
  private final StreamObserver<R> caller;

  /// Must be created on the thread that serves the call.
  ///
  /// @param name the caller's name
  /// @param requestId empty if the request has none
  public AsyncResponse(
      MethodDescriptor<?, R> method, StreamObserver<R> caller, String name, String requestId) {
    this.method = method;
    this.names = new CallLogContext.Names(method, name, requestId);
    this.caller = caller;
  }

  public void give(Supplier<R> response) {
    Context before = context.attach();
    names.enter();
    try {
      caller.onNext(response.get());
      caller.onCompleted();
    } catch (RuntimeException | Error thrown) {
      caller.onError(UnexpectedFailure.explain(method.getFullMethodName(), thrown));
    } finally {
      names.leave();
      context.detach(before);
    }
  }
}
