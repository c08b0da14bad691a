package dev.holdfast.protocol.reports;

import dev.holdfast.protocol.sources.OldOrphanVotes;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.sources.ParentSide;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// One page of the names that can be orphans. A planner compares them with its files to find what
/// left those while it was stopped.
///
/// @param planned the names that a source has or had, or that a planner has written or has reported
///   as orphans
/// @param submitted the names whose last write was another plan, as far as the store remembers it
/// @param onParentSide the names of a source that the zone has within another zone
/// @param hasOrphans whether some planner has a list of orphans for the zone
/// @param last the name after which the next page begins; empty on the last page
public record LiveNames(
    List<DomainName> planned,
    List<DomainName> submitted,
    List<DomainName> others,
    List<DomainName> onParentSide,
    boolean hasOrphans,
    Optional<DomainName> last) {

  /// @param top a zone, or a name within a zone
  /// @param size how many names are examined
  public static LiveNames read(
      State state,
      DomainName top,
      Optional<DomainName> after,
      int size,
      Predicate<DomainName> isReadable) {
    List<DomainName> page =
        state.zones().enclosing(top).stream()
            .flatMap(zone ->
                zone.endpoints().tailMap(after.orElse(top), after.isEmpty()).keySet().stream()
                    .takeWhile(it -> it.isWithin(top))
                    .filter(isReadable)
                    .limit(size))
            .toList();

    Predicate<NameState> isPlanned = OldOrphanVotes.foundByScan(state, top);
    LiveNames names =
        new LiveNames(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            !OldOrphanVotes.listsOf(state, top).isEmpty(),
            page.size() < size ? Optional.empty() : Optional.of(page.getLast()));
    NameLookup lookup = new NameLookup(state.zones());
    for (DomainName owner : page) {
      NameState name = lookup.at(owner);
      NameState meant = ParentSide.meantBy(state, top, name);
      if (ParentSide.canBeOrphan(meant, state.zones())
          && state.sources().onSideOf(meant, state.zones()).stream()
              .anyMatch(it -> it.hasOrHad(owner))) {
        names.onParentSide.add(owner);
      }
      if (!OrphanScan.canBeOrphan(name) || !top.isWithin(name.zone().orElseThrow().name())) {
        continue;
      }
      if (isPlanned.test(name)) {
        names.planned.add(owner);
      } else {
        (state.plans().find(name.generation()).isPresent() ? names.submitted : names.others)
            .add(owner);
      }
    }
    return names;
  }
}
