package dev.holdfast.spec.trace;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Numbers the commits that become the head of one zone, because `Holdfast.tla` has its commits on
/// one line.
///
/// The order comes from what clients have read in git, and not from the store's decision. A commit
/// that is later than the head gets the next number, and any other one a lower number, which the
/// model refuses. People may go back on purpose: an operator accepts the commit, or all planners
/// leave the head for it. Like a rollback, that is a new change, and gets the next number too.
final class CommitOrder {

  /// Leaves room for a lower number above 0, which stands for no commit.
  static final long FIRST = 2;

  /// The former heads and their ancestors, since people last went back.
  private final Set<String> superseded = new HashSet<>();

  private Fields head;
  private long number = FIRST;

  CommitOrder(Fields first) {
    this.head = first;
    superseded.addAll(ancestors(first));
  }

  /// Makes `commit` the head, and returns its number.
  ///
  /// @param zone the commit's member for this zone
  long accept(Fields commit, Fields zone) {
    String key = commit.text("key");
    if (!key.equals(head.text("key"))) {
      if (isLater(commit, zone)) {
        superseded.add(head.text("key"));
      } else if (zone.flag("accepted") || zone.flag("left_by_all")) {
        superseded.clear();
      } else {
        return number - 1;
      }
      number++;
    }
    head = commit;
    superseded.addAll(ancestors(commit));
    return number;
  }

  private boolean isLater(Fields commit, Fields zone) {
    if (head.has("number")) {
      return commit.number("number", 0) > head.number("number");
    }
    if (!head.has("time")) {
      // The head's files have no order.
      return true;
    }
    if (!commit.has("time") || superseded.contains(commit.text("key"))) {
      return false;
    }
    // A commit of the production branch replaces a head from a side branch, as after a squash
    // merge.
    return switch (zone.text("ancestry")) {
      case "after" -> true;
      case "before" -> false;
      case "apart" -> zone.flag("on_branch");
      default -> zone.flag("on_branch") || commit.instant("time").isAfter(head.instant("time"));
    };
  }

  private static List<String> ancestors(Fields commit) {
    return commit.has("ancestors") ? commit.texts("ancestors") : List.of();
  }

  /// Describes the move of the head to `commit`.
  String moveTo(Fields commit) {
    return "%s after %s".formatted(text(commit), text(head));
  }

  static String text(Fields commit) {
    if (commit.has("number")) {
      return "version " + commit.number("number");
    }
    return commit.has("time") ? "commit " + commit.text("key") : "files without a commit";
  }
}
