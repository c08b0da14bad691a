package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import dev.holdfast.testing.mutation.Edit;
import java.util.List;
import java.util.stream.Stream;

/// Bugs that the simulation of the protections must find in the runs that concentrate on resolvers.
/// Release 0.5.0 has had each of them.
final class ResolverBugs {
  private static final String SELECTION = PROTOCOL + "protocol/selection/";
  private static final String SOURCES = PROTOCOL + "protocol/sources/";
  private static final String SERVER = "../store/server/src/main/java/dev/holdfast/server/";

  private ResolverBugs() {}

  static List<Mutation> all() {
    return Stream.of(ofInternalAddresses(), ofRetirement(), ofPlans())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutation> ofInternalAddresses() {
    return List.of(
        Mutation.of(
                "a name takes the failover of a neighbour whose addresses are public",
                List.of("secrecy", "fail-over"),
                without(SELECTION + "Shape.java", "PRIVATE_SHAPES"))
            .from(4),
        Mutation.of(
                "outsiders borrow the internal target of a CNAME",
                List.of("secrecy", "never empty"),
                edit(
                    SELECTION + "PrivateValues.java",
                    "Feature.PRIVATE_TARGETS)",
                    "Feature.PRIVATE_TARGETS) && type.isAddress()"))
            .from(4),
        Mutation.of(
                "an internal rule hides the public addresses of an ALIAS",
                List.of("never empty"),
                edit(
                    "../store/dns/src/main/java/dev/holdfast/dns/view/AliasOrigins.java",
                    "part.isEmpty() && number == 0",
                    "part.isEmpty()"))
            .from(224),
        Mutation.of(
                "drift and retirement take a parent's public records for glue",
                List.of("truth", "progress"),
                edit(SOURCES + "ParentSide.java", "!state.has(Feature.PARENT_ORPHANS)", "true"))
            .from(4),
        Mutation.of(
                "a drain takes a parent's public records for glue",
                List.of("truth"),
                edit(
                    SERVER + "drift/DrainScan.java",
                    "|| views.all().stream()",
                    "|| false && views.all().stream()"))
            .from(16));
  }

  private static List<Mutation> ofRetirement() {
    return List.of(
        Mutation.of(
                "a revert deletes the target of a live record",
                List.of("retirement"),
                without(SOURCES + "RevertedNames.java", "SPARED_TARGETS"))
            .from(12),
        Mutation.of(
                "a live address loses its derived PTR record",
                List.of("retirement"),
                without(SOURCES + "MarkedNames.java", "KEPT_POINTERS"))
            .from(16));
  }

  private static List<Mutation> ofPlans() {
    return List.of(
        Mutation.of(
                "a stage ends within a new subtree",
                List.of("never empty"),
                without(PROTOCOL + "protocol/write/StageLimit.java", "WHOLE_SUBTREES"))
            .from(88),
        Mutation.of(
                "the printed override lifts all refusals of its plan",
                List.of("advice"),
                edit(
                    "../store/mapping/src/main/java/dev/holdfast/mapping/OverrideAdvice.java",
                    "--plan %s --rule %s --at %s --reason TEXT",
                    "--plan %s --reason TEXT"))
            .from(272),
        Mutation.of(
                "a planner repeats the names of a waiting atomic plan",
                List.of("atomicity"),
                edit(
                    "../store/agents/src/main/java/dev/holdfast/agents/planner/Proposer.java",
                    "overtaken.containsAll(plan.atomicPlans())",
                    "true"))
            .from(16),
        Mutation.of(
                "the journal leaves out the edits of an SOA",
                List.of("audit"),
                edit(SERVER + "journal/Entries.java", "line.addAllSoaChanges(soas)", "line"))
            .from(8));
  }

  private static Edit without(String file, String feature) {
    return edit(file, "state.has(Feature.%s)".formatted(feature), "false");
  }
}
