package dev.holdfast.server.console;

import com.google.protobuf.Struct;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.Peers;
import dev.holdfast.server.call.UnexpectedFailure;
import dev.holdfast.server.http.HttpExchange;
import dev.holdfast.server.http.HttpHandler;
import dev.holdfast.server.http.ReceivedRequest;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Answers all requests below `/console`.
public final class Console implements HttpHandler {

  public static final String PATH = "/console";

  /// Other sites cannot send a header of this name, so their forms and scripts cannot act for a
  /// person who is signed in.
  private static final String OWN_HEADER = "Holdfast-Console";

  private static final String API = PATH + "/api/";
  private static final String FORMS = PATH + "/forms/";
  private static final String EXPORT = PATH + "/export";
  private static final String SESSION = PATH + "/session";
  private static final String NODE = "node=";

  private final Map<String, ConsoleFile> files = ConsoleFile.all();
  private final TrustedHosts hosts;
  private final SignIn signIn;
  private final ApiBridge api;
  private final Forms forms;
  private final ZoneDownload download;

  private Console(Ground ground) {
    this.hosts = new TrustedHosts(ground.host(), ground.isProtected());
    this.signIn =
        new SignIn(
            ground.node(),
            ground.isProtected(),
            ground.authentication(),
            () -> ground.state().get().access());
    this.api =
        new ApiBridge(
            ground.services(),
            ground.interceptors(),
            new OtherNodes(ground.node(), ground.peers(), ground.authentication()));
    this.forms = new Forms(ground.authentication(), ground.state(), api);
    this.download = new ZoneDownload(ground.state(), api);
  }

  /// What the console uses of its node.
  ///
  /// @param host name or address of the HTTP port, as configured
  /// @param isProtected whether the node uses TLS
  /// @param interceptors of every call, from the outermost to the innermost
  public record Ground(
      String node,
      String host,
      boolean isProtected,
      Authentication authentication,
      Supplier<State> state,
      Peers peers,
      List<BindableService> services,
      List<ServerInterceptor> interceptors) {}

  public static Console on(Ground ground) {
    return new Console(ground);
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
    JsonResponse response = new JsonResponse(exchange);
    try {
      requireOwnPage(exchange.request());
      byte[] body = exchange.request().body();
      if (path.equals(SESSION)) {
        response.message(session(exchange, body));
      } else if (path.equals(EXPORT)) {
        download.send(body, signIn.shown(exchange.request()), exchange);
      } else if (path.startsWith(FORMS)) {
        response.json(
            forms.read(path.substring(FORMS.length()), body, signIn.shown(exchange.request())));
      } else {
        api.call(
            path.substring(API.length()),
            node(exchange.request()),
            body,
            signIn.shown(exchange.request()),
            response);
      }
    } catch (RuntimeException failed) {
      StatusRuntimeException explained = UnexpectedFailure.explain(path, failed);
      response.fail(
          explained.getStatus(),
          Optional.ofNullable(explained.getTrailers()).orElseGet(Metadata::new));
    }
  }

  private void requireOwnPage(ReceivedRequest request) {
    if (request.header(OWN_HEADER).isEmpty()) {
      throw new Failure.InvalidInput(
              "header " + OWN_HEADER, "is missing; send 'Holdfast-Console: 1'")
          .toException();
    }
    hosts.require(request.header("Host").orElse(""));
  }

  private static Optional<String> node(ReceivedRequest request) {
    return Optional.ofNullable(request.uri().getQuery())
        .filter(query -> query.startsWith(NODE))
        .map(query -> query.substring(NODE.length()));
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
