package dev.holdfast.server.console;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonSerializer;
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
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// The messages of the API as JSON, with the field names that Protobuf defines for it.
final class ApiJson {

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

  private static final Gson GSON =
      new GsonBuilder()
          .registerTypeHierarchyAdapter(
              Message.class,
              (JsonSerializer<Message>) (message, _, _) -> JsonParser.parseString(print(message)))
          .create();

  private ApiJson() {}

  /// @throws io.grpc.StatusRuntimeException if `json` is no message of this type
  static Message parse(byte[] json, Message type) {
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

  static String print(MessageOrBuilder message) {
    try {
      return PlanFileLines.addTo(PRINTER.print(message));
    } catch (InvalidProtocolBufferException unknownDetail) {
      throw new IllegalStateException("a detail of an error has no descriptor", unknownDetail);
    }
  }

  /// The values by their names. Messages among them, also in lists and maps, are written as the API
  /// writes them.
  static JsonElement object(Map<String, ?> values) {
    return GSON.toJsonTree(values);
  }

  /// The status of a failed call, with its details.
  static String print(Status status, Metadata trailers) {
    return print(StatusProto.fromStatusAndTrailers(status, trailers));
  }
}
