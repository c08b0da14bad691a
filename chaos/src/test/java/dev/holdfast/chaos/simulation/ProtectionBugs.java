package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;
import java.util.stream.Stream;

/// Bugs that the simulation of the protections must find. Each takes away one rule by which
/// failover, guards, rollouts, drains, retirement and undo work together.
final class ProtectionBugs {

  private static final String WRITE = PROTOCOL + "protocol/write/";
  private static final String SELECTION = PROTOCOL + "protocol/selection/";
  private static final String MARKED = PROTOCOL + "protocol/sources/MarkedNames.java";
  private static final List<String> RETIREMENT = List.of("retirement");
  private static final List<String> FAIL_OVER = List.of("fail-over");
  private static final List<String> CONTAINMENT = List.of("containment");
  private static final List<String> TRUTH = List.of("truth");
  private static final List<String> PROGRESS = List.of("progress");

  private ProtectionBugs() {}

  static List<Mutation> all() {
    return Stream.of(
            ofAnswers(),
            ofWeightsAndRemovals(),
            ofEdits(),
            ofZoneGuard(),
            ofOrphans(),
            ofPermissions(),
            ofEveryWrite())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutation> ofAnswers() {
    return List.of(
        Mutation.of(
                "an undo brings back the health of an earlier time",
                FAIL_OVER,
                edit(
                    PROTOCOL + "protocol/write/NextEndpoint.java",
                    "if (definition.isEmpty()) {",
                    "if (definition.isEmpty() || writer.undoes() && !definition.equals(name.definition())) {"))
            .from(58),
        Mutation.of(
                "an edit does not wait for its new checks",
                FAIL_OVER,
                edit(
                    PROTOCOL + "protocol/write/WriteRuleList.java",
                    ".or(() -> health.unchecked(proposal))",
                    ""))
            .from(35),
        Mutation.of(
                "a dead address with a healthy replacement counts as a removal",
                FAIL_OVER,
                edit(
                    SELECTION + "RemovalLimit.java",
                    "!leavesPoolOf(",
                    "number >= 0 || leavesPoolOf("),
                edit(SELECTION + "RemovalLimit.java", "lost.size() - entering", "lost.size()"))
            .from(46),
        Mutation.of(
                "the clients of a dead region get no healthy one",
                FAIL_OVER,
                edit(SELECTION + "Steps.java", "return mayBorrow ?", "return arePoolsOutOfUse() ?"))
            .from(19),
        Mutation.of(
            "an ALIAS follows its target only in a later step",
            FAIL_OVER,
            edit(
                PROTOCOL + "protocol/refresh/Refreshes.java",
                "zones.aliases().followers() == 0",
                "zones.aliases().followers() >= 0")),
        Mutation.of(
                "the guards of an alias refuse the failover of its target",
                FAIL_OVER,
                edit(
                    WRITE + "GuardCheck.java",
                    "!mayLimitFailOver(name, changes)",
                    "mayLimitFailOver(name, changes)"),
                edit(
                    WRITE + "GuardCheck.java",
                    ".isBy(rule, state)",
                    ".isBy(rule, state) && !(writer instanceof Writer.Refresh && live.at(owner).definition().isEmpty())"),
                edit(WRITE + "AnswerWriter.java", "!mayBreakGuard", "definition.isEmpty()"))
            .from(66),
        Mutation.of(
            "a name that answers with dead addresses counts as degraded",
            TRUTH,
            edit(
                PROTOCOL + "wanted/NameCondition.java", "? Kind.ANSWERS_DEAD", "? Kind.DEGRADED")));
  }

  private static List<Mutation> ofWeightsAndRemovals() {
    return List.of(
        Mutation.of(
                "a guard keeps dead addresses before drained ones",
                FAIL_OVER,
                edit(
                    SELECTION + "RemovalLimit.java",
                    "Comparator.comparing(Fact::isDown).thenComparing(Fact::drained)",
                    "Comparator.comparing(Fact::drained).thenComparing(Fact::isDown)"))
            .from(58),
        Mutation.of(
                "a guard that keeps an address drops the weights",
                CONTAINMENT,
                edit(
                    SELECTION + "RemovalLimit.java",
                    "isWeighted ? List.copyOf(weights.values()) : List.of()",
                    "List.of()"))
            .from(6));
  }

  private static List<Mutation> ofOrphans() {
    return List.of(
        Mutation.of(
                "the delay does not begin when a name leaves the files",
                RETIREMENT,
                edit(MARKED, ".plus(it.marks().get(name.owner().plain()).liveTime())", ""))
            .from(3),
        Mutation.of(
                "a revert takes back a name that was edited after its creation",
                RETIREMENT,
                edit(
                    PROTOCOL + "protocol/sources/RevertedNames.java",
                    "&& NewNames.isAdded(name, last.generation())",
                    ""))
            .from(51),
        Mutation.of(
                "truncated files retire names",
                RETIREMENT,
                edit(
                    MARKED,
                    "|| missing.byPermission().get(permission.get().suffix()) > permission.get().terms().budget()",
                    ""))
            .from(33));
  }

  private static List<Mutation> ofPermissions() {
    return List.of(
        Mutation.of(
                "a retirement takes nothing from its budget",
                RETIREMENT,
                edit(
                    WRITE + "RetirementLimit.java",
                    "permission.left(state.clock())",
                    "permission.terms().budget()"))
            .from(123),
        Mutation.of(
                "the name server of a zone is retired",
                RETIREMENT,
                edit(
                    WRITE + "RetirementLimit.java",
                    "DomainName.fromWire(server.toBytes()).equals(update.owner())",
                    "false"),
                edit(WRITE + "RetirementLimit.java", "isHost(update, draft.zones())", "false"))
            .from(141),
        Mutation.of(
                "the target of an alias is retired",
                RETIREMENT,
                edit(
                    WRITE + "RetirementLimit.java",
                    "NameReferences.to(update.before(), after, Reference.Kind.ALIASES).findAny().isPresent()",
                    "false"),
                edit(
                    WRITE + "RetirementLimit.java",
                    "!lifted.contains(it.name())",
                    "lifted.isEmpty()"))
            .from(99),
        Mutation.of(
                "a retirement cannot use the whole budget",
                PROGRESS,
                edit(
                    WRITE + "RetirementLimit.java",
                    "updates.size() <= left",
                    "updates.size() < left"))
            .from(3));
  }

  private static List<Mutation> ofEveryWrite() {
    return List.of(Mutations.NO_FENCE.from(73), Mutations.NO_NEVER_EMPTY.from(15));
  }

  private static List<Mutation> ofZoneGuard() {
    return List.of(
        Mutation.of(
                "the zone guard refuses a rollback",
                PROGRESS,
                edit(
                    WRITE + "Writer.java",
                    "NO, Staged.NO, Guarded.ONLY_NEVER_EMPTY, ByHand.WITH_REJECTED",
                    "YES, Staged.NO, Guarded.ONLY_NEVER_EMPTY, ByHand.WITH_REJECTED"))
            .from(40),
        Mutation.of(
                "the zone guard judges each slice by itself",
                CONTAINMENT,
                edit(
                    WRITE + "ChangeLimit.java",
                    "plan.map(sealed -> PlanEffects.of(state, sealed, zone))",
                    "plan.map(sealed -> new PlanEffect(0, counted.getOrDefault(zone.name(), 1), 0))"))
            .from(7),
        Mutation.of(
                "a budget that forgets earlier changes",
                CONTAINMENT,
                edit(
                    PROTOCOL + "guard/MaxEndpointsChanged.java",
                    "if (spent + endpoints <= allowed) {",
                    "if (endpoints <= allowed) {"))
            .from(9));
  }

  private static List<Mutation> ofEdits() {
    return List.of(
        Mutation.of(
                "a put of one type keeps the whole name from an abort",
                CONTAINMENT,
                edit(
                    WRITE + "StageLimit.java", "_ -> state.has(Feature.DEFINITIONS)", "_ -> false"))
            .from(35),
        Mutation.of(
                "a plan overwrites a type that it is to keep",
                CONTAINMENT,
                edit(
                    PROTOCOL + "endpoint/ManualChanges.java",
                    "type -> !files.has(type)",
                    "type -> !files.has(type) && !type.toString().equals(\"TXT\")"))
            .from(7),
        Mutation.of(
                "a put cuts a refused plan down to a rest that passes",
                CONTAINMENT,
                edit(WRITE + "PlanEffects.java", "plan.isOfDefiningPlanner() ||", ""))
            .from(7),
        Mutation.of(
                "an undo refunds no budget",
                PROGRESS,
                edit(
                    WRITE + "ChangeLimit.java",
                    "Zones after = refunded(zones);",
                    "Zones after = zones;"))
            .from(40),
        Mutation.of(
                "a new name below a wildcard does not count",
                CONTAINMENT,
                edit(
                    WRITE + "NewNames.java",
                    "return wildcardOver(name, plan).isPresent()",
                    "return plan < 0"))
            .from(15),
        Mutation.of(
                "the apex does not go last",
                CONTAINMENT,
                edit(
                    PROTOCOL + "protocol/plans/EnactRuleList.java",
                    "apexes.add(name);\n        return true;",
                    "return false;"))
            .from(43),
        Mutation.of(
                "a stage passes that has changed nothing",
                CONTAINMENT,
                edit(
                    PROTOCOL + "protocol/controls/RollOutTransitions.java",
                    "rollOut.stage().changed() == 0",
                    "rollOut.stage().changed() < 0"))
            .from(35));
  }
}
