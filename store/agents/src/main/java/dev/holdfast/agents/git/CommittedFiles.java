package dev.holdfast.agents.git;

import dev.holdfast.agents.git.GitRepository.Entry;
import dev.holdfast.agents.git.GitRepository.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The files of one commit and of its submodules, by their paths in the work tree. It reads only
/// the directories that are asked for, and no contents, so a partial clone has all that it needs.
public final class CommittedFiles implements AutoCloseable {

  private record Directory(GitRepository repository, Map<String, Entry> entries) {}

  private final GitRepository repository;
  private final String commit;
  private final boolean isCheckedOut;
  private final Map<Path, Directory> directories = new HashMap<>();
  private final List<GitRepository> submodules = new ArrayList<>();

  /// The submodules that are not at the commit that this commit gives them.
  private final Set<Path> outdated = new HashSet<>();

  private CommittedFiles(GitRepository repository, String commit, boolean isCheckedOut) {
    this.repository = repository;
    this.commit = commit;
    this.isCheckedOut = isCheckedOut;
  }

  public static CommittedFiles ofHead(GitRepository repository, String commit) {
    return new CommittedFiles(repository, commit, true);
  }

  /// A partial clone may lack the directories of a commit that is not checked out. They count as
  /// empty.
  public static CommittedFiles ofOther(GitRepository repository, String commit) {
    return new CommittedFiles(repository, commit, false);
  }

  public Optional<Entry> find(Path real) {
    return Optional.ofNullable(real.getParent())
        .map(parent -> entries(parent).get(real.getFileName().toString()));
  }

  public Map<String, Entry> entries(Path real) {
    return directory(real).entries();
  }

  /// Describes a submodule around a path that was asked for, if its files may be those of another
  /// commit.
  public Optional<String> unfinishedSubmodule(Path real) {
    return Stream.concat(
            outdated.stream().filter(real::startsWith),
            submodules.stream()
                .filter(it -> real.startsWith(it.directory().root()) && isMoving(it))
                .map(it -> it.directory().root()))
        .findFirst()
        .map(it ->
            it
                + ": the submodule is not at the commit that its repository names; run 'git submodule update --init'");
  }

  private boolean isMoving(GitRepository submodule) {
    return submodule.directory().unfinishedWrite().isPresent()
        || submodule.hasIndexOfOtherCommit(find(submodule.directory().root()).orElseThrow().id());
  }

  public boolean hasOutdatedSubmodule() {
    return !outdated.isEmpty();
  }

  private Directory directory(Path real) {
    Directory known = directories.get(real);
    if (known == null) {
      known = read(real);
      directories.put(real, known);
    }
    return known;
  }

  private Directory read(Path real) {
    if (real.equals(repository.directory().root())) {
      return tree(repository, repository.treeOf(commit));
    }
    Entry entry = find(real).orElse(null);
    if (entry != null && entry.kind() == Kind.DIRECTORY) {
      return tree(directory(real.getParent()).repository(), entry.id());
    }
    if (entry != null && entry.kind() == Kind.SUBMODULE) {
      if (GitDirectory.isRoot(real)) {
        GitRepository submodule = GitRepository.open(new GitDirectory(real));
        submodules.add(submodule);
        if (submodule.head().equals(Optional.of(entry.id()))) {
          return tree(submodule, submodule.treeOf(entry.id()));
        }
      }
      outdated.add(real);
    }
    return new Directory(repository, Map.of());
  }

  private Directory tree(GitRepository owner, String id) {
    return new Directory(owner, isCheckedOut || owner.has(id) ? owner.entries(id) : Map.of());
  }

  @Override
  public void close() {
    submodules.forEach(GitRepository::close);
  }
}
