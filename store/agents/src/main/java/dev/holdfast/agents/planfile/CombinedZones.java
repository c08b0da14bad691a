package dev.holdfast.agents.planfile;

import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Combines the contents of zones that are read one by one. The result is the same as that of
/// [PlanFolder#read] for the same files, but the work for a change is proportional to that change.
///
/// Zones affect each other only if one lies within the other. A name that both have belongs to the
/// inner zone, and the outer zone may have it only as a delegation or as glue. Contents that break
/// this rule are refused: their zone keeps its previous contents until one of the two changes.
public final class CombinedZones {

  /// The contents that are in use, by zone. They never conflict with each other.
  /// [PlannedContents#NONE] stands for a zone whose files have not been read yet.
  private final NavigableMap<DomainName, PlannedContents> accepted = new TreeMap<>();

  /// The changes for the next [#combine]. An empty value means that the zone's files are gone.
  private final Map<DomainName, Optional<PlannedContents>> offered = new HashMap<>();

  private final Map<DomainName, Refusal> refused = new HashMap<>();
  private final Consumer<String> remarks;
  private PlannedContents contents = PlannedContents.NONE;

  private record Refusal(PlannedContents contents, String reason) {}

  /// A zone whose files contain a certain name, with the record sets that they give it.
  private record Claim(DomainName zone, PlannedContents contents, RecordSets sets) {}

  /// @param remarks receives one sentence for each thing that is left out of the combined contents
  public CombinedZones(Consumer<String> remarks) {
    this.remarks = remarks;
  }

  /// The endpoints, kept types, pools and files of all zones. It contains no remarks.
  public PlannedContents contents() {
    return contents;
  }

  public boolean isRead(DomainName zone) {
    return accepted.getOrDefault(zone, PlannedContents.NONE) != PlannedContents.NONE;
  }

  /// The reason why the zone's newest contents were refused, if they were.
  public Optional<String> conflict(DomainName zone) {
    return Optional.ofNullable(refused.get(zone)).map(Refusal::reason);
  }

  /// Whether the files in use contain this endpoint, even if the combined contents have it on the
  /// other side of a zone cut.
  public boolean has(DomainName owner) {
    return claims(owner.plain()).stream()
        .anyMatch(claim -> !owner.isOuterSide() || claim.zone().equals(owner.outerZone()));
  }

  /// Announces that `zone` has files that have not been read yet. Until they are, the names that
  /// outer zones have within `zone` are left out, except for a delegation and its glue. The call
  /// has no effect if an outer zone has such names in use already.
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
    for (Map<DomainName, String> conflicts = conflicts(names, before);
        !conflicts.isEmpty();
        conflicts = conflicts(names, before)) {
      conflicts.forEach((zone, reason) ->
          refused.put(zone, new Refusal(replace(zone, before.remove(zone)), reason)));
      names = sharedNames(before);
    }
    PlannedContents previous = contents;
    before.keySet().forEach(zone -> updateOwnNames(zone, before));
    updateSharedNames(names);
    contents = contents.withFiles(files(before));
    contents = contents.hasTablesAndFilesOf(previous) ? previous : contents;
    return zones;
  }

  /// Replaces the accepted contents of `zone`, and returns the previous ones. In both places, null
  /// means that there are none.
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
  private Map<DomainName, String> conflicts(
      List<DomainName> names, Map<DomainName, PlannedContents> before) {
    Map<DomainName, String> conflicts = new HashMap<>();
    for (DomainName owner : names) {
      List<Claim> claims = claims(owner);
      for (int i = 0; i < claims.size() - 1; i++) {
        Claim outer = claims.get(i);
        Claim inner = claims.getLast();
        if (Delegation.hasOnlyDelegationTypes(outer.sets()) && !cutsAbove(owner, outer).isEmpty()) {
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

  private static String reason(DomainName owner, Claim own, Claim other) {
    return "%s: %s is also in %s; put each endpoint in one file"
        .formatted(place(own), owner, place(other));
  }

  private static String place(Claim claim) {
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
  }

  private void updateSharedNames(List<DomainName> names) {
    var endpoints = new TableChanges<>(contents.endpoints(), Object::equals);
    var kept = new TableChanges<>(contents.kept(), Object::equals);
    var pools = new TableChanges<>(contents.pools(), TableChanges::isSamePools);
    for (DomainName owner : names) {
      List<Claim> sides = claims(owner);
      Optional<Claim> plain = takePlain(owner, sides);
      endpoints.set(owner, plain.map(Claim::sets));
      kept.set(owner, plain.flatMap(claim -> keptTypes(owner, claim)));
      pools.set(owner, plain.map(claim -> claim.contents().pools().get(owner)));
      sides.forEach(side -> remarkPools(owner, side));
      if (!sides.isEmpty() || Delegation.isAtCut(contents, owner)) {
        for (int labels = 0; labels < owner.labelCount(); labels++) {
          DomainName zone = owner.ancestor(labels);
          endpoints.set(
              owner.in(zone),
              sides.stream().filter(side -> side.zone().equals(zone)).findAny().map(Claim::sets));
        }
      }
    }
    contents = contents.withTables(endpoints.result(), kept.result(), pools.result());
  }

  private void remarkPools(DomainName owner, Claim side) {
    for (PooledRecordSet set : side.contents().pools().getOrDefault(owner, List.of())) {
      remarks.accept(
          "%s: %s is glue of a delegation, so its backends are not checked and its first pool is published"
              .formatted(set.source(), owner));
    }
  }

  /// Returns the claim that gets the endpoint under its plain name, if any does. The claims that
  /// remain in `claims` get the name as the outer side of a zone cut.
  private Optional<Claim> takePlain(DomainName owner, List<Claim> claims) {
    if (claims.isEmpty()) {
      return Optional.empty();
    }
    Claim inner = claims.getLast();
    for (DomainName cut : cutsAbove(owner, inner)) {
      if (isUnread(cut) || claims(cut).getLast().zone().isBelow(inner.zone())) {
        boolean isGlue = !isUnread(cut) || Delegation.hasOnlyDelegationTypes(inner.sets());
        if (!isGlue) {
          claims.removeLast();
        }
        return Optional.empty();
      }
    }
    claims.removeLast();
    for (int labels = owner.labelCount(); labels > inner.zone().labelCount(); labels--) {
      if (isUnread(owner.ancestor(labels))) {
        return Optional.empty();
      }
    }
    return Optional.of(inner);
  }

  /// The types whose live record sets stay at `owner`. If an outer zone gives record sets to the
  /// apex of an inner zone without naming name servers, the live NS set stays too.
  private Optional<SequencedSet<RecordType>> keptTypes(DomainName owner, Claim claim) {
    SequencedSet<RecordType> types = claim.contents().kept().get(owner);
    PlannedContents inner = accepted.get(owner);
    if (inner == null
        || inner == claim.contents()
        || claim.sets().isEmpty()
        || claim.sets().has(RecordType.NS)) {
      return Optional.ofNullable(types);
    }
    SequencedSet<RecordType> more = new LinkedHashSet<>(types == null ? Set.of() : types);
    more.add(RecordType.NS);
    return Optional.of(more);
  }

  private List<String> files(Map<DomainName, PlannedContents> before) {
    boolean isSame =
        before.entrySet().stream()
            .allMatch(old ->
                Objects.requireNonNullElse(old.getValue(), PlannedContents.NONE).files()
                    == accepted.getOrDefault(old.getKey(), PlannedContents.NONE).files());
    return isSame
        ? contents.files()
        : accepted.values().stream().flatMap(zone -> zone.files().stream()).toList();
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

  private boolean isUnread(DomainName zone) {
    return accepted.get(zone) == PlannedContents.NONE;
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
