package dev.holdfast.server.gateway;

import com.google.gson.JsonElement;
import com.google.protobuf.MessageOrBuilder;
import dev.holdfast.server.http.HttpExchange;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// The response to a call over HTTP: one JSON value, or a stream with one on each line.
public final class JsonResponse {

  private final HttpExchange exchange;
  private final ApiBridge.Dialect dialect;
  private boolean begun;

  public JsonResponse(HttpExchange exchange, ApiBridge.Dialect dialect) {
    this.exchange = exchange;
    this.dialect = dialect;
  }

  HttpExchange exchange() {
    return exchange;
  }

  ApiBridge.Dialect dialect() {
    return dialect;
  }

  public void message(MessageOrBuilder message) throws IOException {
    whole(200, dialect.print(message));
  }

  public void json(JsonElement value) throws IOException {
    whole(200, value.toString());
  }

  /// Sends the headers of a stream, unless they have been sent.
  void beginStream() throws IOException {
    if (!begun) {
      begun = true;
      exchange.header("Content-Type", "application/x-ndjson");
      exchange.begin(200);
    }
  }

  /// Sends one message of a stream.
  void line(MessageOrBuilder message) throws IOException {
    beginStream();
    write("{\"result\":" + dialect.print(message) + "}\n");
  }

  /// Sends the status of a failed call; in a stream that has begun, as its last line.
  public void fail(StatusRuntimeException failed) throws IOException {
    fail(dialect.httpCode(failed), failed);
  }

  void fail(int code, StatusRuntimeException failed) throws IOException {
    String json = ApiJson.print(failed);
    if (begun) {
      write("{\"error\":" + json + "}\n");
    } else {
      whole(code, json);
    }
  }

  private void write(String text) throws IOException {
    exchange.write(text.getBytes(StandardCharsets.UTF_8));
  }

  private void whole(int code, String json) throws IOException {
    begun = true;
    exchange.header("Content-Type", "application/json");
    if (code == 401) {
      exchange.header("WWW-Authenticate", "Bearer");
    }
    exchange.respond(code, json.getBytes(StandardCharsets.UTF_8));
  }
}
