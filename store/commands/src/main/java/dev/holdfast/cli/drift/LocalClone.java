package dev.holdfast.cli.drift;

import dev.holdfast.agents.git.GitRepository;
import dev.holdfast.agents.git.UnreadableRepositoryException;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.server.drift.CommitProgress;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.v1.GitCommit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The git clone in which `drift --wait` runs, if there is one. It resolves revisions such as
/// `HEAD`, and knows the commits that the store does not: old ones, and those that the shallow
/// clone of a planner has skipped.
final class LocalClone {
  private final Path directory;
  private final Console console;
  private final Set<String> asked = new HashSet<>();
  private boolean isUnreadable;

  LocalClone(Path directory, Console console) {
    this.directory = directory;
    this.console = console;
  }

  /// An id or a number stays as it is, and needs no clone.
  String resolve(String revision) throws IOException {
    if (CommitProgress.isCommitOrNumber(revision)) {
      return revision;
    }
    Optional<Commit> found =
        revision.isBlank() ? Optional.empty() : read(git -> git.resolve(revision));
    return found
        .orElseThrow(() ->
            CommandException.usage(
                "--wait: '%s' names no commit. Give at least 7 digits of its id, or the number of a version. In a git clone, a revision such as HEAD works too."
                    .formatted(revision)))
        .id();
  }

  /// The ids of those `heads` that descend from the commit. Each head is examined once.
  List<String> newDescendants(String commit, List<GitCommit> heads) throws IOException {
    List<String> fresh =
        heads.stream().map(GitCommit::getId).filter(it -> !asked.contains(it)).toList();
    asked.addAll(fresh);
    if (fresh.isEmpty() || !CommitProgress.isCommit(commit)) {
      return List.of();
    }
    // A tag may look like an id or a number, and mean another commit.
    String digits = commit.toLowerCase(Locale.ROOT);
    return read(git ->
            git.resolve(digits)
                .filter(own -> own.id().startsWith(digits))
                .map(own ->
                    fresh.stream()
                        .filter(head -> git.ancestry(head, own.id()) == Checkout.Ancestry.AFTER)
                        .toList()))
        .orElse(List.of());
  }

  private <T> Optional<T> read(Function<GitRepository, Optional<T>> question) throws IOException {
    try {
      Optional<GitRepository> found =
          isUnreadable ? Optional.empty() : GitRepository.around(directory);
      if (found.isEmpty()) {
        return Optional.empty();
      }
      try (GitRepository git = found.get()) {
        return question.apply(git);
      }
    } catch (UnreadableRepositoryException failure) {
      isUnreadable = true;
      console.note("Warning: the clone is not used. " + failure.getMessage());
      return Optional.empty();
    }
  }
}
