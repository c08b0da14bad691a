package dev.holdfast.agents.git;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// The top directory of a clone, a worktree or a submodule.
///
/// @param root a path without symbolic links
public record GitDirectory(Path root) {

  private static final String POINTER = "gitdir:";
  private static final int MAX_LINE = 4096;

  /// The nearest such directory at or above a path that has no symbolic links.
  public static Optional<GitDirectory> around(Path real) {
    for (Path directory = real; directory != null; directory = directory.getParent()) {
      if (isRoot(directory)) {
        return Optional.of(new GitDirectory(directory));
      }
    }
    return Optional.empty();
  }

  /// Like git, this passes over a directory `.git` that is no repository. Unlike git, it takes one
  /// that has lost only some of its parts, so that the damage is reported.
  static boolean isRoot(Path directory) {
    Path git = directory.resolve(".git");
    return Files.isDirectory(git)
        ? !Stream.of("HEAD", "config", "refs", "index").map(git::resolve).allMatch(Files::notExists)
        : Files.exists(git, LinkOption.NOFOLLOW_LINKS);
  }

  /// The directory with `HEAD` and the index. In a worktree or submodule, `.git` is a file that
  /// names it.
  Path metadata() throws IOException {
    Path git = root.resolve(".git");
    if (!Files.isRegularFile(git)) {
      return git.toRealPath();
    }
    String line = firstLine(git);
    if (!line.startsWith(POINTER)) {
      throw new IOException(git + " does not begin with " + POINTER);
    }
    return root.resolve(line.substring(POINTER.length()).strip()).toRealPath();
  }

  static String firstLine(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_LINE), StandardCharsets.UTF_8)
          .lines()
          .findFirst()
          .orElse("");
    }
  }

  /// Describes an operation that checks out commits which nobody has chosen as its result.
  public Optional<String> unfinishedSeries() {
    return firstOf("rebase-merge", "rebase-apply", "BISECT_START")
        .map(it ->
            it
                + ": a rebase or bisection is not finished; finish or abort it, as 'git status' describes");
  }

  /// Describes an operation that may have written only some of its files.
  public Optional<String> unfinishedWrite() {
    return firstOf("index.lock", "HEAD.lock")
        .map(it ->
            it
                + ": git is changing the files; if no git is running, delete this file and repeat the git command")
        .or(() ->
            firstOf("MERGE_HEAD", "CHERRY_PICK_HEAD", "REVERT_HEAD")
                .map(it ->
                    it
                        + ": a merge, cherry-pick or revert is not finished; finish or abort it, as 'git status' describes"));
  }

  private Optional<Path> firstOf(String... names) {
    try {
      return Stream.of(names).map(metadata()::resolve).filter(Files::exists).findFirst();
    } catch (IOException | InvalidPathException _) {
      // Git cannot work in this directory either. GitRepository reports the damage where it
      // matters.
      return Optional.empty();
    }
  }
}
