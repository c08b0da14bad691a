package dev.holdfast.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.agents.git.GitDirectory;
import dev.holdfast.agents.git.GitRepository;
import dev.holdfast.cli.PlanRepository;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the remote decides about a commit that a job has fetched alone. It is asked with the job's
/// credentials, the clone stays as it is, and a remote that gives no answer stops no job.
class RemoteBranchesTest {
  private final List<String> warnings = new ArrayList<>();
  private RemoteBranches branches = new RemoteBranches(RemoteBranches.TIMEOUT, warnings::add);
  private PlanRepository job;
  private Path origin;
  private String older;
  private String tip;
  private String request;
  @TempDir Path directory;

  /// The job's workspace is reused, so each commit is a boundary of its shallow history.
  @BeforeEach
  void fetchThreeCommitsByTheirIds() throws Exception {
    PlanRepository remote = PlanRepository.init(directory.resolve("origin"));
    origin = remote.root();
    older = remote.git("rev-parse", remote.commit("Older"));
    tip = remote.git("rev-parse", remote.commit("Tip"));
    remote.git("checkout", "-qb", "request");
    request = remote.git("rev-parse", remote.commit("Request"));
    remote.git("tag", "main");
    job = PlanRepository.init(directory.resolve("job"));
    job.git("remote", "add", "origin", "file://" + origin);
    for (String commit : List.of(older, tip, request)) {
      job.git("fetch", "-q", "--no-tags", "--depth=1", "origin", commit);
    }
  }

  @Test
  void everyCommitOfTheBranchIsOnItAndTheCloneIsOnlyRead() throws Exception {
    List<String> before = filesOfTheClone();
    assertThat(List.of(older, tip, request)).map(this::isOnMain).containsExactly(true, true, false);
    assertThat(warnings).isEmpty();
    assertThat(filesOfTheClone()).isEqualTo(before);
  }

  @Test
  void theSshCommandOfTheCloneIsUsed() throws Exception {
    // In place of a login, this runs the remote's command on this machine.
    job.git("config", "core.sshCommand", "sh -c 'eval \"$2\"' ssh");
    job.git("config", "ssh.variant", "simple");
    job.git("remote", "set-url", "origin", "git.invalid:" + origin);
    assertThat(List.of(older, request)).map(this::isOnMain).containsExactly(true, false);
    assertThat(warnings).isEmpty();
  }

  @Test
  void aRemoteThatDeniesTheCredentialsIsAskedOnceAndCausesAWarning() throws Exception {
    List<String> sent = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            exchange -> {
              sent.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
              exchange.sendResponseHeaders(403, -1);
              exchange.close();
            });
    server.start();
    try {
      moveRemoteTo(server.getAddress().getPort());
      // GitHub's action includes its token only in the configuration of its own clone.
      Path token = directory.resolve("token");
      job.git("config", "--file=" + token, "http.extraHeader", "Authorization: Bearer secret");
      job.git(
          "config",
          "includeIf.gitdir:%s/.git.path".formatted(job.root().toRealPath()),
          token.toString());
      assertThat(List.of(request, request)).map(this::isOnMain).containsOnly(true);
    } finally {
      server.stop(0);
    }
    assertThat(sent).containsExactly("Bearer secret");
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains(
            "counts as on main, but that was not checked",
            "403",
            "'git fetch origin refs/heads/main:refs/remotes/origin/main'")
        .doesNotContain("secret", "password");
  }

  @Test
  void aSilentRemoteCausesAWarningAndLeavesNoConnection() throws Exception {
    branches = new RemoteBranches(Duration.ofSeconds(5), warnings::add);
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      moveRemoteTo(silent.getLocalPort());
      assertThat(isOnMain(request)).isTrue();
      assertThat(warnings).singleElement().asString().contains("has not sent it within 5 s");
      silent.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
      try (Socket connection = silent.accept()) {
        connection.setSoTimeout(silent.getSoTimeout());
        assertThat(connection.getInputStream().readAllBytes()).asString().startsWith("GET /dns");
      }
    }
  }

  @Test
  void aShallowRemoteCausesAWarningWithoutAWait() throws Exception {
    Path cache = directory.resolve("cache");
    job.git("clone", "--bare", "--depth=1", "--branch=main", "file://" + origin, cache.toString());
    job.git("remote", "set-url", "origin", "file://" + cache);
    assertThat(isOnMain(older)).isTrue();
    assertThat(warnings).singleElement().asString().contains("git failed");
  }

  @Test
  void aCloneWithoutARemoteCausesAWarning() throws Exception {
    job.git("remote", "remove", "origin");
    assertThat(isOnMain(request)).isTrue();
    assertThat(warnings).singleElement().asString().contains("has no remote", "git fetch URL");
  }

  private void moveRemoteTo(int port) throws Exception {
    job.git("config", "http.proxy", "");
    job.git("remote", "set-url", "origin", "http://job:password@127.0.0.1:%d/dns".formatted(port));
  }

  private boolean isOnMain(String commit) {
    try (GitRepository clone = GitRepository.open(new GitDirectory(job.root()))) {
      return branches.isOnBranch(job.root(), clone.remote(), clone.commit(commit), "main");
    }
  }

  private List<String> filesOfTheClone() throws IOException {
    try (Stream<Path> files = Files.walk(job.root())) {
      return files.map(it -> it + " " + it.toFile().lastModified()).sorted().toList();
    }
  }
}
