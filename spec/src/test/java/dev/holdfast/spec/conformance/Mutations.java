package dev.holdfast.spec.conformance;

import java.util.List;
import java.util.stream.Stream;

/// The bugs that the comparison must find: each protective rule removed or changed, one at a time.
final class Mutations {

  private Mutations() {}

  /// These bugs, those of the modules that have a store of their own, and those of the scenarios.
  static List<Mutation> ofAllModules() {
    return Stream.of(all(), ofModulesWithOwnStore(), ScenarioMutations.all())
        .flatMap(List::stream)
        .toList();
  }

  static List<Mutation> ofModulesWithOwnStore() {
    return Stream.of(
            ModuleMutations.all(),
            WantedMutations.all(),
            VerdictMutations.all(),
            PolicyMutations.all(),
            SourceMutations.all(),
            UndoMutations.all(),
            RoutineMutations.all(),
            PlannerMutations.all())
        .flatMap(List::stream)
        .toList();
  }

  static List<Mutation> all() {
    return Stream.of(
            FenceMutations.all(),
            ZoneMutations.all(),
            PlanMutations.all(),
            HistoryMutations.all(),
            CleanUpMutations.all(),
            TargetMutations.all(),
            FreezeMutations.all(),
            GuardMutations.all(),
            OverrideMutations.all())
        .flatMap(List::stream)
        .toList();
  }
}
