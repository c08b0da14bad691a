package dev.holdfast.spec.conformance;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The story of one golden script, with its commands in every order. A script shows one order, and
/// a story with two or three rules needs no TLA+ module of its own. So the search runs on the state
/// machine itself, and each step says what it must do.
///
/// @param <S> a state of the state machine, with whatever else the story has to remember
public interface Scenario<S> {

  /// @param isRight whether the state machine has done what the story demands of this step
  record Step<S>(String name, S next, boolean isRight) {}

  /// @param wrong a shortest run whose last step is wrong
  record Result(int states, Optional<List<String>> wrong) {}

  S start();

  /// Takes each step that the story has in this state.
  List<Step<S>> steps(S state);

  /// The search goes on from only one of the states with the same key.
  Object key(S state);

  default Result search() {
    record Visit<S>(S state, PVector<String> path) {}
    S start = start();
    Set<Object> seen = new HashSet<>(Set.of(key(start)));
    Deque<Visit<S>> open = new ArrayDeque<>(List.of(new Visit<>(start, TreePVector.empty())));
    while (!open.isEmpty()) {
      Visit<S> visit = open.removeFirst();
      for (Step<S> step : steps(visit.state())) {
        PVector<String> path = visit.path().plus(step.name());
        if (!step.isRight()) {
          return new Result(seen.size(), Optional.of(path));
        }
        if (seen.add(key(step.next()))) {
          open.addLast(new Visit<>(step.next(), path));
        }
      }
    }
    return new Result(seen.size(), Optional.empty());
  }
}
