package dev.holdfast.server.translation.refusal;

import dev.holdfast.contract.Limits;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.Guard.Violation;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.protocol.controls.OverrideTransitions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.NeededOverride;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the override that lifts a refusal.
public final class NeededOverrides {

  private NeededOverrides() {}

  /// Empty if no override lifts `refusal`. It is also empty for a plan that waits for its rollout,
  /// although `staged-rollout` can be lifted: a plan that may break one guard still needs its
  /// canary.
  public static Optional<NeededOverride> of(Refusal refusal) {
    return switch (refusal) {
      case Refusal.GuardBroken it
          when it.violation() instanceof Violation.StageFull
              || it.violation() instanceof Violation.RollOutAborted ->
          Optional.empty();
      case Refusal.GuardBroken it -> at(it.rule(), it.name());
      case Refusal.DeadAnswer it -> at(it.rule(), it.name());
      case Refusal.DropsVariants it -> at(it.rule(), it.name());
      case Refusal.ZoneNotEmpty it -> at(it.rule(), it.zone());
      case Refusal.GateDecides it -> at(it.rule(), it.zone());
      case Refusal.StageNotDue it -> at(it.rule(), it.zone());
      case Refusal.VoidsSignatures it -> at(Guards.SIGNED_ZONE, it.zone());
      case Refusal.StillSigned it -> at(Guards.SIGNED_ZONE, it.zone());
      case Refusal.DsStillCached it -> at(Guards.SIGNED_ZONE, it.zone());
      case Refusal.DsWithoutKey it -> at(Guards.SIGNED_ZONE, it.zone().plain());
      case Refusal _ -> Optional.empty();
    };
  }

  private static Optional<NeededOverride> at(String rule, DomainName name) {
    return Optional.of(OverrideAdvice.needed(rule, name.toString()));
  }

  /// What a printed command lifts: `refusal`, and the other guards in `shown` that refuse the same
  /// name. A deletion often breaks three guards at once, and should need only one command. But
  /// nobody who allows a change means to send clients to dead backends, so `dead-answer` always has
  /// a command of its own.
  ///
  /// @param shown the refusals that the reader sees together with `refusal`
  public static Optional<NeededOverride> of(Refusal refusal, List<Refusal> shown) {
    return of(refusal)
        .map(own ->
            OverrideAdvice.union(
                Stream.concat(Stream.of(refusal), shown.stream())
                    .filter(it -> it.endpoint().equals(refusal.endpoint()))
                    .filter(it ->
                        it instanceof Refusal.DeadAnswer == refusal instanceof Refusal.DeadAnswer)
                    .flatMap(it -> of(it).stream())
                    .filter(it -> it.getEndpointsList().equals(own.getEndpointsList()))
                    .toList()));
  }

  /// The sentence with the command that grants the plan of `generation` the override
  /// [of][#of(Refusal, List)] `refusal`.
  public static Optional<String> adviceForPlan(
      Refusal refusal, List<Refusal> shown, long generation, State state) {
    return of(refusal, shown).map(needed -> advice(refusal, needed, generation, state));
  }

  /// As [#adviceForPlan], for a row of a list. The command has the placeholder `NAMES`, so that the
  /// list can print it once for all rows that need the same rules. Rows with other rules get
  /// another command, because an override lifts each of its rules at each of its names.
  ///
  /// @param rules all that the row needs
  public static String adviceForRow(
      Refusal refusal, List<String> rules, long generation, State state) {
    NeededOverride needed = OverrideAdvice.needed(String.join(",", rules), "NAMES");
    return advice(refusal, needed, generation, state);
  }

  /// A copy of `state` in which the plan of `generation` has the override `needed`.
  public static State granted(State state, NeededOverride needed, long generation, String caller) {
    Command.GrantOverride grant =
        new Command.GrantOverride(
            needed.getRulesList(),
            needed.getEndpointsList().stream()
                .limit(Limits.NAMES_PER_CALL)
                .map(DomainName::ofEndpoint)
                .toList(),
            Limits.OVERRIDE_LIFE_MAX,
            1,
            true,
            generation);
    Change change = new Change(caller, "", state.clock(), state.revision() + 1);
    return OverrideTransitions.grantOverride(state, grant, change).state();
  }

  private static String advice(
      Refusal refusal, NeededOverride needed, long generation, State state) {
    return state.has(Feature.OVERRIDES_FOR_PLANS)
        ? OverrideAdvice.forPlan(generation, needed)
        : adviceDuringUpgrade(refusal, needed, generation, state);
  }

  /// A cluster that still has a member of an earlier release cannot tie an override to a plan.
  private static String adviceDuringUpgrade(
      Refusal refusal, NeededOverride needed, long generation, State state) {
    boolean isOfClosingName =
        refusal instanceof Refusal.GuardBroken broken
            && broken.rule().equals(NeverEmpty.RULE)
            && state.zones().at(broken.name()).definition().failsClosed();
    return isOfClosingName
        ? "%s, and then 'holdfast plan enact %d --override ID'"
            .formatted(OverrideAdvice.forNames(needed, false), generation)
        : OverrideAdvice.forNames(needed, true);
  }
}
