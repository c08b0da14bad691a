package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.ManualChanges;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.Plan;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameState;
import java.util.Optional;

/// Merges a plan's contents for one name with the record sets and manual changes that the plan
/// leaves alone there.
public final class PlanMerge {

  private PlanMerge() {}

  /// What a plan wants at `name`; empty if that cannot stand beside the record sets that it keeps.
  ///
  /// @param owner the name as the plan lists it
  /// @param stated the record sets that the plan has for it
  /// @param format whose rules apply
  public static Optional<Edit> edit(
      Plan.Sealed plan, DomainName owner, RecordSets stated, NameState name, int format) {
    if (!plan.statesDefinitions()) {
      return Optional.of(
          OldPlanners.areInvolved(plan, name)
              ? OldPlanners.edit(plan, owner, stated, name)
              : Edit.of(name, name.wanted().overwrittenBy(stated)));
    }
    Intent intent = plan.contents().intent(owner);
    Wanted live = name.wanted();
    ManualChanges handEdits = plan.origin().handEdits();
    Provenance mark =
        plan.origin().followsFiles()
            ? handEdits.settled(
                stated, intent, Provenances.forMerge(name.provenance(), format), live)
            : Provenance.UNKNOWN;
    return handEdits
        .merged(stated, intent, mark, live)
        .map(wanted ->
            new Edit(
                wanted,
                Pools.NONE,
                handEdits
                    .outlasting(stated, intent, mark)
                    .map(edit ->
                        Provenance.of(
                            plan.origin().files(),
                            ManualChanges.completed(stated, intent, live).orElseThrow(),
                            edit.types(),
                            wanted))));
  }
}
