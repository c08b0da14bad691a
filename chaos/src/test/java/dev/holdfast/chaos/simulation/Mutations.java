package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.CODEC;
import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.SIMULATION;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;

/// The bugs that the simulation must find.
final class Mutations {

  static final Mutation NO_FENCE =
      Mutation.of(
          "no fence",
          List.of("forward only"),
          edit(
              PROTOCOL + "protocol/core/LiveWriter.java",
              "if (!Fence.passes(generation, name)) {",
              "if (generation == name.generation()) {"),
          edit(
              PROTOCOL + "endpoint/Endpoint.java",
              "if (generation <= replaced) {",
              "if (generation < 0) {"),
          edit(PROTOCOL + "zone/Zone.java", "if (generation <= above) {", "if (generation < 0) {"));

  static final Mutation NO_NEVER_EMPTY =
      Mutation.of(
          "never-empty lets everything pass",
          List.of("never empty"),
          edit(
              PROTOCOL + "guard/NeverEmpty.java",
              "return before > 0 && after == 0",
              "return before < 0 && after == 0"));

  private Mutations() {}

  static List<Mutation> all() {
    return List.of(
        NO_FENCE,
        Mutation.of(
                "no floor under a zone that is made again",
                List.of("forward only"),
                edit(
                    PROTOCOL + "protocol/zones/ZoneTransitions.java",
                    "DeletedZones deleted = state.zones().deleted().with(name, last);",
                    "DeletedZones deleted = state.zones().deleted();"),
                edit(
                    PROTOCOL + "protocol/zones/ZoneTransitions.java",
                    "deleted = deleted.with(name, state.zones().find(name).orElseThrow().serial());",
                    ""))
            .from(25),
        NO_NEVER_EMPTY,
        Mutation.of(
            "request ids ignored",
            List.of("exactly once"),
            edit(
                PROTOCOL + "protocol/Protocol.java",
                "if (earlier.isPresent()) {",
                "if (earlier.isPresent() && earlier.get().id().isEmpty()) {")),
        Mutation.of(
                "cleanup takes plans that are wanted",
                List.of("cleanup cannot hurt"),
                edit(
                    PROTOCOL + "protocol/plans/KeepRuleList.java",
                    "if (place++ % stride == 0",
                    "if (place < 0"))
            .from(4),
        Mutation.of(
                "cleanup takes plans that are claimed",
                List.of("cleanup cannot hurt"),
                edit(
                    PROTOCOL + "protocol/plans/KeepRuleList.java",
                    "return state.targets().claim(plan.generation(), state.clock())",
                    "return state.targets().claim(-1, state.clock())"))
            .from(7),
        Mutation.of(
            "a freeze holds against atomic changes only",
            List.of("freezes hold"),
            edit(
                PROTOCOL + "protocol/write/WriteRuleList.java",
                "if (freeze.isPresent()) {",
                "if (freeze.isPresent() && mode == Command.Mode.ATOMIC) {")),
        Mutation.of(
                "velocity counts each change by itself",
                List.of("velocity holds"),
                edit(
                    PROTOCOL + "protocol/write/CountedRemovals.java",
                    "of(name).within(limit.window(), state.clock())",
                    "0"))
            .from(91),
        Mutation.of(
                "enactors leave out a zone whose guards would let the plan pass",
                List.of("as wanted or listed"),
                edit(
                    SIMULATION + "actor/SimulatedPlans.java",
                    "state.zones().at(owner).generation()",
                    "state.zones().enclosing(owner).filter(zone ->"
                        + " zone.name().equals(SimulatedNames.RECONCILED)"
                        + " && zone.settings().guards().guardsEndpoints()).isPresent()"
                        + " ? generation : state.zones().at(owner).generation()"))
            .from(10),
        Mutation.of(
                "deleted names forgotten although late plans have them",
                List.of("forward only"),
                edit(
                    PROTOCOL + "protocol/write/DeletedNames.java",
                    "!isNeeded(zone, it.getKey(), it.getValue())",
                    "it != null"))
            .from(6),
        Mutation.of(
            "an atomic change carried out in part",
            List.of("whole plans", "never empty"),
            edit(
                PROTOCOL + "protocol/core/LiveWriter.java",
                "(isAtomic && !refusals.isEmpty())",
                "(isAtomic && draft.changed().size() == 0 && !refusals.isEmpty())")),
        Mutation.of(
                "plans that nobody finishes stay open, and only few may be",
                List.of("no wedge"),
                edit(
                    PROTOCOL + "protocol/core/CleanUp.java",
                    "!open.opened().at().plus(command.openOlderThan()).isAfter(state.clock());",
                    "open.generation() < 0;"),
                edit(
                    PROTOCOL + "protocol/plans/PlanQuota.java",
                    "if (open >= Limit.OPEN_PLANS.sharedBy(caller, state)) {",
                    "if (open >= 2) {"))
            .from(4),
        Mutation.of(
            "a snapshot without the request table",
            List.of("equal copies"),
            edit(
                CODEC + "StateWriter.java",
                "state.requests().bySequence().values().forEach(it ->"
                    + " emit(new StateRecord.Request(it)));",
                "")),
        Mutation.of(
            "a node that applies the last entry of its snapshot again",
            List.of("equal copies", "no node stops"),
            edit(
                SIMULATION + "cluster/StateReplica.java",
                "index = snapshot.index();",
                "index = Math.max(0, snapshot.index() - 1);")),
        Mutation.of(
            "a node that goes by its own clock",
            List.of("equal copies"),
            edit(
                SIMULATION + "cluster/StateReplica.java",
                "Protocol.apply(state, request, entry.stamp());",
                "Protocol.apply(state, request, member.clock().now());")),
        Mutation.of(
                "entries counted before they are on disk",
                List.of("committed stays committed", "no node stops"),
                edit(
                    SIMULATION + "cluster/Consensus.java",
                    "return Math.min(Math.max(verified, committed), disk.synced());",
                    "return Math.max(verified, committed);"),
                edit(
                    SIMULATION + "cluster/Followers.java",
                    "match[member.id()] = disk.synced();",
                    "match[member.id()] = disk.last();"))
            .from(23),
        Mutation.of(
                "a vote for every candidate",
                List.of("committed stays committed", "no node stops", "equal copies"),
                edit(
                    SIMULATION + "cluster/Consensus.java",
                    "ask.term() == disk.term() && member.hasVote() && newEnough && free;",
                    "ask.term() == disk.term();"))
            .from(5),
        Mutation.of(
                "reads that nobody confirms",
                List.of("linearizable reads"),
                edit(
                    SIMULATION + "cluster/RequestHandler.java",
                    "agree(reading, member.id());",
                    "reading.confirmed = true;"))
            .from(147));
  }
}
