package dev.holdfast.testing;

import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The complete history of the git clone in which the tests run.
///
/// @param commits how many there are up to `HEAD`
public record GitHistory(Path directory, int commits) {

  /// The result is empty for a shallow clone, for a directory that git does not track, such as an
  /// unpacked archive, and on a machine without git.
  public static Optional<GitHistory> of(Path directory) {
    return git(directory, "rev-parse", "--is-shallow-repository")
        .filter(isShallow -> isShallow.strip().equals("false"))
        .flatMap(_ -> git(directory, "cat-file", "-e", "HEAD:./"))
        .flatMap(_ -> git(directory, "rev-list", "--count", "HEAD"))
        .map(commits -> new GitHistory(directory, Integer.parseInt(commits.strip())));
  }

  /// The text of a file in a commit; empty if there is no such file or commit.
  ///
  /// @param file relative to the directory
  public Optional<String> text(String commit, String file) {
    return git(directory, "cat-file", "blob", commit + ":./" + file);
  }

  /// The paths of all files below `path` in a commit, relative to the directory.
  public List<String> files(String commit, String path) {
    return git(directory, "ls-tree", "-r", "--name-only", commit, path).stream()
        .flatMap(String::lines)
        .toList();
  }

  /// The output; empty if git fails or cannot be started.
  private static Optional<String> git(Path directory, String... arguments) {
    List<String> command =
        new ArrayList<>(List.of("git", "-C", directory.toAbsolutePath().toString()));
    command.addAll(List.of(arguments));
    try {
      Program.Result result = Program.of(command).runWithSeparateErrors();
      return result.exitCode() == 0 ? Optional.of(result.output()) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while git was running", e);
    }
  }
}
