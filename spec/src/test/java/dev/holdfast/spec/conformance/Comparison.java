package dev.holdfast.spec.conformance;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Compares the state graph of the specification with that of the state machine, breadth first from
/// the start.
///
/// It works in both directions. The state machine must do every step of the specification; and if
/// the state machine accepts a command and changes its state, that must be a step. For any other
/// command it must refuse, for the reasons the specification gives, or have nothing to do. It stops
/// at the first disagreement, which has one of the shortest paths.
public final class Comparison {

  /// States compared at a time: enough for all CPUs, and few, because a disagreement in the first
  /// makes the work on the others useless.
  private static final int SLICE = 64;

  private final Specification spec;
  private final Machine machine;
  private final Bounds bounds;
  private final Set<SpecState> known = new HashSet<>();
  private final Tally tally = new Tally();

  private Comparison(Specification spec, Machine machine, Bounds bounds) {
    this.spec = spec;
    this.machine = machine;
    this.bounds = bounds;
  }

  /// @param disagreement the first one; empty if there is none
  /// @param tally what was compared up to then
  public record Result(Bounds bounds, Tally tally, Optional<Disagreement> disagreement) {}

  /// Compares `machine` with the specification under `configuration`.
  public static Result of(String configuration, Function<Bounds, Machine> machine) {
    return of(Specification.load(configuration), machine, Search.COMPLETE);
  }

  static Result of(Specification spec, Function<Bounds, Machine> machine, Search search) {
    Bounds bounds = spec.bounds();
    Machine made = machine.apply(bounds);
    checkCommands(new HashSet<>(spec.commands()), made.commands());
    Comparison comparison = new Comparison(spec, made, bounds);
    Optional<Disagreement> disagreement = comparison.run(search);
    return new Result(bounds, comparison.tally, disagreement);
  }

  /// Checks that both sides have the same commands. Those of a comparison come from the
  /// specification's next-state relation, so a command missing there would not be tried on the
  /// state machine either.
  private static void checkCommands(Set<SpecCommand> spec, Set<SpecCommand> machine) {
    if (!spec.equals(machine)) {
      Set<SpecCommand> missing = new HashSet<>(machine);
      missing.removeAll(spec);
      Set<SpecCommand> unknown = new HashSet<>(spec);
      unknown.removeAll(machine);
      throw new IllegalStateException(
          "the specification lacks the commands %s and has %s, which the machine lacks"
              .formatted(missing, unknown));
    }
  }

  private Optional<Disagreement> run(Search search) {
    Node start = start();
    if (!start.machine().seen().equals(start.seen())) {
      return Optional.of(
          new Disagreement(
              List.of(),
              start.seen(),
              "where to start",
              start.seen().toString(),
              start.machine().seen().toString()));
    }
    known.add(start.seen());
    List<Node> level = List.of(start);
    while (!level.isEmpty()) {
      List<Node> next = new ArrayList<>();
      for (int from = 0; from < level.size(); from += SLICE) {
        List<Node> slice = level.subList(from, Math.min(from + SLICE, level.size()));
        Optional<Disagreement> disagreement = examine(slice, next);
        if (disagreement.isPresent()) {
          return disagreement;
        }
      }
      level = search.select(next);
    }
    return Optional.empty();
  }

  private Node start() {
    var tlc = spec.start();
    return new Node(StateReader.read(tlc), tlc, machine.start(), Optional.empty());
  }

  /// Compares the states of `slice` in parallel, then collects the results in order.
  private Optional<Disagreement> examine(List<Node> slice, List<Node> next) {
    List<StateComparison> examinations =
        slice.parallelStream()
            .map(node -> new StateComparison(spec, machine, bounds, node).run(known::contains))
            .toList();
    for (StateComparison examination : examinations) {
      tally.add(examination.tally());
      if (examination.disagreement().isPresent()) {
        return examination.disagreement();
      }
      for (Node successor : examination.successors()) {
        if (known.add(successor.seen())) {
          next.add(successor);
        }
      }
    }
    return Optional.empty();
  }
}
