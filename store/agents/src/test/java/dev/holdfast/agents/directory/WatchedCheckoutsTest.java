package dev.holdfast.agents.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.git.TestClone;
import dev.holdfast.agents.git.UnreadableRepositoryException;
import dev.holdfast.process.Program;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A zone's checkout describes the contents in force at every look. In these tests, the subject of
/// a commit or the number of the files is also the last octet that they give to `www.a.example`.
@Tag("thorough")
class WatchedCheckoutsTest extends DirectoryFixture {
  private static final String A = "plans/a.example.yaml";
  private static final Duration SETTLE = Duration.ofHours(1);

  private TestClone origin;

  @BeforeEach
  void commitTwoZones() throws IOException {
    origin =
        TestClone.init(temporary.resolve("origin")).write("plans/b.example.yaml", entry("www", 1));
    commit(1);
  }

  private String commit(int address) throws IOException {
    return origin.write(A, entry("www", address)).commit("" + address);
  }

  private static List<String> checkouts(DirectoryContents read) {
    return read.zones().values().stream().map(FilesCheckoutTest::text).toList();
  }

  private static DirectoryContents checked(DirectoryContents read) {
    DirectoryContents.Zone zone = zone(read, "a.example");
    if (zone != null && zone.checkout().filter(Checkout::isOrdered).isPresent()) {
      assertThat(addresses(read, "www.a.example"))
          .map(String::valueOf)
          .containsExactly(FilesCheckoutTest.text(zone).replace("#", ""));
    }
    return read;
  }

  private DirectoryContents awaitCheckouts(String... expected) {
    return pollUntil(read -> checkouts(checked(read)).equals(List.of(expected)));
  }

  private void awaitProblem(String part) {
    pollUntil(read -> zone(checked(read), "a.example").problem().orElse("").contains(part));
  }

  /// Looks for longer than a file needs to be read for certain.
  private DirectoryContents pollForAWhile() throws InterruptedException {
    for (int i = 0; i < 5; i++) {
      checked(poll());
      Thread.sleep(FileStamp.TICK);
    }
    return checked(poll());
  }

  private void settle() throws InterruptedException {
    pollForAWhile();
    now = now.plus(SETTLE.multipliedBy(2));
  }

  private void follow(Path plans) {
    start(plans, Duration.ZERO, Optional.empty());
    awaitCheckouts("1", "1");
  }

  @Test
  void unsettledAndBrokenFilesKeepTheCommitOfTheirOldContents() throws Exception {
    start(origin.plans(), SETTLE, Optional.empty());
    settle();
    awaitCheckouts("1", "1");
    commit(2);
    assertThat(checkouts(pollForAWhile())).containsExactly("1", "2");
    settle();
    awaitCheckouts("2", "2");
    commit(300);
    settle();
    awaitProblem("192.0.2.300");
    DirectoryContents idle = pollForAWhile();
    assertThat(checkouts(idle)).containsExactly("2", "300");
    assertThat(pollForAWhile()).isSameAs(idle);
  }

  @Test
  void contentsThatConflictWithAnotherZoneDoNotBringTheirCommit() throws Exception {
    origin.write("plans/in.a.example.yaml", entry("www", 1)).commit("1");
    start(origin.plans(), Duration.ZERO, Optional.empty());
    awaitCheckouts("1", "1", "1");
    origin.write(A, entry("www", 2) + entry("www.in", 2)).commit("2");
    assertThat(checkouts(pollForAWhile())).containsExactly("1", "2", "2");
  }

  @Test
  void unchangedZonesGetACommitInOnePollAndUnnoticedChangesDoNot() throws Exception {
    for (int i = 0; i < WatchedDirectory.SMALL_DIRECTORY; i++) {
      origin.write("plans/z%d.example.yaml".formatted(i), entry("www", 1));
    }
    origin.write("plans/b.example./x.yaml", entry("x", 1)).commit("1");
    start(origin.plans(), Duration.ZERO, Optional.empty());
    pollUntil(read -> Set.copyOf(checkouts(read)).equals(Set.of("1")));
    origin.write("plans/b.example./y.yaml", entry("y", 1));
    commit(2);
    List<String> found = checkouts(checked(pollUntil(read -> checkouts(read).contains("2"))));
    assertThat(found).startsWith("1", "1");
    assertThat(found.subList(2, found.size())).containsOnly("2");
  }

  @Test
  void followsTheWorktreesOfGitSync() throws Exception {
    TestClone root = origin.cloneAs("sync", "--depth=1", "--no-checkout");
    Path link = root.root().resolve("current");
    root.git("worktree", "add", "--detach", ".worktrees/1");
    switchLink(link, ".worktrees/1");
    start(link.resolve("plans"), SETTLE, Optional.empty());
    settle();
    Commit one = commitOf(awaitCheckouts("1", "1"));
    now = Instant.now();
    String id = commit(2);
    root.git("fetch", "--depth=1");
    root.git("worktree", "add", "--detach", ".worktrees/2", id);
    switchLink(link, ".worktrees/2");
    root.git("worktree", "remove", ".worktrees/1");
    root.git("gc", "--prune=now");
    awaitCheckouts("1", "2");
    settle();
    assertThat(watched.history().ancestry(commitOf(awaitCheckouts("2", "2")), one))
        .isEqualTo(Checkout.Ancestry.AFTER);
    assertThat(watched.history().location()).isEqualTo(origin.root() + "//plans");
  }

  @Test
  void followsFetchesPushesAndCheckoutsThatChangeNoFile() throws Exception {
    origin.git("config", "receive.denyCurrentBranch", "ignore");
    TestClone clone = origin.cloneAs("clone");
    clone.write(A, entry("www", 2)).commit("2");
    start(clone.plans(), Duration.ZERO, Optional.empty());
    Commit two = commitOf(awaitCheckouts("2", "2"));
    FilesHistory history = watched.history();
    assertThat(history.checkedOutBranch()).isEqualTo("main");
    assertThat(history.isOnBranch(two, "main")).isFalse();
    clone.git("push");
    pollUntil(_ -> history.isOnBranch(two, "main"));
    assertThat(history.fetched("main")).isEmpty();
    commit(3);
    clone.git("fetch");
    pollUntil(_ -> history.fetched("main").map(Commit::subject).equals(Optional.of("3")));
    clone.git("checkout", "-b", "idea");
    pollUntil(_ -> history.checkedOutBranch().equals("idea"));
  }

  @Test
  void filesAreUnversionedForAsLongAsTheirRepositoryCannotBeRead() throws Exception {
    follow(origin.plans());
    origin.write(".git/HEAD", "nonsense");
    awaitCheckouts("no order", "no order");
    assertThat(watched.history().unreadable()).isPresent();
    assertThat(watched.history().checkedOutBranch()).isEmpty();
    origin.write(A, entry("www", 2));
    pollUntil("www.a.example", 2);
    assertThat(logged("count as unversioned")).hasSize(1);
    origin.write(".git/HEAD", "ref: refs/heads/main\n").commit("2");
    awaitCheckouts("2", "2");
    assertThat(watched.history().unreadable()).isEmpty();
  }

  private static Commit commitOf(DirectoryContents read) {
    return zone(read, "a.example").checkout().orElseThrow().commit().orElseThrow();
  }

  @Test
  void followsAConfigurationOfOctodns() throws Exception {
    origin
        .write("config.yaml", FilesCheckoutTest.configuration(origin.plans().toString(), 60))
        .commit("1");
    start(origin.root().resolve("config.yaml"), SETTLE, Optional.empty());
    settle();
    awaitCheckouts("1", "1");
    origin.write("config.yaml", FilesCheckoutTest.configuration(origin.plans().toString(), 61));
    commit(2);
    assertThat(checkouts(pollForAWhile())).containsExactly("1", "1");
    settle();
    awaitCheckouts("2", "2");
  }

  @Test
  void oldFilesUnderANewerRepositoryAreNoEdit() throws Exception {
    TestClone clone = origin.cloneAs("clone");
    follow(clone.plans());
    commit(2);
    Files.move(clone.root().resolve(".git"), temporary.resolve("old.git"));
    Files.move(origin.cloneAs("newer").root().resolve(".git"), clone.root().resolve(".git"));
    awaitCheckouts("1", "2");
    settle();
    awaitProblem("HEAD has moved");
    Files.move(clone.root(), temporary.resolve("old"));
    origin.cloneAs("clone");
    assertThat(zone(awaitCheckouts("2", "2"), "a.example").problem()).isEmpty();
  }

  @Test
  void pairsStayRightWhileGitJumpsBetweenCommits() throws Exception {
    List<String> ids = List.of(commit(2), commit(3), commit(4));
    start(origin.plans(), Duration.ZERO, FileEvents.ofSystem());
    FutureTask<String> jumps =
        new FutureTask<>(() -> {
          Random random = new Random(1);
          for (int i = 0; i < 40; i++) {
            String id = ids.get(random.nextInt(ids.size()));
            switch (i % 10) {
              case 0 -> origin.git("repack", "-adk");
              case 1, 3, 5, 7 -> origin.git("reset", "--hard", id);
              default -> origin.git("checkout", id);
            }
            Thread.sleep(random.nextInt(200));
          }
          return origin.git("checkout", ids.getFirst());
        });
    Thread.ofPlatform().start(jumps);
    try {
      pollUntil(read -> !checked(read).zones().isEmpty() && jumps.isDone());
    } finally {
      jumps.get();
    }
    awaitCheckouts("2", "2");
  }

  @Test
  void damagedHistoryGivesNoAnswerAndNoCheckoutUntilItIsRepaired() throws Exception {
    follow(origin.plans());
    Commit one = commitOf(poll());
    String two = commit(2);
    commit(3);
    Commit three = commitOf(awaitCheckouts("3", "3"));
    Path object = origin.root().resolve(".git/objects", two.substring(0, 2), two.substring(2));
    Path saved = Files.move(object, temporary.resolve("saved"));
    assertThatThrownBy(() -> watched.history().ancestry(three, one))
        .isInstanceOf(UnreadableRepositoryException.class);
    awaitProblem(two);
    assertThat(pollForAWhile().zones().values()).allMatch(it -> it.checkout().isEmpty());
    assertThat(logged(two)).hasSize(1);
    Files.move(saved, object);
    awaitCheckouts("3", "3");
    assertThat(watched.history().ancestry(three, one)).isEqualTo(Checkout.Ancestry.AFTER);
  }

  @Test
  void repositoryThatHangsStopsNoLook() throws Exception {
    Path head = origin.root().resolve(".git/HEAD");
    Path saved = Files.move(head, temporary.resolve("saved"));
    Program.of("mkfifo", head.toString()).output();
    start(origin.plans(), Duration.ZERO, Optional.empty());
    pollUntil("www.a.example", 1);
    now = now.plusSeconds(11);
    awaitProblem("has not ended after 10 s");
    Path pipe = Files.move(head, temporary.resolve("pipe"));
    Files.move(saved, head);
    now = now.plus(SETTLE);
    awaitCheckouts("1", "1");
    // Opening the pipe releases the thread that hangs.
    new RandomAccessFile(pipe.toFile(), "rw").close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void numberAndFilesMayArriveInAnyOrder(boolean isNumberFirst) throws Exception {
    write("a.example.yaml", entry("www", 1));
    write("holdfast.version", "1");
    now = Instant.now().plus(SETTLE);
    start(directory, SETTLE, Optional.empty());
    awaitCheckouts("#1");
    List<Map.Entry<String, String>> files =
        List.of(Map.entry("holdfast.version", "2"), Map.entry("a.example.yaml", entry("www", 2)));
    Thread.sleep(FileStamp.TICK);
    for (Map.Entry<String, String> file : isNumberFirst ? files : files.reversed()) {
      // As after rsync, the time shows that the file is complete.
      Files.setLastModifiedTime(write(file.getKey(), file.getValue()), FileTime.fromMillis(0));
      assertThat(checkouts(pollForAWhile())).doesNotContain("#2");
    }
    settle();
    awaitCheckouts("#2");
    assertThat(logged("Ignored")).isEmpty();
  }

  @Test
  void unchangedZonesOfAConfigMapGetItsNumberAtOnce() throws Exception {
    for (int number = 1; number <= 2; number++) {
      write(".." + number + "/a.example.yaml", entry("www", number));
      write(".." + number + "/b.example.yaml", entry("www", 1));
      write(".." + number + "/holdfast.version", "" + number);
    }
    switchLink(directory.resolve("..data"), "..1");
    for (String name : List.of("a.example.yaml", "b.example.yaml", "holdfast.version")) {
      switchLink(directory.resolve(name), "..data/" + name);
    }
    start(directory, SETTLE, Optional.empty());
    settle();
    awaitCheckouts("#1", "#1");
    now = Instant.now();
    switchLink(directory.resolve("..data"), "..2");
    awaitCheckouts("#1", "#2");
    settle();
    awaitCheckouts("#2", "#2");
  }
}
