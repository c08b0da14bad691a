package dev.holdfast.server.translation.refusal;

import dev.holdfast.format.Feature;
import dev.holdfast.guard.Guard.Violation;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.NeededOverride;
import java.util.Optional;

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

  /// The sentence with the command that lets the plan of `generation` pass `refusal`, and no other
  /// refusal.
  public static Optional<String> adviceForPlan(Refusal refusal, long generation, State state) {
    return of(refusal).map(needed -> advice(refusal, needed, generation, state));
  }

  /// As [#adviceForPlan], for the row `listed` of a list. If the guard refuses at that name, the
  /// command has the placeholder `NAMES`, so that the list can print it once for many rows.
  public static Optional<String> adviceForRow(
      Refusal refusal, DomainName listed, long generation, State state) {
    return of(refusal)
        .map(needed ->
            needed.getEndpoints(0).equals(listed.toString())
                ? needed.toBuilder().setEndpoints(0, "NAMES").build()
                : needed)
        .map(needed -> advice(refusal, needed, generation, state));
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
