package dev.holdfast.chaos.seeded;

import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.answer.Answer;
import dev.holdfast.chaos.answer.DigSocket;
import dev.holdfast.chaos.answer.Question;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.disk.WriteCache;
import dev.holdfast.chaos.judge.RuleViolation;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Scenarios of three nodes.
final class ClusterScenarios {

  /// The node that has the fault of [#strayNode].
  static final String STRAY = "c";

  static final ReplicationCut CUT = ReplicationCut.ofThisProcess();

  /// A leader without a majority steps down after the longest election timeout, while the others
  /// elect a new one after the shortest. In between there are two leaders.
  static final Duration ELECTION_MIN = Duration.ofMillis(500);

  static final Duration ELECTION_MAX = Duration.ofMillis(2500);

  static final String FORWARD = "no answer is older than an earlier one";

  private static final int READS = 10;
  private static final int ANSWERS = 5;
  private static final Duration ANSWER_TIMEOUT = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private ClusterScenarios() {}

  /// Cuts off a leader, lets the others elect a new one and write, and reads from the old one
  /// throughout.
  static void cutOffLeader(RecordedCluster stage, String zone) throws Exception {
    String session = "cut-off-leader";
    stage.caller(session).createZone(zone);
    String name = "a." + zone;
    for (int round = 1; round <= stage.rounds() && stage.sessionsHold(); round++) {
      NodeProcess leader = stage.leader();
      Caller reader = stage.callerOf(leader, session, Duration.ofMillis(500));
      reader.read(name);
      CUT.off(leader.id());
      try {
        Caller writer = stage.callerOf(stage.leaderBeside(leader), session, TIMEOUT);
        writer.put(name, "192.0.2." + round);
        for (int i = 0; i < READS; i++) {
          reader.read(name);
        }
      } finally {
        CUT.heal();
      }
      stage.cluster().awaitReady();
    }
  }

  /// Cuts the power of a node right after an answer, and starts it without the others. If a sync
  /// ends between the answer and the cut, the node loses nothing, so the cut is repeated.
  static void aloneAfterPowerCut(RecordedCluster stage, String zone) throws Exception {
    Caller caller = stage.caller("alone");
    caller.createZone(zone);
    for (int round = 1; round <= stage.rounds() && !stage.hasViolation(FORWARD); round++) {
      answerAcrossPowerCut(
          stage, caller, new Question("a" + round + "." + zone, Question.Family.A));
    }
  }

  private static void answerAcrossPowerCut(RecordedCluster stage, Caller caller, Question question)
      throws Exception {
    NodeProcess leader = stage.leader();
    NodeProcess victim =
        stage.cluster().nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
    try (DigSocket dig = new DigSocket(victim.dnsAddress(), ANSWER_TIMEOUT);
        WriteCache cache = WriteCache.of(victim.pid(), victim.dataDirectory())) {
      Set<InetAddress> before = Set.of();
      for (int i = 1; i <= ANSWERS; i++) {
        caller.put(question.name(), "192.0.2." + i);
        before = answered(dig, question, Set.of(InetAddress.ofLiteral("192.0.2." + i)));
      }
      victim.kill();
      stage.cluster().nodes().forEach(NodeProcess::kill);
      cache.lose();
      victim.start();
      awaitResponse(victim, dig, question);
      Set<InetAddress> after = anyAnswer(dig, question);
      if (!after.equals(before)) {
        stage.addViolation(
            new RuleViolation(
                FORWARD,
                "node %s answered %s before the power cut, and %s after it"
                    .formatted(victim.id(), before, after),
                List.of()));
      }
    }
    stage.cluster().nodes().stream().filter(node -> node != victim).forEach(NodeProcess::start);
    stage.cluster().awaitReady();
    caller.read(question.name());
  }

  /// Repeats the query until the answer is `wanted`.
  private static Set<InetAddress> answered(
      DigSocket dig, Question question, Set<InetAddress> wanted) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!dig.addresses(question).equals(wanted)) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("%s was never answered".formatted(wanted));
      }
    }
    return wanted;
  }

  /// Waits until a starting node responds at all, so that a slow start is not taken for an empty
  /// answer. Without an AOT cache, a start can take most of a minute on a busy machine.
  private static void awaitResponse(NodeProcess node, DigSocket dig, Question question) {
    await("the first DNS response of node " + node.id())
        .atMost(START_TIMEOUT)
        .until(() -> !(dig.ask(question, _ -> new Answer.Addresses(0)) instanceof Answer.Silence));
  }

  /// Repeats the query until there is an answer.
  private static Set<InetAddress> anyAnswer(DigSocket dig, Question question) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (System.nanoTime() < deadline) {
      Set<InetAddress> addresses = dig.addresses(question);
      if (!addresses.isEmpty()) {
        return addresses;
      }
      Thread.sleep(20);
    }
    return Set.of();
  }

  /// One node leaves out a put, so its state differs. It is read long after the nodes had time to
  /// compare their states.
  static void strayNode(RecordedCluster stage, String zone) throws Exception {
    Caller caller = stage.caller("stray-writer");
    caller.createZone(zone);
    NodeProcess stray = stage.node(STRAY);
    if (stage.leader() == stray) {
      stage.killAndStart(stray);
      stage.leader();
    }
    caller.put("stray." + zone, "192.0.2.1");
    caller.put("a." + zone, "192.0.2.1");
    long deadline = System.nanoTime() + stage.untilOutOfService().toNanos();
    while (stray.isAlive() && System.nanoTime() < deadline) {
      Thread.sleep(100);
    }
    stage.callerOf(stray, "stray-reader", Duration.ofSeconds(2)).readLocal("stray." + zone);
    caller.read("stray." + zone);
  }
}
