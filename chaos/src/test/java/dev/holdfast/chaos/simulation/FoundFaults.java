package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.SIMULATION;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;

/// Faults that real clusters showed and the simulation once missed, for lack of limits, full disks,
/// wrong clocks and old directory copies. Each is added again, and must be found.
final class FoundFaults {

  private static final String REPLICA = "../store/replica/src/main/java/dev/holdfast/replica/";
  private static final String SERVER = "../store/server/src/main/java/dev/holdfast/server/";

  private FoundFaults() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.of(
                "plans that are live or in a history are never cleaned",
                List.of("no wedge"),
                edit(
                    PROTOCOL + "protocol/plans/KeepRuleList.java",
                    "if (state.has(Feature.CLEAN_UP_OF_LIVE_PLANS)) {",
                    "if (plan == null) {"))
            .from(10),
        Mutation.of(
                "the cost of a request is judged by its size in the log",
                List.of("no node stops"),
                edit(
                    REPLICA + "heap/HeapBudget.java",
                    "if (other + taken > most) {",
                    "if (bytes > most) {"))
            .from(54),
        Mutation.of(
                "a full disk empties the file with the vote",
                List.of("no node stops", "committed stays committed"),
                edit(
                    SIMULATION + "disk/Disk.java",
                    "if (isFull()) {",
                    "if (isFull()) { term = 0; votedFor = NOBODY;"))
            .from(28),
        Mutation.of(
                "a leader that appears silences DNS",
                List.of("answers outlive the quorum"),
                edit(
                    SERVER + "NodeReadiness.java",
                    "    dnsHasBegun = true;\n    return true;",
                    "    return true;"))
            .from(5),
        Mutation.of(
                "a forgotten request is carried out again",
                List.of("exactly once"),
                edit(
                    PROTOCOL + "protocol/Protocol.java",
                    "return state.requests().spent().contains(id)",
                    "return id.isEmpty()"))
            .from(20),
        Mutation.of(
                "a leader stamps by its own clock",
                List.of("expiry in time"),
                edit(
                    REPLICA + "clock/StoreClock.java",
                    "later(median.minus(TOLERANCE), earlier(own, median.plus(TOLERANCE)))",
                    "wall.instant()"))
            .from(17),
        Mutation.of(
                "a change that changes nothing is an entry in the history",
                List.of("a rollback undoes"),
                edit(
                    PROTOCOL + "protocol/write/NextEndpoint.java",
                    "wanted.isSameAs(name.wanted());",
                    "name.owner().isRoot();"),
                edit(
                    PROTOCOL + "protocol/undo/EarlierValues.java",
                    "endpoint::previousOther",
                    "endpoint::previous"))
            .from(44),
        Mutation.of(
                "a deleted zone leaves a floor under all others",
                List.of("zones are apart"),
                edit(
                    PROTOCOL + "protocol/zones/ZoneTransitions.java",
                    "if (!state.has(Feature.FLOORS_BY_ZONE)) {",
                    "if (last > 0) {"))
            .from(55),
        Mutation.of(
                "open plans are never given up",
                List.of("no wedge"),
                edit(
                    PROTOCOL + "protocol/plans/PlanQuota.java",
                    "return plan.isIdle(state.clock(), Limits.IDLE_PLAN);",
                    "return plan.generation() < 0;"))
            .from(23),
        Mutation.of(
            "a name grows without a limit",
            List.of("limits hold"),
            edit(
                PROTOCOL + "protocol/write/ContentRules.java",
                "state.has(Feature.SIZE_LIMITS)",
                "name.owner().isRoot()")),
        Mutation.of(
                "a node takes part from an old copy of its directory",
                List.of(
                    "forward only",
                    "never empty",
                    "committed stays committed",
                    "equal copies",
                    "no node stops"),
                edit(
                    REPLICA + "storage/DirectoryState.java",
                    "return seen.start > start",
                    "return start < 0 && seen.start > start"),
                edit(
                    REPLICA + "storage/DirectoryState.java",
                    "|| seen.start == start",
                    "|| start < 0 && seen.start == start"),
                edit(REPLICA + "storage/DirectoryState.java", "|| seen.term > term", ""),
                edit(REPLICA + "storage/DirectoryState.java", "|| seen.index > index", ""))
            .from(2));
  }
}
