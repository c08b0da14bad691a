package dev.holdfast.server.gateway;

import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Failure;
import dev.holdfast.server.call.UnexpectedFailure;
import dev.holdfast.server.http.HttpExchange;
import dev.holdfast.server.http.HttpHandler;
import dev.holdfast.server.http.ReceivedRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Optional;

/// Answers `POST /holdfast.v1.SERVICE/CALL`, which is the call of that name with its messages as
/// JSON.
public final class JsonApi implements HttpHandler {

  public static final String PATHS = "/holdfast.v1.*";

  private static final ApiBridge.Dialect DIALECT =
      new ApiBridge.Dialect() {
        @Override
        public Message parse(byte[] json, Message type) {
          if (json.length == 0) {
            return type.getDefaultInstanceForType();
          }
          StrictJson.check(json);
          return ApiJson.parse(json, type);
        }

        @Override
        public String print(MessageOrBuilder message) {
          return ApiJson.print(message);
        }

        @Override
        public int httpCode(StatusRuntimeException failed) {
          return Gateway.httpCode(failed);
        }

        @Override
        public boolean limitsStreams() {
          return false;
        }
      };

  private final Gateway gateway;

  public JsonApi(Gateway gateway) {
    this.gateway = gateway;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    ReceivedRequest request = exchange.request();
    String path = request.uri().getPath();
    exchange.header("X-Content-Type-Options", "nosniff");
    exchange.header("Cache-Control", "no-store");
    JsonResponse response = new JsonResponse(exchange, DIALECT);
    if (!request.method().equals("POST")) {
      exchange.header("Allow", "POST");
      response.fail(
          405,
          new Failure.InvalidInput("method", "is %s; send a POST".formatted(request.method()))
              .toException());
      return;
    }
    try {
      Gateway.Client client = gateway.admit(request, token(request));
      gateway.bridge().call(path.substring(1), client.shown(), response);
    } catch (RuntimeException failed) {
      response.fail(UnexpectedFailure.explain(path, failed));
    }
  }

  /// The name of the scheme is not case-sensitive (RFC 9110, section 11.1).
  private static Optional<String> token(ReceivedRequest request) {
    int length = CallMetadata.BEARER.length();
    return request
        .header("Authorization")
        .map(header -> {
          if (!header.regionMatches(true, 0, CallMetadata.BEARER, 0, length)) {
            throw new Failure.Unauthenticated(
                    "The header Authorization has no token; send 'Authorization: Bearer TOKEN'")
                .toException();
          }
          return header.substring(length);
        });
  }
}
