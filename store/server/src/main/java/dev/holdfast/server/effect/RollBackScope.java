package dev.holdfast.server.effect;

import dev.holdfast.access.Area;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.plans.PlanEdits;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.PlanRollBackScope;
import dev.holdfast.zone.NameState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// The endpoints that a plan has changed, by what its rollback has done with them.
public record RollBackScope(
    List<DomainName> restored,
    List<DomainName> added,
    List<DomainName> changedAgain,
    List<DomainName> unknown) {
  private static final int NAMES_LISTED = 100;

  /// The result is empty unless `command` rolls a plan back. After a refusal, it has what the
  /// rollback has tried.
  ///
  /// @param after the state after the command, or a later one
  public static Optional<RollBackScope> of(Command command, Outcome outcome, State after) {
    if (!(command instanceof Command.RollBack back
            && back.selection() instanceof Command.Selection.LiveFrom(long plan))
        || !after.has(Feature.ROLL_BACK_OF_CHANGES)) {
      return Optional.empty();
    }
    PlanChanges changes = PlanChanges.of(after, plan);
    if (!(outcome instanceof Outcome.RolledBack done)) {
      return Optional.of(
          new RollBackScope(changes.current(), List.of(), changes.replaced(), changes.unknown()));
    }
    return after
        .plans()
        .find(plan)
        .map(it -> PlanEdits.of(after, it))
        .map(edits -> {
          List<DomainName> restored =
              edits
                  .names()
                  .filter(name -> isRestored(name, done.generation()))
                  .map(NameState::owner)
                  .toList();
          Predicate<DomainName> isLeft = Predicate.not(new HashSet<>(restored)::contains);
          return new RollBackScope(
              restored,
              changes.current().stream()
                  .filter(isLeft)
                  .filter(
                      owner -> NewNames.isAdded(after.zones().at(owner), edits.firstGeneration()))
                  .toList(),
              changes.replaced().stream().filter(isLeft).toList(),
              changes.unknown());
        });
  }

  /// A name at which the plan only waited takes the generation too, but without an edit.
  private static boolean isRestored(NameState name, long generation) {
    return name.endpoint()
        .filter(it -> !it.history().isEmpty())
        .flatMap(it -> it.editedIn(generation))
        .isPresent();
  }

  public PlanRollBackScope message(State state, String caller) {
    Function<List<DomainName>, List<String>> readable =
        owners ->
            owners.stream()
                .filter(owner -> Permissions.mayRead(state, caller, new Area.Name(owner)))
                .limit(NAMES_LISTED)
                .map(DomainName::toString)
                .toList();
    return PlanRollBackScope.newBuilder()
        .addAllRestoredNames(readable.apply(restored))
        .setRestoredCount(restored.size())
        .addAllAddedNames(readable.apply(added))
        .setAddedCount(added.size())
        .addAllChangedAgainNames(readable.apply(changedAgain))
        .setChangedAgainCount(changedAgain.size())
        .addAllUnknownNames(readable.apply(unknown))
        .setUnknownCount(unknown.size())
        .build();
  }
}
