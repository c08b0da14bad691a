package dev.holdfast.agents.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.source.Checkout.Ancestry;
import dev.holdfast.source.Commit;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.jgit.internal.storage.file.FileRepository;
import org.eclipse.jgit.internal.storage.reftable.ReftableWriter;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectIdRef;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.SymbolicRef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Commits, their order and their origin, in repositories that the real git has made.
class GitRepositoryTest {
  @TempDir Path temporary;
  private TestClone origin;

  @BeforeEach
  void init() throws IOException {
    origin = TestClone.init(temporary.resolve("origin"));
  }

  private static GitRepository open(TestClone clone) throws IOException {
    return GitRepository.around(clone.root()).orElseThrow();
  }

  @Test
  void ancestryIsRightForAllPairsWhateverTheClocksSay() throws IOException {
    Random random = new Random(1);
    StringBuilder script = new StringBuilder();
    List<Set<Integer>> reached = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      script.append(
          "commit refs/heads/c%d\ncommitter a <a> %d +0000\ndata 2\n%02d\n"
              .formatted(i, random.nextInt(9), i));
      reached.add(new HashSet<>(Set.of(i)));
      for (String kind : List.of("from", "merge").subList(0, i < 2 ? 0 : 1 + random.nextInt(2))) {
        int parent = random.nextInt(Math.max(0, i - 6), i);
        script.append("%s refs/heads/c%d\n".formatted(kind, parent));
        reached.getLast().addAll(reached.get(parent));
      }
    }
    origin.feed(script.toString(), "fast-import");
    try (GitRepository repository = open(origin)) {
      List<Commit> all =
          IntStream.range(0, reached.size())
              .mapToObj(i -> repository.resolve("c" + i).orElseThrow())
              .toList();
      for (int own = 0; own < all.size(); own++) {
        Commit commit = all.get(own);
        for (int head = 0; head < all.size(); head++) {
          Ancestry otherwise = reached.get(head).contains(own) ? Ancestry.BEFORE : Ancestry.APART;
          assertThat(repository.ancestry(commit.id(), all.get(head).id()))
              .as("%d to %d", own, head)
              .isEqualTo(reached.get(own).contains(head) ? Ancestry.AFTER : otherwise);
        }
        assertThat(repository.ancestors(commit.id()))
            .hasSameElementsAs(
                reached.get(own).stream()
                    .map(all::get)
                    .filter(it -> it != commit)
                    .map(Commit::key)
                    .toList());
      }
    }
  }

  @Test
  void readsNoHistoryBeforeTheTwoCommits() throws IOException {
    String first = origin.commit("first");
    origin.commit("second");
    String base = origin.commit("base");
    String left = origin.commit("left");
    origin.git("reset", base);
    String right = origin.commit("right");
    Path object = origin.root().resolve(".git/objects", first.substring(0, 2), first.substring(2));
    Files.delete(object);
    Files.writeString(object, "damaged");
    try (GitRepository repository = open(origin)) {
      assertThat(repository.ancestry(right, base)).isEqualTo(Ancestry.AFTER);
      assertThat(repository.ancestry(base, right)).isEqualTo(Ancestry.BEFORE);
      assertThat(repository.ancestry(right, left)).isEqualTo(Ancestry.APART);
      assertThat(repository.ancestry(right, "1".repeat(40))).isEqualTo(Ancestry.APART);
      assertThatThrownBy(() -> repository.ancestry(right, first))
          .isInstanceOf(UnreadableRepositoryException.class);
    }
  }

  @Test
  void shallowCloneUsesTheParentsAtItsEdge() throws IOException {
    String one = origin.commit("one");
    String two = origin.commit("two");
    String three = origin.commit("three");
    TestClone clone = origin.cloneAs("clone", "--depth=1");
    origin.git("reset", two);
    String amended = origin.commit("amended");
    clone.git("fetch", "--depth=1");
    try (GitRepository repository = open(clone)) {
      assertThat(repository.ancestry(three, two)).isEqualTo(Ancestry.AFTER);
      assertThat(repository.ancestry(three, one)).isEqualTo(Ancestry.UNKNOWN);
      assertThat(repository.ancestry(amended, three)).isEqualTo(Ancestry.APART);
      assertThat(repository.ancestors(three)).containsExactly(two.substring(0, Commit.KEY_DIGITS));
      assertThat(List.of("HEAD~5", "nothing", "a b", "", "HEAD^{tree}", "HEAD@{9}", one))
          .allMatch(it -> repository.resolve(it).isEmpty());
    }
  }

  /// For the clones about which jobs and planners agree.
  private static boolean isOnMain(TestClone clone) throws IOException {
    try (GitRepository repository = open(clone)) {
      String head = repository.head().orElseThrow();
      boolean forJob = repository.isOnBranch(head, "main");
      assertThat(repository.isOnFollowedBranch(head, "main")).isEqualTo(forJob);
      return forJob;
    }
  }

  /// Fetches as CI systems do, into an empty repository, and checks a commit out detached.
  private TestClone job(String checkedOut, String... fetch) throws IOException {
    TestClone job = TestClone.init(Files.createTempDirectory(temporary, "job"));
    job.git("remote", "add", "origin", "file://" + origin.root());
    job.git(
        Stream.concat(Stream.of("fetch", "--no-tags", "--depth=1"), Stream.of(fetch))
            .toArray(String[]::new));
    job.git("checkout", "--force", "--detach", checkedOut);
    return job;
  }

  private static void assertNeedsFetch(TestClone job) throws IOException {
    try (GitRepository repository = open(job)) {
      String head = repository.head().orElseThrow();
      assertThat(repository.isOnBranch(head, "main")).isFalse();
      assertThat(repository.remote()).contains("origin");
      assertThat(repository.isOnFollowedBranch(head, "main")).isTrue();
    }
  }

  /// Returns the commit of a pull request. Its branch has a name that begins like `main`.
  private String pullRequest() throws IOException {
    origin.git("checkout", "-b", "maintenance");
    String request = origin.commit("request");
    origin.git("update-ref", "refs/pull/1/merge", request);
    origin.git("checkout", "main");
    return request;
  }

  @Test
  void aJobKnowsItsBranchIfGitHubOrGitLabHasFetchedItsRef() throws IOException {
    String one = origin.commit("one");
    String request = pullRequest();

    TestClone push = job(one, "origin", "+" + one + ":refs/remotes/origin/main");
    assertThat(isOnMain(push)).isTrue();
    push.git("checkout", "--force", "-B", "main", "refs/remotes/origin/main");
    assertThat(isOnMain(push)).isTrue();
    assertThat(isOnMain(job(request, "origin", "+" + request + ":refs/remotes/pull/1/merge")))
        .isFalse();
    assertThat(
            isOnMain(
                job(
                    one,
                    "origin",
                    "+" + one + ":refs/pipelines/1",
                    "+refs/heads/main:refs/remotes/origin/main")))
        .isTrue();
  }

  @Test
  void aCommitThatAJobHasFetchedAloneIsOnABranchOnlyAfterAFetchOfThatBranch() throws IOException {
    origin.commit("one");
    String merged = origin.commit("two");
    String request = pullRequest();
    origin.commit("three");
    origin.commit("four");
    for (String commit : List.of(merged, request)) {
      // GitHub fetches an id or a tag in the first two ways, and GitLab a merge request in the
      // last.
      for (String ref : List.of("", ":refs/tags/v1", ":refs/pipelines/1")) {
        TestClone job = job(commit, "origin", commit + ref);
        assertNeedsFetch(job);

        job.git("fetch", "origin", "refs/heads/main:refs/remotes/origin/main");
        assertThat(isOnMain(job)).isEqualTo(commit.equals(merged));
      }
    }
  }

  @Test
  void fetchHeadCountsOnlyIfItNamesTheBranchForTheCommit() throws IOException {
    origin.commit("one");
    String request = pullRequest();
    String url = "file://" + origin.root();
    assertThat(isOnMain(job("FETCH_HEAD", url, "main"))).isTrue();
    assertNeedsFetch(job("FETCH_HEAD", url, "maintenance"));
    assertNeedsFetch(job("FETCH_HEAD", url, "refs/pull/1/merge"));

    TestClone both = job(request, url, "maintenance", "main");
    assertNeedsFetch(both);
    both.git("checkout", "--detach", origin.git("rev-parse", "main"));
    assertThat(isOnMain(both)).isTrue();

    origin.git("tag", "main", request);
    assertNeedsFetch(job("FETCH_HEAD", url, "refs/tags/main"));
  }

  @Test
  void remoteRefDecidesWhetherACommitIsOnABranch() throws IOException {
    String one = origin.commit("one");
    origin.commit("two");
    origin.git("checkout", "-b", "idea");
    origin.commit("idea");
    origin.git("checkout", "main");
    TestClone clone = origin.cloneAs("clone", "--origin=upstream");
    assertThat(isOnMain(clone)).isTrue();
    clone.commit("not pushed");
    assertThat(isOnMain(clone)).isFalse();
    clone.git("checkout", "idea");
    assertThat(isOnMain(clone)).isFalse();
    clone.git("checkout", "--detach", one);
    assertThat(isOnMain(clone)).isTrue();
    try (GitRepository repository = open(clone)) {
      assertThat(repository.checkedOutBranch()).isEmpty();
      assertThat(repository.fetched("main")).map(Commit::subject).contains("two");
    }
    assertThat(isOnMain(origin.cloneAs("shallow", "--depth=1"))).isTrue();
    TestClone other = origin.cloneAs("other", "--depth=1", "--branch=idea");
    other.git("checkout", "--detach");
    assertThat(isOnMain(other)).isFalse();
  }

  @Test
  void withoutRemoteRefsTheLocalBranchDecidesUnlessACommitWasFetchedAlone() throws IOException {
    origin.commit("one");
    assertThat(isOnMain(origin)).isTrue();
    origin.git("checkout", "-b", "idea");
    origin.commit("idea");
    assertThat(isOnMain(origin)).isFalse();
    origin.git("checkout", "--detach");
    assertThat(isOnMain(origin)).isFalse();

    TestClone sync = TestClone.init(temporary.resolve("sync"));
    sync.git("fetch", "--depth=1", "file://" + origin.root(), "main");
    sync.git("worktree", "add", "--detach", "current", "FETCH_HEAD");
    assertThat(isOnMain(new TestClone(sync.root().resolve("current")))).isTrue();
    sync.git("fetch", "--depth=1", "file://" + origin.root(), origin.git("rev-parse", "main"));
    assertThat(isOnMain(new TestClone(sync.root().resolve("current")))).isTrue();
  }

  /// Git before 2.45 cannot make reftables, so JGit converts what git has made.
  @Test
  void worktreeOfAReftableCloneHasItsOwnHead() throws IOException {
    String one = origin.commit("one");
    String two = origin.commit("two");
    origin.git("worktree", "add", "-b", "production", "../worktree");
    origin.git("reset", "--hard", one);
    open(origin).close();
    try (FileRepository converted = new FileRepository(origin.root().resolve(".git").toFile())) {
      converted.convertRefStorage("reftable", false, false);
    }
    TestClone worktree = new TestClone(temporary.resolve("worktree"));
    Ref branch = new ObjectIdRef.Unpeeled(Ref.Storage.NEW, "refs/heads/production", null);
    addTable(1, new SymbolicRef("HEAD", branch));
    try (GitRepository repository = open(worktree)) {
      assertThat(repository.head()).contains(two);
      assertThat(repository.checkedOutBranch()).isEqualTo("production");
      assertThat(repository.resolve("HEAD~")).map(Commit::id).contains(one);
      addTable(2, new ObjectIdRef.PeeledNonTag(Ref.Storage.NEW, "HEAD", ObjectId.fromString(two)));
      assertThat(repository.head()).contains(two);
      assertThat(repository.checkedOutBranch()).isEmpty();
    }
  }

  private void addTable(int index, Ref head) throws IOException {
    Path tables =
        Files.createDirectories(origin.root().resolve(".git/worktrees/worktree/reftable"));
    try (OutputStream out = Files.newOutputStream(tables.resolve(index + ".ref"))) {
      ReftableWriter writer = new ReftableWriter(out);
      writer.setMinUpdateIndex(index).setMaxUpdateIndex(index).begin().writeRef(head, index);
      writer.finish();
    }
    Files.write(
        tables.resolve("tables.list"),
        IntStream.rangeClosed(1, index).mapToObj(it -> it + ".ref").toList());
  }

  @Test
  void describesOddCommitsInOneLine() throws IOException {
    Commit latin =
        odd(
            "author \u00e9quipe <a> 1 +0000\ncommitter a <a> 999999999999999 +9999\nencoding ISO-8859-1\n\n\ncaf\u00e9\r\nbody");
    assertThat(latin)
        .isEqualTo(
            new Commit(
                latin.id(), Instant.parse("9999-12-31T23:59:59Z"), "\u00e9quipe", "caf\u00e9"));
    Commit hostile =
        odd(
            "author \033[2J <a> 1 +0000\ncommitter a <a> -5 +0000\nencoding no such\n\na\033\0\r\u00ff"
                + "x".repeat(9000));
    assertThat(hostile.author() + hostile.subject())
        .doesNotContainPattern("\\p{Cc}")
        .hasSizeLessThan(200);
    assertThat(hostile.time()).isEqualTo(Instant.EPOCH);
    assertThat(odd("author <>\ncommitter <>\n").subject()).isEmpty();
    assertThat(odd("").author()).isEmpty();
  }

  private Commit odd(String text) throws IOException {
    Path file =
        Files.writeString(
            temporary.resolve("commit"),
            "tree " + "1".repeat(40) + "\n" + text,
            StandardCharsets.ISO_8859_1);
    String id = origin.git("hash-object", "-w", "-t", "commit", "--literally", file.toString());
    try (GitRepository repository = open(origin)) {
      return repository.commit(id);
    }
  }

  @Test
  void locationIsEqualForAllFormsOfAnOriginAndHasNoCredentials() throws IOException {
    for (String url :
        List.of(
            "https://user:p@s/s@git.example/team/dns.git",
            "git@Git.example:team/dns",
            "ssh://git@git.example:2222/team/dns.git/",
            "https://git.example/team/dns?token=secret",
            "https://git.example/team/dns?user=a@b&token=secret")) {
      origin.git("config", "remote.upstream.url", url);
      try (GitRepository repository = open(origin)) {
        assertThat(repository.location(origin.root().toRealPath().resolve("plans")))
            .as(url)
            .isEqualTo("git.example/team/dns//plans");
      }
    }
  }
}
