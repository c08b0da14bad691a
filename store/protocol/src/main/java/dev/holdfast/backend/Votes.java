package dev.holdfast.backend;

import dev.holdfast.record.Rdata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// What several planners say about one backend. Each caller has one vote, however many planners it
/// runs: what most of these say.
///
/// @param results by the planners' keys
public record Votes(SortedMap<String, CheckResult> results) {

  private record Count(int all, int down) {

    boolean isDown() {
      return 2 * down > all;
    }

    /// How many must change until [#isDown] does.
    int toChange() {
      return isDown() ? down - all / 2 : all / 2 + 1 - down;
    }
  }

  private Collection<Count> callers() {
    Map<String, Count> callers = new HashMap<>();
    results.forEach((key, result) ->
        callers.merge(
            Reporter.of(key).caller(),
            new Count(1, result.isDown() ? 1 : 0),
            (one, other) -> new Count(one.all() + other.all(), one.down() + other.down())));
    return callers.values();
  }

  private static Count count(Collection<Count> callers) {
    return new Count(callers.size(), (int) callers.stream().filter(Count::isDown).count());
  }

  public boolean isDown() {
    return count(callers()).isDown();
  }

  /// Whether some planners report the backend down and others up.
  public boolean isDisputed() {
    long down = results.values().stream().filter(CheckResult::isDown).count();
    return down > 0 && down < results.size();
  }

  /// How many planners must change their report until [#isDown] changes.
  public int reportsToChange() {
    Collection<Count> callers = callers();
    Count all = count(callers);
    List<Integer> changes = new ArrayList<>();
    callers.stream()
        .filter(caller -> caller.isDown() == all.isDown())
        .map(Count::toChange)
        .sorted()
        .forEach(changes::add);
    return changes.stream().limit(all.toChange()).mapToInt(Integer::intValue).sum();
  }

  /// The weight for all planners: that of the first one by name that has read one; 0 if none has.
  public int weight() {
    return results.values().stream()
        .mapToInt(CheckResult::weight)
        .filter(weight -> weight > 0)
        .findFirst()
        .orElse(0);
  }

  /// The addresses of a name for all planners: those of the first one by name that has found any
  /// list.
  public Optional<List<Rdata>> found() {
    return results.values().stream().flatMap(it -> it.found().stream()).findFirst();
  }
}
