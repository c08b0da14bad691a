package dev.holdfast.server;

import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import dev.holdfast.v1.RequestHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// Goal: every node that handles a request logs its id, together with the index of its log entry.
class RequestIdTest {

  private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("dev.holdfast");

  private static final TestCluster cluster = TestCluster.sharedThree();

  private final Lines lines = new Lines();

  /// The log lines with their fields, by the names that these have in JSON.
  private static final class Lines extends AppenderBase<ILoggingEvent> {
    private final List<Map<String, String>> all = new CopyOnWriteArrayList<>();

    @Override
    protected void append(ILoggingEvent event) {
      Map<String, String> line = new TreeMap<>(event.getMDCPropertyMap());
      if (event.getKeyValuePairs() != null) {
        event.getKeyValuePairs().forEach(pair -> line.put(pair.key, pair.value.toString()));
      }
      line.put("message", event.getFormattedMessage());
      all.add(line);
    }

    List<Map<String, String>> of(String requestId) {
      return all.stream().filter(line -> requestId.equals(line.get("request_id"))).toList();
    }
  }

  @BeforeAll
  static void importZone() {
    new Planner(cluster.leader(), "followed.").importZone();
  }

  @BeforeEach
  void listen() {
    lines.start();
    LOGGER.addAppender(lines);
    LOGGER.setLevel(Level.DEBUG);
  }

  @AfterEach
  void stopListening() {
    LOGGER.detachAppender(lines);
    LOGGER.setLevel(null);
  }

  private static PutRecordSetsRequest put(String name, String requestId) {
    return PutRecordSetsRequest.newBuilder()
        .setHeader(RequestHeader.newBuilder().setRequestId(requestId))
        .addRecordSets(set(name, "A", "192.0.2.1"))
        .build();
  }

  @Test
  void followerAndLeaderLogTheSameRequestId() {
    RunningNode leader = cluster.leader();
    PutRecordSetsResponse response =
        cluster.follower().recordSets().putRecordSets(put("a.followed.", "follow-1"));

    List<Map<String, String>> found = lines.of("follow-1");
    assertThat(found).hasSize(2);
    assertThat(found.getFirst())
        .containsEntry("message", "Forwarded to the leader, " + leader.id())
        .containsEntry("caller", "tester")
        .containsEntry("method", "PutRecordSets");
    assertThat(found.getLast())
        .containsEntry("message", "PutRecordSets was accepted")
        .containsEntry("caller", "tester")
        .containsEntry("log_index", Long.toString(response.getHeader().getLogIndex()))
        .containsEntry("log_offset", Integer.toString(response.getHeader().getLogOffset()))
        .containsEntry("revision", Long.toString(response.getHeader().getRevision()));
  }

  @Test
  void clientAndNodesLogTheSameRequestId() {
    List<String> addresses = new ArrayList<>();
    cluster.all().forEach(node -> addresses.add(node.channel().authority()));
    try (HoldfastClient client =
        HoldfastClient.connect(
            addresses,
            ClientOptions.DEFAULT
                .withDeadline(TestTimeouts.WAIT)
                .withTryTimeout(TestTimeouts.WAIT)
                .withCaller("ada"))) {
      client.recordSets().put(put("b.followed.", "").toBuilder().build());
    }

    Map<String, String> sent =
        lines.all.stream()
            .filter(line -> line.get("message").startsWith("PutRecordSets was served at"))
            .findFirst()
            .orElseThrow();
    assertThat(lines.of(sent.get("request_id")))
        .anySatisfy(line ->
            assertThat(line)
                .containsEntry("message", "PutRecordSets was accepted")
                .containsEntry("caller", "ada")
                .containsEntry("log_index", sent.get("log_index"))
                .containsEntry("revision", sent.get("revision")));
  }

  @Test
  void logsRefusalsAndRepeats() {
    RunningNode leader = cluster.leader();
    leader.recordSets().putRecordSets(put("c.followed.", "repeated"));
    leader.recordSets().putRecordSets(put("c.followed.", "repeated"));
    Failures.refusal(() -> leader.recordSets().putRecordSets(put("c.elsewhere.", "refused")));

    assertThat(lines.of("repeated"))
        .extracting(line -> line.get("message"))
        .containsExactly(
            "PutRecordSets was accepted", "PutRecordSets was accepted, as this request was before");
    assertThat(lines.of("refused"))
        .extracting(line -> line.get("message"))
        .containsExactly("PutRecordSets was refused by no-such-zone");
  }

  @Test
  void neverLogsAnInvalidRequestId() {
    RunningNode leader = cluster.leader();
    Failures.of(
        () -> leader.recordSets().putRecordSets(put("d.followed.", "x\n2026-01-01 forged")));
    leader.recordSets().putRecordSets(put("d.followed.", "valid"));

    assertThat(lines.of("valid")).isNotEmpty();
    assertThat(lines.all).noneMatch(line -> String.join("", line.values()).contains("forged"));
  }
}
