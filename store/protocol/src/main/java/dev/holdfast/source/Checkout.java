package dev.holdfast.source;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.util.Optional;

/// The place of plan files in their history: a commit, a number, or neither.
///
/// @param number 0 if the files have none
/// @param branch that the commit is known to be on, or the empty text. It is no part of the
///   identity of a version, so compare checkouts by their [#key]
public record Checkout(
    Optional<Commit> commit,
    long number,
    @Since(value = Feature.BRANCHES, dispensable = true) String branch) {

  /// That of files without an order.
  public static final Checkout NONE = new Checkout(Optional.empty(), 0);

  /// How the commit of some files stands to the commit of the head. Only a clone of the repository
  /// can find that out.
  public enum Ancestry {
    /// The head's commit is an ancestor of this one.
    AFTER,
    /// This commit is an ancestor of the head's.
    BEFORE,
    /// The head's commit is no ancestor of this one. The clone may lack it.
    APART,
    /// The clone is too shallow to show it, or one side has no commit.
    UNKNOWN
  }

  public Checkout {
    if (number < 0 || (number > 0 && commit.isPresent())) {
      throw new IllegalArgumentException(
          "plan files have a commit or a positive number, and not both");
    }
    branch = commit.isPresent() ? Branch.cut(branch) : "";
  }

  public Checkout(Optional<Commit> commit, long number) {
    this(commit, number, "");
  }

  public static Checkout of(Commit commit) {
    return new Checkout(Optional.of(commit), 0);
  }

  public static Checkout of(long number) {
    return new Checkout(Optional.empty(), number);
  }

  public Checkout on(String otherBranch) {
    return new Checkout(commit, number, otherBranch);
  }

  public boolean isOrdered() {
    return commit.isPresent() || number > 0;
  }

  public boolean isComparableWith(Checkout other) {
    return (commit.isPresent() && other.commit.isPresent()) || (number > 0 && other.number > 0);
  }

  /// Identifies the commit or the number. It is empty for files without an order.
  public String key() {
    return commit.map(Commit::key).orElse(number > 0 ? "#" + number : "");
  }

  /// Whether a [#key] is that of a commit.
  public static boolean isCommit(String key) {
    return !key.isEmpty() && !key.startsWith("#");
  }

  /// For people. Histories and the audit log store this text, so other words need a new format.
  public String text(boolean isEdited) {
    return commit
        .map(it ->
            "commit %s%s%s by %s: %s"
                .formatted(
                    it.shortId(),
                    branch.isEmpty() ? "" : " on " + branch,
                    isEdited ? " (edited)" : "",
                    it.author(),
                    it.subject()))
        .orElse(number > 0 ? "version " + number : "files without a commit or number");
  }
}
