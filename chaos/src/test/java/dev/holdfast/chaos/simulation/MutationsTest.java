package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.mutation.ChangedClasses;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A change of the source that a mutation no longer fits fails here at once, and not only in
/// [MutantsIT].
class MutationsTest {

  @ParameterizedTest
  @MethodSource({
    "dev.holdfast.chaos.simulation.Mutations#all",
    "dev.holdfast.chaos.simulation.FoundFaults#all",
    "dev.holdfast.chaos.simulation.PlannerBugs#all",
    "dev.holdfast.chaos.simulation.ProtectionBugs#all",
    "dev.holdfast.chaos.simulation.FailOverBugs#all",
    "dev.holdfast.chaos.simulation.UndoBugs#all",
    "dev.holdfast.chaos.simulation.ResolverBugs#all",
    "dev.holdfast.chaos.simulation.FailOverBugs#scripted",
    "dev.holdfast.chaos.simulation.UndoBugs#scripted",
    "dev.holdfast.chaos.simulation.SourceBugs#all",
    "dev.holdfast.chaos.simulation.ProgramBugs#all",
    "dev.holdfast.chaos.simulation.PlanBugs#all",
    "dev.holdfast.chaos.simulation.SourceBugs#scripted",
    "dev.holdfast.chaos.simulation.ScriptedBugs#all",
    "dev.holdfast.chaos.simulation.SnapshotBugs#ofProtections",
    "dev.holdfast.chaos.simulation.SnapshotBugs#ofSources",
    "dev.holdfast.chaos.simulation.SnapshotBugs#ofPrograms",
    "dev.holdfast.chaos.simulation.FollowerBugs#all"
  })
  void everyMutationFitsTheSource(Mutation mutation) throws IOException {
    assertThat(ChangedClasses.sources(mutation.edits())).isNotEmpty();
  }
}
