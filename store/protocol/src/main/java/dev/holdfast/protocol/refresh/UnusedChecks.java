package dev.holdfast.protocol.refresh;

import dev.holdfast.protocol.state.State;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The checks with a verdict that no name uses and no planner reports.
final class UnusedChecks {

  private final DefinedNames defined;
  private final Set<String> candidates = new LinkedHashSet<>();
  private final Set<String> unused = new LinkedHashSet<>();

  UnusedChecks(DefinedNames defined) {
    this.defined = defined;
  }

  /// Notes checks that have changed, or have lost a name.
  void addCandidates(Collection<String> checks) {
    candidates.addAll(checks);
  }

  /// Looks at the suspects, and at the checks whose verdicts may have stood in for theirs.
  void moveTo(State state) {
    for (String candidate : candidates) {
      examine(candidate, state);
      state.verdicts().siblings(candidate).forEach(it -> examine(it, state));
    }
    candidates.clear();
  }

  private void examine(String check, State state) {
    if (state.verdicts().ballots(check).isEmpty()
        || state.backends().has(check, state.clock())
        || defined.needsVerdict(check, state.verdicts())) {
      unused.remove(check);
    } else {
      unused.add(check);
    }
  }

  List<String> first(int most, State state) {
    List<String> first = unused.stream().limit(most).toList();
    // A name may have begun to use one of them.
    first.forEach(check -> examine(check, state));
    return first.stream().filter(unused::contains).toList();
  }
}
