package dev.holdfast.server.gateway;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import com.google.rpc.BadRequest;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.Refusals;
import dev.holdfast.v1.UnknownOutcome;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.nio.charset.StandardCharsets;

/// The messages of the API as JSON, with the field names that Protobuf defines for it.
public final class ApiJson {

  private static final TypeRegistry DETAILS =
      TypeRegistry.newBuilder()
          .add(ErrorInfo.getDescriptor())
          .add(RetryInfo.getDescriptor())
          .add(BadRequest.getDescriptor())
          .add(Refusals.getDescriptor())
          .add(UnknownOutcome.getDescriptor())
          .build();

  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().omittingInsignificantWhitespace().usingTypeRegistry(DETAILS);

  private ApiJson() {}

  /// @throws io.grpc.StatusRuntimeException if `json` is no message of this type
  public static Message parse(byte[] json, Message type) {
    Message.Builder message = type.newBuilderForType();
    try {
      JsonFormat.parser().merge(new String(json, StandardCharsets.UTF_8), message);
      return message.build();
    } catch (InvalidProtocolBufferException malformed) {
      throw new Failure.InvalidInput(
              "request",
              "is not valid JSON for %s: %s"
                  .formatted(type.getDescriptorForType().getFullName(), malformed.getMessage()))
          .toException();
    }
  }

  public static String print(MessageOrBuilder message) {
    try {
      return PRINTER.print(message);
    } catch (InvalidProtocolBufferException unknownDetail) {
      throw new IllegalStateException("a detail of an error has no descriptor", unknownDetail);
    }
  }

  /// The status of a failed call, with its details.
  static String print(StatusRuntimeException failed) {
    return print(StatusProto.fromStatusAndTrailers(failed.getStatus(), failed.getTrailers()));
  }
}
