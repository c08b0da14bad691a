package dev.holdfast.agents.git;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jgit.internal.storage.io.BlockSource;
import org.eclipse.jgit.internal.storage.reftable.MergedReftable;
import org.eclipse.jgit.internal.storage.reftable.ReftableReader;
import org.eclipse.jgit.lib.BranchConfig;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;

/// `HEAD` and the branches of a clone or worktree.
final class References {

  /// Git deletes tables when it compacts them, which may happen after their list was read.
  private static final int MAX_TABLE_READS = 3;

  private final Repository repository;
  private final Path ownTables;

  References(Repository repository) {
    this.repository = repository;
    this.ownTables = repository.getDirectory().toPath().resolve("reftable/tables.list");
  }

  boolean isLinkedWorktree() {
    return !repository.getDirectory().equals(repository.getCommonDirectory());
  }

  /// A worktree of a reftable clone has its `HEAD` in a table of its own. JGit reads only the
  /// common table, and would return the `HEAD` of the main clone.
  boolean hasOwnTable() {
    return isLinkedWorktree() && Files.exists(ownTables);
  }

  /// The branch that `HEAD` names, or `HEAD` itself if it is detached.
  Ref head() throws IOException {
    Ref head = hasOwnTable() ? headOfOwnTable() : repository.exactRef(Constants.HEAD);
    if (head == null) {
      throw new IOException("HEAD names no commit");
    }
    if (!head.isSymbolic() || head.getObjectId() != null) {
      return head.getLeaf();
    }
    // The branches of a worktree are in the common table.
    Ref branch = repository.exactRef(head.getLeaf().getName());
    return (branch == null ? head : branch).getLeaf();
  }

  private Ref headOfOwnTable() throws IOException {
    for (int attempt = 1; ; attempt++) {
      List<ReftableReader> tables = new ArrayList<>();
      try {
        for (String name : Files.readAllLines(ownTables)) {
          tables.add(
              new ReftableReader(
                  BlockSource.from(new FileInputStream(ownTables.resolveSibling(name).toFile()))));
        }
        return new MergedReftable(tables).exactRef(Constants.HEAD);
      } catch (FileNotFoundException compacted) {
        if (attempt == MAX_TABLE_READS) {
          throw compacted;
        }
      } finally {
        for (ReftableReader table : tables) {
          table.close();
        }
      }
    }
  }

  Optional<String> localTip(String branch) throws IOException {
    return tip(Constants.R_HEADS + branch);
  }

  /// The branch of this name at the remote that the local branch tracks, or else at `origin` or at
  /// another remote. If no remote has the name, it is the upstream of the local branch.
  Optional<String> remoteTip(String branch) throws IOException {
    BranchConfig local = new BranchConfig(repository.getConfig(), branch);
    List<String> names =
        Stream.concat(
                Stream.of(
                        Stream.ofNullable(local.getRemote()),
                        Stream.of(Constants.DEFAULT_REMOTE_NAME),
                        repository.getRemoteNames().stream().sorted())
                    .flatMap(it -> it)
                    .map(remote -> Constants.R_REMOTES + remote + "/" + branch),
                Stream.ofNullable(local.getRemoteTrackingBranch()))
            .distinct()
            .toList();
    for (String name : names) {
      Optional<String> tip = tip(name);
      if (tip.isPresent()) {
        return tip;
      }
    }
    return Optional.empty();
  }

  /// The commit that the last fetch got for a branch. Git writes a line into `FETCH_HEAD` for each
  /// thing that it fetches: the id, a flag and a description, separated by tabs. It never
  /// translates the description, and reads it itself for the message of a merge.
  Optional<String> fetchedTip(String branch) throws IOException {
    Path file = repository.getDirectory().toPath().resolve(Constants.FETCH_HEAD);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String description = "branch '%s' of ".formatted(branch);
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.split("\t", 3))
        .filter(it -> it.length == 3 && ObjectId.isId(it[0]) && it[2].startsWith(description))
        .map(it -> it[0])
        .findFirst();
  }

  boolean hasRemoteRefs() throws IOException {
    return !repository.getRefDatabase().getRefsByPrefix(Constants.R_REMOTES).isEmpty();
  }

  private Optional<String> tip(String name) throws IOException {
    return Repository.isValidRefName(name)
        ? Optional.ofNullable(repository.exactRef(name)).map(Ref::getObjectId).map(ObjectId::name)
        : Optional.empty();
  }
}
