package dev.holdfast.protocol.sources;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NameReferences;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Reference;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Set;

/// The records that a zone has at and below the apex of another zone of the store. If that zone is
/// private, outsiders get them, so they become orphans like any others when they leave the files.
/// Only the delegation and its glue stay, because the inner zone needs them.
public final class ParentSide {

  private static final Set<RecordType> OF_DELEGATION =
      Set.of(RecordType.NS, RecordType.DS, RecordType.NSEC, RecordType.RRSIG);

  private ParentSide() {}

  /// What the files of the zone `top` mean by `owner`. A head lists its names without their side.
  public static NameState meantBy(State state, DomainName top, DomainName owner) {
    return meantBy(state, top, state.zones().at(owner));
  }

  /// @param name as the innermost zone has it
  public static NameState meantBy(State state, DomainName top, NameState name) {
    if (!state.has(Feature.PARENT_ORPHANS)
        || name.zone().map(it -> top.isWithin(it.name())).orElse(true)) {
      return name;
    }
    return state
        .zones()
        .enclosing(top)
        .map(Zone::name)
        .map(apex -> state.zones().at(name.owner().in(apex)))
        .orElse(name);
  }

  /// The record sets that the retirement of a name leaves.
  static RecordSets kept(NameState name, Zones zones) {
    if (!name.owner().isOuterSide()) {
      return RecordSets.NONE;
    }
    boolean isGlue =
        !name.owner().plain().isWildcard()
            && NameReferences.to(name, zones, Set.of(Reference.Kind.HOST))
                .anyMatch(it ->
                    it.type().equals(RecordType.NS) && it.zone().equals(name.owner().outerZone()));
    return RecordSets.of(
        name.contents().asList().stream()
            .filter(set -> OF_DELEGATION.contains(set.type()) || (isGlue && set.type().isAddress()))
            .toList());
  }

  /// Whether the name is on a parent's side, and has records that could be retired.
  public static boolean canBeOrphan(NameState name, Zones zones) {
    return name.owner().isOuterSide()
        && !OrphanScan.belongsToPerson(name)
        && kept(name, zones).size() < name.contents().size();
  }
}
