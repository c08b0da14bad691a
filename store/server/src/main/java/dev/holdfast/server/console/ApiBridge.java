package dev.holdfast.server.console;

import com.google.protobuf.Message;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.CallDeadline;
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
final class ApiBridge {

  /// Streams end before proxies and browsers end them. The page continues them after the last
  /// revision or sequence that it received.
  private static final Duration LIMIT = Duration.ofSeconds(20);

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

  /// @param method the full name, `holdfast.v1.ZoneService/ListZones`
  /// @param node another node to read at
  /// @param json the request
  void call(
      String method,
      Optional<String> node,
      byte[] json,
      Authentication.Shown caller,
      JsonResponse response)
      throws IOException {
    ServerMethodDefinition<?, ?> definition = methods.get(method);
    if (definition == null || !definition.getMethodDescriptor().getType().clientSendsOneMessage()) {
      response.fail(
          Status.UNIMPLEMENTED.withDescription("The console has no call " + method),
          new Metadata());
      return;
    }
    call(definition, node, json, caller, response);
  }

  private <Q, R> void call(
      ServerMethodDefinition<Q, R> definition,
      Optional<String> node,
      byte[] json,
      Authentication.Shown caller,
      JsonResponse response)
      throws IOException {
    MethodDescriptor<Q, R> method = definition.getMethodDescriptor();
    Q request = request(method, json);
    if (node.isPresent()) {
      response.message((Message) others.read(node.get(), method, request, caller));
      return;
    }
    run(definition, request, caller, receiver(method, response));
  }

  /// Makes a call with a single request for the console's own use, and returns its first response.
  ///
  /// @throws io.grpc.StatusRuntimeException if the call fails
  @SuppressWarnings("unchecked")
  <Q, R> R ask(MethodDescriptor<Q, R> method, Q request, Authentication.Shown caller)
      throws IOException {
    List<R> responses = new ArrayList<>();
    run(
        (ServerMethodDefinition<Q, R>) methods.get(method.getFullMethodName()),
        request,
        caller,
        new HttpCall.Receiver<>() {
          @Override
          public void message(R message) {
            responses.add(message);
          }

          @Override
          public void end(Status status, Metadata trailers) {
            if (!status.isOk()) {
              throw status.asRuntimeException(trailers);
            }
          }
        });
    if (responses.isEmpty()) {
      throw HttpCall.TOO_LATE.asRuntimeException();
    }
    return responses.getFirst();
  }

  private static <Q, R> void run(
      ServerMethodDefinition<Q, R> definition,
      Q request,
      Authentication.Shown caller,
      HttpCall.Receiver<R> receiver)
      throws IOException {
    HttpCall<Q, R> call = new HttpCall<>(definition.getMethodDescriptor(), connection(caller));
    Context context = CallDeadline.within((int) LIMIT.toMillis());
    Context before = context.attach();
    try {
      call.run(definition, headers(caller), request, LIMIT, receiver);
    } finally {
      context.detach(before);
    }
  }

  @SuppressWarnings("unchecked")
  private static <Q> Q request(MethodDescriptor<Q, ?> method, byte[] json) {
    PrototypeMarshaller<Q> marshaller = (PrototypeMarshaller<Q>) method.getRequestMarshaller();
    return (Q) ApiJson.parse(json, (Message) marshaller.getMessagePrototype());
  }

  private static <R> HttpCall.Receiver<R> receiver(
      MethodDescriptor<?, R> method, JsonResponse response) {
    boolean streams = method.getType() == MethodType.SERVER_STREAMING;
    return new HttpCall.Receiver<>() {
      @Override
      public void message(R message) throws IOException {
        if (streams) {
          response.line((Message) message);
        } else {
          response.message((Message) message);
        }
      }

      @Override
      public void end(Status status, Metadata trailers) throws IOException {
        if (!status.isOk()) {
          response.fail(status, trailers);
        }
      }
    };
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
