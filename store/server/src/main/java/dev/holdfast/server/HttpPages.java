package dev.holdfast.server;

import dev.holdfast.server.call.AccessInterceptor;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.Identity;
import dev.holdfast.server.http.HttpCaller;
import dev.holdfast.server.http.Page;
import dev.holdfast.server.metrics.Metrics;
import dev.holdfast.v1.ClusterServiceGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The pages of the HTTP port.
final class HttpPages {

  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

  private HttpPages() {}

  static Map<String, Function<Optional<Page>, Page>> of(Metrics metrics, NodeReadiness readiness) {
    return Map.of(
        "/metrics", refusal -> refusal.orElseGet(() -> new Page(200, PROMETHEUS, metrics.scrape())),
        "/livez", _ -> Page.text(200, "alive"),
        "/readyz", refusal -> ready(refusal.isEmpty(), readiness.obstacles()),
        "/readyz/dns", _ -> dns(readiness.answersDns()));
  }

  /// A node without a leader is not ready, but still answers DNS. So DNS has a page of its own.
  private static Page dns(boolean answers) {
    return answers ? Page.text(200, "ready") : Page.text(503, "not ready");
  }

  private static Page ready(boolean known, List<String> obstacles) {
    return obstacles.isEmpty()
        ? Page.text(200, "ready")
        : Page.text(503, known ? "not ready: " + String.join("; ", obstacles) : "not ready");
  }

  /// Decides which callers may see the metrics and the reasons why the node is not ready: those
  /// that may read its status.
  static final class PageAccess {

    private static final String STATUS = ClusterServiceGrpc.getStatusMethod().getFullMethodName();

    private static final String NEEDS_ROLE =
        "This page needs a role: present a client certificate, or a token as"
            + " 'Authorization: Bearer TOKEN'";

    private final Authentication authentication;
    private final AccessInterceptor gate;

    PageAccess(Authentication authentication, AccessInterceptor gate) {
      this.authentication = authentication;
      this.gate = gate;
    }

    /// The response for a caller that may not see a page; empty if it may.
    Optional<Page> refusal(HttpCaller visitor) {
      Identity caller;
      try {
        caller =
            authentication.identify(
                new Authentication.Shown(
                    visitor.session(),
                    visitor.from(),
                    visitor.authorization(),
                    Optional.empty(),
                    false));
      } catch (StatusRuntimeException invalid) {
        return Optional.of(
            Page.text(401, invalid.getStatus().getDescription() + ". " + NEEDS_ROLE));
      }
      try {
        gate.admit(caller, STATUS);
        return Optional.empty();
      } catch (StatusRuntimeException refused) {
        return Optional.of(
            refused.getStatus().getCode() == Status.Code.PERMISSION_DENIED
                ? Page.text(403, refused.getStatus().getDescription())
                : Page.text(401, NEEDS_ROLE));
      }
    }
  }
}
