package dev.holdfast.server.translation;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import dev.holdfast.contract.HeaderField;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.RequestId;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Times;
import dev.holdfast.protocol.state.DatedId;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.Digest;
import dev.holdfast.v1.RequestHeader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// The key that makes a request exactly-once: its id, and a digest that detects another request
/// with the same id.
public final class RequestKeys {

  private RequestKeys() {}

  /// The key of `message`, whose header is `header`, if it has a request id. It is the caller's
  /// own: another caller with the same id sends another request.
  public static Optional<Request.Key> of(Message message, RequestHeader header, String caller) {
    String id = header.getRequestId();
    return id.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Request.Key(id("header.request_id", id), body(withoutId(message, header), caller)));
  }

  /// The other keys under which the same request may be stored. A caller may repeat it with a
  /// command of another release, which differs in whether it asks for the effect.
  public static Stream<Request.Key> otherForms(
      Message message, RequestHeader header, String caller) {
    RequestHeader other = header.toBuilder().setWithEffect(!header.getWithEffect()).build();
    return Stream.of(
        withoutCaller(message, header),
        withoutCaller(message, other),
        of(message, other, caller).orElseThrow());
  }

  /// The key that older releases gave the request. It does not depend on the caller.
  public static Request.Key withoutCaller(Message message, RequestHeader header) {
    return new Request.Key(header.getRequestId(), body(withoutId(message, header), ""));
  }

  /// Checks the request id in the field `field`.
  public static String id(String field, String id) {
    if (!RequestId.isValid(id)) {
      throw Field.of(field)
          .invalid(
              "is not 1 to %d characters of A-Z a-z 0-9 . _ : -"
                  .formatted(Limits.REQUEST_ID_CHARACTERS));
    }
    return id;
  }

  /// How long ago the request of `header` was first sent under its id: from the header, or else
  /// from the time in the id. Absent where neither has it.
  public static Optional<Duration> triedFor(RequestHeader header, Instant now) {
    return header.hasTriedFor()
        ? Optional.of(
            Times.duration(
                Field.of("header.tried_for"),
                header.getTriedFor(),
                Duration.ZERO,
                dev.holdfast.protocol.state.Limits.MAX_DURATION))
        : DatedId.madeAt(header.getRequestId())
            .map(made -> made.isBefore(now) ? Duration.between(made, now) : Duration.ZERO);
  }

  /// A repetition has the key of the first try.
  private static Message withoutId(Message message, RequestHeader header) {
    return message.toBuilder()
        .setField(
            HeaderField.of(message).orElseThrow(),
            header.toBuilder().clearRequestId().clearTriedFor().build())
        .build();
  }

  /// SHA-256 over the message's type, its deterministic serialisation and the caller.
  private static Digest body(Message message, String caller) {
    byte[] octets = new byte[message.getSerializedSize()];
    CodedOutputStream out = CodedOutputStream.newInstance(octets);
    out.useDeterministicSerialization();
    try {
      message.writeTo(out);
    } catch (IOException impossible) {
      throw new IllegalStateException("an array of the message's size is too small", impossible);
    }
    MessageDigest sha = Digest.sha256();
    sha.update(message.getDescriptorForType().getFullName().getBytes(StandardCharsets.US_ASCII));
    sha.update(octets);
    sha.update(caller.getBytes(StandardCharsets.UTF_8));
    return Digest.of(sha.digest());
  }
}
