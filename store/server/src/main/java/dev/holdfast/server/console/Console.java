package dev.holdfast.server.console;

import com.google.protobuf.Struct;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.UnexpectedFailure;
import dev.holdfast.server.gateway.ApiBridge;
import dev.holdfast.server.gateway.Gateway;
import dev.holdfast.server.gateway.JsonResponse;
import dev.holdfast.server.http.HttpExchange;
import dev.holdfast.server.http.HttpHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;

/// Answers all requests below `/console`.
public final class Console implements HttpHandler {

  public static final String PATH = "/console";

  private static final String API = PATH + "/api/";
  private static final String FORMS = PATH + "/forms/";
  private static final String EXPORT = PATH + "/export";
  private static final String SESSION = PATH + "/session";

  private final Map<String, ConsoleFile> files = ConsoleFile.all();
  private final Gateway gateway;
  private final SignIn signIn;
  private final ApiBridge api;
  private final Forms forms;
  private final ZoneDownload download;

  /// @param isProtected whether the node uses TLS
  public Console(
      String node,
      boolean isProtected,
      Authentication authentication,
      Supplier<State> state,
      Gateway gateway) {
    this.gateway = gateway;
    this.signIn = new SignIn(node, isProtected, authentication, () -> state.get().access());
    this.api = gateway.bridge();
    this.forms = new Forms(authentication, state, api);
    this.download = new ZoneDownload(state, api);
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    protect(exchange);
    String path = exchange.request().uri().getPath();
    if (path.equals(SESSION)
        || path.equals(EXPORT)
        || path.startsWith(API)
        || path.startsWith(FORMS)) {
      answer(exchange, path);
    } else {
      file(exchange, path);
    }
  }

  private static void protect(HttpExchange exchange) {
    exchange.header(
        "Content-Security-Policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src"
            + " 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
    exchange.header("X-Content-Type-Options", "nosniff");
    exchange.header("Referrer-Policy", "no-referrer");
    exchange.header("Cache-Control", "no-cache");
  }

  private void file(HttpExchange exchange, String path) throws IOException {
    ConsoleFile file = files.get(path.replaceFirst("^" + PATH + "/?", ""));
    if (file == null || !exchange.request().method().matches("GET|HEAD")) {
      exchange.respond(file == null ? 404 : 405, new byte[0]);
      return;
    }
    exchange.header("Content-Type", file.contentType());
    exchange.respond(200, file.octets());
  }

  private void answer(HttpExchange exchange, String path) throws IOException {
    JsonResponse response = new JsonResponse(exchange, ConsoleJson.DIALECT);
    try {
      gateway.requireOwnPage(exchange.request());
      byte[] body = exchange.request().body();
      if (path.equals(SESSION)) {
        response.message(session(exchange, body));
      } else if (path.equals(EXPORT)) {
        download.send(body, signIn.shown(exchange.request()), exchange);
      } else if (path.startsWith(FORMS)) {
        response.json(
            forms.read(path.substring(FORMS.length()), body, signIn.shown(exchange.request())));
      } else {
        api.call(path.substring(API.length()), signIn.shown(exchange.request()), response);
      }
    } catch (RuntimeException failed) {
      response.fail(UnexpectedFailure.explain(path, failed));
    }
  }

  /// GET describes the session, POST begins one with a token, DELETE ends it.
  private Struct session(HttpExchange exchange, byte[] body) {
    switch (exchange.request().method()) {
      case "GET" -> {
        return signIn.describe(signIn.shown(exchange.request()));
      }
      case "POST" -> signIn.keep(new String(body, StandardCharsets.UTF_8), exchange);
      case "DELETE" -> signIn.forget(exchange);
      default ->
          throw new Failure.InvalidInput("method", "is none of GET, POST, DELETE").toException();
    }
    return Struct.getDefaultInstance();
  }
}
