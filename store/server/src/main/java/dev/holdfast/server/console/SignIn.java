package dev.holdfast.server.console;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import dev.holdfast.access.Access;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Failure;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.Identity;
import dev.holdfast.server.gateway.Gateway;
import dev.holdfast.server.http.HttpExchange;
import dev.holdfast.server.http.ReceivedRequest;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Who uses the console: the client certificate of the connection, or a token in a cookie that
/// scripts cannot read.
final class SignIn {

  private static final String COOKIE = "holdfast-token";

  private final String node;
  private final boolean isProtected;
  private final Authentication authentication;
  private final Supplier<Access> access;

  /// @param isProtected whether the node uses TLS
  SignIn(String node, boolean isProtected, Authentication authentication, Supplier<Access> access) {
    this.node = node;
    this.isProtected = isProtected;
    this.authentication = authentication;
    this.access = access;
  }

  /// The identification that a request carries.
  Authentication.Shown shown(ReceivedRequest request) {
    return new Authentication.Shown(
        request.session(),
        request.from(),
        request
            .header("Authorization")
            .or(() -> cookie(request).map(token -> CallMetadata.BEARER + token)),
        request.header(CallMetadata.CALLER.name()),
        false);
  }

  private static Optional<String> cookie(ReceivedRequest request) {
    return request.headers("Cookie").stream()
        .flatMap(header -> Stream.of(header.split(";")))
        .map(String::strip)
        .filter(pair -> pair.startsWith(COOKIE + "="))
        .map(pair -> pair.substring(COOKIE.length() + 1))
        .filter(token -> !token.isEmpty())
        .findFirst();
  }

  /// Keeps `token` for further requests.
  ///
  /// @throws io.grpc.StatusRuntimeException if it is unknown or has expired
  void keep(String token, HttpExchange exchange) {
    if (BearerToken.parse(token).isEmpty()) {
      throw new Failure.Unauthenticated("This is not a token; a token begins with holdfast_")
          .toException();
    }
    authentication.identify(Gateway.onlyToken(exchange.request(), token));
    setCookie(exchange, token.strip(), "");
  }

  void forget(HttpExchange exchange) {
    setCookie(exchange, "", "; Max-Age=0");
  }

  private void setCookie(HttpExchange exchange, String value, String more) {
    exchange.header(
        "Set-Cookie",
        "%s=%s; Path=/console; HttpOnly; SameSite=Strict%s%s"
            .formatted(COOKIE, value, isProtected ? "; Secure" : "", more));
  }

  /// The caller's name, and whether the page offers the changes of operators. The store judges
  /// every change itself.
  Struct describe(Authentication.Shown shown) {
    Identity identity = authentication.identify(shown);
    Struct.Builder session = Struct.newBuilder().putFields("node", text(node));
    if (identity instanceof Identity.Named named) {
      session
          .putFields("caller", text(named.name()))
          .putFields("token", is(named.token().isPresent()))
          .putFields("mayChange", is(mayChange(named)));
    }
    return session.build();
  }

  private boolean mayChange(Identity.Named caller) {
    Access now = access.get();
    return !now.enabled()
        || now.of(new Principal(caller.name()))
            .anyMatch(grant -> grant.role().includes(Role.OPERATOR));
  }

  private static Value is(boolean value) {
    return Value.newBuilder().setBoolValue(value).build();
  }

  private static Value text(String value) {
    return Value.newBuilder().setStringValue(value).build();
  }
}
