package dev.holdfast.cli;

import static dev.holdfast.cli.PlanRepository.hosts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesCheckout;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planner.ClusterSources;
import dev.holdfast.agents.planner.ClusterStore;
import dev.holdfast.agents.planner.PlannerStore;
import dev.holdfast.agents.planner.SourceSubmission;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.NewZone;
import dev.holdfast.server.TestCluster;
import dev.holdfast.source.Offer;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.ForgetSourceRequest;
import dev.holdfast.v1.ListLiveNamesRequest;
import dev.holdfast.v1.ListSourceNamesRequest;
import dev.holdfast.v1.Orphan;
import dev.holdfast.v1.OrphanList;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.ReportPlannerRequest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Goal: `plan submit --source` follows the rules of planners, and `plan diff` foresees what it
/// does. Access control is on, and each caller has only its roles for the test's names.
@Tag("thorough")
class SourceSubmitIT {
  private static final String OTHERS = hosts(1, "a b c d e f");
  private static final AtomicInteger TESTS = new AtomicInteger();
  private static TestCluster cluster;

  private final String source = "team" + TESTS.incrementAndGet();
  private final String zone = "eu." + source + ".test.";
  private final String second = "us." + source + ".test.";
  private PlanRepository dns;
  private String first;
  @TempDir Path directory;

  @BeforeAll
  static void start() {
    cluster = TestCluster.start();
    done("access grant ada admin --store");
    done("access enable");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void submitTheFirstCommit() throws Exception {
    for (String grant : List.of("job planner", "job enactor", "review reader")) {
      done("access grant %s --suffix %s.test.".formatted(grant, source));
    }
    for (String name : List.of(zone, second)) {
      done("zone create %s --name-server ns1.example.net.".formatted(name));
      done("retire allow %s --delay 1s --budget 10/1d".formatted(name));
    }
    dns = PlanRepository.init(directory.resolve("dns")).write(second, OTHERS);
    first = commit(hosts(1, "www old"));
    submit("--enact").succeeded();
  }

  @Test
  void anOlderOrDivergedCommitIsRefusedWithBothCommitsAndChangesNothing() throws Exception {
    String newest = commit(hosts(2, "www old"));
    submit("--enact").succeeded();
    String plans = done("plan list");
    dns.git("checkout", "-q", first);
    Cli late = submit("--enact");
    assertThat(late.exitCode()).isOne();
    assertThat(late.err())
        .contains("are behind", "files: commit " + first, "store: commit " + newest, "--go-back");
    assertThat(diff()).contains("are behind", newest, "In 2 zones they are not newer");

    dns.write("new." + source + ".test.", OTHERS);
    String branch = commit(hosts(3, "www old"));
    assertThat(submit("--enact").err()).contains("do not descend from", branch, newest);
    assertThat(
            as(
                    "ada",
                    "plan",
                    "submit",
                    dns.zones(),
                    "--source",
                    source,
                    "--create-zones",
                    "ns1.example.net.")
                .exitCode())
        .isOne();
    assertThat(done("zone list")).doesNotContain("new." + source);
    assertThat(done("plan list")).isEqualTo(plans);
    assertThat(live("www")).contains("192.0.2.2");
  }

  @Test
  void aRefusedAtomicVersionWaitsAsAWholeUntilAnotherSubmissionReplacesIt() throws Exception {
    commit(hosts(2, "www") + "old: []\n");

    Cli refused = submit("--enact", "--atomic");
    assertThat(refused.err()).contains("never-empty", "is atomic and live nowhere");
    assertThat(live("www")).contains("192.0.2.1");

    assertThat(submit("--enact").exitCode()).isOne();
    assertThat(live("www")).contains("192.0.2.2");
    assertThat(done("plan list --limit 2")).contains("atomic, overtaken");
  }

  @Test
  void aLaterCommitGoesLiveBesideARefusedAtomicPlan() throws Exception {
    commit(hosts(2, "www") + "old: []\n");
    assertThat(submit("--enact", "--atomic").exitCode()).isOne();

    commit(hosts(2, "www blog") + "old: []\n");
    Cli later = submit("--enact");

    assertThat(later.exitCode()).isOne();
    assertThat(later.err())
        .contains("was sealed earlier, and still waits", "is atomic and live nowhere");
    assertThat(later.out()).contains("is live at 1 name");
    assertThat(live("blog")).contains("192.0.2.2");
    assertThat(live("www")).contains("192.0.2.1");
  }

  @Test
  void anAtomicSubmissionThatWouldLeaveANameOutSealsNothing() throws Exception {
    submitOtherTeam(hosts(1, "shop"));
    commit(hosts(2, "www old shop"));
    String plans = done("plan list");

    assertThat(submit("--atomic").err()).contains("would have to leave out shop." + zone);

    assertThat(done("plan list")).isEqualTo(plans);
  }

  @Test
  void aCommitWithoutEditsShutsOutTheCommitThatItReverts() throws Exception {
    String wrong = commit(hosts(66, "www old"));
    commit(hosts(1, "www old"));
    assertThat(submit("--enact").succeeded().out()).contains("without a plan");
    dns.git("checkout", "-q", wrong);
    assertThat(submit("--enact").err()).contains("are behind");
  }

  @Test
  void aRepeatedJobEnactsWhatWaitsAndThenHasNothingToDo() throws Exception {
    commit(hosts(2, "www") + hosts(1, "old"));
    Cli sealed = submit().succeeded();
    assertThat(sealed.out()).contains("is sealed: 1 name");
    assertThat(sealed.err()).isEmpty();
    assertThat(submit("--enact").succeeded().err()).contains("was sealed earlier");
    assertThat(live("www")).contains("192.0.2.2");
    as("job", "drift", "--wait", dns.git("rev-parse", "HEAD"), "--source", source, "--for", "1m")
        .succeeded();

    done("records put www.%s 5 A 192.0.2.9".formatted(zone));
    assertThat(diff()).contains("would stay as it is");
    Cli again = submit("--enact").succeeded();
    assertThat(again.out()).contains("nothing was submitted");
    assertThat(again.err()).contains("keeps a manual change");
    assertThat(live("www")).contains("192.0.2.9");
  }

  @Test
  void aWaitEndsOnceARevertHasTakenItsNameBackAndListsTheOtherOrphans() throws Exception {
    String wildcard = "'*': {type: A, ttl: 5, value: 192.0.2.1}\n";
    done("retire revoke " + zone);
    commit(wildcard + hosts(1, "www old"));
    submit("--enact").succeeded();
    commit(wildcard + hosts(1, "www old") + hosts(66, "shop"));
    submit("--enact").succeeded();
    done("freeze shop.%s --reason test".formatted(zone));
    commit(wildcard + hosts(1, "www"));
    submit("--enact").succeeded();
    String[] wait = {"drift", "--wait", dns.git("rev-parse", "HEAD"), "--source", source, "--for"};

    Cli held = as("job", Cli.with(wait, "1s"));
    assertThat(held.exitCode()).isOne();
    assertThat(held.out()).contains("yet to take back 1 name", "shop." + zone, "frozen");

    done("unfreeze shop.%s --reason test".formatted(zone));

    assertThat(as("job", Cli.with(wait, "1m")).succeeded().err())
        .contains("Still live", "old.%s  it stays, because no permission".formatted(zone));
    assertThat(live("shop")).doesNotContain("192.0.2.66");
  }

  @Test
  void onlyAnOperatorGoesBackAndTheCommitThatWasLeftStaysOut() throws Exception {
    commit(hosts(66, "www old"));
    submit("--enact").succeeded();
    dns.git("checkout", "-q", first);
    assertThat(submit("--enact", "--go-back").err()).contains("not-permitted");
    as("ada", "plan", "submit", dns.zones(), "--source", source, "--enact", "--go-back")
        .succeeded();
    dns.git("checkout", "-q", "main");
    assertThat(submit("--enact").exitCode()).isOne();
    assertThat(as("job", "plan", "submit", dns.zones(), "--enact").exitCode()).isOne();
    assertThat(live("www")).contains("192.0.2.1");
  }

  @Test
  void theMainBranchGoesOnAfterTheSquashMergeOfADeployedBranch() throws Exception {
    dns.git("checkout", "-qb", "request");
    commit(hosts(2, "www old"));
    submit("--enact").succeeded();
    dns.git("checkout", "-q", "main");
    dns.git("merge", "-q", "--squash", "request");
    commit(hosts(3, "www old"));
    assertThat(diff()).doesNotContain("not newer");
    submit("--enact").succeeded();
    for (String outdated : List.of("request", first)) {
      dns.git("checkout", "-q", outdated);
      assertThat(submit("--enact").err()).contains("are behind");
    }
    assertThat(live("www")).contains("192.0.2.3");
  }

  @Test
  void aJobWithABranchSubmitsOnlyCleanCommitsOfThatBranch() throws Exception {
    dns.write(zone, OTHERS + hosts(2, "www old"));
    assertThat(submit("--branch", "main").err()).contains("differ from commit " + first);
    dns.git("checkout", "-qb", "request");
    String request = dns.commit("Move www");
    Cli refused = as("job", "plan", "submit", dns.zones(), "--branch", "main");
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.err()).contains("commit %s is not on it".formatted(request));
    assertThat(submit("--branch", "main", "--files-number", "7").exitCode()).isEqualTo(2);
    dns.git("checkout", "-qB", "main");
    submit("--branch", "main", "--enact").succeeded();
    assertThat(live("www")).contains("192.0.2.2");
  }

  @Test
  void aCommitThatWasFetchedByItsIdDoesNotPassAsMainAndDoesNotLockMainOut() throws Exception {
    PlanRepository origin = dns;
    dns.git("checkout", "-qb", "request");
    String request = commit(hosts(2, "www old"));
    dns = fetchedById(origin);

    Cli refused = submit("--branch", "main", "--enact");
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.err())
        .contains("commit %s is not on it at the remote origin".formatted(request));
    dns.git("update-ref", "refs/remotes/pull/1/merge", "HEAD");
    assertThat(submit("--branch", "main", "--enact").err())
        .contains(
            "cannot show that commit %s is on it".formatted(request),
            "'git fetch origin refs/heads/main:refs/remotes/origin/main'");
    dns.git("update-ref", "-d", "refs/remotes/pull/1/merge");
    submit("--enact").succeeded();
    assertThat(live("www")).contains("192.0.2.2");

    dns = origin;
    dns.git("checkout", "-q", "main");
    commit(hosts(3, "www old"));
    submit("--branch", "main", "--enact").succeeded();
    assertThat(live("www")).contains("192.0.2.3");
  }

  @Test
  void aCommitOfMainThatWasFetchedByItsIdGoesLive() throws Exception {
    PlanRepository origin = dns;
    commit(hosts(2, "www old"));
    dns = fetchedById(origin);
    assertThat(submit("--branch", "main", "--enact").succeeded().err()).doesNotContain("Warning");
    assertThat(live("www")).contains("192.0.2.2");

    dns = origin;
    commit(hosts(3, "www old"));
    dns = fetchedById(origin);
    dns.git("remote", "set-url", "origin", directory.resolve("gone").toString());
    assertThat(submit("--branch", "main", "--enact").succeeded().err())
        .containsOnlyOnce("counts as on main, but that was not checked");
    assertThat(live("www")).contains("192.0.2.3");
  }

  @Test
  void filesInAnUnreadableRepositoryPassOnlyInASourceWithoutCommits() throws Exception {
    Files.writeString(dns.root().resolve(".git/HEAD"), "nonsense");
    String added = "new." + zone;
    done("zone create %s --name-server ns1.example.net.".formatted(added));
    String file = dns.write(added, hosts(7, "www")).file(added).toString();
    assertThat(as("job", "plan", "submit", file, "--source", source).err())
        .contains("the git repository cannot be read", "cannot be compared");
    assertThat(
            as("job", "plan", "submit", file, "--source", source + "-plain", "--enact")
                .succeeded()
                .err())
        .contains("Warning: the files count as unversioned");
    assertThat(live("www.new")).contains("192.0.2.7");
  }

  @Test
  void withoutASourceAnOutdatedCommitIsRefusedUnlessItGoesBack() throws Exception {
    String newest = commit(hosts(2, "www old"));
    submit("--enact").succeeded();
    assertThat(as("job", "plan", "submit", dns.zones(), "--enact").succeeded().err())
        .doesNotContain("Warning");
    dns.git("checkout", "-q", first);
    Cli repeated = as("job", "plan", "submit", dns.zones(), "--enact");
    assertThat(repeated.exitCode()).isOne();
    assertThat(repeated.err()).contains("are behind", first, newest, "add --go-back");
    assertThat(live("www")).contains("192.0.2.2");
    assertThat(as("job", "plan", "submit", dns.zones(), "--enact", "--go-back").succeeded().err())
        .contains("Warning", first, newest);
    assertThat(live("www")).contains("192.0.2.1");
  }

  @Test
  void filesWithoutAnOrderReplaceNeitherACommitNorTheirSuccessor() throws Exception {
    Path file = Files.writeString(directory.resolve(zone + "yaml"), hosts(1, "plain"));
    assertThat(as("job", "plan", "submit", file.toString(), "--source", source).err())
        .contains("cannot be compared");
    String[] command = {
      "plan", "submit", file.toString(), "--source", source + "-plain", "--enact"
    };
    as("job", command).succeeded();
    Files.writeString(file, hosts(2, "plain"));
    as("job", command).succeeded();
    Files.writeString(file, hosts(1, "plain"));
    assertThat(as("job", command).err()).contains("are behind");
    assertThat(live("plain")).contains("192.0.2.2");
  }

  @Test
  void anUnreadableRepositoryStopsOnlyTheSubmissionOfASource() throws Exception {
    commit(hosts(2, "www old"));
    Files.writeString(dns.root().resolve(".git/refs/heads/main"), "1".repeat(40) + "\n");
    assertThat(submit("--enact").exitCode()).isOne();
    assertThat(live("www")).contains("192.0.2.1");
    assertThat(as("review", "plan", "diff", dns.zones()).succeeded().err())
        .contains("was not checked");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWaitingPlanOfAnEarlierCommitNeitherGoesLiveNorHoldsUpARetirement(boolean isWholeDirectory)
      throws Exception {
    commit(hosts(2, "www old typo"));
    String plan = submit().succeeded().out().split(" ")[1];
    commit(hosts(2, "www"));
    as(
            "job",
            "plan",
            "submit",
            isWholeDirectory ? dns.zones() : dns.file(zone).toString(),
            "--source",
            source,
            "--enact")
        .succeeded();
    assertThat(live("www")).contains("192.0.2.2");
    awaitRetired("old");
    assertThat(as("job", "plan", "enact", plan).exitCode()).isOne();
    assertThat(live("typo")).doesNotContain("192.0.2");
  }

  @Test
  void theFirstVersionOvertakesAWaitingPlanThatHasNoSource() throws Exception {
    done("records put cart.%s 5 A 192.0.2.7".formatted(zone));
    Path file = Files.writeString(directory.resolve(zone + "yaml"), hosts(66, "cart"));
    String plan = as("job", "plan", "submit", file.toString()).succeeded().out().split(" ")[1];
    submitOtherTeam(hosts(7, "cart"));
    assertThat(as("job", "plan", "enact", plan).exitCode()).isOne();
    assertThat(live("cart")).contains("192.0.2.7");
  }

  @Test
  void onlyALaterCommitOfTheWholeDirectoryReportsAZoneWithoutFiles() throws Exception {
    Files.delete(dns.file(second));
    assertThat(submit().succeeded().err()).doesNotContain("no files");
    dns.commit("Give up a zone");
    assertThat(
            as("job", "plan", "submit", dns.file(zone).toString(), "--source", source)
                .succeeded()
                .err())
        .doesNotContain("no files");
    assertThat(submit().succeeded().err()).contains("Zone %s has no files".formatted(second));
  }

  @Test
  void moreNamesThanFitIntoOneOfferAreMarked() throws Exception {
    int count = 2_500;
    commit(
        hosts(
            1,
            "www old "
                + IntStream.range(0, count)
                    .mapToObj(i -> "n" + i)
                    .collect(Collectors.joining(" "))));
    submit("--enact").succeeded();
    commit(hosts(1, "www old"));
    assertThat(diff())
        .contains("They lack %d live names, of which 0 would be deleted".formatted(count));
    assertThat(submit().succeeded().err()).contains(count + " names left the files");
    try (HoldfastClient client = cluster.client("review")) {
      assertThat(
              new ClusterSources(client)
                  .names(
                      ListSourceNamesRequest.newBuilder()
                          .setSource(source)
                          .setZone(zone)
                          .setLeft(true)
                          .build()))
          .hasSize(count);
    }
  }

  @Test
  void moreZonesThanFitIntoOneOfferGetTheirHeads() throws Exception {
    int count = Offer.MAX_ZONES + 1;
    try (HoldfastClient client = cluster.client("ada");
        ExecutorService threads = Executors.newFixedThreadPool(32)) {
      for (int i = 0; i < count; i++) {
        String name = "z%d.%s".formatted(i, zone);
        var request = NewZone.request(name, List.of("ns1.example.net."), 60);
        threads.execute(() -> client.zones().create(request.build()));
        dns.write(name, hosts(1, "www"));
      }
    }
    String added = dns.commit("Add many files");
    assertThat(submit("--enact").succeeded().lines()).hasSize(3);
    dns.commit("Change nothing");
    submit().succeeded();
    dns.git("checkout", "-q", added);
    assertThat(submit().err()).contains("and of %d more zones are behind".formatted(count + 1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theNewerOfTwoJobsWinsWhicheverSealsFirst(boolean isSlowOneNewer) throws Exception {
    commit(hosts(2, "www old"));
    PlanRepository older = dns.cloneAs("older");
    commit(hosts(3, "www") + hosts(1, "old"));
    String quick = (isSlowOneNewer ? older : dns).zones();
    SourceSubmission.Result slow =
        submitWithPauseBeforeSeal(
            isSlowOneNewer ? dns : older,
            () -> as("job", "plan", "submit", quick, "--source", source, "--enact").succeeded());
    slow.waiting().forEach(plan -> done("plan enact " + plan));
    assertThat(slow.refused()).hasSize(isSlowOneNewer ? 0 : 2);
    assertThat(live("www")).contains("192.0.2.3");
    assertThat(live("old")).contains("192.0.2.1");
  }

  private SourceSubmission.Result submitWithPauseBeforeSeal(
      PlanRepository clone, Runnable meanwhile) throws IOException {
    PlanDirectory files = PlanDirectory.of(PlanSource.of(Path.of(clone.zones())));
    var contents = files.read();
    AtomicBoolean hasPaused = new AtomicBoolean();
    try (HoldfastClient client = cluster.client("job");
        ClusterStore store = new ClusterStore(client);
        FilesCheckout checkout = FilesCheckout.of(files, (_, _, _, _) -> false)) {
      var pausing =
          (PlannerStore)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {PlannerStore.class},
                  (_, method, arguments) -> {
                    if (method.getName().equals("seal") && !hasPaused.getAndSet(true)) {
                      meanwhile.run();
                    }
                    try {
                      return method.invoke(store, arguments);
                    } catch (InvocationTargetException thrown) {
                      throw thrown.getCause();
                    }
                  });
      return SourceSubmission.submit(
          SourceSubmission.Request.ofDirectory(source, "zones"),
          new DirectoryContents(contents, checkout.zones(), Optional.empty()),
          checkout,
          pausing,
          InstantSource.system());
    }
  }

  @Test
  void anAliasGetsTheAddressesOfAnOutsideTargetOrIsLeftOut() throws Exception {
    commit(hosts(1, "www old") + "cdn: {type: ALIAS, ttl: 5, value: edge.example.net.}\n");
    Cli unresolved = submit("--enact");
    assertThat(unresolved.exitCode()).isOne();
    assertThat(unresolved.err()).contains("cdn.%s is left out".formatted(zone));
    try (ServerSocket resolver = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.startVirtualThread(() -> resolveAllNames(resolver, "192.0.2.7"));
      submit("--enact", "--resolver", "127.0.0.1:" + resolver.getLocalPort()).succeeded();
    }
    assertThat(live("cdn")).contains("192.0.2.7");
    assertThat(submit("--enact").succeeded().out()).contains("nothing was submitted");
  }

  private static void resolveAllNames(ServerSocket resolver, String address) {
    while (!resolver.isClosed()) {
      try (Socket caller = resolver.accept()) {
        DataInputStream in = new DataInputStream(caller.getInputStream());
        Message message = new Message(in.readNBytes(in.readUnsignedShort()));
        message.getHeader().setFlag(Flags.QR);
        message.getHeader().setFlag(Flags.RA);
        if (message.getQuestion().getType() == Type.A) {
          message.addRecord(
              new ARecord(
                  message.getQuestion().getName(), DClass.IN, 60, InetAddress.ofLiteral(address)),
              Section.ANSWER);
        }
        DataOutputStream out = new DataOutputStream(caller.getOutputStream());
        out.writeShort(message.toWire().length);
        out.write(message.toWire());
      } catch (IOException _) {
        // The test has closed the resolver, or the command reports the failed lookup.
      }
    }
  }

  @Test
  void theNameOfAnotherSourceIsRefusedInTheReviewAndInTheSubmission() throws Exception {
    submitOtherTeam(hosts(7, "cart pay") + hosts(1, "old"));
    commit(hosts(2, "www cart"));
    assertThat(diff())
        .contains(
            "belongs to source %s-shop".formatted(source),
            "would be refused at 1",
            "old.%s  has left the files; it stays, because other plan files have it"
                .formatted(zone),
            "pay.%s  is live and in no file".formatted(zone));
    Cli submitted = submit("--enact");
    assertThat(submitted.exitCode()).isOne();
    assertThat(submitted.err()).contains("cart.%s is left out".formatted(zone));
    assertThat(live("cart")).contains("192.0.2.7");
    assertThat(live("www")).contains("192.0.2.2");
  }

  @Test
  void aRevertIsFreeOfTheGuardInTheReviewAndInTheSubmission() throws Exception {
    commit(hosts(2, "www old"));
    submit("--enact").succeeded();
    done("guards set %s --max-endpoints-changed 1%%".formatted(zone));
    commit(hosts(3, "www old"));
    assertThat(diff()).contains("max-endpoints-changed");
    commit(hosts(1, "www old"));
    assertThat(diff()).contains("would change 2 names").doesNotContain("refused");
    submit("--enact").succeeded();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "freeze old.ZONE --reason held",
        "freeze www.ZONE --reason held",
        "guards set ZONE --max-endpoints-changed 1%",
        "rollout set ZONE --stages 10,100 --wait 1h --approval",
        "retire allow ZONE --delay 1s --budget 1/1d;records put job.ZONE 5 A 192.0.2.9;records delete job.ZONE"
      })
  void aNameWhoseDeletionWaitsIsAnnouncedAsDeletedInEveryFormat(String obstacle) throws Exception {
    Stream.of(obstacle.replace("ZONE", zone).split(";")).forEach(SourceSubmitIT::done);
    dns.write(zone, hosts(2, "a b c d e f www"));
    for (String format : List.of("table", "markdown")) {
      assertThat(diff("--output", format))
          .contains("has left the files; it would be deleted", "of which 1 would be deleted")
          .doesNotContain("it stays");
    }
    assertThat(diff("--output", "json")).containsPattern("due_?[aA]t").contains("\"waits\": true");
  }

  @Test
  void theNewNamesOfAHeldPlanCountTowardsTheSizeOfTheZone() throws Exception {
    done("freeze --zone %s --reason held".formatted(zone));
    dns.write(zone, hosts(1, "www a b g h i j k l")).commit("Rename most names");
    assertThat(diff("--source", source))
        .contains("They lack 5 live names, of which 5 would be deleted");
    done("unfreeze --zone " + zone);
    submit("--enact").succeeded();
    awaitRetired("old");
  }

  @Test
  void aTargetIsAnnouncedAsDeletedIfItsAliasInAnotherZoneLeavesToo() throws Exception {
    dns.write(second, OTHERS + "to: {type: CNAME, value: old.%s}\n".formatted(zone))
        .commit("Add an alias");
    submit("--enact").succeeded();
    commit(hosts(1, "www"));
    assertThat(diff()).contains("it stays", "of which 0 would be deleted");
    dns.write(second, OTHERS).commit("Remove the alias");
    assertThat(diff()).contains("of which 2 would be deleted");
    submit().succeeded();
    awaitRetired("old");
  }

  @Test
  void theReviewReportsThatItIsNotSureOfTheSource() throws Exception {
    Path file = Files.writeString(directory.resolve(zone + "yaml"), hosts(1, "www x y z"));
    assertThat(as("review", "plan", "diff", file.toString()).out())
        .contains("only some names with source " + source, "Their source is not certain");
    Files.writeString(file, hosts(1, "x y z"));
    assertThat(as("review", "plan", "diff", file.toString()).out())
        .contains("cannot foresee whether 8 missing names")
        .doesNotContain("it stays");
    Cli named = as("review", "plan", "diff", file.toString(), "--source", "new");
    assertThat(named.err()).contains("has no source new");
    assertThat(named.out())
        .contains("of which 0 would be deleted")
        .doesNotContain("cannot foresee");
  }

  /// The command of release 0.3.0 lists all planned and submitted names that the files lack, and
  /// counts those with a time.
  @Test
  void aPreviewWithoutASourceAnnouncesOnlyTheNamesOfTheFilesOwnSource() throws Exception {
    submitOtherTeam(hosts(7, "cart pay"));
    done("records put adopted.%s 5 A 192.0.2.1".formatted(zone));
    commit(hosts(1, "www old adopted"));
    submit().succeeded();
    as(
            "job",
            "plan",
            "submit",
            Files.writeString(directory.resolve(zone + "yaml"), hosts(1, "once")).toString(),
            "--enact")
        .succeeded();
    try (HoldfastClient client = cluster.client("review")) {
      var live =
          client.retirements().liveNames(ListLiveNamesRequest.newBuilder().setZone(zone).build());
      List<String> missing =
          Stream.concat(live.getPlannedList().stream(), live.getSubmittedList().stream())
              .filter(it -> !it.matches("(www|[a-f])\\..*"))
              .toList();
      assertThat(
              client
                  .plans()
                  .preview(
                      List.of(),
                      List.of(OrphanList.newBuilder().setZone(zone).addAllNames(missing).build()),
                      ReadOptions.getDefaultInstance())
                  .getOrphansList())
          .hasSize(5)
          .filteredOn(Orphan::hasDueAt)
          .extracting(Orphan::getName)
          .containsExactly("adopted." + zone, "old." + zone);
    }
  }

  @Test
  void namesWithoutASourceGetTheFateThatAPlannerOfAnEarlierReleaseWouldCause() throws Exception {
    try (HoldfastClient client = cluster.client("ada")) {
      client.sources().forget(ForgetSourceRequest.newBuilder().setSource(source).build());
    }
    as(
            "job",
            "plan",
            "submit",
            Files.writeString(directory.resolve(zone + "yaml"), hosts(1, "g h i j k l m n o p"))
                .toString(),
            "--enact")
        .succeeded();
    commit(hosts(1, "www"));
    assertThat(diff()).contains("belongs to no source", "of which 0 would be deleted");
    try (HoldfastClient client = cluster.client("job")) {
      var report = ReportPlannerRequest.newBuilder().setPlanner("earlier");
      report.addZonesBuilder().setName(zone);
      client.planners().report(report.build());
    }
    assertThat(diff())
        .contains(
            "They lack 1 live name, of which 1 would be deleted", "cannot foresee whether 10 more");
  }

  private void submitOtherTeam(String entries) throws IOException {
    as(
            "job",
            "plan",
            "submit",
            Files.writeString(directory.resolve(zone + "yaml"), entries).toString(),
            "--source",
            source + "-shop",
            "--enact")
        .succeeded();
  }

  private String commit(String entries) throws Exception {
    return dns.write(zone, OTHERS + entries).commit("Change the zone");
  }

  /// The clone of a job that has fetched only the commit that `origin` has checked out.
  private PlanRepository fetchedById(PlanRepository origin) throws Exception {
    String id = origin.git("rev-parse", "HEAD");
    PlanRepository job = PlanRepository.init(directory.resolve(id));
    job.git("remote", "add", "origin", "file://" + origin.root());
    job.git("fetch", "-q", "--no-tags", "--depth=1", "origin", id);
    job.git("checkout", "-q", "--force", id);
    return job;
  }

  private Cli submit(String... options) {
    return as(
        "job", Cli.with(new String[] {"plan", "submit", dns.zones(), "--source", source}, options));
  }

  private String diff(String... options) {
    Cli diff = as("review", Cli.with(new String[] {"plan", "diff", dns.zones()}, options));
    return diff.err() + diff.out();
  }

  private String live(String label) {
    Cli read = as("review", "records", "get", label + "." + zone);
    assertThat(read.exitCode()).as(read.err()).isLessThan(2);
    return read.out();
  }

  private void awaitRetired(String label) {
    await()
        .atMost(TestTimeouts.WAIT)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> !live(label).contains("192.0.2."));
  }

  private static String done(String line) {
    return as("ada", line.split(" ")).succeeded().out();
  }

  private static Cli as(String caller, String... arguments) {
    return Cli.run(
        Cli.with(
            arguments,
            "--caller",
            caller,
            "--server",
            cluster.grpcAddresses().getFirst(),
            "--timeout",
            "1m"));
  }
}
