package dev.holdfast.protocol.write;

import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.ReverseNames;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.Hosts;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Reference;
import dev.holdfast.zone.Reference.Kind;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the live records that point to a name. Retirement and reverts spare such a name, and an
/// operator sees the records before a deletion. All lookups use indexes, and the streams are lazy,
/// so the cost follows the number of results that the caller takes.
public final class NameReferences {

  /// @param isMissing whether a target lacks records on the side of `name`
  private record Search(
      NameState name, Zones zones, Predicate<DomainName> isMissing, BooleanSupplier goesOn) {}

  private NameReferences() {}

  /// The record sets of `zones` that point to `name`, or to a name that it may answer for as a
  /// wildcard, a delegation or a DNAME.
  ///
  /// @param name with its records, as it stands before a deletion
  /// @param zones may already lack the name, and the names that are deleted with it
  public static Stream<Reference> to(NameState name, Zones zones, Set<Kind> kinds) {
    return to(name, zones, kinds, () -> true);
  }

  /// For a caller that must bound its work. The search for a wildcard can pass over all targets of
  /// a zone without any result.
  ///
  /// @param goesOn is asked before each index entry that is examined, and ends the search if false
  public static Stream<Reference> to(
      NameState name, Zones zones, Set<Kind> kinds, BooleanSupplier goesOn) {
    return name.owner().isOuterSide()
        ? toParentSide(name, zones, kinds, goesOn)
        : toName(new Search(name, zones, it -> zones.contents(it).isEmpty(), goesOn), kinds);
  }

  /// Outsiders follow the records of other zones to the parent's side of a private zone. An ALIAS
  /// and the records of the inner zone lead to the inner side.
  private static Stream<Reference> toParentSide(
      NameState name, Zones zones, Set<Kind> kinds, BooleanSupplier goesOn) {
    DomainName owner = name.owner().plain();
    DomainName inner = zones.enclosing(owner).map(Zone::name).orElse(owner);
    Optional<Zone> parent = zones.enclosing(name.owner());
    Predicate<DomainName> isMissing =
        target -> parent.map(it -> it.contents(target).isEmpty()).orElse(true);
    NameState plain = new NameState(owner, name.zone(), name.endpoint());
    return toName(new Search(plain, zones, isMissing, goesOn), kinds)
        .filter(it -> it.kind() != Kind.ALIAS && !it.zone().equals(inner))
        .filter(it -> owner.isWildcard() || it.target().equals(owner));
  }

  /// CNAME and ALIAS records share an index, which is passed only once for both.
  private static Stream<Reference> toName(Search search, Set<Kind> kinds) {
    return Arrays.stream(Kind.values())
        .filter(kind -> kinds.contains(kind) && !(kind == Kind.ALIAS && kinds.contains(Kind.CNAME)))
        .flatMap(kind ->
            switch (kind) {
              case CNAME, ALIAS ->
                  aliases(search, search.zones().aliases()).filter(it -> kinds.contains(it.kind()));
              case PARENT_CNAME -> parentCnames(search);
              case HOST -> hosts(search);
              case POINTER -> pointers(search.name(), search.zones());
              case ADDRESS -> addresses(search.name(), search.zones());
            });
  }

  /// Whether `name` is what answers for the target of one of its references. The store spares a
  /// wildcard for every missing target below it, but a closer name or a zone cut can hide it.
  ///
  /// @param zones with the name
  public static boolean reaches(Reference reference, NameState name, Zones zones) {
    return !name.owner().isWildcard()
        || name.owner().isOuterSide()
        || AliasResolver.answering(zones, reference.target())
            .filter(it -> it.owner().equals(name.owner()))
            .isPresent();
  }

  private static Stream<Reference> aliases(Search search, Aliases index) {
    DomainName owner = search.name().owner();
    Stream<DomainName> targets =
        Stream.concat(
                owner.isWildcard()
                    ? index.answeredBy(owner, search.isMissing(), search.goesOn())
                    : Stream.of(owner),
                answersBelow(search.name()) ? index.lazyTargetsWithin(owner) : Stream.empty())
            .distinct();
    return targets
        .flatMap(target ->
            index.leadingTo(target).stream().map(alias -> alias(target, search.zones().at(alias))))
        .takeWhile(_ -> search.goesOn().getAsBoolean());
  }

  private static Reference alias(DomainName target, NameState alias) {
    DomainName zone = alias.zone().orElseThrow().name();
    DomainName owner = alias.owner().plain();
    Kind ofCname = alias.owner().isOuterSide() ? Kind.PARENT_CNAME : Kind.CNAME;
    return alias.definition().aliases().stream()
        .filter(it -> it.target().equals(target))
        .findFirst()
        .map(it -> new Reference(target, owner, zone, it.type(), Kind.ALIAS))
        .orElseGet(() -> new Reference(target, owner, zone, RecordType.CNAME, ofCname));
  }

  /// Clients that get the parent's records within a zone never get those of that zone.
  private static Stream<Reference> parentCnames(Search search) {
    Zones zones = search.zones();
    Optional<DomainName> own = search.name().zone().map(Zone::name);
    return aliases(search, zones.parentAliases())
        .filter(it -> !zones.enclosing(it.owner()).map(Zone::name).equals(own));
  }

  private static Stream<Reference> hosts(Search search) {
    DomainName owner = search.name().owner();
    Hosts index = search.zones().hosts();
    if (owner.isWildcard()) {
      return index
          .within(owner.parent().orElseThrow())
          .takeWhile(_ -> search.goesOn().getAsBoolean())
          .filter(it -> it.target().equals(owner) || search.isMissing().test(it.target()));
    }
    return index
        .within(owner)
        .takeWhile(it -> answersBelow(search.name()) || it.target().equals(owner))
        .takeWhile(_ -> search.goesOn().getAsBoolean());
  }

  private static Stream<Reference> pointers(NameState name, Zones zones) {
    return addressesOf(name.wanted())
        .map(ReverseNames::of)
        .map(reverse -> zones.contents(reverse).aliasTarget().orElse(reverse))
        .distinct()
        .map(zones::at)
        .filter(reverse -> hostsOf(reverse.contents()).anyMatch(name.owner()::equals))
        .map(reverse -> from(reverse, name, RecordType.PTR, Kind.POINTER));
  }

  private static Stream<Reference> addresses(NameState reverse, Zones zones) {
    return hostsOf(reverse.contents())
        .map(zones::at)
        .flatMap(host ->
            addressesOf(host.wanted())
                .filter(address -> ReverseNames.isOf(reverse.owner(), address))
                .limit(1)
                .map(address -> from(host, reverse, typeOf(address), Kind.ADDRESS)));
  }

  private static Reference from(NameState source, NameState target, RecordType type, Kind kind) {
    return new Reference(
        target.owner(), source.owner(), source.zone().orElseThrow().name(), type, kind);
  }

  /// A backend that is down at present still counts, because it returns without an edit.
  private static Stream<Rdata> addressesOf(Wanted wanted) {
    return Stream.concat(
        Stream.of(RecordType.A, RecordType.AAAA)
            .filter(type -> !wanted.definition().has(type))
            .flatMap(type -> wanted.contents().find(type).stream())
            .flatMap(set -> set.allValues().stream()),
        wanted.definition().addresses().stream());
  }

  private static RecordType typeOf(Rdata address) {
    return address.length() == Integer.BYTES ? RecordType.A : RecordType.AAAA;
  }

  private static Stream<DomainName> hostsOf(RecordSets reverse) {
    return reverse.find(RecordType.PTR).stream()
        .flatMap(set -> set.rdata().stream())
        .flatMap(value -> Hosts.nameAt(value.toBytes(), 0).stream());
  }

  private static boolean answersBelow(NameState name) {
    return name.contents().has(RecordType.NS) || name.contents().has(RecordType.DNAME);
  }
}
