package dev.holdfast.agents.directory;

import dev.holdfast.agents.git.BlobId;
import dev.holdfast.agents.git.CommittedFiles;
import dev.holdfast.agents.git.GitRepository;
import dev.holdfast.agents.git.UnreadableRepositoryException;
import dev.holdfast.source.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Compares the files of zones with the commit that is checked out.
///
/// Files that equal the commit belong to it, whatever git is doing to others. Files that differ are
/// an edit only if nothing suggests that git has stopped halfway between two commits. Create the
/// comparison after reading the files: a git that wrote them has by then left a lock, another index
/// or another `HEAD`.
final class CommitComparison implements AutoCloseable {

  private final GitRepository repository;
  private final String head;
  private final Links links;
  private final CommittedFiles committed;
  private final Checkout checkout;
  private final Optional<String> series;
  private final Map<String, CommittedFiles> others = new HashMap<>();

  /// Read when the first file differs, because the index of a large repository is large.
  private Optional<Traces> traces = Optional.empty();

  /// @param fetched a commit that a pull has not reached
  /// @param left the commit before the last reset or pull
  private record Traces(
      Optional<String> unfinished,
      Optional<GitRepository.Noted> fetched,
      Optional<GitRepository.Noted> left) {}

  CommitComparison(GitRepository repository, String head, Links links) {
    this.repository = repository;
    this.head = head;
    this.links = links;
    this.checkout = Checkout.of(repository.commit(head));
    this.series = repository.directory().unfinishedSeries();
    this.committed = CommittedFiles.ofHead(repository, head);
  }

  Collection<String> names(Path directory) throws IOException {
    return committed.entries(links.real(directory)).keySet();
  }

  boolean hasOutdatedSubmodule() {
    return committed.hasOutdatedSubmodule();
  }

  boolean tracks(Path file) throws IOException {
    return committed.find(links.real(file)).isPresent();
  }

  /// @param files all files on which the zone's contents depend
  /// @param expected the plan files that the commit has for the zone
  /// @param isTracked whether the commit has any plan file of the zone
  CheckoutResult compare(Map<Path, DiskFile> files, List<Path> expected, boolean isTracked)
      throws IOException {
    if (series.isPresent()) {
      return new CheckoutResult.Unfinished(series.get());
    }
    List<Path> different = new ArrayList<>();
    for (Map.Entry<Path, DiskFile> file : files.entrySet()) {
      if (has(committed, file.getValue()) && hasLinksTo(file.getKey())) {
        file.getValue().markCommitted();
      } else {
        different.add(file.getKey());
      }
    }
    for (Path file : expected) {
      if (!files.containsKey(file) && !isPlainDirectory(links.real(file))) {
        different.add(file);
      }
    }
    try {
      for (Path file : different) {
        Optional<String> reason = whyNoEdit(file, Optional.ofNullable(files.get(file)));
        if (reason.isPresent()) {
          return new CheckoutResult.Unfinished(reason.get());
        }
      }
    } catch (UnreadableRepositoryException e) {
      // The zones without edits do not need the index.
      return new CheckoutResult.Unreadable(e.getMessage());
    }
    if (!different.isEmpty() && !files.values().stream().allMatch(DiskFile::isUnchanged)) {
      return new CheckoutResult.Changing();
    }
    return isTracked
        ? new CheckoutResult.Known(checkout, !different.isEmpty())
        : CheckoutResult.UNORDERED;
  }

  private boolean isPlainDirectory(Path real) {
    return Files.isDirectory(real) && committed.unfinishedSubmodule(real).isEmpty();
  }

  private static boolean has(CommittedFiles commit, DiskFile file) throws IOException {
    Optional<GitRepository.Entry> entry = commit.find(file.real());
    return entry.isPresent() && file.matches(entry.get().id());
  }

  /// Links that git does not track, such as that of git-sync, are not compared.
  private boolean hasLinksTo(Path file) throws IOException {
    for (Links.Link link : links.resolution(file).links()) {
      if (committed
          .find(link.path())
          .filter(it -> !it.id().equals(BlobId.ofLink(link.target().toString())))
          .isPresent()) {
        return false;
      }
    }
    return true;
  }

  /// @param present is empty if only the commit has the file
  private Optional<String> whyNoEdit(Path file, Optional<DiskFile> present) throws IOException {
    Path real = links.real(file);
    Optional<String> unfinished =
        committed.unfinishedSubmodule(real).or(() -> traces().unfinished());
    if (unfinished.isPresent() || !hasLinksTo(file)) {
      return unfinished;
    }
    if (isAsIn(traces().fetched(), real, present)) {
      return Optional.of(
          file
              + ": it is as in the fetched commit, which is not checked out; finish the pull, or commit the file");
    }
    Instant changed =
        present.map(DiskFile::stamp).orElseGet(() -> FileStamp.of(real.getParent())).changed();
    if (present.filter(DiskFile::wasCommitted).isPresent()
        || isAsIn(traces().left().filter(it -> changed.isBefore(it.at())), real, present)) {
      return Optional.of(
          file
              + ": HEAD has moved, but this file is as in the commit before; restore it with git, or commit it");
    }
    return Optional.empty();
  }

  private boolean isAsIn(
      Optional<GitRepository.Noted> commit, Path real, Optional<DiskFile> present)
      throws IOException {
    if (commit.isEmpty()) {
      return false;
    }
    CommittedFiles other =
        others.computeIfAbsent(commit.get().id(), id -> CommittedFiles.ofOther(repository, id));
    return present.isPresent() ? has(other, present.get()) : other.find(real).isEmpty();
  }

  private Traces traces() {
    if (traces.isEmpty()) {
      traces =
          Optional.of(
              new Traces(
                  repository.directory().unfinishedWrite().or(this::otherIndex),
                  repository
                      .noted("FETCH_HEAD")
                      .filter(it -> repository.ancestry(head, it.id()) != Checkout.Ancestry.AFTER),
                  repository.noted("ORIG_HEAD")));
    }
    return traces.get();
  }

  private Optional<String> otherIndex() {
    return repository.hasIndexOfOtherCommit(head)
        ? Optional.of(
            repository.directory().root()
                + ": git's index is not that of HEAD, as during a checkout; repeat the git command, or commit the changes")
        : Optional.empty();
  }

  @Override
  public void close() {
    committed.close();
    others.values().forEach(CommittedFiles::close);
  }
}
