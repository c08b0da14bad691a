package dev.holdfast.client;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.holdfast.contract.HeaderField;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.ResponseHeader;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/// Reads and sets the `header` field that all types of requests and responses have.
final class Headers {

  /// The random part of every request id. It is generated once, because generating it for each id
  /// takes longer than serializing the request.
  private static final String RANDOM_PART = UUID.randomUUID().toString().substring(14);

  private static final AtomicLong COUNTER = new AtomicLong();

  private Headers() {}

  /// Returns `request` unchanged if it has an id. Otherwise gives it a new id and an age of zero.
  static <Q extends Message> Q identified(Q request) {
    FieldDescriptor field = HeaderField.of(request).orElseThrow();
    RequestHeader header = (RequestHeader) request.getField(field);
    if (!header.getRequestId().isEmpty()) {
      return request;
    }
    return with(
        request,
        field,
        header.toBuilder()
            .setRequestId(newId())
            .setTriedFor(com.google.protobuf.Duration.getDefaultInstance())
            .build());
  }

  /// Returns `request` with `more` added to the time for which it has been tried.
  static <Q extends Message> Q triedFor(Q request, Duration more) {
    FieldDescriptor field = HeaderField.of(request).orElseThrow();
    RequestHeader header = (RequestHeader) request.getField(field);
    Duration since = more.plus(TimeMessages.duration(header.getTriedFor()));
    return with(
        request, field, header.toBuilder().setTriedFor(TimeMessages.message(since)).build());
  }

  private static <Q extends Message> Q with(
      Q request, FieldDescriptor field, RequestHeader header) {
    // The builder of a message builds that message.
    @SuppressWarnings("unchecked")
    Q changed = (Q) request.toBuilder().setField(field, header).build();
    return changed;
  }

  /// Creates an id that begins like a UUID of version 7 (RFC 9562). It contains the time of its
  /// creation, so the age of a repeated request is known even days later.
  private static String newId() {
    String millis = HexFormat.of().toHexDigits(System.currentTimeMillis(), 12);
    return "%s-%s-7%s-%d"
        .formatted(
            millis.substring(0, 8),
            millis.substring(8),
            RANDOM_PART.substring(1),
            COUNTER.incrementAndGet());
  }

  static String requestId(Message request) {
    return HeaderField.of(request)
        .map(field -> ((RequestHeader) request.getField(field)).getRequestId())
        .orElse("");
  }

  static Optional<ResponseHeader> of(Message response) {
    return HeaderField.of(response).map(field -> (ResponseHeader) response.getField(field));
  }
}
