package dev.holdfast.agents.directory;

import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import java.util.List;
import java.util.Optional;

/// What the repository of some plan files knows about their commits.
public interface FilesHistory {

  /// The history of files that are in no repository.
  FilesHistory NONE =
      new FilesHistory() {
        @Override
        public Checkout.Ancestry ancestry(Commit own, Commit head) {
          return Checkout.Ancestry.UNKNOWN;
        }

        @Override
        public List<String> ancestors(Commit own) {
          return List.of();
        }

        @Override
        public String location() {
          return "";
        }
      };

  /// No answer is safe as a guess: from a planner that had the head, `APART` means a forced push.
  ///
  /// @throws dev.holdfast.agents.git.UnreadableRepositoryException if the repository gives no
  ///   answer
  Checkout.Ancestry ancestry(Commit own, Commit head);

  /// The keys of the nearest ancestors, as many as an [dev.holdfast.source.Offer] takes.
  List<String> ancestors(Commit own);

  /// The repository and the path in it, equal for all clones; empty if there is none.
  String location();

  /// The local branch that is checked out; empty if `HEAD` is detached or the files have no commit.
  default String checkedOutBranch() {
    return "";
  }

  /// Whether the clone shows that a commit is on a branch, by the rules of
  /// [dev.holdfast.agents.git.GitRepository#isOnBranch] and [FilesCheckout.Remote] for a job, and
  /// of [dev.holdfast.agents.git.GitRepository#isOnFollowedBranch] for a planner. A fetch or a push
  /// can change the answer although no plan file changes, so a planner asks in each of its steps.
  ///
  /// @throws dev.holdfast.agents.git.UnreadableRepositoryException if the repository gives no
  ///   answer
  default boolean isOnBranch(Commit own, String branch) {
    return false;
  }

  /// The remote from which a job has to fetch a branch before [#isOnBranch] can find a commit on
  /// it; empty if that method has decided without it.
  default Optional<String> remoteToFetch(String branch) {
    return Optional.empty();
  }

  /// The remote that decides [#isOnBranch] for a commit that the clone does not show on the branch.
  default Optional<String> decidingRemote(Commit own, String branch) {
    return Optional.empty();
  }

  /// The commit of the branch's remote ref, if the clone has not moved to it.
  ///
  /// @throws dev.holdfast.agents.git.UnreadableRepositoryException if the repository gives no
  ///   answer
  default Optional<Commit> fetched(String branch) {
    return Optional.empty();
  }

  /// Why the repository around the files cannot be read, with the next step. The files are then
  /// unversioned.
  default Optional<String> unreadable() {
    return Optional.empty();
  }
}
