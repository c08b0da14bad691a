package dev.holdfast.server.call;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import org.slf4j.MDC;

/// Adds the method, the caller and the request id to every line that is logged while a call is
/// served. They are put into the thread's logging context, so the lines of libraries have them too.
public final class CallLogContext implements ServerInterceptor {

  public static final String METHOD = "method";
  public static final String CALLER = "caller";
  public static final String REQUEST_ID = "request_id";

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Names names = new Names(call.getMethodDescriptor(), CallerInterceptor.name(), "");
    names.enter();
    try {
      return new Named<>(next.startCall(call, headers), names);
    } finally {
      names.leave();
    }
  }

  /// The values that identify one call in the log.
  static final class Names {
    private final String method;
    private final String caller;
    private String requestId;

    /// @param requestId empty while it is not known, or where there is none
    Names(MethodDescriptor<?, ?> method, String caller, String requestId) {
      this.method = method.getBareMethodName();
      this.caller = caller;
      this.requestId = requestId;
    }

    void enter() {
      MDC.put(METHOD, method);
      MDC.put(CALLER, caller);
      if (!requestId.isEmpty()) {
        MDC.put(REQUEST_ID, requestId);
      }
    }

    void leave() {
      MDC.clear();
    }
  }

  private static final class Named<Q> extends SimpleForwardingServerCallListener<Q> {
    private final Names names;

    Named(ServerCall.Listener<Q> listener, Names names) {
      super(listener);
      this.names = names;
    }

    @Override
    public void onMessage(Q message) {
      if (names.requestId.isEmpty()) {
        names.requestId = RequestIds.of(message);
      }
      named(() -> super.onMessage(message));
    }

    @Override
    public void onHalfClose() {
      named(super::onHalfClose);
    }

    @Override
    public void onReady() {
      named(super::onReady);
    }

    @Override
    public void onCancel() {
      named(super::onCancel);
    }

    private void named(Runnable event) {
      names.enter();
      try {
        event.run();
      } finally {
        names.leave();
      }
    }
  }
}
