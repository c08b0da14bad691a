package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.RecordFilter;
import dev.holdfast.agents.planfile.layout.ReverseTree;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Adds PTR records to the reverse zones that ask for them, on the way of the zones' contents into
/// [CombinedZones]. The planner and the commands all use this class, so they get the same records.
///
/// A *derived* zone has the contents of its own files, if it has any, and a PTR record for each of
/// its addresses in the *forward* zones, which are all zones outside the reverse tree. [#combine]
/// first combines the other zones. It then passes the changes of the accepted forward contents
/// through an [AddressIndex], and combines the derived zones that have changed.
///
/// A derived zone is held back while a forward zone or one of its own files has never been read.
/// Suppose that a planner starts while `eu.example.yaml` has a syntax error. Without this rule, the
/// reverse zone would lack the addresses of that file, and the store would retire their PTR
/// records. A zone that breaks later keeps its last good contents, and so its PTR records.
public final class ReverseZones {

  private final CombinedZones combined;
  private final Consumer<PlanProblem> remarks;

  /// The forward zones that have files.
  private final Set<DomainName> forward = new HashSet<>();

  private final Set<DomainName> unread = new HashSet<>();

  /// The contents of the files of each reverse zone. They are empty until the files are read.
  private final Map<DomainName, Optional<PlannedContents>> stated = new HashMap<>();

  /// The reverse zones whose entry in `stated` has changed since the last [#combine].
  private final Set<DomainName> changed = new HashSet<>();

  private Set<DomainName> derived = Set.of();
  private final Map<DomainName, PlanProblem> misconfigured = new HashMap<>();

  /// The derived zones whose filters have exceeded their time limit. They keep their contents.
  private final Map<DomainName, PlanProblem> unfiltered = new HashMap<>();

  /// The contents that each derived zone has offered last.
  private final Map<DomainName, PlannedContents> offered = new HashMap<>();

  /// It is empty while no zone is derived.
  private Optional<AddressIndex> index = Optional.empty();

  private Optional<PlanLayout> arrangedFor = Optional.empty();

  /// @param remarks receives the conflicts between explicit and derived records
  public ReverseZones(CombinedZones combined, Consumer<PlanProblem> remarks) {
    this.combined = combined;
    this.remarks = remarks;
  }

  /// The derived zones. The set is the same object until it changes.
  public Set<DomainName> derived() {
    return derived;
  }

  /// The zones that have files, also those that have not been read.
  public Set<DomainName> withFiles() {
    Set<DomainName> all = new HashSet<>(forward);
    all.addAll(stated.keySet());
    return all;
  }

  /// The contents that a zone has in the combined contents.
  public Optional<PlannedContents> inForce(DomainName zone) {
    return combined.isRead(zone) ? Optional.of(combined.contentsOf(zone)) : Optional.empty();
  }

  /// Whether the combined contents of a derived zone follow from the present contents of all zones.
  public boolean isCurrent(DomainName zone) {
    return !isHeld(zone) && problem(zone).isEmpty();
  }

  /// The reason why a derived zone is not current, unless it lies in the files of some zone.
  public Optional<PlanProblem> problem(DomainName zone) {
    return Optional.ofNullable(misconfigured.get(zone))
        .or(() -> Optional.ofNullable(unfiltered.get(zone)))
        .or(() -> combined.conflict(zone));
  }

  /// The contents of a zone in the combined contents, without derived records.
  PlannedContents statedIn(DomainName zone) {
    return derived.contains(zone) ? own(zone).orElseThrow() : combined.contentsOf(zone);
  }

  /// How many forward names were searched for addresses, for tests of the cost of a change.
  public long namesVisited() {
    return index.map(AddressIndex::namesVisited).orElse(0L);
  }

  /// Announces that `zone` has files, which may not have been read yet.
  public void announce(DomainName zone) {
    if (!ReverseTree.contains(zone)) {
      rearrangeIfEmpty();
      if (forward.add(zone)) {
        unread.add(zone);
      }
    } else if (stated.putIfAbsent(zone, Optional.empty()) == null) {
      arrangedFor = Optional.empty();
    }
  }

  /// Takes the place of [CombinedZones#offer] for a zone that was announced.
  public void offer(DomainName zone, Optional<PlannedContents> read) {
    if (ReverseTree.contains(zone)) {
      if (read.isPresent()) {
        stated.put(zone, read);
      } else {
        stated.remove(zone);
      }
      changed.add(zone);
      arrangedFor = Optional.empty();
      return;
    }
    combined.offer(zone, read);
    if (read.isEmpty()) {
      forward.remove(zone);
      unread.remove(zone);
      rearrangeIfEmpty();
    }
  }

  private void rearrangeIfEmpty() {
    arrangedFor = arrangedFor.filter(_ -> !forward.isEmpty());
  }

  /// Takes the place of [CombinedZones#combine].
  public Set<DomainName> combine(PlanLayout layout) {
    Set<DomainName> touched = new HashSet<>();
    Set<DomainName> outdated = new HashSet<>();
    if (arrangedFor.orElse(null) != layout) {
      touched.addAll(derived);
      if (arrange(layout)) {
        outdated.addAll(forward);
      }
      touched.addAll(derived);
    }
    changed.stream()
        .filter(zone -> !derived.contains(zone))
        .forEach(zone -> combined.offer(zone, stated.getOrDefault(zone, Optional.empty())));
    changed.clear();
    touched.addAll(combined.combine());
    touched.stream().filter(combined::isRead).forEach(unread::remove);
    if (index.isPresent() && !touched.isEmpty()) {
      touched.stream().filter(zone -> !ReverseTree.contains(zone)).forEach(outdated::add);
      derive(index.get(), outdated);
      touched.addAll(combined.combine());
    }
    return touched;
  }

  /// Decides which zones are derived, and returns whether that needs a new index.
  private boolean arrange(PlanLayout layout) {
    arrangedFor = Optional.of(layout);
    Set<DomainName> reverse = new HashSet<>(stated.keySet());
    // A directory without files must stay without zones, or it would count as their deletion.
    if (!forward.isEmpty() || !stated.isEmpty()) {
      reverse.addAll(layout.autoPtrZones());
      derived.stream()
          .filter(zone -> layout.problemOf(zone, true).isPresent())
          .forEach(reverse::add);
    }
    Map<DomainName, List<RecordFilter>> filters = new HashMap<>();
    misconfigured.clear();
    unfiltered.clear();
    for (DomainName zone : reverse) {
      Optional<PlanProblem> problem = layout.problemOf(zone, stated.containsKey(zone));
      List<String> files = own(zone).map(PlannedContents::files).orElse(List.of());
      Optional<List<RecordFilter>> asked = layout.autoPtrFilters(zone, files);
      // A mistake in the configuration must not take the derived records away.
      if (asked.isPresent() || (problem.isPresent() && derived.contains(zone))) {
        filters.put(zone, asked.orElse(List.of()));
        problem.ifPresent(it -> misconfigured.put(zone, it));
      }
    }
    Set<DomainName> zones = filters.keySet();
    if (!zones.equals(derived)) {
      derived.stream().filter(zone -> !zones.contains(zone)).forEach(changed::add);
      zones.forEach(combined::expect);
      offered.keySet().retainAll(zones);
      derived = Set.copyOf(zones);
    }
    if (index.filter(it -> it.isFor(layout.autoPtr(), reverse, filters)).isPresent()) {
      return false;
    }
    index =
        zones.isEmpty()
            ? Optional.empty()
            : Optional.of(new AddressIndex(layout.autoPtr(), reverse, filters, remarks));
    return index.isPresent();
  }

  private void derive(AddressIndex addresses, Set<DomainName> outdated) {
    for (DomainName zone : outdated) {
      addresses.follow(zone, inForce(zone).orElse(PlannedContents.NONE));
    }
    unfiltered.clear();
    for (DomainName zone : derived.stream().filter(it -> !isHeld(it)).sorted().toList()) {
      try {
        PlannedContents merged = addresses.zone(zone).merge(own(zone).orElseThrow());
        if (offered.put(zone, merged) != merged) {
          combined.offer(zone, Optional.of(merged));
        }
      } catch (InvalidPlanException tooSlow) {
        unfiltered.put(zone, tooSlow.all().getFirst());
      }
    }
  }

  private boolean isHeld(DomainName zone) {
    return !unread.isEmpty() || own(zone).isEmpty() || misconfigured.containsKey(zone);
  }

  private Optional<PlannedContents> own(DomainName zone) {
    return stated.getOrDefault(zone, Optional.of(PlannedContents.NONE));
  }
}
