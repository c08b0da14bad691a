package dev.holdfast.server.call;

import com.google.protobuf.Message;
import dev.holdfast.access.Access;
import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.SessionServiceGrpc;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Admits calls whose caller has the required access, and ends a stream when its caller loses it.
///
/// With access control or TLS, a method without an entry in the table is refused to everyone, so a
/// new method must declare its required access.
public final class AccessInterceptor implements ServerInterceptor {

  private static final RequiredAccess OPEN_TO_ALL = new RequiredAccess.Nothing();
  private static final String MULTIPLEXED =
      SessionServiceGrpc.getExchangeMethod().getFullMethodName();

  private final Map<String, RequiredAccess> needs;
  private final Supplier<State> state;
  private final Authentication authentication;
  private final boolean isProtected;
  private final Function<Refusal, StatusRuntimeException> refusing;

  /// @param needs the required access of all methods, by their full names
  /// @param isProtected whether callers must identify themselves even while access control is
  ///   disabled
  /// @param refusing creates the exception for a refused call
  public AccessInterceptor(
      Map<String, RequiredAccess> needs,
      Supplier<State> state,
      Authentication authentication,
      boolean isProtected,
      Function<Refusal, StatusRuntimeException> refusing) {
    this.needs = Map.copyOf(needs);
    this.state = state;
    this.authentication = authentication;
    this.isProtected = isProtected;
    this.refusing = refusing;
  }

  /// Fails unless `caller` may call `method` at all. This check needs no request.
  public void admit(Identity caller, String method) {
    switch (need(method)) {
      case RequiredAccess.Nothing() -> {
        // Health is open to all: load balancers ask for it.
      }
      case RequiredAccess.BeingNode() -> requireNode(caller);
      case RequiredAccess.Changing() -> requireKnown(caller);
      case RequiredAccess.Reading(Role role, var _) ->
          judge(caller, role, Stream.of(new Area.Nowhere()));
      case RequiredAccess.ReadingPlan(Role role, var _) ->
          judge(caller, role, Stream.of(new Area.Nowhere()));
      case RequiredAccess.OverStore(Role role) -> judge(caller, role, Stream.of(Area.store()));
    }
  }

  /// Fails unless `caller` has access to what `request` names.
  public void admit(Identity caller, String method, Message request) {
    switch (need(method)) {
      case RequiredAccess.Reading(Role role, var areas) ->
          judge(caller, role, areas.apply(request, state.get()));
      case RequiredAccess.ReadingPlan(Role role, var names) ->
          judge(
              caller,
              (now, name) ->
                  Permissions.judge(now, name, role, names.apply(request, now))
                      .map(refusal -> Permissions.disclosed(refusal, Stream.empty())));
      case RequiredAccess.Nothing _,
          RequiredAccess.BeingNode _,
          RequiredAccess.Changing _,
          RequiredAccess.OverStore _ -> {
        // These were checked when the call began.
      }
    }
  }

  private RequiredAccess need(String method) {
    Optional<RequiredAccess> found = Optional.ofNullable(needs.get(method));
    if (found.isEmpty() && (isProtected || state.get().access().enabled())) {
      throw new IllegalStateException(method + " has no required access; add it to MethodAccess");
    }
    return found.orElse(OPEN_TO_ALL);
  }

  private void requireNode(Identity caller) {
    if (isProtected && !(caller instanceof Identity.Node)) {
      throw Authentication.unauthenticated("Only nodes of the cluster may make this call");
    }
  }

  private void requireKnown(Identity caller) {
    if (caller instanceof Identity.Anonymous && (isProtected || state.get().access().enabled())) {
      throw Authentication.unauthenticated(
          "The client is not authenticated: use a client certificate from the"
              + " cluster's CA, or a token");
    }
  }

  private void judge(Identity caller, Role role, Stream<Area> areas) {
    judge(
        caller,
        (now, name) ->
            areas.flatMap(area -> Permissions.judge(now, name, role, area).stream()).findFirst());
  }

  /// @param refusal returns the refusal for the caller with the given name, if there is one
  private void judge(Identity caller, BiFunction<State, String, Optional<Refusal>> refusal) {
    switch (caller) {
      case Identity.Node _ -> {
        // A node has a copy of all data anyway.
      }
      case Identity.Anonymous _ -> requireKnown(caller);
      case Identity.Named named -> {
        State now = state.get();
        if (now.access().enabled()) {
          refusal
              .apply(now, named.name())
              .ifPresent(found -> {
                throw refusing.apply(found);
              });
        }
      }
    }
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Identity caller = CallerInterceptor.identity();
    String method = call.getMethodDescriptor().getFullMethodName();
    admit(caller, method);
    RecheckedCall<Q, R> rechecked = new RecheckedCall<>(call, caller, method);
    return new SimpleForwardingServerCallListener<>(next.startCall(rechecked, headers)) {
      @Override
      public void onMessage(Q message) {
        rechecked.admit((Message) message);
        super.onMessage(message);
      }

      /// gRPC runs a call with one request here, and the caller decides when that is.
      @Override
      public void onHalfClose() {
        rechecked.refuseRemovedNode();
        super.onHalfClose();
      }
    };
  }

  /// The parts of the state on which permissions depend: the granted roles, and the zones. Both
  /// stay the same objects until they change, so a running stream can check them by identity.
  private record AccessInputs(Access access, Set<DomainName> apexes) {

    static AccessInputs of(State state) {
      return new AccessInputs(state.access(), state.zones().apexes());
    }

    boolean stillHoldIn(State state) {
      return access == state.access() && apexes == state.zones().apexes();
    }
  }

  /// Repeats the access check before each response, if anything that the check depends on has
  /// changed. A watch can stay open for months, and its caller may lose a role in that time.
  private final class RecheckedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final Identity caller;
    private final InetAddress from;
    private final String method;
    private volatile Optional<Message> request = Optional.empty();
    private final long checkedRevision;
    private volatile AccessInputs checkedInputs;

    RecheckedCall(ServerCall<Q, R> call, Identity caller, String method) {
      super(call);
      this.caller = caller;
      this.from = CallerInterceptor.from(call.getAttributes());
      this.method = method;
      State now = state.get();
      this.checkedRevision = now.revision();
      this.checkedInputs = AccessInputs.of(now);
    }

    /// A stream that carries other calls stays open for the results of those under way. Each
    /// further call on it is refused by itself.
    void refuseRemovedNode() {
      if (!method.equals(MULTIPLEXED)) {
        authentication.refuseRemovedNode(caller, from);
      }
    }

    void admit(Message message) {
      refuseRemovedNode();
      AccessInterceptor.this.admit(caller, method, message);
      request = Optional.of(message);
    }

    @Override
    public void sendMessage(R message) {
      if (isReadingStream()) {
        recheckStream();
      } else {
        recheckRead();
      }
      super.sendMessage(message);
    }

    /// Repeats the check of a unary read if the state has changed. The read may have waited for a
    /// later state than the one it was checked in, and a plan may have gained names by then.
    private void recheckRead() {
      if (readsWhatIsNamed(need(method)) && checkedRevision != state.get().revision()) {
        refuseRemovedNode();
        request.ifPresent(message -> AccessInterceptor.this.admit(caller, method, message));
      }
    }

    private static boolean readsWhatIsNamed(RequiredAccess need) {
      return need instanceof RequiredAccess.Reading || need instanceof RequiredAccess.ReadingPlan;
    }

    /// Whether this is a stream that keeps sending data of the store. A stream that only carries
    /// other calls is not: each multiplexed call has its own check, and the result of an admitted
    /// call must still be sent.
    private boolean isReadingStream() {
      return !getMethodDescriptor().getType().serverSendsOneMessage()
          && switch (need(method)) {
            case RequiredAccess.Reading _,
                RequiredAccess.ReadingPlan _,
                RequiredAccess.OverStore _ ->
                true;
            case RequiredAccess.Nothing _, RequiredAccess.BeingNode _, RequiredAccess.Changing _ ->
                false;
          };
    }

    private void recheckStream() {
      refuseRemovedNode();
      if (!authentication.isStillValid(caller)) {
        throw Authentication.unauthenticated(
            "The certificate or token that this stream was opened with has expired");
      }
      State now = state.get();
      if (!checkedInputs.stillHoldIn(now)) {
        AccessInterceptor.this.admit(caller, method);
        request.ifPresent(message -> AccessInterceptor.this.admit(caller, method, message));
        checkedInputs = AccessInputs.of(now);
      }
    }
  }
}
