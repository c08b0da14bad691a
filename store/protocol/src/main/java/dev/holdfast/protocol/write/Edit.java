package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.ManualChanges;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.Plan;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.Optional;

/// What a write wants at one name. It depends on no fact, so a plan can be counted in advance.
///
/// @param pools for a planner of an earlier release
/// @param handEdit the mark that the name keeps although a planner writes it
public record Edit(Wanted wanted, Pools pools, Optional<Provenance> handEdit) {
  public Edit {
    pools = wanted.definition().pooled().isEmpty() ? pools : Pools.NONE;
  }

  public Edit(Wanted wanted) {
    this(wanted, Pools.NONE);
  }

  public Edit(Wanted wanted, Pools pools) {
    this(wanted, pools, Optional.empty());
  }

  /// The name keeps its pools unless it is deleted.
  public static Edit of(NameState name, Wanted wanted) {
    return new Edit(wanted, wanted.isEmpty() ? Pools.NONE : name.pools());
  }

  /// What a plan wants at `name`; empty if that cannot stand beside the record sets that it keeps.
  ///
  /// @param owner the name as the plan lists it
  /// @param stated the record sets that the plan has for it
  /// @param format whose rules apply
  public static Optional<Edit> of(
      Plan.Sealed plan, DomainName owner, RecordSets stated, NameState name, int format) {
    if (!plan.statesDefinitions()) {
      return Optional.of(
          OldPlanners.areInvolved(plan, name)
              ? OldPlanners.edit(plan, owner, stated, name)
              : of(name, name.wanted().overwrittenBy(stated)));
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

  Edit with(RecordSets contents) {
    return contents == wanted.contents()
        ? this
        : new Edit(new Wanted(contents, wanted.definition()), pools, handEdit);
  }
}
