package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.endpoint.Removals;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.AllowedNetworks;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.GuardedChange;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.guard.Velocity;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.selection.Facts;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.ChangesByOwner;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.ZoneSettings;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks changes against all guards: at the endpoints they write, and at the aliases whose answers
/// change with them. Returns every refusal that no override lifts, not only the first.
final class GuardCheck {

  private final State state;
  private final Writer writer;
  private final Zones live;
  private final Zones after;
  private final OverrideUse overrides;
  private final CountedRemovals removals;

  /// The removals of the names that `velocity` guards, as they are after the checked changes.
  private final Map<DomainName, Removals> counted = new TreeMap<>();

  /// Whether the changes are a refresh in which a record set fails closed.
  private boolean failsClosed;

  /// What the guards on removals do not count.
  ///
  /// @param back the addresses that health plans bring back, or that return after a deletion
  /// @param spares the addresses whose loss takes no capacity
  /// @param isUndo whether earlier edits are taken back, in which nothing counts
  private record Return(Set<Rdata> back, Set<Rdata> spares, boolean isUndo) {
    static final Return NONE = new Return(Set.of(), Set.of(), false);
    static final Return UNDO = new Return(Set.of(), Set.of(), true);
  }

  /// @param live the zones before the change
  /// @param after the zones with the change
  GuardCheck(
      State state,
      Writer writer,
      Zones live,
      Zones after,
      OverrideUse overrides,
      CountedRemovals removals) {
    this.state = state;
    this.writer = writer;
    this.live = live;
    this.after = after;
    this.overrides = overrides;
    this.removals = removals;
  }

  /// The refusals of `changes`, which are made together.
  List<Refusal.GuardBroken> refusals(ChangesByOwner changes) {
    failsClosed =
        writer instanceof Writer.Refresh
            && changes.all().stream()
                .allMatch(it ->
                    it.before().definition().pooled().stream()
                        .anyMatch(set -> !it.contents().has(set.type())));
    List<Refusal.GuardBroken> refusals = new ArrayList<>();
    for (EndpointUpdate change : changes.all()) {
      judge(change, refusals);
    }
    Set<DomainName> aliases = new AffectedAliases(live, after).to(changes.all());
    Return behindAliases = aliases.isEmpty() ? Return.NONE : returnOf(changes.all());
    boolean areFailOvers =
        !aliases.isEmpty()
            && state.has(Feature.DEFINITIONS)
            && changes.all().stream().allMatch(this::isFailOver);
    for (DomainName alias : aliases) {
      if (!changes.contains(alias)) {
        NameState name = live.at(alias);
        List<Refusal.GuardBroken> found = new ArrayList<>();
        judgeAlias(name, behindAliases, found);
        if (!found.isEmpty() && areFailOvers && !mayLimitFailOver(name, changes)) {
          found.removeIf(refusal -> !refusal.rule().equals(NeverEmpty.RULE));
        }
        refusals.addAll(found);
      }
    }
    return refusals;
  }

  /// Only a health plan is limited by the guards of an alias, and only by one in its own zone.
  private boolean mayLimitFailOver(NameState alias, ChangesByOwner changes) {
    return !(writer instanceof Writer.Refresh)
        && changes.all().stream()
            .anyMatch(it -> it.zone().name().equals(alias.zone().orElseThrow().name()));
  }

  /// Records the removed addresses for `velocity`, once the changes have passed.
  void keepRemovals() {
    counted.forEach(removals::put);
  }

  private boolean isFailOver(EndpointUpdate change) {
    return ChangeKind.of(state, writer, change) == ChangeKind.FAIL_OVER;
  }

  private Return returnOf(Collection<EndpointUpdate> changes) {
    if (changes.stream().allMatch(it -> it.after().live().change().isUndo())) {
      return Return.UNDO;
    }
    Return all = new Return(new HashSet<>(), new HashSet<>(), false);
    for (EndpointUpdate change : changes) {
      NameState before = change.before();
      if (isFailOver(change)) {
        OldPlanners.addReturn(change, all.back(), all.spares());
      } else {
        addSpares(change, all.spares());
        if (RoutineWrites.applyTo(state, writer) && !before.charges().isEmpty()) {
          RecordSets restored = new ReturningSets(change, state.clock()).restoredForVelocity();
          all.back().addAll(AliasResolver.of(after, restored).addresses());
        }
        if (RoutineWrites.applyTo(state, writer)
            && RoutineWrites.isPermittedLease(state, change, overrides)) {
          all.spares().addAll(ReachableAddresses.direct(before.contents()).addresses());
        }
      }
    }
    return all.equals(Return.NONE) ? Return.NONE : all;
  }

  /// An edit is not charged for dead and drained addresses, nor for those of a fallback that it
  /// ends.
  private void addSpares(EndpointUpdate change, Set<Rdata> spares) {
    Definition was = change.before().definition();
    Definition is = change.after().live().definition();
    if (was.equals(is)) {
      return;
    }
    Facts facts = new Facts(state);
    Stream.concat(was.pooled().stream(), is.pooled().stream())
        .flatMap(set -> facts.of(change.owner(), set).entrySet().stream())
        .filter(it -> it.getValue().isOut())
        .forEach(it -> spares.add(it.getKey()));
    for (PooledSet set : was.pooled()) {
      Set<Rdata> ofFallbacks = set.values();
      set.whole().answered().forEach(ofFallbacks::remove);
      is.addresses().stream().filter(ofFallbacks::contains).forEach(spares::add);
    }
  }

  private void judge(EndpointUpdate change, List<Refusal.GuardBroken> refusals) {
    NameState before = change.before();
    if (before.settings().guardsEndpoints()
        || NeverEmpty.mayRefuse(before.contents(), change.contents())) {
      RecordSets next = answeredAfter(change);
      // The wildcard stands in for the name servers of a delegation too.
      RecordSets contents =
          next.equals(change.contents())
              ? before.contents()
              : before.contents().without(RecordType.NS).without(RecordType.DNAME);
      judge(
          before,
          guarded(before, contents, next, removals.lately(before)),
          returnOf(List.of(change)),
          change.after().live().definition(),
          refusals);
    }
    if (Occlusion.begins(change)) {
      Occlusion.hidden(change, live, after)
          .filter(hidden -> !overrides.lift(NeverEmpty.RULE, hidden))
          .limit(Occlusion.MAX_LISTED)
          .map(hidden -> Occlusion.refusal(hidden, change.owner()))
          .forEach(refusals::add);
    }
  }

  /// A name that an undo deletes is not left empty if a wildcard answers for it again.
  private RecordSets answeredAfter(EndpointUpdate change) {
    if (!change.contents().isEmpty() || !change.after().live().change().isUndo()) {
      return change.contents();
    }
    // The trial of a single change may have left the zones as they were.
    Zones written = after.contents(change.owner()).isEmpty() ? after : after.with(List.of(change));
    return AliasResolver.answering(written, change.owner())
        .filter(it -> !it.owner().equals(change.owner()))
        .map(NameState::contents)
        .orElse(RecordSets.NONE);
  }

  /// The alias itself does not change, so it is checked only if it would lead to other addresses
  /// than before.
  private void judgeAlias(NameState alias, Return returning, List<Refusal.GuardBroken> refusals) {
    GuardedChange change =
        guarded(alias, alias.contents(), alias.contents(), removals.latelyAtAlias(alias));
    if (!change.reached().equals(change.reachable())) {
      judge(alias, change, returning, Definition.NONE, refusals);
    }
  }

  private GuardedChange guarded(
      NameState before, RecordSets contents, RecordSets next, int lostLately) {
    return new GuardedChange(
        before.settings(),
        answersOf(contents),
        answersOf(next),
        AliasResolver.of(live, contents),
        reachable(contents, next),
        lostLately);
  }

  /// `contents` as the guards see them. Signatures and proofs of absence are left out, because they
  /// appear and disappear with each signing.
  private RecordSets answersOf(RecordSets contents) {
    return state.has(Feature.SIGNED_IMPORTS) ? Signatures.without(contents) : contents;
  }

  /// An alias may be changed to lead out of the store, where its addresses cannot be counted. But
  /// if the alias stays as it is, and a new delegation or DNAME hides its target, it counts as
  /// reaching nothing.
  private ReachableAddresses reachable(RecordSets contents, RecordSets next) {
    ReachableAddresses reach = AliasResolver.of(after, next);
    boolean isHidden =
        reach.outside()
            && next.aliasTarget().equals(contents.aliasTarget())
            && AliasResolver.isHidden(live, after, next);
    return isHidden ? ReachableAddresses.NOTHING : reach;
  }

  private void judge(
      NameState name,
      GuardedChange change,
      Return returning,
      Definition definition,
      List<Refusal.GuardBroken> refusals) {
    List<Rdata> back =
        returning.back().isEmpty()
            ? List.of()
            : change.reachable().addresses().stream()
                .filter(it ->
                    returning.back().contains(it) && !change.reached().addresses().contains(it))
                .toList();
    GuardedChange rest =
        (returning == Return.NONE ? change : change.afterReturn(back, returning.spares()))
            .withAlso(state.has(Feature.ROUTINE_WRITES) ? change.replaceable() : List.of());
    (returning.isUndo()
            ? removals.afterUndo(name, change)
            : removals.after(name, back.size(), rest))
        .ifPresent(it -> counted.put(name.owner(), it));
    for (Guard guard : Guards.OF_ENDPOINTS) {
      Optional<Guard.Violation> found =
          switch (guard) {
            case MaxRemoval _, Velocity _ -> guard.judge(rest).filter(_ -> !returning.isUndo());
            // No failover may bring an address that was never judged.
            case AllowedNetworks _ -> guard.judge(change.withAlso(definition.addresses()));
            case MinAddresses _ when returning.isUndo() ->
                guard.judge(change.withAlso(definition.addresses()));
            case Guard _ -> guard.judge(change);
          };
      if (found.isPresent() && !isLifted(guard.rule(), name, change)) {
        refusals.add(
            new Refusal.GuardBroken(
                name.owner(), found.get(), setBy(guard, name), Optional.empty()));
      }
    }
  }

  /// Whether the writer, the change itself or an override lets a broken rule pass. Overrides come
  /// last, so that none is used without need.
  private boolean isLifted(String rule, NameState name, GuardedChange change) {
    DomainName owner = name.owner();
    if (rule.equals(NeverEmpty.RULE) && state.has(Feature.WORKING_ANSWERS)) {
      if (failsClosed && overrides.mayFailClosed(name)) {
        return true;
      }
      // An override for enactors at such a name was granted so that it can fail closed.
      if (writer instanceof Writer.OfPlan
          && name.definition().failsClosed()
          && hasHealthyBackend(name)) {
        return overrides.liftByOwn(rule, owner);
      }
    }
    boolean isLease =
        state.has(Feature.DHCP_LEASES)
            && change.live().has(RecordType.DHCID)
            && !(writer instanceof Writer.Direct && state.sources().have(state.zones().at(owner)));
    return !writer.rules().guarded().isBy(rule, state)
        || OldWriteRules.isFreeReplacement(state, rule, change)
        || overrides.lift(rule, owner, isLease);
  }

  private boolean hasHealthyBackend(NameState name) {
    Facts facts = new Facts(state);
    return name.definition().pooled().stream()
        .anyMatch(set -> {
          Map<Rdata, Fact> known = facts.of(name.owner(), set);
          return set.allPools().stream()
              .flatMap(pool -> pool.values().stream())
              .anyMatch(it -> !known.get(it).isDown());
        });
  }

  private static Refusal.SetBy setBy(Guard guard, NameState name) {
    ZoneSettings zone = name.zone().orElseThrow().settings();
    if (guard.isSetIn(zone.guardsAt().getOrDefault(name.owner(), GuardSettings.NONE))) {
      return Refusal.SetBy.ENDPOINT;
    }
    return guard.isSetIn(zone.guards()) ? Refusal.SetBy.ZONE : Refusal.SetBy.DEFAULT;
  }

  /// The part of `never-empty` that concerns other names: a new delegation (NS below the apex)
  /// hides its own name and every name below it, and a new DNAME every name below it, whatever
  /// those endpoints hold.
  private static final class Occlusion {

    /// How many hidden names a refusal lists: a small command may hide a million, and its reply is
    /// stored.
    static final int MAX_LISTED = 100;

    private Occlusion() {}

    /// Whether `change` makes a delegation or a DNAME. Where a zone within this one answers for the
    /// name, it hides nothing.
    static boolean begins(EndpointUpdate change) {
      return !change.owner().isOuterSide()
          && (delegates(change) || appears(RecordType.DNAME, change));
    }

    /// The names that answer now and that the delegation or DNAME of `change` would hide. The
    /// delegation's own name servers are not included: their addresses are its glue.
    ///
    /// @param live before the change
    /// @param after with the change
    static Stream<DomainName> hidden(EndpointUpdate change, Zones live, Zones after) {
      DomainName owner = change.owner();
      Stream<DomainName> below =
          after.find(change.zone().name()).orElseThrow().answeringBelow(owner);
      Stream<DomainName> hidden =
          delegates(change)
              ? Stream.concat(Stream.of(owner), below).filter(isGlue(change.contents()).negate())
              : below;
      return hidden.filter(name -> answers(live.contents(name)));
    }

    /// @param by the owner of the delegation or DNAME
    static Refusal.GuardBroken refusal(DomainName hidden, DomainName by) {
      return new Refusal.GuardBroken(
          hidden, new Guard.Violation.Hidden(by), Refusal.SetBy.DEFAULT, Optional.empty());
    }

    private static boolean delegates(EndpointUpdate change) {
      return appears(RecordType.NS, change) && !change.owner().equals(change.zone().name());
    }

    private static boolean appears(RecordType type, EndpointUpdate change) {
      return change.contents().has(type) && !change.before().contents().has(type);
    }

    /// A DS does not count, because the zone still answers it at a delegation.
    private static boolean answers(RecordSets contents) {
      return NeverEmpty.answers(contents.without(RecordType.DS)) > 0;
    }

    private static Predicate<DomainName> isGlue(RecordSets delegation) {
      Set<DomainName> nameServers =
          delegation.find(RecordType.NS).map(RecordSet::rdata).stream()
              .flatMap(values -> values.stream().map(Rdata::toBytes))
              .map(DomainName::fromWire)
              .collect(Collectors.toSet());
      return nameServers::contains;
    }
  }
}
