package dev.holdfast.agents.enactor;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.holdfast.contract.Plural;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Asks the gate of a rollout. It contacts only the address in the policy: it follows no redirect
/// and uses no proxy.
final class GateProbe implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// The maximum size of a response that is read. A query that needs more should aggregate its
  /// result.
  static final int MAX_BYTES = 64 << 10;

  /// How much of a body the answer's text shows.
  private static final int SHOWN_BYTES = 200;

  private final Duration timeout;
  private final Map<String, Path> tokens = new HashMap<>();
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .followRedirects(HttpClient.Redirect.NEVER)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  /// @param timeout for the whole answer, from the connection to the end of the body
  /// @param tokens by the URL of a gate, the file with the bearer token that only this gate gets
  GateProbe(Duration timeout, Map<String, Path> tokens) {
    this.timeout = timeout;
    tokens.forEach((url, file) -> this.tokens.put(withoutFinalSlash(url), file));
  }

  private static String withoutFinalSlash(String url) {
    return url.replaceFirst("/$", "");
  }

  /// The result and the text of the gate's answer.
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
    HttpRequest.Builder request = HttpRequest.newBuilder(address);
    Path tokenFile = tokens.get(withoutFinalSlash(policy.getGateUrl()));
    if (tokenFile != null) {
      request.header("Authorization", "Bearer " + GateToken.read(tokenFile));
    }
    HttpResponse<InputStream> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    try (InputStream in = response.body()) {
      int status = response.statusCode();
      if (tokenFile != null && (status == 401 || status == 403)) {
        return unclear("HTTP %d: the gate refuses the enactor's token".formatted(status));
      }
      byte[] body = in.readNBytes(isQuery ? MAX_BYTES + 1 : SHOWN_BYTES);
      // All readers of the zone see the text, and a page could repeat the token.
      String text = text(status, tokenFile == null ? body : new byte[0]);
      return isQuery ? ofQuery(policy, status, body, text) : ofUrl(status, text);
    }
  }

  private static String queryUrl(RollOutPolicy policy) {
    return withoutFinalSlash(policy.getGateUrl())
        + "/api/v1/query?query="
        + URLEncoder.encode(policy.getGateQuery(), StandardCharsets.UTF_8);
  }

  private static GateAnswer ofUrl(int status, String text) {
    GateVerdict verdict =
        switch (status / 100) {
          case 2 -> GateVerdict.GATE_VERDICT_PASSED;
          case 4, 5 -> GateVerdict.GATE_VERDICT_FAILED;
          default -> GateVerdict.GATE_VERDICT_UNCLEAR;
        };
    return answer(verdict, text);
  }

  private static String text(int status, byte[] body) {
    String shown =
        new String(body, 0, Math.min(body.length, SHOWN_BYTES), StandardCharsets.UTF_8).strip();
    return "HTTP " + status + (shown.isEmpty() ? "" : ": " + shown);
  }

  /// An error of the server and missing data are no evidence about the rollout, so they are
  /// unclear.
  private static GateAnswer ofQuery(RollOutPolicy policy, int status, byte[] body, String text) {
    if (status != 200) {
      return unclear(text);
    }
    if (body.length > MAX_BYTES) {
      return unclear("the result has more than %d bytes".formatted(MAX_BYTES));
    }
    List<Double> values;
    try {
      JsonElement response = JsonParser.parseString(new String(body, StandardCharsets.UTF_8));
      values = values(response);
      // Prometheus and Thanos mark a partial result with warnings, and VictoriaMetrics with a flag.
      JsonObject fields = response.getAsJsonObject();
      if (fields.get("warnings") instanceof JsonArray warnings && !warnings.isEmpty()) {
        return unclear("the result may be partial: " + warnings);
      }
      if (new JsonPrimitive(true).equals(fields.get("isPartial"))) {
        return unclear("the result is partial");
      }
    } catch (JsonParseException | NumberFormatException _) {
      return unclear("no result of an instant query: " + text);
    }
    return judged(policy, values);
  }

  /// A ratio without traffic is NaN, which is outside no bound, and holds the stage.
  private static GateAnswer judged(RollOutPolicy policy, List<Double> values) {
    boolean hasBounds = policy.hasGateAtLeast() || policy.hasGateAtMost();
    long failing =
        values.stream().filter(value -> hasBounds ? isOutside(policy, value) : value == 0).count();
    if (failing == 0 && (values.isEmpty() || values.contains(Double.NaN))) {
      return unclear(values.isEmpty() ? "the query has no result" : "a value is NaN");
    }
    DoubleSummaryStatistics range =
        values.stream().filter(it -> !it.isNaN()).mapToDouble(it -> it).summaryStatistics();
    String what =
        hasBounds
            ? "outside the bounds; the lowest is %s, the highest %s"
                .formatted(range.getMin(), range.getMax())
            : "0";
    return answer(
        failing > 0 ? GateVerdict.GATE_VERDICT_FAILED : GateVerdict.GATE_VERDICT_PASSED,
        Plural.format(
            "%d of %s {is|are} %s",
            failing, Plural.format("%d {value|values}", values.size()), what));
  }

  private static boolean isOutside(RollOutPolicy policy, double value) {
    return policy.hasGateAtLeast() && value < policy.getGateAtLeast()
        || policy.hasGateAtMost() && value > policy.getGateAtMost();
  }

  /// The values of a scalar, `[TIME, "1"]`, or of a vector, `[{"value": [TIME, "1"]}]`.
  private static List<Double> values(JsonElement response) {
    if (!(member(member(response, "data"), "result") instanceof JsonArray result)) {
      throw new JsonParseException("the result is not an array");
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
    throw new JsonParseException("a sample is not a pair of a time and a value");
  }

  private static GateAnswer unclear(String text) {
    return answer(GateVerdict.GATE_VERDICT_UNCLEAR, text);
  }

  private static GateAnswer answer(GateVerdict verdict, String text) {
    return GateAnswer.newBuilder()
        .setVerdict(verdict)
        .setText(Drift.line(text))
        .setUsedBounds(true)
        .build();
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
