package dev.holdfast.testing.dns;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The part of the Route 53 API that Holdfast uses, on a loopback port. It is written from the
/// public API reference and the SDK's model; it is not Amazon's service, checks no signatures, and
/// may differ from the service where these two are silent.
///
/// It throttles requests and changes with the two token buckets of an account, as described in
/// "Throttling for Amazon Route 53 API requests".
public final class HostedZoneServer implements AutoCloseable {

  private static final int PAGE = 100;

  private static final String ZONES = "/2013-04-01/hostedzone/";
  private static final Pattern ACTION = Pattern.compile("<Action>(\\w+)</Action>");

  private final HttpServer server;
  private final SortedMap<String, Hosted> zones = new TreeMap<>();
  private final Queue<String> errors = new ArrayDeque<>();
  private final Map<String, Integer> pending = new HashMap<>();
  private final Bucket requestTokens = new Bucket(50, 10);
  private final Bucket changeTokens = new Bucket(1_500, 100);
  private LongSupplier nanoTime = System::nanoTime;
  private long refilledAt = System.nanoTime();
  private int requests;
  private int throttled;
  private int changes;
  private int polls;

  private record Hosted(HostedRecordSets records, boolean isPrivate) {}

  private static final class Bucket {
    private final double capacity;
    private final double perSecond;
    private double tokens;

    Bucket(double capacity, double perSecond) {
      this.capacity = capacity;
      this.perSecond = perSecond;
      this.tokens = capacity;
    }

    void refill(long nanos) {
      tokens = Math.min(capacity, tokens + nanos / 1e9 * perSecond);
    }

    /// The margin allows for rounding, because clients wait exactly until they have enough.
    boolean has(long cost) {
      return tokens + 1e-3 >= cost;
    }
  }

  private HostedZoneServer(HttpServer server) {
    this.server = server;
  }

  /// @param zone the name of the zone `Z1`, with the final dot
  public static HostedZoneServer start(String zone) throws IOException {
    HttpServer http =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    HostedZoneServer server = new HostedZoneServer(http);
    server.add("Z1", zone, "ns1.test.", false);
    http.createContext("/2013-04-01/hostedzonesbyname", server::zones);
    http.createContext("/2013-04-01/change/", server::change);
    http.createContext(ZONES, server::recordSets);
    http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    http.start();
    return server;
  }

  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /// Adds a hosted zone, which may have the name of another one.
  public synchronized void add(String id, String zone, String nameServer, boolean isPrivate) {
    zones.put(id, new Hosted(new HostedRecordSets(zone, nameServer), isPrivate));
  }

  /// The record sets of the zone `Z1`, to be looked at or changed as by others.
  public HostedRecordSets records() {
    return zones.get("Z1").records();
  }

  /// Each change, also one that is pending already, reaches the name servers only when its status
  /// has been requested so many more times.
  public synchronized void propagateAfter(int polls) {
    this.polls = polls;
    pending.replaceAll((_, left) -> Math.min(left, polls));
  }

  /// The next requests are refused with these codes, one each.
  public synchronized void refuse(String... codes) {
    errors.addAll(Arrays.asList(codes));
  }

  /// How many requests there were.
  public synchronized int requests() {
    return requests;
  }

  /// How many requests have exceeded a limit of the account.
  public synchronized int throttled() {
    return throttled;
  }

  /// Refills the buckets by another clock.
  public synchronized void useClock(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.refilledAt = nanoTime.getAsLong();
  }

  /// Uses up the account's changes, as another program of the account can.
  public synchronized void exhaustChanges() {
    refill();
    changeTokens.tokens = 0;
  }

  private void refill() {
    long now = nanoTime.getAsLong();
    requestTokens.refill(now - refilledAt);
    changeTokens.refill(now - refilledAt);
    refilledAt = now;
  }

  /// Whether a request is to be refused, and was.
  ///
  /// @param cost the tokens for the changes in the request
  private boolean isRefused(HttpExchange exchange, long cost) throws IOException {
    requests++;
    if (!errors.isEmpty()) {
      error(exchange, errors.remove(), "Try again later");
      return true;
    }
    refill();
    if (!requestTokens.has(1) || !changeTokens.has(cost)) {
      throttled++;
      error(exchange, "Throttling", "Rate exceeded");
      return true;
    }
    requestTokens.tokens--;
    changeTokens.tokens -= cost;
    return false;
  }

  /// A creation and a deletion cost one token each, and an UPSERT costs two.
  private static long cost(byte[] body) {
    return ACTION
        .matcher(new String(body, StandardCharsets.UTF_8))
        .results()
        .mapToLong(action -> action.group(1).equals("UPSERT") ? 2 : 1)
        .sum();
  }

  private synchronized void zones(HttpExchange exchange) throws IOException {
    if (isRefused(exchange, 0)) {
      return;
    }
    StringBuilder found = new StringBuilder();
    zones.forEach((id, hosted) ->
        found.append(
            """
            <HostedZone><Id>/hostedzone/%s</Id><Name>%s</Name><CallerReference>test</CallerReference>
            <Config><PrivateZone>%s</PrivateZone></Config></HostedZone>
            """
                .formatted(id, hosted.records().zone(), hosted.isPrivate())));
    answer(
        exchange,
        200,
        """
        <ListHostedZonesByNameResponse xmlns="https://route53.amazonaws.com/doc/2013-04-01/">
        <HostedZones>%s</HostedZones><IsTruncated>false</IsTruncated><MaxItems>100</MaxItems>
        </ListHostedZonesByNameResponse>
        """
            .formatted(found));
  }

  private synchronized void recordSets(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    if (isRefused(exchange, cost(body))) {
      return;
    }
    String id = exchange.getRequestURI().getPath().substring(ZONES.length()).split("/")[0];
    HostedRecordSets records = zones.get(id).records();
    if (exchange.getRequestMethod().equals("GET")) {
      answer(exchange, 200, records.page(query(exchange.getRequestURI()), PAGE));
      return;
    }
    String problem = records.change(body);
    if (problem.isEmpty()) {
      String change = "C" + ++changes;
      pending.put(change, polls);
      answer(exchange, 200, status("ChangeResourceRecordSetsResponse", change));
    } else {
      String code = problem.startsWith("Invalid XML") ? "InvalidInput" : "InvalidChangeBatch";
      error(exchange, code, "[%s]".formatted(problem));
    }
  }

  private synchronized void change(HttpExchange exchange) throws IOException {
    if (!isRefused(exchange, 0)) {
      String id = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
      pending.computeIfPresent(id, (_, left) -> left - 1);
      answer(exchange, 200, status("GetChangeResponse", id));
    }
  }

  private String status(String response, String change) {
    return """
    <%1$s xmlns="https://route53.amazonaws.com/doc/2013-04-01/">
    <ChangeInfo><Id>/change/%2$s</Id><Status>%3$s</Status>
    <SubmittedAt>2026-01-01T00:00:00Z</SubmittedAt></ChangeInfo></%1$s>
    """
        .formatted(response, change, pending.get(change) > 0 ? "PENDING" : "INSYNC");
  }

  private static Map<String, String> query(URI uri) {
    return uri.getRawQuery() == null
        ? Map.of()
        : Arrays.stream(uri.getRawQuery().split("&"))
            .map(pair -> pair.split("=", 2))
            .collect(
                Collectors.toMap(
                    pair -> pair[0],
                    pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8),
                    (first, _) -> first,
                    TreeMap::new));
  }

  private static void error(HttpExchange exchange, String code, String message) throws IOException {
    answer(
        exchange,
        switch (code) {
          case "ServiceUnavailable" -> 503;
          case "InternalFailure" -> 500;
          default -> 400;
        },
        """
        <ErrorResponse xmlns="https://route53.amazonaws.com/doc/2013-04-01/">
        <Error><Type>Sender</Type><Code>%s</Code><Message>%s</Message></Error>
        <RequestId>1</RequestId></ErrorResponse>
        """
            .formatted(code, message));
  }

  private static void answer(HttpExchange exchange, int status, String text) throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "text/xml");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
