package dev.holdfast.protocol.refresh;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Rdata;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the checks that differ between two states.
public final class CheckChanges {

  /// All that selection reads of a ballot.
  private record Seen(
      List<String> callers,
      boolean isDown,
      int weight,
      Optional<List<Rdata>> found,
      boolean isOld) {}

  private CheckChanges() {}

  /// Whether some check may give its names other facts.
  public static boolean exist(State before, State after) {
    return touched(before, after).stream().anyMatch(it -> matters(it, before, after));
  }

  /// The checks of which a ballot has changed, or a result has changed or expired.
  static Set<String> touched(State before, State after) {
    Set<String> checks = new LinkedHashSet<>();
    before
        .backends()
        .withoutExpired(before.clock())
        .differences(
            after.backends().withoutExpired(after.clock()), (_, check) -> checks.add(check));
    before
        .verdicts()
        .byCheck()
        .differences(after.verdicts().byCheck(), (check, _, _) -> checks.add(check));
    return checks;
  }

  /// Whether the names of a touched check may have other facts. Most votes change no verdict.
  static boolean matters(String check, State before, State after) {
    return !after.has(Feature.VERDICTS) || !seen(check, before).equals(seen(check, after));
  }

  private static List<Seen> seen(String check, State state) {
    return state.verdicts().ballots(check).stream()
        .map(it ->
            new Seen(
                it.callers(),
                it.verdict().isDown(),
                it.verdict().weight(),
                it.verdict().found(),
                it.isOld(check, state.backends(), state.clock())))
        .toList();
  }
}
