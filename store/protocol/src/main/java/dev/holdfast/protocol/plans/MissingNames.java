package dev.holdfast.protocol.plans;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Orphans;
import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.sources.OldOrphanVotes;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.sources.OrphanScan.Fate;
import dev.holdfast.protocol.sources.OrphanScan.Reason;
import dev.holdfast.protocol.sources.ParentSide;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.SourceZone;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What would become of the live names that previewed files lack. [OrphanScan] has the rules. This
/// class chooses the names that it would be asked about, and the state in which it would be asked.
public final class MissingNames {

  /// The live names of one zone that the files lack.
  ///
  /// @param unlisted how many more there are, all of them after the last of `names`
  public record OfZone(
      DomainName zone, SortedSet<DomainName> names, long unlisted, boolean areFilesEmpty) {
    public Orphans.Report report(List<DomainName> some, boolean hasMore) {
      return new Orphans.Report(
          zone, some.stream().limit(Orphans.MAX_LISTED).toList(), hasMore ? 1 : 0, areFilesEmpty);
    }
  }

  private final Optional<String> source;
  private final boolean isSourceStated;
  private final NavigableSet<DomainName> held = new TreeSet<>();
  private final SortedMap<DomainName, Fate> fates = new TreeMap<>();
  private final SortedSet<DomainName> undecided = new TreeSet<>();

  /// @param isSourceStated whether the caller knew the source, and has listed only its names
  public MissingNames(
      FilesPreview files, PlanPreview preview, Collection<OfZone> lists, boolean isSourceStated) {
    this.source = files.plan().origin().sourceFiles().map(SourceFiles::source);
    this.isSourceStated = isSourceStated;
    SortedMap<DomainName, Wanted> waiting = new TreeMap<>();
    for (DomainName owner : files.plan().contents().endpoints().keySet()) {
      NameState name = preview.after().zones().at(owner);
      if (name.zone().isPresent() && Fence.passes(files.plan().generation(), name)) {
        waiting.put(owner, preview.changeAt(owner).after());
      }
    }
    held.addAll(waiting.keySet());
    held.addAll(files.ofOtherSources().keySet());
    // A fate is decided when the whole plan is live. Before that, a zone may lack its new names,
    // and records may still point to the old ones.
    State state = forced(preview.after(), waiting);
    Collection<OfZone> open = lists;
    // A record that points to a name may itself be retired, later or in another zone.
    for (int round = 0; round <= Aliases.MAX_CHAIN && !open.isEmpty(); round++) {
      SortedMap<DomainName, Wanted> retired = new TreeMap<>();
      for (OfZone list : open) {
        judge(state, list)
            .forEach((owner, fate) -> {
              fates.put(owner, fate);
              if (fate.endsInRetirement()) {
                retired.put(owner, Wanted.NONE);
              }
            });
      }
      state = forced(state, retired);
      open =
          retired.isEmpty()
              ? List.of()
              : open.stream()
                  .filter(list ->
                      list.names().stream()
                          .map(it -> ParentSide.meantBy(preview.after(), list.zone(), it).owner())
                          .anyMatch(it ->
                              fates.get(it) instanceof Fate.Refused fate
                                  && !fate.endsInRetirement()))
                  .toList();
    }
  }

  /// The source of which the files have the largest share of names, for a caller that has listed
  /// all planned names that they lack.
  public static Optional<String> sourceOf(
      State state, Collection<OfZone> lists, Predicate<DomainName> isReadable) {
    SortedMap<String, Integer> all = new TreeMap<>();
    SortedMap<String, Integer> kept = new TreeMap<>();
    for (OfZone list : lists) {
      for (SourceZone stored :
          state.sources().byZone().getOrDefault(list.zone(), SortedTable.empty()).values()) {
        NameLookup lookup = new NameLookup(state.zones());
        for (DomainName owner : stored.names().keySet()) {
          if (list.unlisted() > 0
              && (list.names().isEmpty() || owner.compareTo(list.names().last()) > 0)) {
            break;
          }
          if (OrphanScan.canBeOrphan(lookup.at(owner)) && isReadable.test(owner)) {
            all.merge(stored.source(), 1, Integer::sum);
            if (!list.names().contains(owner)) {
              kept.merge(stored.source(), 1, Integer::sum);
            }
          }
        }
      }
    }
    return kept.keySet().stream()
        .max(Comparator.comparingDouble(it -> (double) kept.get(it) / all.get(it)));
  }

  public SortedMap<DomainName, Fate> fates() {
    return fates;
  }

  /// The names whose fate depends on files that the store does not know.
  public SortedSet<DomainName> undecided() {
    return undecided;
  }

  private SortedMap<DomainName, Fate> judge(State state, OfZone list) {
    Optional<SourceZone> stored =
        source
            .flatMap(it -> state.sources().find(it, list.zone()))
            .filter(it -> !it.head().isPlaceholder());
    boolean isByVotes = stored.isEmpty() && OldOrphanVotes.decideIn(state, list.zone());
    SortedMap<DomainName, Fate> found = new TreeMap<>();
    if (stored.isPresent()) {
      found.putAll(bySource(state, stored.get(), list));
    } else if (isByVotes) {
      found.putAll(byVotes(state, list));
    }
    for (DomainName owner : list.names()) {
      NameState name = ParentSide.meantBy(state, list.zone(), owner);
      if (found.containsKey(owner)
          || !OrphanScan.canBeOrphan(name)
          || stored.filter(it -> it.hasOrHad(owner)).isPresent()) {
        continue;
      }
      boolean hasSource = state.sources().over(name).stream().anyMatch(it -> it.hasOrHad(owner));
      if (!hasSource && !isByVotes) {
        found.put(owner, new Fate.Kept(Reason.NO_SOURCE));
      } else if (source.isPresent() && state.sources().have(name)) {
        found.put(owner, new Fate.Kept(Reason.OTHER_SOURCE));
      } else if (name.zone().orElseThrow().retirementAt(owner).isEmpty()) {
        found.put(owner, new Fate.Kept(Reason.NO_PERMISSION));
      } else {
        undecided.add(owner);
      }
    }
    return found;
  }

  /// The fates of the names if planners without a source vote on them. Such a planner finds the
  /// names that planners have written. It lists others only if they leave its files while it runs.
  private static SortedMap<DomainName, Fate> byVotes(State state, OfZone list) {
    Predicate<NameState> isPlanned = OldOrphanVotes.foundByScan(state, list.zone());
    List<DomainName> planned =
        list.names().stream().filter(it -> isPlanned.test(state.zones().at(it))).toList();
    return OldOrphanVotes.preview(
        state, list.report(planned, list.unlisted() > 0 && planned.size() >= Orphans.MAX_LISTED));
  }

  private SortedMap<DomainName, Fate> bySource(State state, SourceZone stored, OfZone list) {
    // The store drops the marks of names that other files have, so these do not make a list too
    // long.
    Map<Boolean, List<DomainName>> shared =
        list.names().stream()
            .filter(stored::hasOrHad)
            .collect(
                Collectors.partitioningBy(owner ->
                    state
                        .sources()
                        .onSideOf(ParentSide.meantBy(state, list.zone(), owner), state.zones())
                        .stream()
                        .anyMatch(it -> it != stored && it.names().containsKey(owner))));
    boolean hasMore =
        shared.get(false).size() > Orphans.MAX_LISTED || (isSourceStated && list.unlisted() > 0);
    SortedMap<DomainName, Fate> found =
        new TreeMap<>(
            OrphanScan.preview(
                state,
                stored,
                list.report(
                    Stream.concat(shared.get(false).stream(), shared.get(true).stream()).toList(),
                    hasMore),
                true));
    DomainName firstHeld = held.ceiling(list.zone());
    if (firstHeld != null && firstHeld.isWithin(list.zone())) {
      found.replaceAll(
          (_, fate) -> fate instanceof Fate.Due ? new Fate.Waits(Reason.HEAD_NOT_LIVE) : fate);
    }
    return found;
  }

  /// The state with these contents, whatever the guards and freezes are.
  private static State forced(State before, SortedMap<DomainName, Wanted> contents) {
    if (contents.isEmpty()) {
      return before;
    }
    State state = before.drawingGeneration();
    Change change = new Change("", "", state.clock(), state.revision() + 1);
    // Both sides of a cut that the store lacks are one endpoint.
    SortedMap<DomainName, EndpointUpdate> updates = new TreeMap<>();
    contents.forEach((owner, wanted) -> {
      NameState name = state.zones().at(owner);
      updates.put(
          name.owner(),
          name.enact(
              new Live(
                  state.lastGeneration(),
                  wanted.contents(),
                  change,
                  new Basis(wanted.definition(), 0, List.of()))));
    });
    return state.with(state.zones().with(updates.values()));
  }
}
