package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;
import java.util.stream.Stream;

/// Bugs that the simulation of programs must find.
final class ProgramBugs {
  private static final String WRITE = PROTOCOL + "protocol/write/";
  private static final List<String> ROUTINE = List.of("routine");
  private static final List<String> CONTAINMENT = List.of("containment");

  private ProgramBugs() {}

  static List<Mutation> all() {
    return Stream.concat(tooStrict().stream(), tooLax().stream()).toList();
  }

  private static List<Mutation> tooStrict() {
    return List.of(
        Mutation.of(
            "a challenge counted",
            ROUTINE,
            edit(
                WRITE + "RoutineWrites.java",
                "update.owner().beginsWith(CHALLENGE_LABEL)",
                "false")),
        Mutation.of(
            "a lease counted",
            ROUTINE,
            edit(
                WRITE + "RoutineWrites.java",
                "overrides.permitsLeasesAt(update.owner())",
                "false")),
        Mutation.of(
            "both families judged together",
            ROUTINE,
            edit(
                WRITE + "GuardCheck.java",
                "change.replaceable()",
                "change.replacesOnlyAddress() ? change.replaceable() : List.of()")),
        Mutation.of(
            "a retirement counted for the zone",
            ROUTINE,
            edit(
                WRITE + "WriteGuards.java",
                "retirements.covered().forEach(limit::addRetirement);",
                "")),
        Mutation.of(
            "a return that refunds nothing",
            ROUTINE,
            edit(WRITE + "Refunds.java", "refund(update, deletion);", "")),
        Mutation.of(
            "a return judged like any change",
            ROUTINE,
            edit(
                WRITE + "ReturningSets.java",
                "changedTypes(update).stream().allMatch(this::isMissing)",
                "false")),
        Mutation.of(
            "a return that velocity still counts",
            ROUTINE,
            edit(
                WRITE + "GuardCheck.java",
                "AliasResolver.of(after, restored).addresses()",
                "List.of()")));
  }

  private static List<Mutation> tooLax() {
    return List.of(
        Mutation.of(
            "an address beside a challenge changed for free",
            CONTAINMENT,
            edit(WRITE + "RoutineWrites.java", ".allMatch(set ->", ".anyMatch(set ->")),
        Mutation.of(
                "a server with a DHCID taken for a lease",
                CONTAINMENT,
                edit(
                    WRITE + "RoutineWrites.java",
                    "&& !update.before().charges().hasLateDhcid()",
                    ""))
            .from(6),
        Mutation.of(
                "a server that returns as a lease",
                CONTAINMENT,
                edit(WRITE + "Refunds.java", "|| !sets.open().isEmpty()", ""))
            .from(24),
        Mutation.of(
            "a free return with other addresses",
            CONTAINMENT,
            edit(WRITE + "ChangeLimit.java", "replaced.merge(zone.name(), 1, Integer::sum);", "")),
        Mutation.of(
            "deletions beyond an overdrawn budget",
            CONTAINMENT,
            edit(WRITE + "ChangeLimit.java", "whole + retiredLately(zone)", "1_000_000")),
        Mutation.of(
            "the advice to wait for a change that never fits",
            List.of("true advice"),
            edit(
                PROTOCOL + "guard/MaxEndpointsChanged.java",
                "if (changed <= budget(",
                "if (changed <= 1000 || changed <= budget("),
            edit(
                WRITE + "ChangeLimit.java",
                "effect.waiting() - retired.getOrDefault(zone.name(), 0)",
                "effect.waiting() > 2 ? effect.waiting() : effect.waiting() - retired.getOrDefault(zone.name(), 0)")));
  }
}
