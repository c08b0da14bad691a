package dev.holdfast.server.call;

import io.grpc.Context;
import io.grpc.Deadline;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The deadline of the current call: its own, or the one it has in the stream that carries it.
///
/// A multiplexed call has no gRPC deadline, because gRPC would start a costly timer for each. Code
/// that waits must therefore take its limit from this class.
public final class CallDeadline {

  private static final Context.Key<Deadline> MULTIPLEXED = Context.key("holdfast-deadline");

  private CallDeadline() {}

  public static Optional<Deadline> ofThisCall() {
    Optional<Deadline> multiplexed = Optional.ofNullable(MULTIPLEXED.get());
    Optional<Deadline> own = Optional.ofNullable(Context.current().getDeadline());
    return multiplexed.isPresent() && own.isPresent()
        ? Optional.of(multiplexed.get().minimum(own.get()))
        : multiplexed.or(() -> own);
  }

  /// The current context, with a deadline after this timeout.
  ///
  /// @param timeoutMillis 0 for none
  public static Context within(int timeoutMillis) {
    Context here = Context.current();
    return timeoutMillis == 0
        ? here
        : here.withValue(MULTIPLEXED, Deadline.after(timeoutMillis, TimeUnit.MILLISECONDS));
  }
}
