package dev.holdfast.rejection;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Wanted;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All rejections in force. A name can have some before it exists.
public record Rejections(SortedTable<DomainName, List<Rejection>> byName) {

  public static final Rejections NONE = new Rejections(SortedTable.empty());

  public List<Rejection> at(DomainName owner) {
    List<Rejection> found = byName.get(owner);
    return found == null ? List.of() : found;
  }

  /// The rejections whose values `wanted` would bring.
  public List<Rejection> against(DomainName owner, Wanted wanted) {
    List<Rejection> all = at(owner);
    return all.isEmpty() ? all : all.stream().filter(it -> it.isIn(wanted)).toList();
  }

  /// The same object if the value is rejected already.
  public Rejections with(DomainName owner, Rejection added) {
    return against(owner, added.value()).stream().anyMatch(it -> it.type().equals(added.type()))
        ? this
        : new Rejections(
            byName.plus(owner, Stream.concat(at(owner).stream(), Stream.of(added)).toList()));
  }

  /// The same object if no rejection ends.
  public Rejections without(DomainName owner, Predicate<Rejection> ends) {
    if (at(owner).stream().noneMatch(ends)) {
      return this;
    }
    List<Rejection> left = at(owner).stream().filter(ends.negate()).toList();
    return new Rejections(left.isEmpty() ? byName.minus(owner) : byName.plus(owner, left));
  }

  /// The names at and below `suffix` that have rejections.
  public Stream<DomainName> within(DomainName suffix) {
    return byName.tailMap(suffix, true).keySet().stream().takeWhile(it -> it.isWithin(suffix));
  }

  /// All that the rollbacks of a plan have rejected, also in the plans that repeat it.
  public SortedMap<DomainName, List<Rejection>> ofRollBack(long plan) {
    SortedMap<DomainName, List<Rejection>> found = new TreeMap<>();
    if (plan == 0) {
      return found;
    }
    Set<Long> revisions =
        byName.values().stream()
            .flatMap(List::stream)
            .filter(it -> it.plan() == plan)
            .map(it -> it.by().revision())
            .collect(Collectors.toSet());
    byName.forEach((owner, all) ->
        found.put(
            owner, all.stream().filter(it -> revisions.contains(it.by().revision())).toList()));
    found.values().removeIf(List::isEmpty);
    return found;
  }
}
