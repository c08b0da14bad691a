package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;
import java.util.stream.Stream;

/// The bugs that the comparison with `Routine.tla` must find, one for each of its rules.
final class RoutineMutations {
  private static final String WRITE = "protocol/write/";

  private RoutineMutations() {}

  static List<Mutation> all() {
    return Stream.concat(ofExemptions().stream(), ofReturns().stream()).toList();
  }

  private static List<Mutation> ofExemptions() {
    return List.of(
        Mutation.in(
            "Routine_challenge",
            "a challenge counted",
            "Write",
            edit(
                WRITE + "RoutineWrites.java",
                "update.owner().beginsWith(CHALLENGE_LABEL)",
                "false")),
        Mutation.in(
            "Routine_challenge",
            "an address beside a challenge changed for free",
            "Write",
            edit(WRITE + "RoutineWrites.java", ".allMatch(set ->", ".anyMatch(set ->")),
        Mutation.in(
            "Routine",
            "a lease counted",
            "Write",
            edit(
                WRITE + "RoutineWrites.java",
                "overrides.permitsLeasesAt(update.owner())",
                "false")),
        Mutation.in(
            "Routine",
            "a server with a DHCID taken for a lease",
            "Write",
            edit(WRITE + "RoutineWrites.java", "&& !update.before().charges().hasLateDhcid()", "")),
        Mutation.in(
            "Routine",
            "a server that returns as a lease",
            "Write",
            edit(WRITE + "Refunds.java", "|| !sets.open().isEmpty()", "")),
        Mutation.in(
            "Routine_families",
            "both families judged together",
            "Write",
            edit(
                WRITE + "GuardCheck.java",
                "change.replaceable()",
                "change.replacesOnlyAddress() ? change.replaceable() : List.of()")));
  }

  private static List<Mutation> ofReturns() {
    return List.of(
        Mutation.in(
            "Routine",
            "a retirement counted for the zone",
            "Write",
            edit(
                WRITE + "WriteGuards.java",
                "retirements.covered().forEach(limit::addRetirement);",
                "")),
        Mutation.in(
            "Routine",
            "a return that refunds nothing",
            "Write",
            edit(WRITE + "Refunds.java", "refund(update, deletion);", "")),
        Mutation.in(
            "Routine_families",
            "a return judged like any change",
            "Write",
            edit(
                WRITE + "ReturningSets.java",
                "changedTypes(update).stream().allMatch(this::isMissing)",
                "false")),
        Mutation.in(
            "Routine",
            "a free return with other addresses",
            "Write",
            edit(WRITE + "ChangeLimit.java", "replaced.merge(zone.name(), 1, Integer::sum);", "")),
        Mutation.in(
            "Routine",
            "a pool refunded by another address",
            "Write",
            edit(WRITE + "ReturningSets.java", "!isGuarded || !mayLeadToSeveral", "true")),
        Mutation.in(
            "Routine",
            "deletions beyond an overdrawn budget",
            "Write",
            edit(WRITE + "ChangeLimit.java", "whole + retiredLately(zone)", "1_000_000")));
  }
}
