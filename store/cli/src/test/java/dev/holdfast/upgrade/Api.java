package dev.holdfast.upgrade;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.HeaderField;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.RequestHeader;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Calls any method of `holdfast.v1` at one node by its name, with a request in Protobuf's text
/// format.
final class Api implements AutoCloseable {

  private static final Path PROTOS = Path.of("../../grpc-api/src/main/protobuf/holdfast/v1");
  private static final Pattern SERVICE = Pattern.compile("(?m)^service (\\w+)");

  /// A call that ends with one of these may succeed later, such as after an election.
  private static final Set<Status.Code> TRANSIENT =
      EnumSet.of(Status.Code.UNAVAILABLE, Status.Code.UNKNOWN, Status.Code.DEADLINE_EXCEEDED);

  private static final SortedMap<String, MethodDescriptor<Message, Message>> METHODS = methods();

  private final ManagedChannel channel;
  private final Runnable beforeRetry;

  /// @param beforeRetry throws if further attempts are pointless
  Api(String address, TlsFiles tls, Runnable beforeRetry) throws IOException {
    TlsFiles.Own own = tls.own().orElseThrow();
    this.beforeRetry = beforeRetry;
    this.channel =
        Grpc.newChannelBuilder(
                address,
                TlsChannelCredentials.newBuilder()
                    .trustManager(tls.ca().toFile())
                    .keyManager(own.certificate().toFile(), own.key().toFile())
                    .build())
            .build();
  }

  /// The methods that can change the state. Their requests have a header, except for the chunks of
  /// a plan. Changes of the members are entries of Raft, and no commands of the state machine.
  static List<String> changingMethods() {
    return METHODS.values().stream()
        .filter(method -> !method.getServiceName().endsWith(".MembershipService"))
        .map(MethodDescriptor::getBareMethodName)
        .filter(name -> HeaderField.of(empty(name)).isPresent() || name.equals("StageRecordSets"))
        .toList();
  }

  /// The request of `method` without any field.
  static Message empty(String method) {
    var marshaller = METHODS.get(method).getRequestMarshaller();
    return ((MethodDescriptor.PrototypeMarshaller<Message>) marshaller).getMessagePrototype();
  }

  /// The message of the type of `prototype` that `text` describes.
  static Message parse(Message prototype, String text) {
    Message.Builder builder = prototype.newBuilderForType();
    try {
      TextFormat.merge(text, builder);
    } catch (TextFormat.ParseException wrong) {
      throw new IllegalArgumentException("cannot read the request " + text, wrong);
    }
    return builder.build();
  }

  Message call(String method, String request) {
    return call(method, parse(empty(method), request));
  }

  /// Repeats the call under one request id until the cluster has decided it.
  Message call(String method, Message request) {
    Message identified = identified(request);
    Instant deadline = Instant.now().plus(MixedCluster.TIMEOUT);
    while (true) {
      try {
        return send(method, identified);
      } catch (StatusRuntimeException failed) {
        if (!TRANSIENT.contains(failed.getStatus().getCode()) || Instant.now().isAfter(deadline)) {
          throw failed;
        }
      }
      beforeRetry.run();
      channel.resetConnectBackoff();
      LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    }
  }

  Message callOnce(String method, String request) {
    return send(method, identified(parse(empty(method), request)));
  }

  /// The rules that refuse a request; none if it is accepted.
  List<String> refusals(String method, String request) {
    try {
      call(method, request);
      return List.of();
    } catch (StatusRuntimeException failed) {
      if (Failure.of(failed) instanceof Failure.Refused refused) {
        return refused.refusals().stream().map(refusal -> refusal.getRule()).toList();
      }
      throw failed;
    }
  }

  private Message send(String method, Message request) {
    return ClientCalls.blockingUnaryCall(
        channel,
        METHODS.get(method),
        CallOptions.DEFAULT.withDeadlineAfter(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS),
        request);
  }

  /// With a request id, the reply becomes a part of the state that the members compare.
  private static Message identified(Message request) {
    Optional<FieldDescriptor> field = HeaderField.of(request);
    RequestHeader header =
        RequestHeader.newBuilder()
            .setRequestId(UUID.randomUUID().toString())
            .setReason("upgrade test")
            .build();
    return field.map(it -> request.toBuilder().setField(it, header).build()).orElse(request);
  }

  @SuppressWarnings("unchecked")
  private static SortedMap<String, MethodDescriptor<Message, Message>> methods() {
    SortedMap<String, MethodDescriptor<Message, Message>> methods = new TreeMap<>();
    try (Stream<Path> files = Files.list(PROTOS)) {
      for (Path file : files.toList()) {
        for (MatchResult service : SERVICE.matcher(Files.readString(file)).results().toList()) {
          Class<?> stubs = Class.forName("dev.holdfast.v1." + service.group(1) + "Grpc");
          var descriptor = (ServiceDescriptor) stubs.getMethod("getServiceDescriptor").invoke(null);
          for (MethodDescriptor<?, ?> method : descriptor.getMethods()) {
            var earlier =
                methods.put(
                    method.getBareMethodName(), (MethodDescriptor<Message, Message>) method);
            if (earlier != null) {
              throw new AssertionError("two services have a method " + method.getBareMethodName());
            }
          }
        }
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    } catch (ReflectiveOperationException broken) {
      throw new AssertionError(broken);
    }
    return methods;
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
