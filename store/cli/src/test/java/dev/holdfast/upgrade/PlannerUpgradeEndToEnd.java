package dev.holdfast.upgrade;

import static dev.holdfast.upgrade.UpgradeEndToEnd.NEW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.FollowHeadsResponse;
import dev.holdfast.v1.FollowedHead;
import dev.holdfast.v1.GetHistoryResponse;
import dev.holdfast.v1.HeadExtent;
import dev.holdfast.v1.ListDriftResponse;
import dev.holdfast.v1.VersionStanding;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Goal: through a rolling upgrade from release 0.3.0, with planners of both releases, no name goes
/// back, and none is retired that 0.3.0 would have kept for another team. Dead backends stay out at
/// every step, and also after a restore.
///
/// Three teams share one zone. The web team has a git repository, and the planners `first` and
/// `second` with a clone each. The office and the lab have one planner with a plain directory each,
/// and one name that the web team has too.
@Tag("long")
class PlannerUpgradeEndToEnd {

  private static final String ZONE = "planned.test.";

  /// Only the web team plans here, so its source takes over the names that wait for their
  /// retirement.
  private static final String OWN_ZONE = "own." + ZONE;

  /// The zone of the web team's [DeadBackends].
  private static final String POOLED_ZONE = "pooled." + ZONE;

  private static final String FIRST = "first";
  private static final String SECOND = "second";
  private static final String OFFICE = "office";
  private static final String LAB = "lab";

  /// Release 0.3.0 retires nothing if a planner lacks half of the zone, so the zone needs names of
  /// no team.
  private static final int NAMES_BY_HAND = 40;

  /// After a failure, it has the logs of nodes and planners.
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /// The names of the web team beside `www`.
  private final Set<String> labels =
      new TreeSet<>(Set.of("api", "shop", "pending", "last", "with-office", "with-lab"));

  private final Map<String, ChildProcess> planners = new HashMap<>();
  private Path old;
  private MixedCluster cluster;
  private Api api;
  private DeadBackends dead;

  @Test
  void noNameGoesBackAndNoneOfAnotherTeamIsRetired() throws Exception {
    old = Release.V0_3.launcher();
    try (MixedCluster started = new MixedCluster(directory)) {
      cluster = started;
      api = cluster.first.api();
      dead = new DeadBackends(cluster, POOLED_ZONE);
      startOldRelease();
      upgradeNodes();
      String outdated = leaveOneNamePendingAndOneRetired();
      upgradePlannerWithOutdatedClone(outdated);
      letOldPlannerGetMistakeAndRevertFirst();
      restartOldPlannerWithOutdatedClone();
      letOldPlannerGetRevertFirst();
      dropNamesOfOtherTeams();
      start(OFFICE, NEW, "--source", OFFICE);
      awaitStanding(OFFICE, VersionStanding.VERSION_STANDING_AT_HEAD);
      workOnHeads(outdated);

      assertThat(history("www")).containsExactly("1", "2", "3", "2", "4", "2", "5");
      for (String retired : List.of("gone", "pending.own", "last")) {
        assertThat(history(retired)).as(retired).containsExactly("1", "");
      }
      for (String kept : List.of("with-office", "printer", "with-lab", "scope", "pending")) {
        assertThat(history(kept)).as(kept).containsExactly("1");
      }
      dead.assertStayedOut("the upgrade of all planners");
      dead.assertNoPlanAfterPlaceholder();
      // The old command reads its file back, and must not trip over a rule that it lacks.
      api.call(
          "GrantOverride",
          "rules: 'fail-closed' endpoints: '%s' without_end: true".formatted(POOLED_ZONE));
      saveWithOldCommand("after.backup");
      for (Path launcher : List.of(old, NEW)) {
        cluster.command(launcher, "backup", "verify", "after.backup").output();
      }
      cluster.assertSameState("the upgrade of all planners");
      restore("before.backup");
      restore("after.backup");
    }
  }

  /// This upgrade begins with release 0.4.0, which knows the order of commits but no branches. Only
  /// the web team takes part.
  @Test
  void mainKeepsDeployingWhileOneCloneIsOnASideBranch() throws Exception {
    old = Release.V0_4.launcher();
    try (MixedCluster started = new MixedCluster(directory)) {
      cluster = started;
      api = cluster.first.api();
      startWithOneUpgradedNode();
      deployThroughFirst(2);
      commitOnSideBranch(1);
      awaitStanding(SECOND, VersionStanding.VERSION_STANDING_DIVERGED);

      start(FIRST, NEW);
      deployThroughFirst(3);
      cluster.first.start(NEW);
      cluster.awaitNewestFormat();
      deployThroughFirst(4);
      start(SECOND, NEW);
      deployThroughFirst(5);
      assertThat(history("idea")).isEmpty();

      letSideBranchDescendFromHead();
      deployThroughFirst(6);
      assertThat(history("idea")).isEmpty();
      assertThat(history("www")).containsExactly("1", "2", "3", "4", "5", "6");
      cluster.assertSameState("the upgrade of all planners");
    }
  }

  private void startWithOneUpgradedNode() throws Exception {
    cluster.first.start(old);
    cluster.second.start(NEW);
    createZones(ZONE);
    git(".", "init", "--initial-branch", "main", "origin");
    commit(1);
    git(".", "clone", "origin", FIRST);
    git(".", "clone", "origin", SECOND);
    cluster.start("enactor", cluster.command(old, "enactor"));
    start(FIRST, old);
    start(SECOND, old);
    awaitLive("www", "1");
    awaitStanding(FIRST, VersionStanding.VERSION_STANDING_AT_HEAD);
    awaitStanding(SECOND, VersionStanding.VERSION_STANDING_AT_HEAD);
  }

  private void deployThroughFirst(int www) throws Exception {
    pull(commit(www), FIRST);
    awaitLive("www", String.valueOf(www));
  }

  /// @param www the last octet that the side branch has from `main`
  private void commitOnSideBranch(int www) throws Exception {
    git(SECOND, "checkout", "-B", "idea");
    write(SECOND, ZONE, entries(labels) + entry("www", www) + entry("idea", 1));
    git(SECOND, "commit", "--all", "--message", "Try an idea");
  }

  /// The source gets its branch once both planners name it. Release 0.4.0 would then publish the
  /// side branch, and refuse the next commit of `main`.
  private void letSideBranchDescendFromHead() throws Exception {
    git(SECOND, "checkout", "main");
    pull(git("origin", "rev-parse", "HEAD"), SECOND);
    cluster.until(
        "the source has its branch", () -> heads(SECOND).getBranch().getName().equals("main"));
    awaitStanding(SECOND, VersionStanding.VERSION_STANDING_AT_HEAD);
    commitOnSideBranch(5);
    awaitStanding(SECOND, VersionStanding.VERSION_STANDING_CONTESTED);
  }

  private void createZones(String... zones) {
    for (String zone : zones) {
      api.call(
          "CreateZone",
          new Subjects(api, cluster.dnsAddress())
              .fill("name: '%s' $soa apex {$ns}".formatted(zone)));
    }
    api.call("SetHistoryLimit", "zone: '%s' contents: 20".formatted(ZONE));
  }

  private void saveWithOldCommand(String backup) throws Exception {
    cluster.command(old, "backup", "save", backup, "--timeout", "3m").output();
  }

  private void restore(String backup) throws Exception {
    cluster.first.restore(NEW, backup);
    cluster.awaitNewestFormat();
    dead.awaitPlaceholder();
    dead.assertStayedOut("the restore of " + backup);
    dead.assertKnown();
    cluster.start(
        "restored", cluster.command(NEW, "planner", FIRST + "/plans", "--name", "restored"));
    dead.awaitResultsOf("restored");
    dead.assertStayedOut("the start of a planner with " + backup);
    dead.letOneReturn();
  }

  private void startOldRelease() throws Exception {
    cluster.first.start(old);
    cluster.second.start(old);
    createZones(ZONE, OWN_ZONE, POOLED_ZONE);
    api.call(
        "PutRecordSets",
        IntStream.range(0, NAMES_BY_HAND)
            .mapToObj(i ->
                "record_sets {name: 'host%d.%s' type: 'A' ttl_seconds: 5 values: '192.0.2.1'}"
                    .formatted(i, ZONE))
            .collect(Collectors.joining()));
    git(".", "init", "origin");
    write("origin", OWN_ZONE, entries(List.of("a", "b", "c", "pending")));
    write("origin", POOLED_ZONE, dead.planFile());
    commit(1);
    git(".", "clone", "origin", FIRST);
    git(".", "clone", "origin", SECOND);
    write(OFFICE, ZONE, entries(List.of("with-office", "printer", "phone", "door")));
    write(LAB, ZONE, entries(List.of("with-lab", "scope")));
    cluster.start("enactor", cluster.command(old, "enactor"));
    start(FIRST, old);
    start(SECOND, old);
    awaitLive("www", "1");
    dead.awaitFailOver();
    saveWithOldCommand("before.backup");
  }

  /// They start last, because release 0.3.0 finds the names of other teams only at its start, and
  /// then once an hour.
  private void startOtherTeams() throws IOException {
    start(OFFICE, old);
    start(LAB, old);
    awaitLive("printer", "1");
    awaitLive("scope", "1");
    cluster.until("all planners report", () -> drift().getPlannersCount() == planners.size());
  }

  /// Returns the commit before the newest.
  private String leaveOneNamePendingAndOneRetired() throws Exception {
    allowRetirement(ZONE, Duration.ofDays(1));
    allowRetirement(OWN_ZONE, Duration.ofDays(1));
    allowRetirement("gone." + ZONE, Duration.ofSeconds(1));
    write("origin", OWN_ZONE, entries(List.of("a", "b", "c")));
    labels.remove("pending");
    labels.add("gone");
    String outdated = commit(1);
    pull(outdated, FIRST, SECOND);
    awaitLive("gone", "1");
    startOtherTeams();
    labels.remove("gone");
    pull(commit(2), FIRST, SECOND);
    awaitLive("www", "2");
    awaitLive("gone", "");
    for (String label : List.of("pending", "pending.own")) {
      awaitDrift(label, it -> it.getCause() == DriftCause.DRIFT_CAUSE_RETIRING);
    }
    return outdated;
  }

  /// No name has left the files yet. A restart of one of two voters can take so long that planners
  /// count as lost, and release 0.3.0 would then keep such names.
  private void upgradeNodes() throws IOException {
    cluster.second.start(NEW);
    cluster.lead(cluster.second);
    dead.assertStayedOut("the election of an upgraded node");
    cluster.first.start(NEW);
    cluster.awaitNewestFormat();
    dead.awaitPlaceholder();
    dead.assertStayedOut("the upgrade of all nodes");
  }

  /// The store has no head yet, so the outdated commit becomes the first one.
  private void upgradePlannerWithOutdatedClone(String outdated) throws Exception {
    stop(FIRST);
    git(FIRST, "reset", "--hard", outdated);
    start(FIRST, NEW);
    awaitLeftAlone(FIRST, "www", "2");
    awaitLeftAlone(FIRST, "gone", "");
    catchUp();
  }

  /// After the revert, the zone is as the head says, and the mistake is newer than the head.
  private void letOldPlannerGetMistakeAndRevertFirst() throws Exception {
    String mistake = commit(3);
    pull(mistake, SECOND);
    awaitLive("www", "3");
    awaitLeftAlone(FIRST, "www", "3");
    pull(commit(2), SECOND);
    awaitLive("www", "2");
    awaitHead(git(FIRST, "rev-parse", "HEAD"));
    pull(mistake, FIRST);
    awaitLeftAlone(FIRST, "www", "2");
    catchUp();
  }

  private void restartOldPlannerWithOutdatedClone() throws Exception {
    stop(SECOND);
    pull(commit(4), FIRST);
    awaitLive("www", "4");
    start(SECOND, old);
    awaitLeftAlone(SECOND, "www", "4");
    catchUp();
  }

  /// The upgraded planner has had the same files before, and must not take them for outdated ones.
  private void letOldPlannerGetRevertFirst() throws Exception {
    pull(commit(2), SECOND);
    awaitLive("www", "2");
    awaitLeftAlone(FIRST, "www", "2");
    catchUp();
  }

  /// The office stays on the old release, and the lab's planner is lost.
  private void dropNamesOfOtherTeams() throws Exception {
    start(SECOND, NEW);
    awaitStanding(SECOND, VersionStanding.VERSION_STANDING_AT_HEAD);
    allowRetirement(ZONE, Duration.ofSeconds(1));
    labels.removeAll(List.of("with-office", "with-lab"));
    commit(2);
    catchUp();
    stop(LAB);
    api.call("ForgetPlanner", "planner: '%s' caller: '%s'".formatted(LAB, MixedCluster.CALLER));
    // This delay ends after those of the two names, so the leader has judged them by then.
    allowRetirement(OWN_ZONE, Duration.ofSeconds(4));
    awaitLive("pending.own", "");
  }

  private void workOnHeads(String outdated) throws Exception {
    labels.remove("last");
    commit(5);
    catchUp();
    awaitLive("www", "5");
    awaitLive("last", "");
    assertThat(head(FIRST).getMixed()).isFalse();
    stop(SECOND);
    git(SECOND, "reset", "--hard", outdated);
    start(SECOND, NEW);
    awaitStanding(SECOND, VersionStanding.VERSION_STANDING_BEHIND);
  }

  /// Starts a planner, after it has stopped the process that had this name before.
  private void start(String planner, Path launcher, String... options) throws IOException {
    stop(planner);
    List<String> words =
        new ArrayList<>(
            List.of(
                "planner",
                planner + "/plans",
                "--name",
                planner,
                "--settle",
                "1s",
                "--state-file",
                planner + ".state"));
    words.addAll(List.of(options));
    planners.put(
        planner, cluster.start(planner, cluster.command(launcher, words.toArray(String[]::new))));
  }

  private void stop(String planner) {
    Optional.ofNullable(planners.remove(planner)).ifPresent(cluster::stop);
  }

  private void allowRetirement(String suffix, Duration delay) {
    api.call(
        "SetRetirement",
        "suffix: '%s' terms {delay {seconds: %d} budget: 100 window {seconds: 600}}"
            .formatted(suffix, delay.toSeconds()));
  }

  /// @param www the last octet of that name's address
  private String commit(int www) throws Exception {
    // Git has whole seconds, and the commit must be later than the last change in the store.
    long second = Instant.now().getEpochSecond();
    cluster.until("the next second", () -> Instant.now().getEpochSecond() > second);

    write("origin", ZONE, entries(labels) + entry("www", www));
    git("origin", "add", ".");
    git("origin", "commit", "--message", "Change the zone");
    return git("origin", "rev-parse", "HEAD");
  }

  private static String entries(Collection<String> labels) {
    return labels.stream().map(label -> entry(label, 1)).collect(Collectors.joining());
  }

  private static String entry(String label, int address) {
    return "%s: {type: A, ttl: 5, value: 192.0.2.%d}\n".formatted(label, address);
  }

  private void write(String place, String zone, String yaml) throws IOException {
    Files.writeString(
        Files.createDirectories(directory.resolve(place, "plans")).resolve(zone + "yaml"), yaml);
  }

  private void pull(String commit, String... clones) throws Exception {
    for (String clone : clones) {
      git(clone, "fetch");
      git(clone, "merge", "--ff-only", commit);
    }
  }

  /// Gives both planners of the web team the newest commit.
  private void catchUp() throws Exception {
    String newest = git("origin", "rev-parse", "HEAD");
    pull(newest, FIRST, SECOND);
    awaitHead(newest);
    dead.assertStayedOut("commit " + newest);
  }

  private String git(String place, String... arguments) throws Exception {
    List<String> words =
        new ArrayList<>(
            List.of("git", "-c", "user.name=web team", "-c", "user.email=web@example.net"));
    words.addAll(List.of(arguments));
    return Program.of(words)
        .in(directory.resolve(place))
        .withoutVariables(name -> name.startsWith("GIT_"))
        .withVariables(Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"))
        .output()
        .strip();
  }

  private void awaitHead(String commit) {
    cluster.until(
        "commit %s is the head, and no planner disagrees".formatted(commit),
        () -> {
          FollowedHead head = head(FIRST);
          return head.getVersion().getCheckout().getCommit().getId().equals(commit)
              && head.getExtent() == HeadExtent.HEAD_EXTENT_PLANNED
              && drift().getEntriesList().stream()
                  .noneMatch(it -> it.getCause() == DriftCause.DRIFT_CAUSE_NEWER_FILES);
        });
  }

  private void awaitStanding(String planner, VersionStanding standing) {
    cluster.until(
        "planner %s has %s".formatted(planner, standing),
        () -> head(planner).getOwnCopy().getStanding() == standing);
  }

  private FollowedHead head(String planner) {
    return heads(planner).getHeadsList().stream()
        .findFirst()
        .orElse(FollowedHead.getDefaultInstance());
  }

  private FollowHeadsResponse heads(String planner) {
    return (FollowHeadsResponse) api.call("FollowHeads", "planner: '%s'".formatted(planner));
  }

  /// Waits until a planner reports that it wants other records at a name, and fails if it writes
  /// them.
  private void awaitLeftAlone(String planner, String label, String live) {
    cluster.until(
        "planner %s leaves %s to newer files".formatted(planner, label),
        () -> {
          assertThat(history(label)).as("the history of %s", label).endsWith(live);
          return hasDrift(
              label,
              it ->
                  it.getCause() == DriftCause.DRIFT_CAUSE_NEWER_FILES
                      && it.getPlanner().equals(planner));
        });
  }

  private void awaitDrift(String label, Predicate<DriftEntry> condition) {
    cluster.until("the drift has " + label, () -> hasDrift(label, condition));
  }

  private boolean hasDrift(String label, Predicate<DriftEntry> condition) {
    return drift().getEntriesList().stream()
        .anyMatch(condition.and(it -> it.getName().equals(label + "." + ZONE)));
  }

  private ListDriftResponse drift() {
    return (ListDriftResponse) api.call("ListDrift", "");
  }

  private void awaitLive(String label, String address) {
    cluster.until(
        "%s has '%s'".formatted(label, address),
        () -> history(label).reversed().indexOf(address) == 0);
  }

  /// The last octet of each address that a name has had, the oldest first. It is empty for a
  /// deletion.
  private List<String> history(String label) {
    try {
      var history =
          (GetHistoryResponse) api.call("GetHistory", "name: '%s.%s'".formatted(label, ZONE));
      return history.getContentsList().reversed().stream()
          .map(it ->
              it.getRecordSetsCount() == 0
                  ? ""
                  : it.getRecordSets(0).getValues(0).replace("192.0.2.", ""))
          .toList();
    } catch (StatusRuntimeException failed) {
      assertThat(failed.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
      return List.of();
    }
  }
}
