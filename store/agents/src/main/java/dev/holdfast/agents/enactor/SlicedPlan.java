package dev.holdfast.agents.enactor;

import dev.holdfast.record.DomainName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// What an enactor still has to write of one plan, in slices. It is kept between passes, so that a
/// plan that is interrupted by a newer one is continued and not read again.
final class SlicedPlan {

  private final Deque<List<String>> left = new ArrayDeque<>();
  private final boolean again;
  private int slice = 1;
  private boolean skipped;

  /// The newest plan whose endpoints have been left out.
  private long newest;

  /// @param again whether some endpoints may have been refused before
  /// @param order puts the slices into the order in which they are written
  SlicedPlan(
      List<String> endpoints,
      int size,
      long newest,
      boolean again,
      Consumer<List<List<String>>> order) {
    this.again = again;
    List<List<String>> slices = new ArrayList<>();
    for (int from = 0; from < endpoints.size(); from += size) {
      slices.add(endpoints.subList(from, Math.min(endpoints.size(), from + size)));
    }
    order.accept(slices);
    left.addAll(slices);
    this.newest = newest;
  }

  boolean isAgain() {
    return again;
  }

  boolean isDone() {
    return left.isEmpty();
  }

  int endpoints() {
    return left.stream().mapToInt(List::size).sum();
  }

  /// The slice to write, which stays until it is [#finish]ed.
  List<String> next() {
    return left.getFirst();
  }

  /// The number of that slice, counted from 1.
  int slice() {
    return slice;
  }

  int slices() {
    return slice - 1 + left.size();
  }

  void finish() {
    left.removeFirst();
    slice++;
  }

  /// Another enactor has written the slice.
  void skip() {
    finish();
    skipped = true;
  }

  /// Whether some slices were left to other enactors.
  boolean hasSkipped() {
    return skipped;
  }

  /// Replaces the next slice by one for each of `zones` and one for the other endpoints, which is
  /// written first. The guard of a zone then holds up no other zone.
  ///
  /// @param endpoints what is left to write of the next slice
  /// @return false if that would be a single slice, and nothing was changed
  boolean separate(List<String> endpoints, List<String> zones) {
    if (zones.isEmpty()) {
      return false;
    }
    Set<DomainName> apexes = zones.stream().map(DomainName::of).collect(Collectors.toSet());
    Map<Optional<DomainName>, List<String>> parts = new LinkedHashMap<>();
    parts.put(Optional.empty(), new ArrayList<>());
    for (String endpoint : endpoints) {
      Optional<DomainName> zone = Optional.of(DomainName.ofEndpoint(endpoint).plain());
      while (zone.isPresent() && !apexes.contains(zone.get())) {
        zone = zone.get().parent();
      }
      parts.computeIfAbsent(zone, _ -> new ArrayList<>()).add(endpoint);
    }
    List<List<String>> slices = parts.values().stream().filter(part -> !part.isEmpty()).toList();
    if (slices.size() < 2) {
      return false;
    }
    left.removeFirst();
    slices.reversed().forEach(left::addFirst);
    return true;
  }

  /// Cuts all slices into halves of the next one's size.
  void split() {
    int size = Math.max(1, next().size() / 2);
    List<String> all = left.stream().flatMap(Collection::stream).toList();
    left.clear();
    for (int from = 0; from < all.size(); from += size) {
      left.add(all.subList(from, Math.min(all.size(), from + size)));
    }
  }

  long newest() {
    return newest;
  }

  /// Leaves these endpoints to plans that are newer, `last` being the newest of them.
  void leave(Set<String> endpoints, long last) {
    List<List<String>> all = List.copyOf(left);
    left.clear();
    for (List<String> names : all) {
      List<String> others = names.stream().filter(name -> !endpoints.contains(name)).toList();
      if (!others.isEmpty()) {
        left.add(others.size() == names.size() ? names : others);
      }
    }
    newest = last;
  }
}
