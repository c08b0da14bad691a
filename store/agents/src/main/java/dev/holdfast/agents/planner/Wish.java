package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.AliasRecord;
import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.health.HealthCheck.Target.Lookup;
import dev.holdfast.agents.health.HealthResults;
import dev.holdfast.agents.health.Pool;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.agents.health.PooledRecordSet.Change;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What the files, the health checks and the drains ask for at one name.
final class Wish {

  private final RecordSets stated;
  private final Collection<RecordType> kept;
  private final List<PooledRecordSet> pooled;
  private final Optional<AliasRecord> alias;
  private final List<Lookup> lookups;
  private final HealthResults health;
  private final Predicate<Rdata> isDrained;
  private final RecordSets present;
  private Optional<Pools> pools = Optional.empty();
  private final List<Change> choices = new ArrayList<>(0);
  private final List<String> warnings = new ArrayList<>(0);

  /// The addresses of backends that have no result yet, and of those that are known to be down.
  private final Set<Rdata> unchecked = new HashSet<>(0);

  private final Set<Rdata> dead = new HashSet<>(0);

  /// @param present what the name has or is about to get. A backend that has not been checked yet
  ///   counts as up if its address is in there, and as down otherwise
  Wish(
      DomainName owner,
      PlannedContents files,
      HealthResults health,
      Predicate<Rdata> isDrained,
      RecordSets present) {
    this(
        files.endpoints().get(owner),
        Optional.<Collection<RecordType>>ofNullable(files.kept().get(owner)).orElse(List.of()),
        files.pools().getOrDefault(owner, List.of()),
        health,
        isDrained,
        present);
  }

  private Wish(
      RecordSets stated,
      Collection<RecordType> kept,
      List<PooledRecordSet> dynamic,
      HealthResults health,
      Predicate<Rdata> isDrained,
      RecordSets present) {
    this.stated = stated;
    this.kept = kept;
    this.alias = AliasRecord.among(dynamic);
    this.lookups = alias.map(it -> it.lookupsBeside(stated)).orElse(List.of());
    this.pooled =
        alias.isEmpty() ? dynamic : dynamic.stream().filter(set -> !AliasRecord.is(set)).toList();
    this.health = health;
    this.isDrained = isDrained;
    this.present = present;
    pooled.forEach(set -> choose(set, values(present)));
  }

  /// The pools that the store is to keep for the name.
  Pools pools() {
    if (pools.isEmpty()) {
      pools = Optional.of(PooledRecordSet.stored(pooled));
    }
    return pools.get();
  }

  /// What the same health and drains ask for within the pools that the store has, with all else as
  /// it is live. Empty if the name has those values already, or its guards allow no step.
  ///
  /// @param former the pooled record sets that the name had in earlier files
  Optional<RecordSets> withinStoredPools(EndpointStatus name, List<PooledRecordSet> former) {
    if (name.pools().isEmpty()) {
      return Optional.empty();
    }
    RecordSets live = name.live();
    List<PooledRecordSet> known = Stream.concat(former.stream(), pooled.stream()).toList();
    List<PooledRecordSet> sets = new StoredPools(name, known, health).sets();
    // No record set is deleted: the policy that asks for it may be part of the change that is held.
    List<RecordType> types = sets.stream().map(set -> set.lastResort().type()).toList();
    Wish stored = new Wish(live, types, sets, health, isDrained, live);
    RecordSets next = stored.withinGuards(stored.beside(live), name, true);
    return values(next).equals(values(live)) ? Optional.empty() : Optional.of(next);
  }

  private void choose(PooledRecordSet set, Collection<Rdata> present) {
    Set<HealthCheck> down = new HashSet<>();
    Map<HealthCheck, Integer> weights = new HashMap<>();
    for (Pool pool : set.allPools()) {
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
        (weights.isEmpty() ? set : set.withWeights(weights)).select(down, isDrained);
    choices.add(selection.change());
    selection.warning().ifPresent(warnings::add);
  }

  /// The contents that the name is to have.
  ///
  /// @param base has the record sets that the files leave as they are
  /// @throws dev.holdfast.record.InvalidRecordException if those cannot stand beside the others
  RecordSets wanted(RecordSets base) {
    // Only one planner may know the addresses of an ALIAS. The others must not undo its waiting
    // plan.
    return beside(base, present);
  }

  /// The same for a name that has `base`, and no waiting plan.
  RecordSets beside(RecordSets base) {
    return beside(base, base);
  }

  private RecordSets beside(RecordSets base, RecordSets resolved) {
    RecordSets wanted = stated;
    for (int i = 0; i < pooled.size(); i++) {
      PooledRecordSet set = pooled.get(i);
      RecordType type = set.lastResort().type();
      Optional<RecordSet> next = set.published(choices.get(i), base.find(type), isDrained);
      wanted = next.isPresent() ? wanted.with(next.get()) : wanted.without(type);
    }
    if (alias.isPresent()) {
      wanted =
          alias.get().resolved(wanted, resolved, it -> health.addresses(AliasRecord.check(it)));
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
    int count = unchecked.size();
    for (Lookup lookup : lookups) {
      count += health.isKnown(AliasRecord.check(lookup)) ? 0 : 1;
    }
    return count;
  }

  /// Why the name does not follow the target of its ALIAS, if it does not.
  Optional<String> lookupProblem() {
    for (Lookup lookup : lookups) {
      HealthCheck check = AliasRecord.check(lookup);
      if (health.isDown(check) && health.weight(check).isEmpty()) {
        return Optional.of(
            "The %s fails, so the live addresses stay. 'holdfast health' shows the cause"
                .formatted(check));
      }
    }
    boolean hasNone =
        !lookups.isEmpty()
            && lookups.stream()
                .map(lookup -> health.addresses(AliasRecord.check(lookup)))
                .allMatch(Optional.of(List.<Rdata>of())::equals);
    return hasNone
        ? Optional.of(
            "%s has no %s record".formatted(lookups.getFirst().name(), lookups.getFirst().type()))
        : Optional.empty();
  }

  /// About pools that have too few healthy addresses; none while results are missing.
  List<String> warnings() {
    return unchecked.isEmpty() ? warnings : List.of();
  }

  /// Whether this change is right whatever the missing results will be: it removes a dead or
  /// drained address, and adds none that has not been checked.
  boolean isSafeWhileUnchecked(RecordSets before, RecordSets after) {
    List<Rdata> was = values(before);
    List<Rdata> is = values(after);
    return was.stream().anyMatch(address -> isUnwanted(address) && !is.contains(address))
        && is.stream().noneMatch(address -> unchecked.contains(address) && !was.contains(address));
  }

  private boolean isUnwanted(Rdata value) {
    return dead.contains(value)
        || pooled.stream()
            .anyMatch(set -> set.hasAddress(it -> it.equals(value) && isDrained.test(it)));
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
    if (live.ttlSeconds() != set.lastResort().ttlSeconds()
        || !live.conditions().equals(set.conditions())) {
      return false;
    }
    List<PooledRecordSet> parts = set.split();
    for (int number = 0; number < parts.size(); number++) {
      if (!values(parts.get(number)).containsAll(live.variant(number).rdata())) {
        return false;
      }
    }
    return true;
  }

  /// All that the record set may publish.
  private static Set<Rdata> values(PooledRecordSet set) {
    Set<Rdata> possible = new HashSet<>(set.usable());
    possible.addAll(set.lastResort().rdata());
    return possible;
  }

  /// `wanted` with so many of the live addresses that the guards allow the change. Otherwise they
  /// would refuse all of it, and every dead address would stay. Dead addresses are the first to go,
  /// and drained ones the next.
  ///
  /// @param isFailOver whether the store will accept the change as a fail-over, in which giving up
  ///   a spare is no removal
  RecordSets withinGuards(RecordSets wanted, EndpointStatus name, boolean isFailOver) {
    if (pooled.isEmpty() && alias.isEmpty() || wanted.has(RecordType.CNAME)) {
      return wanted;
    }
    RecordSets live = name.live();
    ReachableAddresses before = ReachableAddresses.direct(live);
    ReachableAddresses after = ReachableAddresses.direct(wanted);
    int lost = before.lost(after);
    if (lost == 0 && !wanted.hasVariants() || before.size() == 1 && after.size() > 0) {
      return wanted;
    }
    List<Rdata> spares = isFailOver ? name.pools().sparesGivenUp(live, wanted) : List.of();
    List<Rdata> leaving =
        before.addresses().stream()
            .filter(address -> !after.addresses().contains(address))
            .sorted(keptFirst())
            .toList();
    List<Rdata> counted = leaving.stream().filter(address -> !spares.contains(address)).toList();
    Set<Rdata> back = new HashSet<>();
    counted.stream()
        .filter(this::mayStay)
        .limit(Math.max(0, counted.size() - name.removable()))
        .forEach(back::add);
    if (live.hasVariants() || wanted.hasVariants()) {
      return variantsWithinGuards(wanted, name, back);
    }
    int missing = Math.min(before.size(), name.leastAddresses()) - after.size() - back.size();
    back.addAll(
        leaving.stream()
            .filter(address -> mayStay(address) && !back.contains(address))
            .limit(Math.max(0, missing))
            .toList());
    RecordSets allowed = wanted;
    for (RecordSet was : live) {
      List<Rdata> own = was.rdata().stream().filter(back::contains).toList();
      if (was.type().isAddress() && !own.isEmpty()) {
        List<Rdata> present = wanted.find(was.type()).map(RecordSet::rdata).orElse(List.of());
        allowed = allowed.with(joined(wanted.find(was.type()).orElse(was), present, was, own));
      }
    }
    return allowed;
  }

  private Comparator<Rdata> keptFirst() {
    return Comparator.<Rdata, Boolean>comparing(dead::contains).thenComparing(isDrained::test);
  }

  /// Leaves each address of `back` in the variants that have it, and keeps as many more in each
  /// variant as `min-addresses` needs. A change of the rules is an edit, which is not made in
  /// steps.
  private RecordSets variantsWithinGuards(RecordSets wanted, EndpointStatus name, Set<Rdata> back) {
    Map<Optional<Clients>, List<Rdata>> needed = neededByVariant(wanted, name, back);
    RecordSets allowed = wanted;
    for (RecordSet was : name.live()) {
      RecordSet next = wanted.find(was.type()).orElse(null);
      if (next == null || !was.type().isAddress() || !next.conditions().equals(was.conditions())) {
        continue;
      }
      List<RecordSet> parts = new ArrayList<>();
      for (RecordSet part : next.split()) {
        int number = parts.size();
        Optional<Clients> clients =
            number == 0 ? Optional.empty() : Optional.of(next.variants().get(number - 1).clients());
        List<Rdata> more = needed.getOrDefault(clients, List.of());
        List<Rdata> own =
            was.variant(number).rdata().stream()
                .filter(
                    it -> !part.rdata().contains(it) && (back.contains(it) || more.contains(it)))
                .toList();
        parts.add(own.isEmpty() ? part : joined(part, part.rdata(), was.variant(number), own));
      }
      allowed = allowed.with(RecordSet.joined(parts, next.conditions()));
    }
    return allowed;
  }

  /// The live addresses that each variant must keep beside `back`, to have enough addresses.
  private Map<Optional<Clients>, List<Rdata>> neededByVariant(
      RecordSets wanted, EndpointStatus name, Set<Rdata> back) {
    ReachableAddresses after = ReachableAddresses.direct(wanted);
    List<ReachableAddresses> before = ReachableAddresses.direct(name.live()).forVariantsOf(after);
    Map<Optional<Clients>, List<Rdata>> needed = new HashMap<>();
    for (int i = 0; i < after.parts().size(); i++) {
      List<Rdata> next = after.parts().get(i).least().addresses();
      int missing = Math.min(before.get(i).size(), name.leastAddresses()) - next.size();
      needed.put(
          after.parts().get(i).clients(),
          before.get(i).addresses().stream()
              .filter(address -> !next.contains(address) && mayStay(address))
              .sorted(
                  Comparator.<Rdata, Boolean>comparing(address -> !back.contains(address))
                      .thenComparing(keptFirst()))
              .limit(Math.max(0, missing))
              .toList());
    }
    return needed;
  }

  /// An address that an edit of the files removes is not taken out in steps, because the guards are
  /// there to stop a wrong edit.
  private boolean mayStay(Rdata address) {
    return pooled.stream().anyMatch(set -> values(set).contains(address))
        || lookups.stream().anyMatch(lookup -> lookup.type().equals(family(address)));
  }

  private static RecordType family(Rdata address) {
    return address.length() == Integer.BYTES ? RecordType.A : RecordType.AAAA;
  }

  /// What `allowed` has beyond `wanted`, in words.
  String surplus(RecordSets wanted, RecordSets allowed) {
    List<Rdata> asked = values(wanted);
    List<Rdata> more = values(allowed).stream().filter(value -> !asked.contains(value)).toList();
    if (more.stream().anyMatch(dead::contains)) {
      return "unhealthy addresses";
    }
    return more.stream().anyMatch(this::isUnwanted)
        ? "drained addresses"
        : "healthy addresses that it no longer needs";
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

  /// The addresses in `contents`, or the target of their CNAME.
  private static List<Rdata> values(RecordSets contents) {
    return contents
        .find(RecordType.CNAME)
        .map(RecordSet::answered)
        .orElseGet(() -> ReachableAddresses.direct(contents).addresses());
  }
}
