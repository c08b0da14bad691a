package dev.holdfast.server.drift;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sorted lists that are read as one. Its size and its first items cost only as much as the number
/// of lists.
public final class Merged<T> {

  private final Comparator<? super T> order;
  private final List<List<T>> parts = new ArrayList<>();
  private int size;

  Merged(Comparator<? super T> order) {
    this.order = order;
  }

  void add(List<T> sorted) {
    if (!sorted.isEmpty()) {
      parts.add(sorted);
      size += sorted.size();
    }
  }

  public int size() {
    return size;
  }

  public T first() {
    return parts.stream().map(List::getFirst).min(order).orElseThrow();
  }

  public Stream<T> stream() {
    PriorityQueue<List<T>> rests = new PriorityQueue<>(Comparator.comparing(List::getFirst, order));
    rests.addAll(parts);
    return IntStream.range(0, size).mapToObj(_ -> takeFirst(rests));
  }

  private T takeFirst(PriorityQueue<List<T>> rests) {
    List<T> rest = rests.remove();
    if (rest.size() > 1) {
      rests.add(rest.subList(1, rest.size()));
    }
    return rest.getFirst();
  }
}
