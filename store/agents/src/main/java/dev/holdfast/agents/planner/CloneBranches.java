package dev.holdfast.agents.planner;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.mapping.Advice;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.Offer;
import java.util.Optional;

/// Compares a clone with the production branch, for one planner or job.
///
/// The store has no repository, so it relies on its clients for two facts: which branch a commit is
/// on, and whether the commit descends from the last one that the store has accepted from the
/// production branch. For example, a job deploys commit P of a pull request, which is then squashed
/// into commit S of `main`. S does not descend from the head P. It passes because this class finds
/// that it is on `main`, and descends from the commit that `main` had before.
///
/// The methods that take a checkout may throw an
/// [dev.holdfast.agents.git.UnreadableRepositoryException].
///
/// @param required the branch of `--branch`; empty if the client is not strict
/// @param ofSource as the client has read it last
public record CloneBranches(FilesHistory history, String required, Optional<Branch> ofSource) {

  CloneBranches with(Optional<Branch> next) {
    return new CloneBranches(history, required, next);
  }

  boolean isStrict() {
    return !required.isEmpty();
  }

  /// The branch that a planner names in its reports; empty if it names none.
  String named() {
    return isStrict() ? required : checkedOut();
  }

  private String checkedOut() {
    return Branch.cut(history.checkedOutBranch());
  }

  /// Adds the branch that the commit is on. A commit gets the name of the production branch only if
  /// the clone shows that it is there, so an unpushed commit of a local `main` gets none. While the
  /// source has no branch, the checked-out one may become it, and is therefore tested in the same
  /// way.
  Checkout labelled(Checkout plain) {
    if (plain.commit().isEmpty()) {
      return plain;
    }
    String local = checkedOut();
    String production = isStrict() ? required : ofSource.map(Branch::name).orElse(local);
    if (!production.isEmpty() && history.isOnBranch(plain.commit().get(), production)) {
      return plain.on(production);
    }
    return plain.on(local.equals(production) ? "" : local);
  }

  /// @param isOwn false for the checkout of a head, whose commit the clone may lack
  Offer.BranchCheck check(Checkout offered, boolean isOwn) {
    Optional<Commit> last = ofSource.flatMap(Branch::last);
    Checkout.Ancestry ancestry = Checkout.Ancestry.UNKNOWN;
    if (last.isPresent() && offered.commit().isPresent()) {
      ancestry =
          isOwn ? history.ancestry(offered.commit().get(), last.get()) : Checkout.Ancestry.APART;
    }
    return new Offer.BranchCheck(
        last.map(Commit::key).orElse(""), ancestry, isStrict(), history.unreadable().isPresent());
  }

  /// Whether a clean commit of this checkout is a later one of the production branch than the store
  /// knows.
  boolean isAfterLast(Checkout labelled) {
    return ofSource
        .filter(it -> it.name().equals(labelled.branch()) && !it.lastKey().equals(labelled.key()))
        .filter(it ->
            it.last().isEmpty()
                || history.ancestry(labelled.commit().orElseThrow(), it.last().get())
                    == Checkout.Ancestry.AFTER)
        .isPresent();
  }

  /// Why a strict client may not offer the files of some zone, with the next step.
  public Optional<String> firstObjection(Iterable<DirectoryContents.Zone> zones) {
    Optional<DirectoryContents.Zone> passed = Optional.empty();
    for (DirectoryContents.Zone zone : zones) {
      if (isStrict() && !passed.equals(Optional.of(zone))) {
        Optional<String> objection =
            zone.checkout()
                .map(it -> objection(labelled(it), zone.isEdited()))
                .orElse(zone.problem());
        if (objection.isPresent()) {
          return objection;
        }
        passed = Optional.of(zone);
      }
    }
    return Optional.empty();
  }

  /// The text is the same for all zones of a commit, so that they share one line in the drift.
  Optional<String> objection(Checkout labelled, boolean isEdited) {
    if (!isStrict() || (labelled.branch().equals(required) && !isEdited)) {
      return Optional.empty();
    }
    String rule =
        Advice.command("--branch %s publishes only clean commits of that branch", required);
    if (labelled.number() > 0) {
      return Optional.of(
          rule + ", and the files have a version number. Remove holdfast.version, or the option");
    }
    if (labelled.commit().isEmpty()) {
      return Optional.of(
          rule
              + history
                  .unreadable()
                  .map(". %s"::formatted)
                  .orElse(
                      ", and the files are in no commit. Commit and push them, or remove the option"));
    }
    String commit = labelled.commit().get().shortId();
    if (labelled.branch().equals(required)) {
      return Optional.of(
          "%s, and the files differ from commit %s. Commit and push the edit, or discard it with 'git restore'"
              .formatted(rule, commit));
    }
    Optional<String> asked = history.decidingRemote(labelled.commit().get(), required);
    if (asked.isPresent()) {
      return Optional.of(
          "%s, and commit %s is not on it at the remote %s. Merge and push the commit. If that remote is a mirror, update it"
              .formatted(rule, commit, asked.get()));
    }
    Optional<String> remote = history.remoteToFetch(required);
    if (remote.isPresent()) {
      return Optional.of(
          "%s, and this clone lacks the branch, so it cannot show that commit %s is on it. "
                  .formatted(rule, commit)
              + fetchAdvice(remote.get(), required));
    }
    return Optional.of(
        "%s, and commit %s is not on it. ".formatted(rule, commit)
            + Advice.command(
                "Merge and push the commit, or move the clone back with 'git checkout -B %s %s'",
                required, "origin/" + required));
  }

  /// The sentence that tells a job how to get a branch into its clone, without its full stop.
  public static String fetchAdvice(String remote, String branch) {
    return Advice.command(
        "Run 'git fetch %s %s' first",
        remote, "refs/heads/%1$s:refs/remotes/origin/%1$s".formatted(branch));
  }
}
