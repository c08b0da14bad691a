package dev.holdfast.chaos.commits;

import dev.holdfast.agents.git.GitRepository;
import dev.holdfast.chaos.answer.PlanAddresses;
import dev.holdfast.chaos.answer.Question;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.MergeCommand;
import org.eclipse.jgit.api.MergeResult;
import org.eclipse.jgit.api.ResetCommand;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.StoredConfig;

/// The repository with the plan file of one zone. Its commits are numbered from 1.
///
/// Each commit changes only one name. So a late planner has names that no newer plan protects by
/// the fence, and a lost commit is not covered up by the next one.
final class PlanRepository implements AutoCloseable {

  static final String ZONE = "commits.example.";
  static final List<String> LABELS = List.of("api", "mail", "www");
  static final String PLANS = "plans";

  static {
    // That class keeps the user's settings, such as hooks and signing, away from JGit.
    try {
      MethodHandles.lookup().ensureInitialized(GitRepository.class);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException("GitRepository is public", impossible);
    }
  }

  private final Path directory;
  private final Git git;
  private final List<ObjectId> commits = new ArrayList<>();

  PlanRepository(Path directory) throws IOException, GitAPIException {

    this.directory = directory;
    Files.createDirectories(directory.resolve(PLANS));
    this.git = Git.init().setDirectory(directory.toFile()).call();
    collectGarbageInForeground(git);
    commit();
  }

  /// A collection in the background locks the branch, and a pull can then fail halfway.
  private static void collectGarbageInForeground(Git repository) throws IOException {
    StoredConfig config = repository.getRepository().getConfig();
    config.setBoolean("gc", null, "autoDetach", false);
    config.save();
  }

  /// The number of the commit whose addresses `label` has in the files of `commit`.
  static int lastChange(String label, int commit) {
    return Math.max(1, commit - Math.floorMod(commit - LABELS.indexOf(label), LABELS.size()));
  }

  void commit() throws IOException, GitAPIException {
    int number = newest() + 1;
    Files.write(
        directory.resolve(PLANS, ZONE + "yaml"),
        LABELS.stream()
            .map(label ->
                "%s: {type: A, ttl: 5, values: %s}"
                    .formatted(
                        label, PlanAddresses.of(lastChange(label, number), Question.Family.A)))
            .toList());
    git.add().addFilepattern(PLANS).call();
    PersonIdent author = new PersonIdent("chaos run", "chaos@example.net");
    commits.add(
        git.commit()
            .setAuthor(author)
            .setCommitter(author)
            .setMessage("Change " + number)
            .call()
            .copy());
  }

  int newest() {
    return commits.size();
  }

  /// Makes a clone in `target` that has the files of `commit`.
  void cloneTo(Path target, int commit) throws IOException, GitAPIException {
    try (Git clone =
        Git.cloneRepository()
            .setURI(directory.toUri().toString())
            .setDirectory(target.toFile())
            .call()) {
      collectGarbageInForeground(clone);
      clone
          .reset()
          .setMode(ResetCommand.ResetType.HARD)
          .setRef(commits.get(commit - 1).name())
          .call();
    }
  }

  /// Moves the clone in `target` forward to the newest commit.
  void pull(Path target) throws IOException, GitAPIException {
    try (Git clone = Git.open(target.toFile())) {
      clone.fetch().call();
      MergeResult merge =
          clone
              .merge()
              .include(commits.getLast())
              .setFastForward(MergeCommand.FastForwardMode.FF_ONLY)
              .call();
      if (!merge.getMergeStatus().isSuccessful()) {
        throw new IOException(
            "cannot pull commit %d into %s: %s".formatted(newest(), target, merge));
      }
    }
  }

  @Override
  public void close() {
    git.close();
  }
}
