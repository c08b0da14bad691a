package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.mapping.DriftSteps;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.DriftEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A printed command lifts only the refusals that were shown with it.
///
/// When a plan edits names with the help of such an override, the judge tries the same command
/// without that override. The refusals that appear are those that the override has lifted.
final class AdviceJudge {
  private final World world;

  /// The rows of the drift with which the grant of each override was printed.
  private final Map<Long, List<DriftEntry>> shown = new HashMap<>();

  AdviceJudge(World world) {
    this.world = world;
  }

  void granted(long override, List<DriftEntry> rows) {
    shown.put(override, rows);
  }

  void judge(Act act, State before) {
    if (!(act.command() instanceof Command.EnactPlan enact) || act.edited().isEmpty()) {
      return;
    }
    for (long id : act.overrides().stream().filter(shown::containsKey).toList()) {
      PlanPreview without =
          PlanPreview.of(before.withOverrides(before.overrides().minus(id)), enact, world.now());
      Stream.concat(
              without.refusalsOfWholeChange().stream(),
              act.edited().stream().flatMap(owner -> without.at(owner).refusals().stream()))
          .forEach(refusal -> judge(id, refusal));
    }
  }

  /// Other refusals can follow from a lifted one, such as that of the rest of an atomic plan.
  private void judge(long override, Refusal refusal) {
    Optional<DomainName> place =
        refusal instanceof Refusal.GuardBroken broken
            ? Optional.of(broken.name())
            : refusal.endpoint();
    if (place.filter(it -> world.lifts(override, refusal.rule(), it)).isEmpty()) {
      return;
    }
    List<DriftEntry> rows = shown.get(override);
    if (rows.stream().noneMatch(row -> shows(row, refusal.rule(), place.orElseThrow()))) {
      throw Property.ADVICE.broken(
          "a printed command lifts a refusal that was not shown with it",
          refusal,
          rows.stream().map(DriftEntry::getDetail).toList(),
          new DriftSteps.Step(rows).text());
    }
    world.count(Situation.LIFTED_AS_SHOWN);
  }

  /// Whether a reader of the row finds both the rule and the name.
  private static boolean shows(DriftEntry row, String rule, DomainName name) {
    String text = String.join(" ", row.getName(), row.getRule(), row.getDetail());
    return List.of(text.split("[ ,:;()]")).containsAll(List.of(rule, name.toString()));
  }
}
