package dev.holdfast.agents.directory;

import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import java.util.List;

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
}
