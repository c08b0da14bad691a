package dev.holdfast.agents.git;

import dev.holdfast.source.Checkout.Ancestry;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;

/// Finds out once how two different commits are related.
///
/// Like `git merge-base`, it marks the ancestors of both, the newest first, and stops when only
/// common ancestors are left. So it reads the commits between the two, and not the history before
/// them. Times decide only the order of the work: a wrong clock cannot change the answer.
final class AncestryWalk {
  private static final int OF_OWN = 1;
  private static final int OF_HEAD = 2;
  private static final int OF_BOTH = OF_OWN | OF_HEAD;

  private static final class Node {
    private List<ObjectId> parents = List.of();
    private long seconds;
    private int marks;
  }

  private record Visit(Node node, long turn) {}

  private final ObjectReader reader;
  private final boolean isShallow;
  private final Map<ObjectId, Node> nodes = new HashMap<>();
  private final Set<ObjectId> missing = new HashSet<>();
  private final PriorityQueue<Visit> queue =
      new PriorityQueue<>(
          Comparator.<Visit>comparingLong(it -> -it.node().seconds).thenComparingLong(Visit::turn));

  /// The nodes in the queue that have only one mark.
  private final Set<Node> open = new HashSet<>();

  private long turns;

  AncestryWalk(ObjectReader reader, boolean isShallow) {
    this.reader = reader;
    this.isShallow = isShallow;
  }

  Ancestry between(ObjectId own, ObjectId head) throws IOException {
    Node ownNode = mark(own, OF_OWN);
    Node headNode = mark(head, OF_HEAD);
    if (!isShallow && !missing.isEmpty()) {
      // A complete clone has all ancestors of each of its commits.
      return ownNode.parents.contains(head) ? Ancestry.AFTER : Ancestry.APART;
    }
    while (!open.isEmpty() || (!queue.isEmpty() && gap().isPresent())) {
      Node next = queue.remove().node();
      open.remove(next);
      for (ObjectId parent : next.parents) {
        mark(parent, next.marks);
      }
      if (headNode.marks == OF_BOTH) {
        return Ancestry.AFTER;
      }
      if (ownNode.marks == OF_BOTH) {
        return Ancestry.BEFORE;
      }
    }
    Optional<ObjectId> gap = gap();
    if (gap.isPresent() && !isShallow) {
      throw new MissingObjectException(gap.get(), "commit");
    }
    return gap.isPresent() ? Ancestry.UNKNOWN : Ancestry.APART;
  }

  /// A missing commit that may have the head among its ancestors.
  private Optional<ObjectId> gap() {
    return missing.stream().filter(id -> nodes.get(id).marks == OF_OWN).findAny();
  }

  private Node mark(ObjectId id, int marks) throws IOException {
    Node node = nodes.containsKey(id) ? nodes.get(id) : read(id);
    if ((node.marks | marks) != node.marks) {
      node.marks |= marks;
      queue.add(new Visit(node, turns++));
      if (node.marks == OF_BOTH) {
        open.remove(node);
      } else {
        open.add(node);
      }
    }
    return node;
  }

  private Node read(ObjectId id) throws IOException {
    Node node = new Node();
    nodes.put(id, node);
    try {
      RawCommit commit = new RawCommit(reader, id);
      node.parents = commit.parents();
      node.seconds = commit.seconds();
    } catch (MissingObjectException _) {
      missing.add(id);
    }
    return node;
  }
}
