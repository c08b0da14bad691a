package dev.holdfast.rollout;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.Set;

/// What decides whether a stage of a rollout has passed.
///
/// @param url the only address that enactors contact for this zone; empty for an approval
/// @param query empty unless the gate is a Prometheus server
/// @param atLeast the lowest value of the query that passes, as a decimal number
/// @param atMost the highest one
public record Gate(
    Kind kind,
    String url,
    String query,
    @Since(Feature.GATE_CHECKS) Optional<String> atLeast,
    @Since(Feature.GATE_CHECKS) Optional<String> atMost) {

  public static final Gate APPROVAL = new Gate(Kind.APPROVAL, "", "");

  public static final int URL_CHARACTERS = 2_000;
  public static final int QUERY_CHARACTERS = 2_000;

  public enum Kind {
    /// An operator approves each stage.
    APPROVAL,
    /// A URL must answer with a status of 2xx.
    HTTP,
    /// A query must have a result whose values are all within the bounds. Without bounds, none may
    /// be 0.
    PROMETHEUS
  }

  public Gate(Kind kind, String url, String query) {
    this(kind, url, query, Optional.empty(), Optional.empty());
  }

  public Gate {
    if (kind != Kind.PROMETHEUS && (atLeast.isPresent() || atMost.isPresent())) {
      throw new IllegalArgumentException("only a Prometheus gate has bounds");
    }
    if (atLeast.map(Gate::bound).orElse(Double.NEGATIVE_INFINITY)
        > atMost.map(Gate::bound).orElse(Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException(
          "the lower bound is above the upper one, so no value could pass");
    }
    if (kind == Kind.APPROVAL && !url.isEmpty()) {
      throw new IllegalArgumentException("a gate that an operator approves has no URL");
    }
    if (kind != Kind.APPROVAL) {
      checkUrl(url);
    }
    if (kind == Kind.PROMETHEUS ? query.isBlank() : !query.isEmpty()) {
      throw new IllegalArgumentException(
          "a Prometheus gate needs a query, and no other gate has one");
    }
    if (kind == Kind.PROMETHEUS && url.contains("?")) {
      throw new IllegalArgumentException("the URL of a Prometheus server must have no parameters");
    }
    if (query.length() > QUERY_CHARACTERS) {
      throw new IllegalArgumentException(
          "the query has %d characters; at most %d are allowed"
              .formatted(query.length(), QUERY_CHARACTERS));
    }
  }

  private static double bound(String text) {
    double value = Double.parseDouble(text);
    if (!Double.isFinite(value)) {
      throw new IllegalArgumentException("a bound must be a finite number, not " + text);
    }
    return value;
  }

  public boolean hasBounds() {
    return atLeast.isPresent() || atMost.isPresent();
  }

  public static Gate http(String url) {
    return new Gate(Kind.HTTP, url, "");
  }

  private static void checkUrl(String url) {
    if (url.length() > URL_CHARACTERS) {
      throw new IllegalArgumentException(
          "the URL has %d characters; at most %d are allowed"
              .formatted(url.length(), URL_CHARACTERS));
    }
    URI parsed;
    try {
      parsed = new URI(url);
    } catch (URISyntaxException wrong) {
      throw new IllegalArgumentException("the URL is not valid: " + wrong.getReason(), wrong);
    }
    if (parsed.getHost() == null
        || parsed.getScheme() == null
        || !Set.of("http", "https").contains(parsed.getScheme())
        || parsed.getPort() > 65_535
        || parsed.getRawFragment() != null) {
      throw new IllegalArgumentException(
          "the URL must have the form http://HOST[:PORT]/PATH or https://HOST[:PORT]/PATH");
    }
    if (parsed.getRawUserInfo() != null) {
      throw new IllegalArgumentException(
          "the URL must have no user or password, because every reader of the zone can see it");
    }
  }
}
