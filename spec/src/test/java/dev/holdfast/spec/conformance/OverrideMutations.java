package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// Overrides that lift too much, or are valid too often.
final class OverrideMutations {

  private OverrideMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.of(
            "an override that lifts guards it does not name",
            "DeleteAll",
            edit(
                "guard/GuardOverride.java",
                "return hasEnd() && rules.contains(rule) && names(endpoint);",
                "return names(endpoint);")),
        Mutation.of(
            "an override that lifts guards at endpoints it does not name",
            "DeleteAll",
            edit(
                "guard/GuardOverride.java",
                "return hasEnd() && rules.contains(rule) && names(endpoint);",
                "return rules.contains(rule);")),
        Mutation.of(
            "an override that has run out still lifts",
            "DeleteZone",
            edit(
                "protocol/write/OverrideUse.java",
                "if (override.isExpired(state.clock())) {",
                "if (override.usesLeft() < 0) {")),
        Mutation.in(
            Mutation.OVERRIDES,
            "an override not consumed",
            "",
            edit(
                "protocol/write/OverrideUse.java", "if (used.isEmpty()) {", "if (used != null) {")),
        Mutation.in(
            Mutation.OVERRIDES,
            "an override consumed where nothing needs it",
            "PutRecordSets",
            edit(
                "protocol/write/OverrideUse.java",
                "if (used.isEmpty()) {",
                "if (brought.isEmpty()) {"),
            edit(
                "protocol/write/OverrideUse.java",
                "for (long id : used) {",
                "for (long id : brought.stream().map(one -> one.id()).filter(one -> one > 2).toList()) {")),
        Mutation.in(
            Mutation.OVERRIDES,
            "an override for enactors that no enactment brings",
            "",
            edit(
                "guard/GuardOverride.java",
                "return forEnactors && !isExpired(now)",
                "return id < 0 && !isExpired(now)")),
        Mutation.in(
            Mutation.OVERRIDES,
            "an override for a person that enactments bring",
            "",
            edit(
                "guard/GuardOverride.java",
                "return forEnactors && !isExpired(now)",
                "return id > 4 && !isExpired(now)")),
        Mutation.in(
            Mutation.OVERRIDES,
            "a plan that takes a use and is not remembered",
            "",
            edit("guard/GuardOverride.java", "granted, true, users);", "granted, true, plans);")),
        Mutation.in(
            Mutation.OVERRIDES,
            "an override that is used up and still lifts",
            "",
            edit(
                "protocol/write/OverrideUse.java",
                "if (override.usesLeft() == 0) {",
                "if (override.usesLeft() < 0) {")),
        Mutation.in(
            Mutation.OVERRIDES,
            "an override that outlives its revocation",
            "RevokeOverride",
            edit(
                "protocol/controls/OverrideTransitions.java",
                "state.withOverrides(state.overrides().minus(command.override())),",
                "state,")),
        Mutation.in(
            Mutation.OVERRIDES,
            "an override of a guard that does not exist",
            "GrantOverride",
            edit(
                "protocol/controls/OverrideTransitions.java",
                "if (unknown.isPresent()) {",
                "if (unknown.isPresent() && change == null) {")));
  }
}
