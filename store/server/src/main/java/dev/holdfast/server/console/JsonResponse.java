package dev.holdfast.server.console;

import com.google.gson.JsonElement;
import com.google.protobuf.MessageOrBuilder;
import dev.holdfast.server.http.HttpExchange;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// The response to a call over HTTP: one JSON value, or a stream with one on each line.
final class JsonResponse {

  private final HttpExchange exchange;
  private boolean begun;

  JsonResponse(HttpExchange exchange) {
    this.exchange = exchange;
  }

  void message(MessageOrBuilder message) throws IOException {
    whole(200, ApiJson.print(message));
  }

  void json(JsonElement value) throws IOException {
    whole(200, value.toString());
  }

  /// Sends one message of a stream.
  void line(MessageOrBuilder message) throws IOException {
    if (!begun) {
      begun = true;
      exchange.header("Content-Type", "application/x-ndjson");
      exchange.begin(200);
    }
    write("{\"result\":" + ApiJson.print(message) + "}\n");
  }

  /// Sends the status of a failed call; in a stream that has begun, as its last line.
  void fail(Status status, Metadata trailers) throws IOException {
    String json = ApiJson.print(status, trailers);
    if (begun) {
      write("{\"error\":" + json + "}\n");
    } else {
      whole(httpCode(status), json);
    }
  }

  private void write(String text) throws IOException {
    exchange.write(text.getBytes(StandardCharsets.UTF_8));
  }

  private void whole(int code, String json) throws IOException {
    begun = true;
    exchange.header("Content-Type", "application/json");
    exchange.respond(code, json.getBytes(StandardCharsets.UTF_8));
  }

  private static int httpCode(Status status) {
    return switch (status.getCode()) {
      case OK -> 200;
      case INVALID_ARGUMENT, OUT_OF_RANGE -> 400;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND, UNIMPLEMENTED -> 404;
      case FAILED_PRECONDITION, ABORTED, ALREADY_EXISTS -> 409;
      case RESOURCE_EXHAUSTED -> 429;
      case UNAVAILABLE -> 503;
      case DEADLINE_EXCEEDED -> 504;
      case CANCELLED, UNKNOWN, INTERNAL, DATA_LOSS -> 500;
    };
  }
}
