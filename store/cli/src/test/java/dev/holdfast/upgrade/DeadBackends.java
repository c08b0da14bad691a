package dev.holdfast.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.GetHistoryResponse;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.ListBackendsResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.RecordSet;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;

/// A zone in which the backends 2, 3 and 4 are dead. One name has lost a backend, one is on its
/// fallback, and one has failed closed.
///
/// The healthy values have the status `up`, so that a slow machine cannot change an answer.
final class DeadBackends {

  private static final String DEGRADED = "degraded";
  private static final String ON_FALLBACK = "on-fallback";
  private static final String CLOSED = "closed";

  private final MixedCluster cluster;
  private final Api api;
  private final String zone;
  private final int port = FreePorts.next();

  /// The revision at which the dead backends had left all answers.
  private long outSince;

  DeadBackends(MixedCluster cluster, String zone) {
    this.cluster = cluster;
    this.api = cluster.first.api();
    this.zone = zone;
  }

  String planFile() {
    return entry(DEGRADED, "fail-open", "1, status: up", "2")
        + entry(ON_FALLBACK, "fallback", "1, status: up", "2", "3", "4")
        + entry(CLOSED, "fail-closed", "2");
  }

  private String entry(String label, String policy, String... members) {
    return "%s: {type: A, ttl: 5, value: 127.0.0.9, dynamic: {pools: {main: {values: %s}}, rules: [{pool: main}]}, octodns: {healthcheck: {protocol: TCP, port: %d}}, holdfast: {interval: 1s, rise: 2, fall: 2, policy: %s}}\n"
        .formatted(
            label, Stream.of(members).map("{value: 127.0.0.%s}"::formatted).toList(), port, policy);
  }

  /// Permits failing closed as the manual of release 0.3.0 does, and waits for the three answers.
  void awaitFailOver() {
    api.call(
        "GrantOverride",
        "rules: 'never-empty' endpoints: '%s.%s' expires_in {seconds: 3600} uses: 1 for_enactors: true"
            .formatted(CLOSED, zone));
    awaitAnswers("1", "9", "");
    outSince = read().getHeader().getRevision();
  }

  /// Fails unless the answers are the same, and have been so all the time.
  void assertStayedOut(String step) {
    List<LiveEndpoint> live = read().getEndpointsList();
    assertThat(live)
        .as("the answers after %s", step)
        .map(DeadBackends::addresses)
        .containsExactly("1", "9", "");
    for (LiveEndpoint name : live) {
      var history =
          (GetHistoryResponse) api.call("GetHistory", "name: '%s'".formatted(name.getName()));
      assertThat(history.getContentsList())
          .as("the history of %s after %s", name.getName(), step)
          .allMatch(it -> it.getRevision() <= outSince || addresses(it).equals(addresses(name)));
    }
  }

  /// Waits until the name that has failed closed has its TXT record.
  void awaitPlaceholder() {
    cluster.untilAsserted(
        "the placeholder",
        () ->
            assertThat(closed().getRecordSetsList())
                .map(RecordSet::getType)
                .containsExactly("TXT"));
  }

  /// The API has a fence only while a refresh is newer than the name's last plan.
  void assertNoPlanAfterPlaceholder() {
    assertThat(closed().getFence()).as("the fence of the name with the placeholder").isPositive();
  }

  private LiveEndpoint closed() {
    return read().getEndpointsList().getLast();
  }

  /// Fails unless the store knows that the three backends are down.
  void assertKnown() {
    assertThat(((ListBackendsResponse) api.call("ListBackends", "")).getBackendsList())
        .map(Backend::getDown)
        .containsExactly(true, true, true);
  }

  void awaitResultsOf(String planner) {
    cluster.untilAsserted(
        "the results of planner " + planner,
        () ->
            assertThat(((ListBackendsResponse) api.call("ListBackends", "")).getBackendsList())
                .hasSize(3)
                .allMatch(it ->
                    it.getResultsList().stream()
                        .anyMatch(result -> result.getPlanner().equals(planner))));
  }

  /// Shows that the answers still follow the checks.
  void letOneReturn() throws IOException {
    try (ServerSocket _ = UpgradeEndToEnd.backend("127.0.0.2", port)) {
      awaitAnswers("1 2", "1 2", "2");
    }
  }

  private void awaitAnswers(String... expected) {
    cluster.untilAsserted(
        "the answers in " + zone,
        () ->
            assertThat(read().getEndpointsList())
                .map(DeadBackends::addresses)
                .containsExactly(expected));
  }

  private GetRecordSetsResponse read() {
    return (GetRecordSetsResponse)
        api.call(
            "GetRecordSets",
            "names: "
                + Stream.of(DEGRADED, ON_FALLBACK, CLOSED)
                    .map(it -> "'%s.%s'".formatted(it, zone))
                    .toList());
  }

  private static String addresses(LiveEndpoint endpoint) {
    return endpoint.getRecordSetsList().stream()
        .filter(set -> set.getType().equals("A"))
        .map(set -> String.join(" ", set.getValuesList()).replace("127.0.0.", ""))
        .findFirst()
        .orElse("");
  }
}
