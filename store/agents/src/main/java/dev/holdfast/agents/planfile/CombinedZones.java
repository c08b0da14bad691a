package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Combines the contents of zones that are read one by one. The work for a change is proportional
/// to that change.
///
/// Zones affect each other only if one lies within the other. The names that the outer zone has
/// within the inner one go to the outer side of the cut, whatever their records are. Both zones may
/// have the same name only at or below a delegation of the outer zone. Contents that break this
/// rule are refused: their zone keeps its previous contents until one of the two changes.
public final class CombinedZones {

  /// The contents that are in use, by zone. They never conflict with each other.
  /// [PlannedContents#NONE] stands for a zone whose files have not been read yet.
  private final NavigableMap<DomainName, PlannedContents> accepted = new TreeMap<>();

  /// The changes for the next [#combine]. An empty value means that the zone's files are gone.
  private final Map<DomainName, Optional<PlannedContents>> offered = new HashMap<>();

  private final Map<DomainName, Refusal> refused = new HashMap<>();
  private final Consumer<PlanProblem> remarks;
  private PlannedContents contents = PlannedContents.NONE;

  private record Refusal(PlannedContents contents, PlanProblem reason) {}

  /// A zone whose files contain a certain name, with the record sets that they give it.
  private record Claim(DomainName zone, PlannedContents contents, RecordSets sets) {}

  /// @param remarks receives a remark for each thing that has no effect in the combined contents
  public CombinedZones(Consumer<PlanProblem> remarks) {
    this.remarks = remarks;
  }

  /// The endpoints, kept types, pools and files of all zones. It contains no remarks.
  public PlannedContents contents() {
    return contents;
  }

  /// The contents of the files of one zone that [was read][#isRead].
  PlannedContents contentsOf(DomainName zone) {
    return accepted.get(zone);
  }

  public boolean isRead(DomainName zone) {
    return accepted.getOrDefault(zone, PlannedContents.NONE) != PlannedContents.NONE;
  }

  /// The reason why the zone's newest contents were refused, if they were.
  public Optional<PlanProblem> conflict(DomainName zone) {
    return Optional.ofNullable(refused.get(zone)).map(Refusal::reason);
  }

  /// Whether the files in use contain this endpoint, even if the combined contents have it on the
  /// other side of a zone cut.
  public boolean has(DomainName owner) {
    return claims(owner.plain()).stream()
        .anyMatch(claim -> !owner.isOuterSide() || claim.zone().equals(owner.outerZone()));
  }

  /// Announces that `zone` has files that have not been read yet, so that the names that outer
  /// zones have within `zone` go to their side of the cut. The call has no effect if an outer zone
  /// has such names in use already.
  public void expect(DomainName zone) {
    boolean isUnused =
        zonesAround(zone).stream().allMatch(outer -> within(accepted.get(outer), zone).isEmpty());
    if (isUnused) {
      accepted.putIfAbsent(zone, PlannedContents.NONE);
    }
  }

  /// Sets the contents of `zone` for the next [#combine].
  ///
  /// @param read the result of a [ZoneReader], or empty if the zone's files are gone
  public void offer(DomainName zone, Optional<PlannedContents> read) {
    offered.put(zone, read);
  }

  /// Accepts the offered contents, except those that conflict with another zone.
  ///
  /// @return the zones for which [#isRead] or [#conflict] may have changed
  public Set<DomainName> combine() {
    if (offered.isEmpty()) {
      return Set.of();
    }
    offerRefusedAgain();
    Set<DomainName> zones = Set.copyOf(offered.keySet());
    zones.forEach(refused::remove);
    NavigableMap<DomainName, PlannedContents> before = new TreeMap<>();
    offered.forEach((zone, read) -> before.put(zone, replace(zone, read.orElse(null))));
    offered.clear();
    List<DomainName> names = sharedNames(before);
    for (Map<DomainName, PlanProblem> conflicts = conflicts(names, before);
        !conflicts.isEmpty();
        conflicts = conflicts(names, before)) {
      conflicts.forEach((zone, reason) ->
          refused.put(zone, new Refusal(replace(zone, before.remove(zone)), reason)));
      names = sharedNames(before);
    }
    PlannedContents previous = contents;
    before.keySet().forEach(zone -> updateOwnNames(zone, before));
    updateSharedNames(names);
    updateFiles(before);
    contents = contents.hasTablesAndFilesOf(previous) ? previous : contents;
    return zones;
  }

  /// Replaces the accepted contents of `zone`, and returns the previous ones. In the argument and
  /// in the result, null means that there are none.
  private PlannedContents replace(DomainName zone, PlannedContents next) {
    return next == null ? accepted.remove(zone) : accepted.put(zone, next);
  }

  private void offerRefusedAgain() {
    List<DomainName> changed = List.copyOf(offered.keySet());
    refused.forEach((zone, refusal) -> {
      if (changed.stream().anyMatch(other -> other.isBelow(zone) || zone.isBelow(other))) {
        offered.putIfAbsent(zone, Optional.of(refusal.contents()));
      }
    });
  }

  /// Returns a test of whether a name of `zone` concerns another zone too. Most names do not, and
  /// need no search for conflicts, cuts and glue.
  private Predicate<DomainName> isShared(
      DomainName zone, NavigableMap<DomainName, PlannedContents> before) {
    List<PlannedContents> outer = zonesAround(zone).stream().map(accepted::get).toList();
    boolean hasInner = hasZoneWithin(accepted, zone) || hasZoneWithin(before, zone);
    return owner -> {
      for (int labels = hasInner ? owner.labelCount() : 0; labels > zone.labelCount(); labels--) {
        DomainName inner = owner.ancestor(labels);
        if (accepted.containsKey(inner) || before.containsKey(inner)) {
          return true;
        }
      }
      return !outer.isEmpty()
          && outer.stream().anyMatch(other -> other.endpoints().containsKey(owner));
    };
  }

  private static boolean hasZoneWithin(NavigableMap<DomainName, ?> zones, DomainName zone) {
    DomainName next = zones.higherKey(zone);
    return next != null && next.isBelow(zone);
  }

  /// Returns, in canonical order, the names that concern several zones and that the change may
  /// affect.
  ///
  /// @param before the previous contents of the changed zones
  private List<DomainName> sharedNames(NavigableMap<DomainName, PlannedContents> before) {
    List<DomainName> names = new ArrayList<>();
    before.forEach((zone, previous) -> {
      PlannedContents old = Objects.requireNonNullElse(previous, PlannedContents.NONE);
      PlannedContents now = accepted.getOrDefault(zone, PlannedContents.NONE);
      List<PlannedContents> outer = zonesAround(zone).stream().map(accepted::get).toList();
      if (old == PlannedContents.NONE || now == PlannedContents.NONE) {
        outer.forEach(other -> names.addAll(within(other, zone)));
      }
      Predicate<DomainName> isShared = isShared(zone, before);
      Consumer<DomainName> add =
          owner -> {
            if (isShared.test(owner)) {
              names.add(owner);
            }
          };
      old.kept().differences(now.kept(), (owner, _, _) -> add.accept(owner));
      old.pools().differences(now.pools(), (owner, _, _) -> add.accept(owner));
      old.endpoints()
          .differences(
              now.endpoints(),
              (owner, oldSets, newSets) -> {
                add.accept(owner);
                // A cut decides whether the names below it are glue.
                if (hasNameServers(oldSets) != hasNameServers(newSets)
                    && !owner.equals(zone)
                    && (hasZoneWithin(accepted, owner) || isShared.test(owner))) {
                  within(now, owner).forEach(add);
                }
                for (PlannedContents other : outer) {
                  if (oldSets.isPresent() != newSets.isPresent() && delegatesAt(other, owner)) {
                    names.addAll(within(other, owner));
                  }
                }
              });
    });
    return names.stream().sorted().distinct().toList();
  }

  /// The changed zones that have to be refused, each with the reason.
  private Map<DomainName, PlanProblem> conflicts(
      List<DomainName> names, Map<DomainName, PlannedContents> before) {
    Map<DomainName, PlanProblem> conflicts = new HashMap<>();
    for (DomainName owner : names) {
      List<Claim> claims = claims(owner);
      for (int i = 0; i < claims.size() - 1; i++) {
        Claim outer = claims.get(i);
        Claim inner = claims.getLast();
        if (!cutsAbove(owner, outer).isEmpty()) {
          continue;
        }
        // The zone that has added the name is at fault. If neither has, the outer zone has changed
        // its delegation.
        boolean isInnerNew = isNew(owner, inner, before);
        if (isInnerNew) {
          conflicts.putIfAbsent(inner.zone(), reason(owner, inner, outer));
        }
        if (isNew(owner, outer, before) || !isInnerNew && before.containsKey(outer.zone())) {
          conflicts.putIfAbsent(outer.zone(), reason(owner, outer, inner));
        }
      }
    }
    return conflicts;
  }

  private static boolean isNew(
      DomainName owner, Claim claim, Map<DomainName, PlannedContents> before) {
    PlannedContents old = before.get(claim.zone());
    return before.containsKey(claim.zone()) && (old == null || !old.endpoints().containsKey(owner));
  }

  private static PlanProblem reason(DomainName owner, Claim own, Claim other) {
    return new PlanProblem(
        position(own),
        0,
        "",
        "%s is also in %s; put each name in one file".formatted(owner, position(other)));
  }

  private static String position(Claim claim) {
    List<String> files = claim.contents().files();
    return files.size() == 1 ? files.getFirst() : "the files of zone " + claim.zone();
  }

  private void updateOwnNames(DomainName zone, NavigableMap<DomainName, PlannedContents> before) {
    PlannedContents old = Objects.requireNonNullElse(before.get(zone), PlannedContents.NONE);
    PlannedContents now = accepted.getOrDefault(zone, PlannedContents.NONE);
    Predicate<DomainName> isOwn = isShared(zone, before).negate();
    contents =
        contents.withTables(
            new TableChanges<>(contents.endpoints(), Object::equals)
                .follow(old.endpoints(), now.endpoints(), isOwn),
            new TableChanges<>(contents.kept(), Object::equals)
                .follow(old.kept(), now.kept(), isOwn),
            new TableChanges<>(contents.pools(), TableChanges::isSamePools)
                .follow(old.pools(), now.pools(), isOwn));
    contents =
        contents.withSoas(
            new TableChanges<>(contents.soas(), Object::equals)
                .follow(old.soas(), now.soas(), _ -> true));
  }

  private void updateSharedNames(List<DomainName> names) {
    var endpoints = new TableChanges<>(contents.endpoints(), Object::equals);
    var kept = new TableChanges<>(contents.kept(), Object::equals);
    var pools = new TableChanges<>(contents.pools(), TableChanges::isSamePools);
    for (DomainName owner : names) {
      List<Claim> sides = claims(owner);
      Optional<PlannedContents> plain = takePlain(owner, sides).map(Claim::contents);
      endpoints.set(owner, plain.map(zone -> zone.endpoints().get(owner)));
      kept.set(owner, plain.or(() -> innermost(owner)).map(zone -> zone.kept().get(owner)));
      pools.set(owner, plain.map(zone -> zone.pools().get(owner)));
      for (Claim side : sides) {
        Delegation.remarks(owner, side.zone(), side.contents())
            .forEach(reason -> remarks.accept(new PlanProblem(position(side), 0, "", reason)));
      }
      if (!sides.isEmpty() || Delegation.isAtCut(contents, owner)) {
        for (int labels = 0; labels < owner.labelCount(); labels++) {
          DomainName zone = owner.ancestor(labels);
          Optional<PlannedContents> side =
              sides.stream().filter(one -> one.zone().equals(zone)).findAny().map(Claim::contents);
          endpoints.set(owner.in(zone), side.flatMap(files -> Delegation.outerSide(owner, files)));
          kept.set(owner.in(zone), side.map(files -> files.kept().get(owner)));
        }
      }
    }
    contents = contents.withTables(endpoints.result(), kept.result(), pools.result());
  }

  private Optional<PlannedContents> innermost(DomainName owner) {
    return Stream.concat(Stream.of(owner), zonesAround(owner).reversed().stream())
        .filter(accepted::containsKey)
        .findFirst()
        .map(accepted::get);
  }

  /// Removes and returns the claim of the innermost zone around `owner`, if that zone has one. The
  /// claims that remain in `claims` get the name as the outer side of a zone cut.
  private Optional<Claim> takePlain(DomainName owner, List<Claim> claims) {
    if (claims.isEmpty()) {
      return Optional.empty();
    }
    for (int labels = owner.labelCount(); labels > claims.getLast().zone().labelCount(); labels--) {
      if (accepted.containsKey(owner.ancestor(labels))) {
        return Optional.empty();
      }
    }
    return Optional.of(claims.removeLast());
  }

  private void updateFiles(Map<DomainName, PlannedContents> before) {
    boolean isSame =
        before.entrySet().stream()
            .allMatch(change -> {
              PlannedContents old =
                  Objects.requireNonNullElse(change.getValue(), PlannedContents.NONE);
              PlannedContents now = accepted.getOrDefault(change.getKey(), PlannedContents.NONE);
              return old.files() == now.files() && old.zones() == now.zones();
            });
    if (!isSame) {
      contents =
          contents.withFiles(
              accepted.values().stream()
                  .flatMap(zone -> zone.zones().stream())
                  .collect(Collectors.toSet()),
              accepted.values().stream().flatMap(zone -> zone.files().stream()).toList());
    }
  }

  /// The zones that have this name, the outermost first.
  private List<Claim> claims(DomainName owner) {
    List<Claim> claims = new ArrayList<>(1);
    for (int labels = 0, all = owner.labelCount(); labels <= all; labels++) {
      DomainName zone = owner.ancestor(labels);
      PlannedContents files = accepted.get(zone);
      RecordSets sets = files == null ? null : files.endpoints().get(owner);
      if (sets != null) {
        claims.add(new Claim(zone, files, sets));
      }
    }
    return claims;
  }

  /// The names at or above `owner` at which the zone of the claim delegates.
  private static List<DomainName> cutsAbove(DomainName owner, Claim claim) {
    List<DomainName> cuts = new ArrayList<>(0);
    for (int labels = owner.labelCount(); labels > claim.zone().labelCount(); labels--) {
      if (delegatesAt(claim.contents(), owner.ancestor(labels))) {
        cuts.add(owner.ancestor(labels));
      }
    }
    return cuts;
  }

  private List<DomainName> zonesAround(DomainName zone) {
    return IntStream.range(0, zone.labelCount())
        .mapToObj(zone::ancestor)
        .filter(accepted::containsKey)
        .toList();
  }

  private static boolean delegatesAt(PlannedContents zone, DomainName owner) {
    return hasNameServers(Optional.ofNullable(zone.endpoints().get(owner)));
  }

  private static boolean hasNameServers(Optional<RecordSets> sets) {
    return sets.isPresent() && sets.get().has(RecordType.NS);
  }

  private static List<DomainName> within(PlannedContents zone, DomainName subtree) {
    List<DomainName> names = new ArrayList<>();
    for (DomainName owner : zone.endpoints().tailMap(subtree, true).keySet()) {
      if (!owner.isWithin(subtree)) {
        break;
      }
      names.add(owner);
    }
    return names;
  }
}
