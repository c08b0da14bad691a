package dev.holdfast.cli.plan;

import dev.holdfast.agents.directory.FilesCheckout;
import dev.holdfast.agents.planner.CloneBranches;
import dev.holdfast.file.FileTrees;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.source.Commit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Asks the remote of a job's clone whether a commit is on a branch.
///
/// In a clone that has fetched only a commit id or a tag, a commit of `main` and one of a pull
/// request look the same. This class fetches the branch into a temporary repository, so the clone
/// is only read. It runs the job's `git`, because JGit supports neither its credential helpers nor
/// its SSH configuration. The fetch has no `--filter`, because git then starts further fetches
/// without end if the remote is shallow.
///
/// Without an answer, the commit counts as on the branch, with a warning. A refusal would stop all
/// deployments of a job that has no credentials for the remote.
final class RemoteBranches implements FilesCheckout.Remote {

  static final Duration TIMEOUT = Duration.ofSeconds(30);

  /// The settings of a clone that say how to reach and to log in to a remote.
  private static final String TRANSPORT_SETTINGS =
      "^(http|credential|protocol|safe|ssh)\\.|^core\\.(sshcommand|askpass|gitproxy)$"
          + "|^remote\\..*\\.(proxy|proxyauthmethod|uploadpack)$";

  private static final int MAX_ERROR_LENGTH = 300;

  /// Git sets these for its hooks. They would direct the commands of this class to the hook's
  /// repository.
  private static final Set<String> REPOSITORY_VARIABLES =
      Set.of(
          "GIT_ALTERNATE_OBJECT_DIRECTORIES",
          "GIT_COMMON_DIR",
          "GIT_DIR",
          "GIT_INDEX_FILE",
          "GIT_OBJECT_DIRECTORY",
          "GIT_QUARANTINE_PATH",
          "GIT_WORK_TREE");

  private record Question(Path root, String commit, String branch) {}

  private final Duration timeout;
  private final Consumer<String> warnings;
  private final Map<Question, Boolean> answers = new HashMap<>();

  RemoteBranches(Duration timeout, Consumer<String> warnings) {
    this.timeout = timeout;
    this.warnings = warnings;
  }

  @Override
  public boolean isOnBranch(Path clone, Optional<String> remote, Commit commit, String branch) {
    return answers.computeIfAbsent(
        new Question(clone, commit.id(), branch),
        question -> {
          try {
            return ask(question, remote.orElseThrow(() -> new IOException("it has no remote")));
          } catch (IOException unanswered) {
            warnings.accept(
                "Warning: commit %s counts as on %s, but that was not checked, because the clone lacks the branch and %s. "
                        .formatted(commit.shortId(), branch, unanswered.getMessage())
                    + CloneBranches.fetchAdvice(remote.orElse("URL"), branch)
                    + ".");
            return true;
          } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while git was running", interrupt);
          }
        });
  }

  private boolean ask(Question question, String remote) throws IOException, InterruptedException {
    Map<String, String> transport = transport(question.root(), remote);
    Path temporary = temporaryDirectory();
    try {
      String repository = "--git-dir=" + temporary;
      output(
          git(
              question.root(),
              repository,
              "init",
              "--bare",
              "--template=",
              "--object-format=sha1"));
      fetch(
          git(
                  question.root(),
                  repository,
                  "fetch",
                  "--quiet",
                  "--no-tags",
                  "--no-auto-gc",
                  "--",
                  remote,
                  "refs/heads/%s:refs/heads/fetched".formatted(question.branch()))
              .withVariables(transport),
          temporary.resolve("fetch.log"));
      return output(git(question.root(), repository, "rev-list", "refs/heads/fetched"))
          .lines()
          .anyMatch(question.commit()::equals);
    } finally {
      try {
        FileTrees.delete(temporary);
      } catch (IOException stuck) {
        warnings.accept(
            "Warning: %s cannot be deleted: %s".formatted(temporary, stuck.getMessage()));
      }
    }
  }

  private static Path temporaryDirectory() throws IOException {
    try {
      return Files.createTempDirectory("holdfast-branch-");
    } catch (IOException failure) {
      throw new IOException(
          "no temporary directory can be created (%s)".formatted(failure.getMessage()), failure);
    }
  }

  /// The variables that give another repository the clone's remote, with its credentials. Unlike
  /// arguments, they are hidden from other users of the machine.
  private static Map<String, String> transport(Path clone, String remote)
      throws IOException, InterruptedException {
    String url = output(git(clone, "remote", "get-url", "--", remote)).strip();
    // Git exits with 1 if no setting matches. It ends each setting with a NUL, and puts a line feed
    // between its key and its value, which a true boolean may lack.
    String settings =
        "remote.%s.url\n%s\0".formatted(remote, url)
            + git(clone, "config", "--null", "--get-regexp", TRANSPORT_SETTINGS)
                .runWithSeparateErrors()
                .output();
    Map<String, String> variables = new HashMap<>();
    int count = 0;
    for (String setting : settings.split("\0")) {
      String[] parts = setting.split("\n", 2);
      variables.put("GIT_CONFIG_KEY_" + count, parts[0]);
      variables.put("GIT_CONFIG_VALUE_" + count, parts.length == 2 ? parts[1] : "true");
      count++;
    }
    variables.put("GIT_CONFIG_COUNT", Integer.toString(count));
    // The settings include those of these sources, and an HTTP header must not be sent twice.
    variables.put("GIT_CONFIG_GLOBAL", "/dev/null");
    variables.put("GIT_CONFIG_NOSYSTEM", "1");
    variables.put("GIT_CONFIG_PARAMETERS", "");
    variables.put("GIT_TERMINAL_PROMPT", "0");
    return variables;
  }

  private void fetch(Program command, Path log) throws IOException, InterruptedException {
    try (ChildProcess git = command.withoutInput().logTo(log).start()) {
      if (!git.endsWithin(timeout)) {
        git.handle().descendants().forEach(ProcessHandle::destroyForcibly);
        throw new IOException(
            "the remote has not sent it within %d s".formatted(timeout.toSeconds()));
      }
      if (git.exitCode() != 0) {
        throw failure(git.printed());
      }
    }
  }

  private static String output(Program command) throws IOException, InterruptedException {
    Program.Result result;
    try {
      result = command.runWithSeparateErrors();
    } catch (IOException missing) {
      throw new IOException("the program git cannot be started", missing);
    }
    if (result.exitCode() != 0) {
      throw failure(result.errors());
    }
    return result.output();
  }

  /// Quotes the start of git's errors in one line, without the credentials of a URL.
  private static IOException failure(String errors) {
    String line = errors.strip().replaceAll("://\\S*@", "://").replaceAll("[\\s\\p{Cntrl}]+", " ");
    return new IOException(
        "git failed (%s)".formatted(line.substring(0, Math.min(line.length(), MAX_ERROR_LENGTH))));
  }

  private static Program git(Path clone, String... arguments) {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(List.of(arguments));
    return Program.of(command)
        .in(clone)
        .withoutVariables(REPOSITORY_VARIABLES::contains)
        // Git's traces would bury its errors, and can contain credentials.
        .withoutVariables(it -> it.startsWith("GIT_TRACE") || it.equals("GIT_CURL_VERBOSE"));
  }
}
