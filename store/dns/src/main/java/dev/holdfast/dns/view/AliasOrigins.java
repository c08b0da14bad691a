package dev.holdfast.dns.view;

import dev.holdfast.dns.lookup.LookupPath;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds out which addresses of one ALIAS come from a hidden zone.
///
/// An ALIAS stores a copy of its target's addresses, without their origin. Suppose that the apex is
/// an ALIAS of `www`, which is a CNAME to `lb` with an internal rule for `lb.corp`. The copy then
/// has the addresses of `lb` as its default rule, and those of `lb.corp` as a variant. If `corp` is
/// hidden, that variant is left out, and its clients get the default rule.
///
/// To find the origin, this class follows CNAMEs, wildcards and further ALIAS records as the store
/// does, and DNAMEs as the resolver of a planner does. Comparing addresses is not enough, because
/// the copy lags behind its targets until its next refresh, and for as long as it is frozen. A
/// former address of `lb` must stay visible in that time, and a former address of `lb.corp` hidden.
/// So an address that no target has is judged by where its variant leads.
final class AliasOrigins {

  /// A name on the way to the addresses. Everything behind a hidden name is hidden too.
  private record Hop(DomainName name, boolean isHidden) {}

  /// Selects the values of a name that a walk follows.
  private interface Choice extends BiFunction<NameState, RecordType, Stream<Rdata>> {}

  /// Where some paths from the target end.
  private static final class Ends {
    final Set<Rdata> addresses = new HashSet<>();
    boolean isReached;
    boolean leavesStore;
  }

  /// The ends of the paths that pass no hidden zone, and those of the others.
  private record Walk(Ends visible, Ends hidden) {}

  private final Zones store;
  private final Alias alias;
  private final Predicate<DomainName> isHidden;
  private final Set<DomainName> namesRead = new HashSet<>();

  /// Includes the values of pools that do not answer at present. After a failback, the copy still
  /// has those of the backup.
  private final Walk possible;

  AliasOrigins(Zones store, Alias alias, Predicate<DomainName> isHidden) {
    this.store = store;
    this.alias = alias;
    this.isHidden = isHidden;
    this.possible = walk((name, type) -> Stream.concat(answered(name, type), pooled(name, type)));
  }

  /// The names whose changes can change [#visiblePart]; empty if no path leads into a hidden zone.
  Set<DomainName> dependencies() {
    return possible.hidden().isReached ? namesRead : Set.of();
  }

  /// Returns `copy` without the addresses from hidden zones, and without the variants that have no
  /// others. The result is empty if the default rule has no others: no variant can be empty, and
  /// the addresses of another rule may be internal.
  Optional<RecordSet> visiblePart(RecordSet copy) {
    if (!possible.hidden().isReached) {
      return Optional.of(copy);
    }
    List<Clients> conditions = copy.conditions();
    Ends hiddenNow = walk(AliasOrigins::answered).hidden();
    Walk ofDefault = walkFor(conditions, 0);
    List<RecordSet> parts = new ArrayList<>();
    List<Clients> kept = new ArrayList<>();
    for (int number = 0; number <= conditions.size(); number++) {
      Walk own = number == 0 ? ofDefault : walkFor(conditions, number);
      Optional<RecordSet> part =
          copy.variant(number).without(it -> !isVisible(it, own, ofDefault, hiddenNow));
      if (part.isEmpty() && number == 0) {
        return Optional.empty();
      }
      if (part.isPresent() && number > 0) {
        kept.add(conditions.get(number - 1));
      }
      part.ifPresent(parts::add);
    }
    return Optional.of(RecordSet.joined(parts, kept));
  }

  /// @param own the paths of the clients whose variant has `address`
  private boolean isVisible(Rdata address, Walk own, Walk ofDefault, Ends hiddenNow) {
    Set<Rdata> expected = own.visible().addresses;
    if (expected.contains(address) || ofDefault.visible().addresses.contains(address)) {
      return true;
    }
    if (possible.hidden().addresses.contains(address)) {
      return false;
    }
    if (!hiddenNow.isReached) {
      return true;
    }
    // The address is outdated, or a planner has resolved it. A variant whose own targets lack this
    // family has borrowed it from the other targets.
    boolean hasOnlyVisibleOrigins =
        !own.hidden().isReached
            && !hiddenNow.leavesStore
            && (own.visible().leavesStore || !expected.isEmpty());
    return hasOnlyVisibleOrigins
        && (!isPrivate(address) || expected.stream().anyMatch(this::isPrivate));
  }

  private boolean isPrivate(Rdata address) {
    return Network.isPrivate(alias.type(), address);
  }

  private static Stream<Rdata> answered(NameState name, RecordType type) {
    return name.contents().find(type).stream().flatMap(set -> set.answered().stream());
  }

  private static Stream<Rdata> pooled(NameState name, RecordType type) {
    return name.definition().pooled(type).stream().flatMap(set -> set.values().stream());
  }

  private Walk walkFor(List<Clients> conditions, int number) {
    return walk((name, type) ->
        name.contents().find(type).stream()
            .flatMap(set -> set.forClientsOf(conditions, number).answered().stream()));
  }

  private Walk walk(Choice choice) {
    Walk walk = new Walk(new Ends(), new Ends());
    Set<Hop> hops = Set.of(hop(alias.target(), false));
    for (int length = 0; length < Aliases.MAX_CHAIN && !hops.isEmpty(); length++) {
      Set<Hop> further = new HashSet<>();
      for (Hop hop : hops) {
        Ends ends = hop.isHidden() ? walk.hidden() : walk.visible();
        visit(hop.name(), choice, ends).forEach(next -> further.add(hop(next, hop.isHidden())));
      }
      hops = further;
    }
    return walk;
  }

  private Hop hop(DomainName name, boolean isBehindHiddenName) {
    return new Hop(name, isBehindHiddenName || isHidden.test(name));
  }

  /// Adds the addresses of `name` to `ends`, or returns the names to which it leads.
  private List<DomainName> visit(DomainName name, Choice choice, Ends ends) {
    ends.isReached = true;
    namesRead.add(name);
    Optional<NameState> answering = AliasResolver.answering(store, name);
    if (answering.isEmpty()) {
      Optional<DomainName> renamed =
          LookupPath.of(store, name, RecordType.A, RecordSet::flattened)
              .flatMap(path -> path.visits().getFirst().target());
      ends.leavesStore |= renamed.isEmpty();
      return renamed.stream().toList();
    }
    NameState found = answering.get();
    namesRead.add(found.owner());
    Optional<Alias> further = found.definition().alias(alias.type());
    if (further.isPresent()) {
      return List.of(further.get().target());
    }
    choice.apply(found, alias.type()).forEach(ends.addresses::add);
    return choice
        .apply(found, RecordType.CNAME)
        .map(target -> DomainName.fromWire(target.toBytes()))
        .toList();
  }
}
