package dev.holdfast.server.gateway;

import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.record.Excerpt;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.CallDeadline;
import dev.holdfast.server.http.HttpExchange;
import dev.holdfast.server.http.ReceivedRequest;
import io.grpc.Attributes;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Calls the node's own gRPC services for requests that came over HTTP.
public final class ApiBridge {

  /// How long a call may take. Only some streams are exempt.
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private static final String NODE = "node=";

  /// How the JSON calls of one path differ from those of another.
  public interface Dialect {
    /// @throws StatusRuntimeException if `json` is no message of this type
    Message parse(byte[] json, Message type);

    String print(MessageOrBuilder message);

    int httpCode(StatusRuntimeException failed);

    /// Whether a stream ends after 20 seconds, instead of when its client leaves.
    boolean limitsStreams();
  }

  /// Receives the responses of a call, in the thread of the HTTP request.
  public interface Sink<R> {
    void accept(R response) throws IOException;
  }

  private final Map<String, ServerMethodDefinition<?, ?>> methods;
  private final OtherNodes others;

  /// @param interceptors of every call, from the outermost to the innermost
  ApiBridge(
      List<BindableService> services, List<ServerInterceptor> interceptors, OtherNodes others) {
    this.methods =
        services.stream()
            .map(service -> ServerInterceptors.interceptForward(service, interceptors))
            .flatMap(service -> service.getMethods().stream())
            .collect(
                Collectors.toUnmodifiableMap(
                    method -> method.getMethodDescriptor().getFullMethodName(),
                    Function.identity()));
    this.others = others;
  }

  /// Makes a call with the JSON of the request that `response` answers. The query `?node=ID` reads
  /// at another node.
  ///
  /// @param method the full name, `holdfast.v1.ZoneService/ListZones`
  /// @throws StatusRuntimeException if the call fails
  public void call(String method, Authentication.Shown caller, JsonResponse response)
      throws IOException {
    ServerMethodDefinition<?, ?> definition = methods.get(method);
    if (definition == null) {
      throw unimplemented("There is no call " + Excerpt.of(method));
    }
    if (!definition.getMethodDescriptor().getType().clientSendsOneMessage()) {
      throw unimplemented(method + " takes a stream of requests, which only gRPC can send");
    }
    call(definition.getMethodDescriptor(), caller, response);
  }

  private static StatusRuntimeException unimplemented(String description) {
    return Status.UNIMPLEMENTED.withDescription(description).asRuntimeException();
  }

  @SuppressWarnings("unchecked")
  private <Q, R> void call(
      MethodDescriptor<Q, R> method, Authentication.Shown caller, JsonResponse response)
      throws IOException {
    HttpExchange exchange = response.exchange();
    Q type = ((PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
    Q request = (Q) response.dialect().parse(exchange.request().body(), (Message) type);
    Optional<String> node = node(exchange.request());
    if (node.isPresent()) {
      response.message((Message) others.read(node.get(), method, request, caller));
    } else if (method.getType() == MethodType.UNARY) {
      response.message((Message) ask(method, request, caller));
    } else {
      HttpCall<Q, R> call = new HttpCall<>(method, connection(caller));
      boolean isLimited = response.dialect().limitsStreams();
      if (!isLimited) {
        exchange.outlast(call::abandon);
      }
      run(
          call,
          request,
          caller,
          isLimited ? Optional.of(LIMIT) : Optional.empty(),
          message -> response.line((Message) message));
      response.beginStream();
    }
  }

  private static Optional<String> node(ReceivedRequest request) {
    return Optional.ofNullable(request.uri().getQuery())
        .filter(query -> query.startsWith(NODE))
        .map(query -> query.substring(NODE.length()));
  }

  /// Makes a call with a single request, and returns its first response.
  ///
  /// @throws StatusRuntimeException if the call fails
  public <Q, R> R ask(MethodDescriptor<Q, R> method, Q request, Authentication.Shown caller)
      throws IOException {
    List<R> responses = new ArrayList<>();
    HttpCall<Q, R> call = new HttpCall<>(method, connection(caller));
    run(call, request, caller, Optional.of(LIMIT), responses::add);
    if (responses.isEmpty()) {
      throw HttpCall.TOO_LATE.asRuntimeException();
    }
    return responses.getFirst();
  }

  <Q, R> void stream(
      MethodDescriptor<Q, R> method, Q request, Authentication.Shown caller, Sink<R> sink)
      throws IOException {
    run(new HttpCall<>(method, connection(caller)), request, caller, Optional.empty(), sink);
  }

  @SuppressWarnings("unchecked")
  private <Q, R> void run(
      HttpCall<Q, R> call,
      Q request,
      Authentication.Shown caller,
      Optional<Duration> limit,
      Sink<R> sink)
      throws IOException {
    var definition =
        (ServerMethodDefinition<Q, R>) methods.get(call.getMethodDescriptor().getFullMethodName());
    Context context = CallDeadline.within(limit.map(it -> (int) it.toMillis()).orElse(0));
    Context before = context.attach();
    try {
      call.run(definition, headers(caller), request, limit, sink);
    } finally {
      context.detach(before);
    }
  }

  private static Attributes connection(Authentication.Shown caller) {
    Attributes.Builder connection =
        Attributes.newBuilder()
            .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, new InetSocketAddress(caller.from(), 0));
    caller.session().ifPresent(session -> connection.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session));
    return connection.build();
  }

  private static Metadata headers(Authentication.Shown caller) {
    Metadata headers = new Metadata();
    caller.authorization().ifPresent(proof -> headers.put(CallMetadata.AUTHORIZATION, proof));
    caller.caller().ifPresent(name -> headers.put(CallMetadata.CALLER, name));
    return headers;
  }
}
