package dev.holdfast.chaos.seeded;

import static dev.holdfast.chaos.seeded.SeededBug.edit;

import dev.holdfast.chaos.seeded.SeededBug.Means;
import dev.holdfast.testing.mutation.Edit;
import java.util.List;

/// Bugs of this store or of others.
final class SeededBugs {

  private static final String PROTOCOL = "protocol/src/main/java/dev/holdfast/";
  private static final String REPLICA = "replica/src/main/java/dev/holdfast/replica/";
  private static final String SERVER = "server/src/main/java/dev/holdfast/server/";

  private static final String RESPONSES = "responses are the protocol's";
  private static final String CONTENTS = "reads match the revision they name";

  /// A vote is written and not synced.
  static final List<Edit> LOST_VOTE =
      List.of(
          edit(
              REPLICA + "storage/SmallFile.java",
              "AtomicFile.replaceOwn(path, out -> out.write(bytes));",
              """
              if (exists()) {
                Path part = Files.write(path.resolveSibling("bug.part"), bytes);
                Files.move(part, path, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
              } else {
                AtomicFile.replaceOwn(path, out -> out.write(bytes));
              }
              """),
          edit(
              REPLICA + "ratis/LogDirectorySync.java", "AtomicFile.syncDirectory(directory);", ""));

  /// Reads are answered without asking the voters.
  static final List<Edit> STOCK_READS =
      List.of(
          edit(
              REPLICA + "read/ReadConfirmer.java",
              "return division.getInfo().isLeaderReady() ? rounds.join() : notLeading();",
              """
              return division.getInfo().isLeaderReady()
                  ? CompletableFuture.completedFuture(division.getRaftLog().getLastCommittedIndex())
                  : notLeading();
              """));

  private SeededBugs() {}

  /// Bugs that need one node.
  static List<SeededBug> alone() {
    return List.of(
        new SeededBug(
            "the fence is off",
            "an enactor is late",
            RESPONSES,
            1,
            NodeScenarios::lateEnactor,
            Means.NONE,
            List.of(
                edit(
                    PROTOCOL + "protocol/core/LiveWriter.java",
                    "if (!Fence.passes(generation, name)) {",
                    "if (generation == name.generation()) {"),
                edit(
                    PROTOCOL + "endpoint/Endpoint.java",
                    "if (generation <= replaced) {",
                    "if (generation < 0) {"))),
        new SeededBug(
            "request ids are ignored",
            "a client asks again",
            "some order explains what clients saw",
            1,
            NodeScenarios::lateRetry,
            Means.NONE,
            List.of(
                edit(
                    PROTOCOL + "protocol/Protocol.java",
                    "if (earlier.isPresent()) {",
                    "if (earlier.isPresent() && earlier.get().id().isEmpty()) {"),
                edit(
                    REPLICA + "queue/Repeats.java",
                    "first.body().equals(key.body())",
                    "first.id().isEmpty()"))),
        new SeededBug(
            "cleanup deletes what is live",
            "cleanup of an old plan that is live",
            CONTENTS,
            1,
            NodeScenarios::cleanUpOfLivePlan,
            Means.NONE,
            List.of(
                edit(
                    PROTOCOL + "protocol/core/CleanUp.java",
                    "cleaned.add(plan.generation());",
                    """
                    cleaned.add(plan.generation());
                    for (var zone : state.zones().all()) {
                      for (var held : zone.endpoints().entrySet()) {
                        if (held.getValue().live().generation() == plan.generation()) {
                          zone = new dev.holdfast.zone.Zone(
                              zone.name(), zone.soa(), zone.serial(), zone.floor(), zone.floorsBelow(),
                              zone.settings(),
                              zone.endpoints().minus(held.getKey()), zone.answering() - 1,
                              zone.spent(), zone.sweep());
                          state = state.with(state.zones().with(zone));
                        }
                      }
                    }
                    """))),
        new SeededBug(
            "a watch drops what came while it was away",
            "a watch loses its stream",
            "a bookmark comes after all changes up to it",
            1,
            NodeScenarios::watchBroken,
            Means.NONE,
            List.of(
                edit(
                    SERVER + "read/WatchStarter.java",
                    "case Beginning.After(long revision) -> revision;",
                    "case Beginning.After(long revision) -> Math.max(revision,"
                        + " state.revision());"))),
        new SeededBug(
            "a snapshot lacks the request table",
            "kill -9 after a snapshot, and a client asks again",
            RESPONSES,
            1,
            NodeScenarios::retryAfterSnapshot,
            Means.NONE,
            List.of(
                edit(
                    REPLICA + "codec/StateWriter.java",
                    "state.requests().bySequence().values().forEach(it ->"
                        + " emit(new StateRecord.Request(it)));",
                    ""))),
        new SeededBug(
            "a velocity window is read from the local clock",
            "kill -9, and a start when the window has passed",
            CONTENTS,
            1,
            NodeScenarios::restartAfterWindow,
            Means.NONE,
            List.of(
                edit(
                    PROTOCOL + "protocol/write/CountedRemovals.java",
                    "within(limit.window(), state.clock())",
                    "within(limit.window(), java.time.Instant.now())"))),
        new SeededBug(
            "an fsync is skipped",
            "a power cut while a sync hangs",
            "acknowledged changes are in the log",
            1,
            NodeScenarios::powerCut,
            Means.NONE,
            List.of(
                edit(
                    REPLICA + "ratis/RaftSettings.java",
                    "RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);",
                    "RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, true);"))),
        new SeededBug(
            "a vote is lost",
            "a power cut after an election",
            NodeScenarios.TERM,
            1,
            NodeScenarios::powerCutAfterVote,
            new Means(List.of("a"), UnsyncedVotes.EDITS),
            LOST_VOTE));
  }

  /// Bugs that need three nodes.
  static List<SeededBug> together() {
    return List.of(
        new SeededBug(
            "reads as stock Ratis answers them",
            "a leader that is cut off from the others' replication",
            "linearizable reads see what was acknowledged before",
            3,
            ClusterScenarios::cutOffLeader,
            new Means(SeededBug.NODES, ReplicationCut.EDITS),
            STOCK_READS),
        new SeededBug(
            "DNS answers what a power cut can take back",
            "a power cut, and a start without the others",
            ClusterScenarios.FORWARD,
            3,
            ClusterScenarios::aloneAfterPowerCut,
            Means.NONE,
            List.of(
                edit(
                    SERVER + "transfer/Secondaries.java",
                    "() -> replica.durable().state().zones()",
                    "() -> replica.applied().state().zones()"))),
        new SeededBug(
            "a node serves though its copy has gone astray",
            "a put is left out at one node",
            CONTENTS,
            3,
            ClusterScenarios::strayNode,
            new Means(
                List.of(ClusterScenarios.STRAY),
                List.of(
                    edit(
                        PROTOCOL + "protocol/core/DirectWrites.java",
                        "wanted.put(endpoint, before.with(put));",
                        """
                        boolean stray = put.owner().toString().startsWith("stray.");
                        wanted.put(endpoint, stray ? before : before.with(put));
                        """))),
            List.of(
                edit(
                    REPLICA + "status/ConsistencyCheckRounds.java",
                    "if (allCounted) {",
                    "if (allCounted && index < 0) {"))));
  }
}
