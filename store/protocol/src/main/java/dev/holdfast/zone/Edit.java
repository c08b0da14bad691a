package dev.holdfast.zone;

import dev.holdfast.endpoint.Provenance;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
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

  public Edit with(RecordSets contents) {
    return contents == wanted.contents()
        ? this
        : new Edit(new Wanted(contents, wanted.definition()), pools, handEdit);
  }
}
