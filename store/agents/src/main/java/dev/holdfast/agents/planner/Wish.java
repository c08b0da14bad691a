package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.health.HealthResults;
import dev.holdfast.agents.health.Pool;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.agents.health.PooledRecordSet.Change;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What the files and the health checks ask for at one name.
final class Wish {

  private final RecordSets stated;
  private final Collection<RecordType> kept;
  private final List<PooledRecordSet> pooled;
  private final List<Change> choices = new ArrayList<>(0);
  private final List<String> warnings = new ArrayList<>(0);

  /// The addresses of backends that have no result yet, and of those that are known to be down.
  private final Set<Rdata> unchecked = new HashSet<>(0);

  private final Set<Rdata> dead = new HashSet<>(0);

  /// @param present what the name has or is about to get. A backend that has not been checked yet
  ///   counts as up if its address is in there, and as down otherwise
  Wish(DomainName owner, PlannedContents files, HealthResults health, RecordSets present) {
    this.stated = files.endpoints().get(owner);
    this.kept =
        Optional.<Collection<RecordType>>ofNullable(files.kept().get(owner)).orElse(List.of());
    this.pooled = files.pools().getOrDefault(owner, List.of());
    pooled.forEach(set -> choose(set, health, addresses(present)));
  }

  private void choose(PooledRecordSet set, HealthResults health, Collection<Rdata> present) {
    Set<HealthCheck> down = new HashSet<>();
    Map<HealthCheck, Integer> weights = new HashMap<>();
    for (Pool pool : set.pools()) {
      for (Pool.Member member : pool.members()) {
        if (member.status() != Pool.Status.OBEY) {
          continue;
        }
        HealthCheck check = member.check();
        health.weight(check).ifPresent(weight -> weights.put(check, weight));
        if (!health.isKnown(check)) {
          unchecked.add(member.address());
          if (!present.contains(member.address())) {
            down.add(check);
          }
        } else if (health.isDown(check)) {
          dead.add(member.address());
          down.add(check);
        }
      }
    }
    PooledRecordSet.Selection selection =
        (weights.isEmpty() ? set : set.withWeights(weights)).select(down);
    choices.add(selection.change());
    selection.warning().ifPresent(warnings::add);
  }

  /// The contents that the name is to have.
  ///
  /// @param base has the record sets that the files leave as they are
  /// @throws dev.holdfast.record.InvalidRecordException if those cannot stand beside the others
  RecordSets beside(RecordSets base) {
    RecordSets wanted = stated;
    for (int i = 0; i < pooled.size(); i++) {
      PooledRecordSet set = pooled.get(i);
      RecordType type = set.lastResort().type();
      wanted =
          switch (choices.get(i)) {
            case Change.Publish(RecordSet healthy) -> wanted.with(healthy);
            case Change.Keep() -> wanted.with(base.find(type).orElseGet(set::whole));
            case Change.Delete() -> wanted.without(type);
          };
    }
    for (RecordType type : kept) {
      if (!wanted.has(type) && base.has(type)) {
        wanted = wanted.with(base.find(type).orElseThrow());
      }
    }
    return wanted;
  }

  /// How many backends have not been checked yet.
  int uncheckedCount() {
    return unchecked.size();
  }

  /// About pools that have too few healthy addresses; none while results are missing.
  List<String> warnings() {
    return unchecked.isEmpty() ? warnings : List.of();
  }

  /// Whether this change is right whatever the missing results will be: it removes a dead address,
  /// and adds none that has not been checked.
  boolean isSafeWhileUnchecked(RecordSets before, RecordSets after) {
    List<Rdata> was = addresses(before);
    List<Rdata> is = addresses(after);
    return was.stream().anyMatch(address -> dead.contains(address) && !is.contains(address))
        && is.stream().noneMatch(address -> unchecked.contains(address) && !was.contains(address));
  }

  /// Whether the change from `live` to `next` only moves the name among the addresses of its pools.
  boolean isFailOver(RecordSets live, RecordSets next) {
    RecordSets othersLive = live;
    RecordSets othersNext = next;
    for (PooledRecordSet set : pooled) {
      RecordType type = set.lastResort().type();
      if (!live.find(type).map(was -> isChoiceOf(set, was)).orElse(true)) {
        return false;
      }
      othersLive = othersLive.without(type);
      othersNext = othersNext.without(type);
    }
    return !pooled.isEmpty() && othersLive.equals(othersNext);
  }

  private static boolean isChoiceOf(PooledRecordSet set, RecordSet live) {
    Set<Rdata> possible = new HashSet<>(set.usable());
    possible.addAll(set.lastResort().rdata());
    return live.ttlSeconds() == set.lastResort().ttlSeconds() && possible.containsAll(live.rdata());
  }

  /// `wanted` with so many of the live addresses of its pools that it removes at most `removable`.
  /// Otherwise a guard would refuse the whole change, and every dead address would stay.
  RecordSets withinGuards(RecordSets wanted, RecordSets live, int removable) {
    if (pooled.isEmpty()) {
      return wanted;
    }
    ReachableAddresses before = ReachableAddresses.direct(live);
    ReachableAddresses after = ReachableAddresses.direct(wanted);
    boolean replacesOnlyAddress = before.size() == 1 && after.size() > 0;
    int tooMany = replacesOnlyAddress ? 0 : before.lost(after) - removable;
    RecordSets allowed = wanted;
    for (PooledRecordSet set : pooled) {
      RecordType type = set.lastResort().type();
      if (tooMany > 0 && live.has(type)) {
        RecordSet was = live.find(type).orElseThrow();
        List<Rdata> present = wanted.find(type).map(RecordSet::rdata).orElse(List.of());
        Set<Rdata> members = set.usable();
        List<Rdata> back =
            was.rdata().stream()
                .filter(address -> members.contains(address) && !present.contains(address))
                .limit(tooMany)
                .toList();
        if (!back.isEmpty()) {
          allowed = allowed.with(joined(wanted.find(type).orElse(was), present, was, back));
          tooMany -= back.size();
        }
      }
    }
    return allowed;
  }

  private static RecordSet joined(
      RecordSet wanted, List<Rdata> present, RecordSet live, List<Rdata> back) {
    List<Rdata> all = Stream.concat(present.stream(), back.stream()).toList();
    if (!wanted.isWeighted() && !live.isWeighted()) {
      return new RecordSet(wanted.type(), wanted.ttlSeconds(), all);
    }
    List<Integer> weights = new ArrayList<>();
    present.forEach(address -> weights.add(weight(wanted, address)));
    back.forEach(address -> weights.add(weight(live, address)));
    return new RecordSet(wanted.type(), wanted.ttlSeconds(), all, weights);
  }

  private static int weight(RecordSet set, Rdata address) {
    return set.isWeighted() ? set.weights().get(set.rdata().indexOf(address)) : 1;
  }

  private static List<Rdata> addresses(RecordSets contents) {
    return ReachableAddresses.direct(contents).addresses();
  }
}
