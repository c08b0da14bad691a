package dev.holdfast.cli.connect;

import com.google.protobuf.Message;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Times;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.ResponseHeader;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Prints notes on response headers that a person must not miss: that a change was made by an
/// earlier request, what it may break elsewhere, and how old a local read may be.
///
/// An interceptor does this, so that no command can forget it.
final class ResponseNotes implements ClientInterceptor {

  private final Console console;
  private Optional<ResponseHeader> oldestLocal = Optional.empty();
  private RequestHeader firstTry = RequestHeader.getDefaultInstance();

  /// The warnings of previews, which the change itself would print a second time.
  private final Set<String> previewed = new HashSet<>();

  private volatile boolean wasDenied;

  ResponseNotes(Console console) {
    this.console = console;
  }

  boolean wasDenied() {
    return wasDenied;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    // The table of `status` already says when each node has heard from a leader.
    if (method.equals(OverviewServiceGrpc.getGetOverviewMethod())) {
      return next.newCall(method, options);
    }
    boolean isPreview =
        method.equals(OverviewServiceGrpc.getPreviewActionMethod())
            || method.equals(PlanServiceGrpc.getPreviewPlanMethod());
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      private volatile RequestHeader asked = RequestHeader.getDefaultInstance();

      @Override
      public void start(Listener<R> listener, Metadata metadata) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onMessage(R response) {
                header(response, ResponseHeader.class)
                    .ifPresent(answer -> check(asked, answer, isPreview));
                super.onMessage(response);
              }

              @Override
              public void onClose(Status status, Metadata trailers) {
                if (status.getCode() == Status.Code.PERMISSION_DENIED
                    || status.getCode() == Status.Code.UNAUTHENTICATED) {
                  wasDenied = true;
                }
                if (Failure.of(status.asRuntimeException(trailers)) instanceof Failure.Refused no) {
                  no.header().ifPresent(answer -> check(asked, answer, isPreview));
                }
                super.onClose(status, trailers);
              }
            },
            metadata);
      }

      @Override
      public void sendMessage(Q request) {
        header(request, RequestHeader.class)
            .ifPresent(header -> {
              asked = header;
              begin(header);
            });
        super.sendMessage(request);
      }
    };
  }

  /// The header in `message`, however deep: streams have it in a part of their first message.
  private static <H> Optional<H> header(Object message, Class<H> type) {
    if (type.isInstance(message)) {
      return Optional.of(type.cast(message));
    }
    return message instanceof Message outer
        ? outer.getAllFields().values().stream()
            .flatMap(field -> header(field, type).stream())
            .findFirst()
        : Optional.empty();
  }

  /// Keeps the header of the first attempt, which has the request's age when this command started.
  private synchronized void begin(RequestHeader header) {
    if (!header.getRequestId().equals(firstTry.getRequestId())) {
      firstTry = header;
    }
  }

  private synchronized void check(RequestHeader asked, ResponseHeader answer, boolean isPreview) {
    // After a retry, the reported change may be this command's own.
    if (answer.getRepeat() && asked.getTriedFor().equals(firstTry.getTriedFor())) {
      console.note(
          "Request %s had been made before, at revision %d, and was not carried out again. Its result was:"
              .formatted(asked.getRequestId(), answer.getRevision()));
    }
    List<String> warnings = new ArrayList<>(answer.getWarningsList());
    answer.getRecordWarningsList().stream()
        .filter(it -> !console.isNews(it))
        .forEach(it -> warnings.remove(it.getText()));
    warnings.stream().filter(it -> !previewed.contains(it)).forEach(console::note);
    if (isPreview) {
      previewed.addAll(warnings);
    }
    if (answer.hasAge()
        && oldestLocal.filter(older -> older.getRevision() < answer.getRevision()).isEmpty()) {
      oldestLocal = Optional.of(answer);
    }
  }

  /// Prints how old the result may be, once for all responses.
  synchronized void printAge() {
    oldestLocal.ifPresent(read ->
        console.note(
            "Read locally: node %s was at revision %d, and had last heard from a leader %s before."
                .formatted(read.getNodeId(), read.getRevision(), Times.print(read.getAge()))));
  }
}
