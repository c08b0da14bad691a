package dev.holdfast.server.console;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonSerializer;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import dev.holdfast.server.gateway.ApiBridge;
import dev.holdfast.server.gateway.ApiJson;
import dev.holdfast.server.gateway.Gateway;
import io.grpc.StatusRuntimeException;
import java.util.Map;

/// The JSON of the console: that of the API, with [PlanFileLines].
final class ConsoleJson implements ApiBridge.Dialect {

  static final ConsoleJson DIALECT = new ConsoleJson();

  private static final Gson GSON =
      new GsonBuilder()
          .registerTypeHierarchyAdapter(
              Message.class,
              (JsonSerializer<Message>)
                  (message, _, _) -> JsonParser.parseString(DIALECT.print(message)))
          .create();

  private ConsoleJson() {}

  /// The values by their names. Messages among them, also in lists and maps, are written as the API
  /// writes them.
  static JsonElement object(Map<String, ?> values) {
    return GSON.toJsonTree(values);
  }

  @Override
  public Message parse(byte[] json, Message type) {
    return ApiJson.parse(json, type);
  }

  @Override
  public String print(MessageOrBuilder message) {
    try {
      return PlanFileLines.addTo(ApiJson.print(message));
    } catch (InvalidProtocolBufferException unreadable) {
      throw new IllegalStateException("a routing policy cannot be read from its JSON", unreadable);
    }
  }

  @Override
  public int httpCode(StatusRuntimeException failed) {
    return Gateway.httpCode(failed.getStatus().getCode());
  }

  /// Streams end before proxies and browsers end them. The page continues them after the last
  /// revision or sequence that it received.
  @Override
  public boolean limitsStreams() {
    return true;
  }
}
