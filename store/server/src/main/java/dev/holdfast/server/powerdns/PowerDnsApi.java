package dev.holdfast.server.powerdns;

import com.google.gson.JsonObject;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.LogLimit;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.UnexpectedFailure;
import dev.holdfast.server.change.UsableOverrides;
import dev.holdfast.server.gateway.Gateway;
import dev.holdfast.server.http.HttpExchange;
import dev.holdfast.server.http.HttpHandler;
import dev.holdfast.v1.NeededOverride;
import dev.holdfast.v1.RecordWarning;
import dev.holdfast.v1.ResponseHeader;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers all requests below `/api`: it identifies the client, lets [Routes] answer, and turns a
/// failure into PowerDNS's form of an error.
public final class PowerDnsApi implements HttpHandler {

  public static final String PATH = "/api";

  private static final Logger log = LoggerFactory.getLogger(PowerDnsApi.class);

  private static final String KEY_HEADER = "X-API-Key";
  private static final int UNAUTHORIZED = 401;
  private static final int WARNINGS_PER_MINUTE = 10;

  private final Gateway gateway;
  private final Supplier<State> states;
  private final Semaphore turns = ResponseBody.turns();
  private final LogLimit warnings =
      LogLimit.of(WARNINGS_PER_MINUTE, Duration.ofMinutes(1), InstantSource.system());

  /// @param states returns the node's newest state
  public PowerDnsApi(Gateway gateway, Supplier<State> states) {
    this.gateway = gateway;
    this.states = states;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    exchange.header("Content-Type", "application/json");
    exchange.header("X-Content-Type-Options", "nosniff");
    exchange.header("Cache-Control", "no-store");
    Gateway.Client client;
    try {
      client = gateway.admit(exchange.request(), exchange.request().header(KEY_HEADER));
    } catch (StatusRuntimeException unknown) {
      fail(exchange, ApiError.of(unknown));
      return;
    }
    try {
      new Routes(exchange, new Store(client, states), turns, made -> logWarnings(client, made))
          .answer();
    } catch (ApiError refused) {
      fail(exchange, refused);
    } catch (RuntimeException failed) {
      fail(exchange, error(client, UnexpectedFailure.explain(PATH, failed)));
    }
  }

  /// PowerDNS's responses have no place for the warnings of the record checks.
  private void logWarnings(Gateway.Client client, ResponseHeader made) {
    for (RecordWarning warning : made.getRecordWarningsList()) {
      warnings.log(leftOut ->
          log.warn(
              "A change by {} through the PowerDNS API was applied with a warning of the check {}. {}{}",
              client.name(),
              warning.getCheck(),
              warning.getText(),
              leftOut));
    }
  }

  private ApiError error(Gateway.Client client, StatusRuntimeException failed) {
    return switch (Failure.of(failed)) {
      case Failure.Refused refused ->
          new ApiError(
              refused.refusals().getFirst().getRule().equals(Rule.ZONE_EXISTS)
                  ? ApiError.CONFLICT
                  : ApiError.UNPROCESSABLE,
              refused.message()
                  + OverrideAdvice.needed(refused.refusals())
                      .map(needed -> ". " + advice(client, needed))
                      .orElse(""));
      case Failure.InvalidInput invalid -> ApiError.refused(invalid.message());
      default -> ApiError.of(failed);
    };
  }

  private String advice(Gateway.Client client, NeededOverride needed) {
    List<DomainName> names =
        needed.getEndpointsList().stream().map(DomainName::ofEndpoint).toList();
    return UsableOverrides.mayUseAll(states.get(), client.name(), names)
        ? OverrideAdvice.forNames(needed, false)
        : OverrideAdvice.FOR_WRITER;
  }

  private static void fail(HttpExchange exchange, ApiError error) throws IOException {
    if (error.status() == UNAUTHORIZED) {
      exchange.header("WWW-Authenticate", KEY_HEADER + " realm=\"Holdfast\"");
    }
    JsonObject body = new JsonObject();
    body.addProperty("error", error.getMessage());
    exchange.respond(error.status(), (body + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
