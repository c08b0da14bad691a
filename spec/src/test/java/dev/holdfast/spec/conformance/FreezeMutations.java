package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// Freezes that do not hold, or do not end.
final class FreezeMutations {

  private FreezeMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.in(
            Mutation.FREEZE,
            "a freeze that the write does not ask about",
            "PutRecordSets",
            edit(
                "protocol/write/WriteRuleList.java",
                "if (freeze.isPresent()) {",
                "if (freeze.isPresent() && name == null) {")),
        Mutation.in(
            Mutation.FREEZE,
            "a frozen zone whose endpoints are not",
            "PutRecordSets",
            edit("freeze/Freezes.java", "        .or(() -> ofZone(apex))\n", "")),
        Mutation.in(
            Mutation.FREEZE,
            "a frozen store whose endpoints are not",
            "PutRecordSets",
            edit("freeze/Freezes.java", "        .or(this::ofStore)", "")),
        Mutation.in(
            Mutation.FREEZE,
            "a frozen zone that stops no plan",
            "Enact",
            edit(
                "freeze/Freezes.java",
                "ofEndpoint(owner).or(() -> ofZone(apex))",
                "ofEndpoint(owner)")),
        Mutation.in(
            Mutation.FREEZE,
            "a zone deleted with what is frozen in it",
            "Delete",
            edit(
                "protocol/zones/ZoneTransitions.java",
                ".or(() -> state.freezes().firstWithin(zone))",
                "")),
        Mutation.in(
            Mutation.FREEZE,
            "an import into a frozen zone",
            "ImportZone",
            edit(
                "protocol/zones/ZoneTransitions.java",
                "freezes.ofZone(command.zone()).or(freezes::ofStore);",
                "freezes.ofZone(command.zone()).filter(_ -> false);")),
        Mutation.in(
            Mutation.FREEZE,
            "what is frozen frozen again",
            "Freeze",
            edit(
                "protocol/controls/FreezeTransitions.java",
                "    found(freezes, command.held())\n",
                "    List.<Freeze>of()\n")),
        Mutation.in(
            Mutation.FREEZE,
            "what is not frozen unfrozen",
            "Unfreeze",
            edit(
                "protocol/controls/FreezeTransitions.java",
                "if (freezes.ofEndpoint(owner).isEmpty()) {",
                "if (owner == null) {")),
        Mutation.in(
            Mutation.FREEZE,
            "an unfreeze that leaves the zone frozen",
            "Unfreeze",
            edit("freeze/Freezes.java", "zones.minus(apex)", "zones")));
  }
}
