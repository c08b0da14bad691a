package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// Goal: a node answers DNS in time even if other nodes start and stop all the time.
class NodeReadinessTest {

  private static final Duration WAIT = Duration.ofSeconds(5);

  private final MemoryReplica replica = new MemoryReplica("n1");
  private final AtomicLong nanos = new AtomicLong(1);
  private final NodeReadiness readiness = readiness();

  private NodeReadiness readiness() {

    return new NodeReadiness(
        replica::standing,
        CompletableFuture::new,
        replica::durable,
        TestNodeFile.single().with("dns.start_wait", WAIT).load(),
        nanos::get);
  }

  private boolean answersAfter(Duration time) {
    nanos.addAndGet(time.toNanos());
    readiness.look();
    return readiness.answersDns();
  }

  private void receiveAZone() {
    DomainName server = DomainName.of("ns.invalid.");
    Command create =
        new Command.CreateZone(
            DomainName.of("example."),
            new Soa(60, server, server, 1, 1, 1, 1),
            Serial.FIRST,
            RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(server.toWire()))));
    replica.submit(Request.of("test", create)).join();
  }

  @Test
  void theWaitOfANewNodeBeginsWithItsFirstData() {
    replica.loseTheLeader(Duration.ofMinutes(1));
    assertThat(answersAfter(Duration.ofHours(1))).isFalse();
    assertThat(readiness.obstacles()).anyMatch(it -> it.contains("no data"));

    receiveAZone();

    assertThat(answersAfter(WAIT.minusSeconds(1))).isFalse();
    assertThat(answersAfter(Duration.ofSeconds(1))).isTrue();
  }

  @Test
  void theLossOfALeaderRestartsTheWait() {
    receiveAZone();
    replica.follow("n2");
    assertThat(answersAfter(WAIT.multipliedBy(2))).isFalse();

    replica.loseTheLeader(Duration.ofDays(1));

    assertThat(answersAfter(WAIT.minusNanos(1))).isFalse();
    assertThat(answersAfter(Duration.ofNanos(1))).isTrue();
  }

  /// Another node is in a crash loop: each time it is up there is a leader for a moment.
  @Test
  void dnsAnswersInTimeDespiteFrequentLeaderChanges() {
    receiveAZone();
    int rounds = 0;
    boolean answers = false;
    while (!answers && rounds < 100) {
      replica.follow("n2");
      assertThat(answersAfter(Duration.ofMillis(500))).isFalse();
      replica.loseTheLeader(Duration.ofMinutes(1));
      answers = answersAfter(Duration.ofSeconds(4));
      rounds++;
    }
    assertThat(rounds).isEqualTo(5);

    replica.follow("n2");
    assertThat(answersAfter(Duration.ofMillis(500))).isTrue();
  }
}
