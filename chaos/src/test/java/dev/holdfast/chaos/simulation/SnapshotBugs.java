package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.CODEC;
import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;

/// Bugs that show only after a node has loaded a snapshot. Each simulation that has a single copy
/// of the state must find one.
final class SnapshotBugs {

  private static final List<String> DIVERGED = List.of("snapshots agree");

  private SnapshotBugs() {}

  static List<Mutation> ofProtections() {
    return List.of(
        Mutation.of(
            "the audit log compares callers by identity",
            DIVERGED,
            edit(
                PROTOCOL + "protocol/Auditing.java",
                "command.getClass().getSimpleName(),",
                """
                after.audit().entries().values().stream().anyMatch(it -> it.caller() == request.caller())
                    ? command.getClass().getSimpleName()
                    : "First" + command.getClass().getSimpleName(),
                """)));
  }

  static List<Mutation> ofSources() {
    return List.of(
        Mutation.of(
            "a snapshot is read without the sources",
            DIVERGED,
            edit(CODEC + "StateBuilder.java", "        sources(),", "State.EMPTY.sources(),")));
  }

  static List<Mutation> ofPrograms() {
    return List.of(
        Mutation.of(
            "a snapshot lacks what each name has cost the budget",
            DIVERGED,
            edit(
                CODEC + "StateWriter.java",
                "Optional.of(endpoint.charges()).filter(it -> !it.isEmpty())",
                "Optional.empty()")));
  }
}
