package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// Zones that are created, imported or deleted wrongly.
final class ZoneMutations {

  private ZoneMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.of(
            "a zone's floor not heeded",
            "EnactPlan",
            edit("zone/Zone.java", "endpoint.isEmpty() ? floor :", "endpoint.isEmpty() ? 0 :"),
            edit("zone/Zone.java", "if (generation <= above) {", "if (generation < 0) {")),
        Mutation.of(
            "a deleted zone leaves no floor behind",
            "DeleteZone",
            edit(
                "protocol/zones/ZoneTransitions.java",
                "DeletedZones deleted = state.zones().deleted().with(name, last);",
                "DeletedZones deleted = state.zones().deleted();")),
        Mutation.of(
            "a zone that answers deleted without an override",
            "DeleteEmptyZone",
            edit(
                "protocol/zones/ZoneTransitions.java",
                "if (answering > 0 &&",
                "if (answering > 1 &&")),
        Mutation.of(
            "a zone made over one that exists",
            "CreateZone",
            edit(
                "protocol/zones/ZoneTransitions.java",
                "if (state.zones().find(name).isPresent()) {",
                "if (state.zones().all().size() > 1) {")),
        Mutation.of(
            "a zone imported in part",
            "ImportZone",
            edit(
                "protocol/zones/ZoneTransitions.java",
                "plan.generation(),\n            Command.Mode.ATOMIC",
                "plan.generation(), Command.Mode.INDEPENDENT"),
            edit(
                "protocol/zones/ZoneTransitions.java",
                """
                    if (written.refused()) {
                      return Transition.of(state, new Outcome.Refused(written.refusals()));
                    }
                    Outcome imported =\
                """,
                """
                    if (written.enacted() == 0 && !written.refusals().isEmpty()) {
                      return Transition.of(state, new Outcome.Refused(written.refusals()));
                    }
                    Outcome imported =\
                """)));
  }
}
