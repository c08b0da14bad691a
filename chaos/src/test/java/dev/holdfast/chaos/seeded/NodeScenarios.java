package dev.holdfast.chaos.seeded;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.Duration;
import dev.holdfast.chaos.disk.WriteCache;
import dev.holdfast.chaos.judge.RuleViolation;
import dev.holdfast.client.Watch;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.VelocityLimit;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Scenarios of one node: its responses, and its state after a restart.
final class NodeScenarios {

  static final String TERM = "no term is led twice";

  private static final int SNAPSHOT_CHANGES = 100;

  /// A restarted node appends a few entries of its own, at the indexes of the lost writes. The
  /// scenario loses more writes than that, so that some acknowledged indexes stay missing.
  private static final int UNSYNCED_WRITES = 20;

  private static final int WINDOW_SECONDS = 2;
  private static final java.time.Duration TIMEOUT = java.time.Duration.ofSeconds(20);

  /// The node's configuration in all scenarios.
  static final String SETTING = "replication.snapshot_changes: " + SNAPSHOT_CHANGES;

  private NodeScenarios() {}

  /// An enactor comes late with the older of two plans.
  static void lateEnactor(RecordedCluster stage, String zone) {
    Caller caller = stage.caller("late-enactor");
    caller.createZone(zone);
    long older = caller.plan("192.0.2.1", "a." + zone, "b." + zone);
    long newer = caller.plan("192.0.2.2", "a." + zone, "b." + zone);
    caller.enact(newer);
    caller.read("a." + zone, "b." + zone);
    caller.enact(older);
    caller.read("a." + zone, "b." + zone);
  }

  /// A client repeats a request that was answered long ago.
  static void lateRetry(RecordedCluster stage, String zone) {
    Caller caller = stage.caller("late-retry");
    caller.createZone(zone);
    caller.putAs(zone + "first", "a." + zone, "192.0.2.1");
    caller.put("a." + zone, "192.0.2.2");
    caller.putAs(zone + "first", "a." + zone, "192.0.2.1");
    caller.read("a." + zone);
  }

  /// The same, with a restart from a snapshot in between.
  static void retryAfterSnapshot(RecordedCluster stage, String zone) throws Exception {
    Caller caller = stage.callerWithLongAttempts("retry-after-snapshot");
    caller.createZone(zone);
    caller.putAs(zone + "first", "a." + zone, "192.0.2.1");
    Path snapshots = stage.only().dataDirectory().resolve("snapshots");
    Set<Path> before = complete(snapshots);
    for (int i = 0; i < SNAPSHOT_CHANGES; i++) {
      caller.put("b." + zone, "192.0.2." + (i + 1));
    }
    await().atMost(TIMEOUT).until(() -> !before.containsAll(complete(snapshots)));
    stage.killAndStart(stage.only());
    caller.putAs(zone + "first", "a." + zone, "192.0.2.1");
    caller.read("a." + zone);
  }

  private static Set<Path> complete(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> !file.toString().endsWith(".part")).collect(Collectors.toSet());
    }
  }

  /// Cleans up while an old plan is live at some endpoints.
  static void cleanUpOfLivePlan(RecordedCluster stage, String zone) {
    Caller caller = stage.caller("cleanup");
    caller.createZone(zone);
    caller.enact(caller.plan("192.0.2.1", "a." + zone));
    for (int i = 2; i < 5; i++) {
      caller.enact(caller.plan("192.0.2." + i, "b." + zone));
    }
    caller.cleanUp();
    caller.read("a." + zone, "b." + zone);
  }

  /// Breaks the stream of a watch while others write.
  static void watchBroken(RecordedCluster stage, String zone) throws InterruptedException {
    Caller writer = stage.caller("watch-writer");
    writer.createZone(zone);
    Caller watcher = stage.caller("watcher");
    WatchRecordSetsRequest request =
        WatchRecordSetsRequest.newBuilder()
            .setSelection(Selection.newBuilder().setZone(zone))
            .build();
    long reached;
    try (Watch<WatchRecordSetsResponse> watch = watcher.client().recordSets().watch(request)) {
      writer.put("a." + zone, "192.0.2.1");
      reached = follow(watch, writer.revision("a." + zone));
    }
    writer.put("a." + zone, "192.0.2.2");
    writer.put("b." + zone, "192.0.2.2");
    try (Watch<WatchRecordSetsResponse> watch =
        watcher
            .client()
            .recordSets()
            .watch(request.toBuilder().setAfterRevision(reached).build())) {
      writer.put("a." + zone, "192.0.2.3");
      follow(watch, writer.revision("a." + zone));
    }
  }

  private static long follow(Watch<WatchRecordSetsResponse> watch, long revision)
      throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (watch.revision() < revision && System.nanoTime() < deadline) {
      watch.next(java.time.Duration.ofSeconds(1));
    }
    return watch.revision();
  }

  /// Restarts the node after a `velocity` window has passed, so that it applies its log again.
  static void restartAfterWindow(RecordedCluster stage, String zone) throws InterruptedException {
    Caller caller = stage.caller("velocity");
    caller.createZone(zone);
    caller
        .client()
        .guards()
        .set(
            SetGuardsRequest.newBuilder()
                .setZone(zone)
                .setSettings(
                    GuardSettings.newBuilder()
                        .setVelocity(
                            VelocityLimit.newBuilder()
                                .setPercent(40)
                                .setWindow(Duration.newBuilder().setSeconds(WINDOW_SECONDS))))
                .build());
    String name = "a." + zone;
    caller.put(name, "192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4");
    caller.put(name, "192.0.2.1", "192.0.2.2", "192.0.2.3");
    caller.put(name, "192.0.2.1", "192.0.2.2");
    caller.read(name);
    Thread.sleep(java.time.Duration.ofSeconds(WINDOW_SECONDS + 1));
    stage.killAndStart(stage.only());
    caller.read(name);
  }

  /// Writes while the disk finishes no sync, and then cuts the power. These writes are lost, so the
  /// node must not have acknowledged any.
  static void powerCut(RecordedCluster stage, String zone) throws Exception {
    Caller caller = stage.caller("power-cut");
    caller.createZone(zone);
    caller.put("synced." + zone, "192.0.2.1");
    Caller writer = stage.callerWithLongAttempts("unsynced", stage.untilUnsyncedIsAcknowledged());
    try (WriteCache cache = WriteCache.stalled(stage.only().pid(), stage.only().dataDirectory())) {
      for (int i = 1; i <= UNSYNCED_WRITES; i++) {
        if (!writer.put("unsynced." + zone, "192.0.2." + i)) {
          break;
        }
      }
      stage.only().kill();
      cache.lose();
    }
    stage.only().start();
    stage.cluster().awaitReady();
    caller.read("synced." + zone, "unsynced." + zone);
  }

  /// Cuts the power after the node has voted for itself and reported the term that it leads.
  static void powerCutAfterVote(RecordedCluster stage, String zone) throws Exception {
    Caller caller = stage.caller("vote");
    caller.createZone(zone);
    long reported = stage.status(stage.only()).getTerm();
    stage.only().kill();
    UnsyncedVotes.losePower(stage.only().dataDirectory());
    stage.only().start();
    stage.cluster().awaitReady();
    long after = stage.status(stage.only()).getTerm();
    if (after <= reported) {
      stage.addViolation(
          new RuleViolation(
              TERM,
              "node %s led in term %d before the power cut, and in term %d after it"
                  .formatted(stage.only().id(), reported, after),
              List.of()));
    }
    caller.read("a." + zone);
  }
}
