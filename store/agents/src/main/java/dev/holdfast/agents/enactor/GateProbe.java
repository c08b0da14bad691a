package dev.holdfast.agents.enactor;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.holdfast.drift.Drift;
import dev.holdfast.v1.GateAnswer;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.GateVerdict;
import dev.holdfast.v1.RollOutPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Asks the gate of a roll-out. It contacts only the address in the policy: it follows no redirect
/// and uses no proxy.
final class GateProbe implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// The most that is read of an answer. A query that needs more should aggregate its result.
  static final int MOST_BYTES = 64 << 10;

  /// How much of a body the answer's text shows.
  private static final int SHOWN_BYTES = 200;

  private final Duration timeout;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .followRedirects(HttpClient.Redirect.NEVER)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  /// @param timeout for the whole answer, from the connection to the end of the body
  GateProbe(Duration timeout) {
    this.timeout = timeout;
  }

  /// The verdict and the text of the gate's answer.
  GateAnswer ask(RollOutPolicy policy) throws InterruptedException {
    FutureTask<GateAnswer> asking = new FutureTask<>(() -> exchange(policy));
    Thread.ofVirtual().name("gate").start(asking);
    try {
      return asking.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      return unclear("no answer within %d ms".formatted(timeout.toMillis()));
    } catch (ExecutionException failure) {
      return unclear("no answer: " + cause(failure.getCause()));
    } finally {
      asking.cancel(true);
    }
  }

  private static String cause(Throwable failure) {
    if (failure.getMessage() != null) {
      return failure.getMessage();
    }
    return failure instanceof ConnectException ? "cannot connect" : failure.toString();
  }

  private GateAnswer exchange(RollOutPolicy policy) throws IOException, InterruptedException {
    boolean isQuery = policy.getGate() == GateKind.GATE_KIND_PROMETHEUS;
    URI address = URI.create(isQuery ? queryUrl(policy) : policy.getGateUrl());
    HttpResponse<InputStream> response =
        http.send(
            HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofInputStream());
    try (InputStream in = response.body()) {
      byte[] body = in.readNBytes(isQuery ? MOST_BYTES + 1 : SHOWN_BYTES);
      return isQuery ? ofQuery(response.statusCode(), body) : ofUrl(response.statusCode(), body);
    }
  }

  private static String queryUrl(RollOutPolicy policy) {
    return policy.getGateUrl().replaceFirst("/$", "")
        + "/api/v1/query?query="
        + URLEncoder.encode(policy.getGateQuery(), StandardCharsets.UTF_8);
  }

  private static GateAnswer ofUrl(int status, byte[] body) {
    GateVerdict verdict =
        switch (status / 100) {
          case 2 -> GateVerdict.GATE_VERDICT_PASSED;
          case 4, 5 -> GateVerdict.GATE_VERDICT_FAILED;
          default -> GateVerdict.GATE_VERDICT_UNCLEAR;
        };
    return answer(verdict, text(status, body));
  }

  private static String text(int status, byte[] body) {
    String shown =
        new String(body, 0, Math.min(body.length, SHOWN_BYTES), StandardCharsets.UTF_8).strip();
    return "HTTP " + status + (shown.isEmpty() ? "" : ": " + shown);
  }

  /// An error of the server and missing data are no evidence about the roll-out, so they are
  /// unclear.
  private static GateAnswer ofQuery(int status, byte[] body) {
    if (status != 200) {
      return unclear(text(status, body));
    }
    if (body.length > MOST_BYTES) {
      return unclear("the result has more than %d bytes".formatted(MOST_BYTES));
    }
    List<Double> values;
    try {
      values = values(JsonParser.parseString(new String(body, StandardCharsets.UTF_8)));
    } catch (JsonParseException | NumberFormatException _) {
      return unclear("no result of an instant query: " + text(status, body));
    }
    long zeros = values.stream().filter(value -> value == 0).count();
    if (zeros > 0) {
      return answer(
          GateVerdict.GATE_VERDICT_FAILED, "%d of %d values are 0".formatted(zeros, values.size()));
    }
    if (values.isEmpty() || values.contains(Double.NaN)) {
      return unclear(values.isEmpty() ? "the query has no result" : "a value is NaN");
    }
    return answer(GateVerdict.GATE_VERDICT_PASSED, "0 of %d values are 0".formatted(values.size()));
  }

  /// The values of a scalar, `[TIME, "1"]`, or of a vector, `[{"value": [TIME, "1"]}]`.
  private static List<Double> values(JsonElement response) {
    if (!(member(member(response, "data"), "result") instanceof JsonArray result)) {
      throw new JsonParseException("the result is no array");
    }
    if (!result.isEmpty() && result.get(0).isJsonPrimitive()) {
      return List.of(value(result));
    }
    return result.asList().stream().map(sample -> value(member(sample, "value"))).toList();
  }

  private static JsonElement member(JsonElement element, String name) {
    if (element instanceof JsonObject object && object.has(name)) {
      return object.get(name);
    }
    throw new JsonParseException(name + " is missing");
  }

  private static double value(JsonElement sample) {
    if (sample instanceof JsonArray pair && pair.size() == 2 && pair.get(1).isJsonPrimitive()) {
      return Double.parseDouble(pair.get(1).getAsString().replace("Inf", "Infinity"));
    }
    throw new JsonParseException("a sample is no pair of a time and a value");
  }

  private static GateAnswer unclear(String text) {
    return answer(GateVerdict.GATE_VERDICT_UNCLEAR, text);
  }

  private static GateAnswer answer(GateVerdict verdict, String text) {
    return GateAnswer.newBuilder().setVerdict(verdict).setText(Drift.line(text)).build();
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
