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
/// the folders that are asked for, and no contents, so a partial clone has all that it needs.
public final class CommittedFiles implements AutoCloseable {

  private record Folder(GitRepository repository, Map<String, Entry> entries) {}

  private final GitRepository repository;
  private final String commit;
  private final boolean isCheckedOut;
  private final Map<Path, Folder> folders = new HashMap<>();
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

  /// A partial clone may lack the folders of a commit that is not checked out. They count as empty.
  public static CommittedFiles ofOther(GitRepository repository, String commit) {
    return new CommittedFiles(repository, commit, false);
  }

  public Optional<Entry> find(Path real) {
    return Optional.ofNullable(real.getParent())
        .map(parent -> entries(parent).get(real.getFileName().toString()));
  }

  public Map<String, Entry> entries(Path real) {
    return folder(real).entries();
  }

  /// Describes a submodule around a path that was asked for, if its files may be those of another
  /// commit.
  public Optional<String> unfinishedSubmodule(Path real) {
    return Stream.concat(
            outdated.stream().filter(real::startsWith),
            submodules.stream()
                .filter(it -> real.startsWith(it.folder().root()) && isMoving(it))
                .map(it -> it.folder().root()))
        .findFirst()
        .map(it ->
            it
                + ": the submodule is not at the commit that its repository names; run 'git submodule update --init'");
  }

  private boolean isMoving(GitRepository submodule) {
    return submodule.folder().unfinishedWrite().isPresent()
        || submodule.hasIndexOfOtherCommit(find(submodule.folder().root()).orElseThrow().id());
  }

  public boolean hasOutdatedSubmodule() {
    return !outdated.isEmpty();
  }

  private Folder folder(Path real) {
    Folder known = folders.get(real);
    if (known == null) {
      known = read(real);
      folders.put(real, known);
    }
    return known;
  }

  private Folder read(Path real) {
    if (real.equals(repository.folder().root())) {
      return tree(repository, repository.treeOf(commit));
    }
    Entry entry = find(real).orElse(null);
    if (entry != null && entry.kind() == Kind.FOLDER) {
      return tree(folder(real.getParent()).repository(), entry.id());
    }
    if (entry != null && entry.kind() == Kind.SUBMODULE) {
      if (GitFolder.isRoot(real)) {
        GitRepository submodule = GitRepository.open(new GitFolder(real));
        submodules.add(submodule);
        if (submodule.head().equals(Optional.of(entry.id()))) {
          return tree(submodule, submodule.treeOf(entry.id()));
        }
      }
      outdated.add(real);
    }
    return new Folder(repository, Map.of());
  }

  private Folder tree(GitRepository owner, String id) {
    return new Folder(owner, isCheckedOut || owner.has(id) ? owner.entries(id) : Map.of());
  }

  @Override
  public void close() {
    submodules.forEach(GitRepository::close);
  }
}
