package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.git.TestClone;
import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.testing.TestSize;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.PlanState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Running planners, each with a real clone, at a real node.
@Tag("long")
class GitPlannersIT {
  private static final Duration WAIT_LIMIT = Duration.ofMinutes(2);
  private static final Duration OFTEN = Duration.ofMillis(100);

  private final TestCluster cluster = TestCluster.start();
  private final HoldfastClient client = cluster.client("git-planner");
  private final LiveZone zone = LiveZone.create(client);
  private final List<Site> sites = new ArrayList<>();
  private final Set<Long> sealed = new HashSet<>();

  @TempDir Path temporary;
  private TestClone origin;

  /// The value of `--branch` for the planners that start next.
  private String branch = "";

  /// A planner with its clone.
  private final class Site {
    private final String name = "site-" + sites.size();
    private final TestClone clone;
    private final PlannerLoop loop;
    private Optional<Thread> thread = Optional.empty();

    Site() throws IOException {
      clone = origin.cloneAs(name);
      loop =
          new PlannerLoop(
              client,
              name,
              PlanSource.of(clone.plans()),
              OFTEN,
              Duration.ofMillis(300),
              new HealthChecks(OFTEN, WAIT_LIMIT),
              List.of(),
              "",
              branch);
      sites.add(this);
    }

    /// Returns when the store has a head for this planner.
    Site run() {
      thread =
          Optional.of(
              Thread.ofPlatform()
                  .start(() -> {
                    try {
                      loop.run();
                    } catch (InterruptedException _) {
                      // The planner keeps its memory for the next run.
                    }
                  }));
      await().atMost(WAIT_LIMIT).until(() -> !heads().isEmpty());
      return this;
    }

    void pause() throws InterruptedException {
      if (thread.isPresent()) {
        thread.get().interrupt();
        thread.get().join();
      }
    }

    void pull() throws IOException {
      clone.git("fetch");
      clone.git("reset", "--hard", "origin/main");
    }

    List<HeadStatus> heads() {
      return new ClusterSources(client).heads(name, "", 0).changed();
    }

    void awaitComparison(VersionComparison expected) {
      await()
          .atMost(WAIT_LIMIT)
          .untilAsserted(() ->
              assertThat(heads())
                  .isNotEmpty()
                  .allSatisfy(
                      it -> assertThat(it.ownCopy().map(Head.Copy::standing)).contains(expected)));
    }
  }

  @BeforeEach
  void init() throws IOException {
    origin = TestClone.init(temporary.resolve("origin"));
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Site site : sites) {
      site.pause();
      site.loop.close();
    }
    client.close();
    cluster.close();
  }

  private static void write(TestClone clone, LiveZone target, int address) throws IOException {
    clone.write(
        "plans/" + target.name() + "yaml",
        "www: {type: A, value: 192.0.2.%d}\n".formatted(address));
  }

  private String commit(int address) throws IOException {
    write(origin, zone, address);
    return origin.commit("Move www to " + address);
  }

  /// Enacts all plans until the commit is the head of every zone, and its address is live.
  private void awaitLive(String commit, int address) {
    await()
        .atMost(WAIT_LIMIT)
        .untilAsserted(() -> {
          List<HeadStatus> heads = sites.getFirst().heads();
          client
              .plans()
              .list(ListPlansRequest.newBuilder().addStates(PlanState.PLAN_STATE_SEALED).build())
              .map(it -> it.getGeneration())
              .filter(sealed::add)
              .forEach(zone::enact);
          assertThat(heads)
              .allMatch(it ->
                  it.version().checkout().commit().orElseThrow().id().equals(commit)
                      && it.extent() == HeadProgress.Extent.PLANNED);
          assertThat(zone.addresses("www")).containsExactly("192.0.2." + address);
        });
  }

  private List<Site> start(int count) throws IOException {
    String first = commit(1);
    for (int i = 0; i < count; i++) {
      new Site().run().awaitComparison(VersionComparison.AT_HEAD);
    }
    awaitLive(first, 1);
    return List.copyOf(sites);
  }

  private String publish(int address, List<Site> pulling) throws IOException {
    String id = commit(address);
    for (Site site : pulling) {
      site.pull();
    }
    awaitLive(id, address);
    return id;
  }

  /// Gives each planner the steps in which it could do something wrong.
  private void letAllCatchUp() throws InterruptedException {
    for (Site site : sites) {
      site.pause();
    }
    for (int i = 0; i < 8; i++) {
      for (Site site : sites) {
        site.loop.runOnce();
      }
      Thread.sleep(OFTEN);
    }
    sites.forEach(Site::run);
  }

  @Test
  void commitOfOneZoneCostsThreePlannersOnePlanAndOneFurtherMove() throws Exception {
    int zones = TestSize.choose(30, 1_000);
    for (int i = 1; i < zones; i++) {
      write(origin, LiveZone.create(client), 1);
    }
    start(3);
    await().atMost(WAIT_LIMIT).until(() -> sites.getFirst().heads().size() == zones);
    publish(2, sites);
    letAllCatchUp();
    int before = sealed.size();
    String id = publish(3, sites);
    letAllCatchUp();
    awaitLive(id, 3);
    assertThat(sealed).hasSize(before + 1);
    List<HeadStatus> heads = sites.getFirst().heads();
    assertThat(heads).allMatch(it -> it.movedAt() == it.acceptedAt());
    assertThat(
            heads.stream()
                .collect(Collectors.groupingBy(HeadStatus::movedAt, Collectors.counting()))
                .values())
        .containsExactlyInAnyOrder(1L, zones - 1L);
  }

  @Test
  void latePlannerDoesNotBringACorrectedCommitBack() throws Exception {
    Site late = start(2).getLast();
    late.pause();
    publish(66, sites);
    String correction = publish(2, List.of(sites.getFirst()));
    late.run().awaitComparison(VersionComparison.BEHIND);
    letAllCatchUp();
    awaitLive(correction, 2);
    assertThat(sealed).hasSize(3);
    publish(3, List.of(late));
  }

  @Test
  void plannerThatStartsFromAnOldCloneChangesNothing() throws Exception {
    List<Site> current = start(2);
    Site stale = new Site();
    // This commit never becomes the head, so only the history shows that it is older.
    commit(50);
    Site skipped = new Site();
    String newest = publish(2, current);
    stale.run().awaitComparison(VersionComparison.BEHIND);
    skipped.run().awaitComparison(VersionComparison.BEHIND);
    letAllCatchUp();
    awaitLive(newest, 2);
    assertThat(sealed).hasSize(2);
  }

  @Test
  void commitAndRevertInOnePullUndoTheCommit() throws Exception {
    Site lost = start(2).getFirst();
    publish(66, List.of(lost));
    lost.pause();
    publish(1, List.of(sites.getLast()));
    assertThat(sealed).hasSize(3);
  }

  @Test
  void forcedPushPassesOnlyWhenAllPlannersHaveFollowedIt() throws Exception {
    String wrong = publish(66, start(2));
    letAllCatchUp();
    origin.git("reset", "--hard", "HEAD~");
    String rewritten = commit(2);
    sites.getFirst().pull();
    sites.getFirst().awaitComparison(VersionComparison.CONTESTED);
    awaitLive(wrong, 66);
    sites.getLast().pull();
    awaitLive(rewritten, 2);
  }

  @Test
  void strayCheckoutAndHalfWrittenFileOfOnePlannerLeaveMainInCharge() throws Exception {
    Site stray = start(2).getLast();
    String first = origin.git("rev-parse", "HEAD");
    awaitBranchAt(first);
    stray.clone.git("checkout", "-b", "idea");
    write(stray.clone, zone, 66);
    stray.clone.commit("An idea");
    stray.awaitComparison(VersionComparison.CONTESTED);
    stray.clone.git("checkout", "main");
    stray.awaitComparison(VersionComparison.AT_HEAD);
    write(stray.clone, zone, 12);
    stray.awaitComparison(VersionComparison.CONTESTED);
    awaitLive(first, 1);
    publish(123, List.of(sites.getFirst()));
    assertThat(sealed).hasSize(2);

    LiveZone untracked = LiveZone.create(client);
    write(stray.clone, untracked, 1);
    awaitDrift(untracked, "DRIFT_CAUSE_FILES_CONTESTED");
  }

  @Test
  void loneStrictPlannerPublishesOnlyPushedCommitsAndReportsTheRest() throws Exception {
    branch = "main";
    LiveZone removed = LiveZone.create(client);
    write(origin, removed, 1);
    origin.git("config", "receive.denyCurrentBranch", "updateInstead");
    Site site = start(1).getFirst();
    write(site.clone, zone, 2);
    awaitDrift(zone, "the files differ from commit");
    String unpushed = site.clone.commit("Move www");
    awaitDrift(zone, "is not on it");
    awaitLive(origin.git("rev-parse", "HEAD"), 1);
    site.clone.git("push");
    awaitLive(unpushed, 2);
    await()
        .atMost(WAIT_LIMIT)
        .untilAsserted(() -> assertThat(drift(zone)).doesNotContain("--branch"));

    Files.delete(site.clone.plans().resolve(removed.name() + "yaml"));
    letAllCatchUp();
    assertThat(site.heads()).noneMatch(it -> it.extent() == HeadProgress.Extent.NO_FILES);
    site.clone.commit("Give up a zone");
    site.clone.git("push");
    await()
        .atMost(WAIT_LIMIT)
        .until(() ->
            site.heads().stream().anyMatch(it -> it.extent() == HeadProgress.Extent.NO_FILES));
  }

  private void awaitBranchAt(String commit) {
    await()
        .atMost(WAIT_LIMIT)
        .untilAsserted(() ->
            assertThat(
                    new ClusterSources(client)
                        .heads(sites.getFirst().name, "", 0)
                        .branch()
                        .flatMap(Branch::last))
                .hasValueSatisfying(last -> assertThat(last.id()).isEqualTo(commit)));
  }

  private void awaitDrift(LiveZone target, String part) {
    await().atMost(WAIT_LIMIT).untilAsserted(() -> assertThat(drift(target)).contains(part));
  }

  private String drift(LiveZone target) {
    return client
        .planners()
        .drift(ListDriftRequest.newBuilder().setZone(target.name()).build())
        .toString();
  }
}
