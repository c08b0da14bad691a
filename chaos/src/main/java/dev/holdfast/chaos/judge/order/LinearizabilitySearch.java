package dev.holdfast.chaos.judge.order;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Searches for an order of the operations at one name that explains all responses and keeps
/// operations in order that did not overlap. This is the search of Wing and Gong, with Lowe's cache
/// of visited sets of operations and registers.
///
/// A visited set of certain operations is a prefix, in order of their start, and a few more; so a
/// step costs as much as there are operations in progress at a time. Operations of unknown outcome
/// would multiply the sets by all their subsets. They are tried last, because most of them never
/// happened or were never seen. A state with the same register, the same certain operations and
/// fewer unknown ones can continue in every way that one with more can, so the latter is not
/// searched again.
final class LinearizabilitySearch {

  /// The result of a search.
  sealed interface Result {

    record Explained() implements Result {}

    /// @param done the largest number of operations that could be ordered
    /// @param register the contents of the name then
    /// @param stuck the operations of which one must come next, and none can
    record Unexplained(int done, Register register, List<NameOperation> stuck) implements Result {}

    record OutOfTime(long steps) implements Result {}
  }

  /// @param done certain operations
  private record SearchState(BitSet done, Register register) {}

  /// @param used operations of unknown outcome
  private record Node(SearchState searchState, BitSet used) {}

  private record Frame(Node node, Iterator<Integer> next) {}

  private final List<NameOperation> operations;
  private final int certain;
  private final long deadlineNanos;
  private final Map<SearchState, List<BitSet>> tried = new HashMap<>();
  private Node furthest = new Node(new SearchState(new BitSet(), Register.EMPTY), new BitSet());
  private long steps;

  private LinearizabilitySearch(List<NameOperation> operations, long deadlineNanos) {
    this.operations =
        operations.stream().sorted(Comparator.comparing(NameOperation::invoked)).toList();
    this.certain = (int) operations.stream().filter(NameOperation::must).count();
    this.deadlineNanos = deadlineNanos;
  }

  /// @param deadlineNanos of [System#nanoTime]
  static Result run(List<NameOperation> operations, long deadlineNanos) {
    return new LinearizabilitySearch(operations, deadlineNanos).run();
  }

  private Result run() {
    Deque<Frame> path = new ArrayDeque<>();
    path.push(frame(furthest));
    while (!path.isEmpty()) {
      if (furthest.searchState().done().cardinality() == certain) {
        return new Result.Explained();
      }
      if (System.nanoTime() > deadlineNanos) {
        return new Result.OutOfTime(steps);
      }
      Frame top = path.peek();
      if (top.next().hasNext()) {
        steps++;
        next(top.node(), top.next().next()).ifPresent(node -> path.push(frame(node)));
      } else {
        path.pop();
      }
    }
    return new Result.Unexplained(
        furthest.searchState().done().cardinality(),
        furthest.searchState().register(),
        candidates(furthest).map(operations::get).filter(NameOperation::must).toList());
  }

  /// The state after `taken`, if it is possible and was not visited.
  private Optional<Node> next(Node node, int taken) {
    NameOperation operation = operations.get(taken);
    return operation
        .step()
        .from(node.searchState().register())
        .map(register ->
            operation.must()
                ? new Node(
                    new SearchState(with(node.searchState().done(), taken), register), node.used())
                : new Node(
                    new SearchState(node.searchState().done(), register), with(node.used(), taken)))
        .filter(this::isNew);
  }

  private static BitSet with(BitSet some, int more) {
    BitSet all = (BitSet) some.clone();
    all.set(more);
    return all;
  }

  private boolean isNew(Node node) {
    List<BitSet> here = tried.computeIfAbsent(node.searchState(), _ -> new ArrayList<>());
    if (here.stream().anyMatch(fewer -> isWithin(fewer, node.used()))) {
      return false;
    }
    here.add(node.used());
    return true;
  }

  private static boolean isWithin(BitSet some, BitSet all) {
    BitSet beyond = (BitSet) some.clone();
    beyond.andNot(all);
    return beyond.isEmpty();
  }

  private Frame frame(Node node) {
    if (node.searchState().done().cardinality() > furthest.searchState().done().cardinality()) {
      furthest = node;
    }
    return new Frame(node, candidates(node).iterator());
  }

  /// The operations that can come next: those that began before any remaining certain one ended.
  private Stream<Integer> candidates(Node node) {
    List<Integer> left = new ArrayList<>();
    List<Integer> unknown = new ArrayList<>();
    BitSet taken = (BitSet) node.searchState().done().clone();
    taken.or(node.used());
    Optional<NameOperation> first = Optional.empty();
    for (int i = taken.nextClearBit(0); i < operations.size(); i = taken.nextClearBit(i + 1)) {
      NameOperation operation = operations.get(i);
      if (first.filter(it -> operation.invoked().compareTo(it.returned()) > 0).isPresent()) {
        break;
      }
      if (operation.must()) {
        left.add(i);
        first =
            first
                .filter(it -> it.returned().compareTo(operation.returned()) <= 0)
                .or(() -> Optional.of(operation));
      } else {
        unknown.add(i);
      }
    }
    left.sort(Comparator.comparing(i -> operations.get(i).returned()));
    return Stream.concat(left.stream(), unknown.stream());
  }
}
