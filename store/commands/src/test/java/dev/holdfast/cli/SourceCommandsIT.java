package dev.holdfast.cli;

import static dev.holdfast.server.TestSource.files;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestSource;
import dev.holdfast.v1.GitCommit;
import dev.holdfast.v1.HeadExtent;
import dev.holdfast.v1.OfferedZone;
import dev.holdfast.v1.PlannerClone;
import dev.holdfast.v1.VersionOffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sources and their commits by the command, against a real node. The test makes the calls of
/// planners itself.
@Tag("thorough")
class SourceCommandsIT {

  /// Its planners and their drift would disturb the tests that share a node.
  @AutoClose private static final TestCluster CLUSTER = TestCluster.start();

  @Test
  void acceptsTheWaitingVersionInAllItsZones() {
    TestSource source = source("back");
    source.offer("p1", "abc", files("one.back.", 3), files("two.back.", 1));
    assertThat(run("source accept back --reason test").exitCode()).isOne();
    source.offer("p2", "a", files("one.back.", 1), files("two.back.", 1));
    assertThat(done("drift one.back."))
        .containsPattern("files are behind +- +p2")
        .contains("holdfast source accept");
    assertThat(done("source list --source back"))
        .containsPattern("p2.* two.back. +behind, same records");

    assertThat(done("source accept back --reason test"))
        .contains("in one.back., two.back.: commit aaaaaaaa by Ada");
    source.offer("p2", "a", files("one.back.", 1), files("two.back.", 1));

    source.report("p2", "one.back.", "two.back.");
    assertThat(done("drift --wait aaaaaaa --source back")).contains("fully applied in 2 zones");
    Cli rejected = run("drift --wait ccccccc --source back --for 2m");
    assertThat(rejected.exitCode()).isOne();
    assertThat(rejected.out()).contains("has gone back from it");
  }

  @Test
  void setsAndShowsTheProductionBranch() {
    TestSource source = source("branches");
    source.report("b1", PlannerClone.newBuilder().setBranch("master"), "branches.");
    source.offerOn("master", "b1", "a", files("branches.", 1));
    assertThat(done("source list --source branches"))
        .contains("commit aaaaaaaa on master by Ada")
        .containsPattern("branches +master +commit aaaaaaaa");

    assertThat(done("source branch branches main")).contains("is now main, and no longer master");
    assertThat(done("source branch branches main")).contains("is already main");
    assertThat(run("source branch branches a:b").err()).contains("the name of a branch");
    assertThat(run("source branch missing main").err()).contains("no source missing");

    source.report(
        "b1",
        PlannerClone.newBuilder()
            .setBranch("master")
            .setFetchedCommit(GitCommit.newBuilder().setId(TestSource.id('b'))),
        "branches.");
    assertThat(done("drift"))
        .contains(
            "has checked out the branch master, but the production branch of source branches is main",
            "has not moved to the fetched commit bbbbbbbb",
            "branches (main)");
  }

  @Test
  void acceptsAVersionOfAZoneWithoutAHead() {
    TestSource source = source("headless");
    Stream.of("h1", "h2")
        .forEach(it -> source.report(it, PlannerClone.newBuilder().setBranch("main")));
    source.offerOn("idea", "h1", "a", files("headless.", 1));
    assertThat(done("source list --source headless")).containsPattern("h1.* contested");

    assertThat(done("source accept headless --reason test"))
        .contains("in headless.: commit aaaaaaaa on idea");
    source.offerOn("idea", "h1", "a", files("headless.", 1));
    assertThat(done("source list --source headless"))
        .containsPattern("fully applied .* commit aaaaaaaa on idea");
  }

  @Test
  void asksForThePlannerIfSeveralVersionsWait() {
    TestSource source = source("several");
    source.offer("p1", "abc", files("several.", 3));
    source.offer("p2", "a", files("several.", 1));
    source.offer("p3", "ab", files("several.", 2));

    Cli asked = run("source accept several --reason test");
    assertThat(asked.exitCode()).isEqualTo(2);
    assertThat(asked.err()).contains("--planner", "'p2", "aaaaaaaa", "'p3", "bbbbbbbb");
    assertThat(run("source accept several --planner p9 --reason test").exitCode()).isOne();
    assertThat(
            done("source accept several --planner p3 --zone several. --reason test --output json"))
        .contains(TestSource.id('b'));
    assertThat(done("source list several."))
        .containsPattern("p3.* accepted")
        .containsPattern("p2.* behind");
  }

  @Test
  void acceptsAMixedHeadAndNotALatePlannerInItsPlace() {
    TestSource source = source("mixed");
    for (String zone : List.of("one.mixed.", "two.mixed.")) {
      source.offer("p1", "ab", files(zone, 2).setExtent(HeadExtent.HEAD_EXTENT_PARTLY_PLANNED));
    }
    source.offer("p2", "a", files("two.mixed.", 1));

    assertThat(run("source accept mixed --reason test").exitCode()).isEqualTo(2);
    assertThat(done("source accept mixed --zone one.mixed. --reason test"))
        .contains("in one.mixed.: commit bbbbbbbb");
    assertThat(done("source accept mixed --planner p1 --reason test"))
        .contains("in two.mixed.: commit bbbbbbbb");
    assertThat(done("source list --source mixed --output json"))
        .contains("\"mixed\": false")
        .doesNotContain("\"mixed\": true");
  }

  @Test
  void listsAndAcceptsMoreZonesThanFitIntoOneCall() {
    TestSource source = source("many");
    for (int number : List.of(2, 1)) {
      source.offer(
          "p" + number,
          "#" + number,
          IntStream.range(0, 1_100)
              .mapToObj(i -> files("z%d.many.".formatted(i), number))
              .toArray(OfferedZone.Builder[]::new));
    }

    assertThat(done("source accept many --reason test")).contains("and 1097 more: version 1");
    assertThat(done("source list --source many").lines().filter(it -> it.contains(" accepted ")))
        .hasSize(1_100);
  }

  @Test
  void forgetsOneZoneOrTheWholeSource() {
    source("gone")
        .offer("", "a", files("one.gone.", 1), files("two.gone.", 1), files("three.gone.", 1));

    assertThat(Cli.at(CLUSTER.grpcAddresses(), "source", "forget", "gone", "--zone", "").exitCode())
        .isEqualTo(2);
    assertThat(done("source forget gone --zone one.gone.")).contains("in 1 zone.");
    assertThat(done("source forget gone --output json")).contains("\"zoneCount\": 2");
    assertThat(run("source list --source gone").err()).contains("There is no source gone");
  }

  @Test
  void waitsUntilThePlanIsLive() {
    done("zone create wait. --name-server ns1.example.net.");
    TestSource source = source("wait");
    var waiting =
        CompletableFuture.supplyAsync(
            () -> done("drift --wait DDDDDDD --for 3m"), Thread::startVirtualThread);
    long plan = source.plan(source.version("", "d", files("wait.", 1)), "www.wait.", "192.0.2.1");

    Cli late = run("drift --wait ddddddd --for 1s");
    assertThat(late.exitCode()).isOne();
    assertThat(late.out())
        .contains("not fully applied after 1s", "zone wait. of source wait: a plan waits");
    assertThat(waiting).isNotDone();

    done("plan enact " + plan);
    assertThat(waiting.join()).contains("fully applied in 1 zone of source wait");
  }

  @Test
  void aCloneResolvesRevisionsAndKnowsCommitsThatTheStoreHasMissed(@TempDir Path directory)
      throws GitAPIException {
    List<String> ids = new ArrayList<>();
    try (Git git = Git.init().setDirectory(directory.toFile()).call()) {
      for (String subject : List.of("skipped", "live", "coming")) {
        ids.add(
            git.commit()
                .setMessage(subject)
                .setAuthor("Ada", "ada@example.com")
                .setCommitter("Ada", "ada@example.com")
                .setSign(false)
                .call()
                .name());
      }
    }
    TestSource source = source("shallow");
    VersionOffer.Builder offer = source.version("", "", files("shallow.", 1));
    offer.getCheckoutBuilder().getCommitBuilder().setId(ids.get(1));
    source.offer(offer);

    assertThat(run("drift --for 0s --wait " + ids.getFirst()).exitCode()).isOne();
    assertThat(List.of(ids.getFirst(), "HEAD~2", "HEAD~1", "HEAD", "no-branch", ""))
        .map(it ->
            Cli.at(
                    CLUSTER.grpcAddresses(),
                    "drift",
                    "--for",
                    "0s",
                    "--clone",
                    directory.toString(),
                    "--wait",
                    it)
                .exitCode())
        .containsExactly(0, 0, 0, 1, 2, 2);
  }

  @Test
  void everyViewShowsTheCommitInOneLineWithoutEscapes() {
    done("zone create text. --name-server ns1.example.net.");
    TestSource source = new TestSource(CLUSTER.leader(), "text", "<b>%s</b>\u001b[2J\nnext");
    done(
        "plan enact "
            + source.plan(source.version("", "e", files("text.", 1)), "www.text.", "192.0.2.1"));
    done("rollout set text. --stages 50%,100% --wait 1m --approval");
    long plan = source.plan(source.version("", "e", files("text.", 1)), "www.text.", "192.0.2.2");

    assertThat(
            List.of(
                "plan list",
                "plan show " + plan,
                "records history www.text.",
                "audit",
                "rollout show text.",
                "drift text.",
                "source list text."))
        .allSatisfy(command ->
            assertThat(done(command))
                .contains("commit eeeeeeee by Ada: <b>%s</b> [2J next")
                .doesNotContainPattern("version [0-9a-f]{16}"));
  }

  private static TestSource source(String name) {
    return new TestSource(CLUSTER.leader(), name, "Move the shop");
  }

  private static Cli run(String line) {
    return Cli.at(CLUSTER.grpcAddresses(), line.split(" "));
  }

  private static String done(String line) {
    return run(line).succeeded().out();
  }
}
