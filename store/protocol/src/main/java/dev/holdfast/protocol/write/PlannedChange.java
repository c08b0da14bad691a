package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Pools;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;

/// How a plan differs from what is live at one name, whether or not it may go live there. It
/// compares what a write would store, so records that the nodes make themselves are no difference.
///
/// @param widensPools whether the new pools allow a fail-over that the live ones do not
public record PlannedChange(boolean changesRecords, boolean changesPools, boolean widensPools) {

  /// @param owner the name as the plan lists it
  /// @param planned the contents that the plan has for it
  /// @param name what `zones` have at that name
  public static PlannedChange of(
      Zones zones, Writer.OfPlan writer, DomainName owner, RecordSets planned, NameState name) {
    RecordSets contents =
        name.zone().isPresent() ? ContentRules.asStored(zones, writer, name, planned) : planned;
    Pools pools = writer.plan().poolsAfter(owner, name.pools());
    return new PlannedChange(
        !contents.equals(name.contents()),
        !pools.equals(name.pools()),
        name.endpoint().isPresent() && name.pools().widens(pools));
  }

  public boolean isEmpty() {
    return !changesRecords && !changesPools;
  }
}
