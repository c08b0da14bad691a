package dev.holdfast.server.call;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.RequestSize;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// Refuses a request that cannot be parsed, in the same way as other bad input.
///
/// An exception from a marshaller reaches no interceptor. gRPC would answer `UNKNOWN`, which tells
/// the client that a change may have happened. So the marshaller returns the exception in place of
/// the message, and [FailureInterceptor] throws it.
public final class UnreadableRequests {

  /// The largest message that is parsed: the largest request, and the overhead of a stream's frame.
  private static final int PARSED_BYTES = Limits.REQUEST_OCTETS + (64 << 10);

  private UnreadableRequests() {}

  /// Stands in for a message. Type erasure lets it pass as one until [#requireReadable] sees it.
  private record Unreadable(Exception why) {}

  /// `service`, changed so that unreadable requests reach [FailureInterceptor].
  public static ServerServiceDefinition withDeferredParseErrors(ServerServiceDefinition service) {
    List<? extends ServerMethodDefinition<?, ?>> methods =
        service.getMethods().stream().map(method -> withDeferredParseErrors(method)).toList();
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(service.getServiceDescriptor().getName())
            .setSchemaDescriptor(service.getServiceDescriptor().getSchemaDescriptor());
    methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
    ServerServiceDefinition.Builder changed = ServerServiceDefinition.builder(descriptor.build());
    methods.forEach(changed::addMethod);
    return changed.build();
  }

  private static <Q, R> ServerMethodDefinition<Q, R> withDeferredParseErrors(
      ServerMethodDefinition<Q, R> method) {
    MethodDescriptor<Q, R> descriptor = method.getMethodDescriptor();
    return ServerMethodDefinition.create(
        descriptor.toBuilder()
            .setRequestMarshaller(new DeferringMarshaller<>(descriptor.getRequestMarshaller()))
            .build(),
        method.getServerCallHandler());
  }

  /// Throws the failure if `message` could not be read.
  static void requireReadable(Object message, MethodDescriptor<?, ?> method) {
    if (message instanceof Unreadable(StatusRuntimeException tooLarge)
        && !(tooLarge.getCause() instanceof InvalidProtocolBufferException)) {
      throw tooLarge;
    }
    if (message instanceof Unreadable) {
      throw new Failure.InvalidInput(
              "request", "is not a valid message of " + method.getFullMethodName())
          .toException();
    }
  }

  private record DeferringMarshaller<Q>(Marshaller<Q> marshaller) implements Marshaller<Q> {

    @Override
    public InputStream stream(Q message) {
      return marshaller.stream(message);
    }

    @Override
    @SuppressWarnings("unchecked")
    public Q parse(InputStream octets) {
      try {
        int size = octets.available();
        return size > PARSED_BYTES
            ? (Q) new Unreadable(RequestSize.failure(size).toException())
            : marshaller.parse(octets);
      } catch (IOException | RuntimeException unreadable) {
        return (Q) new Unreadable(unreadable);
      }
    }
  }
}
