package dev.holdfast.dns.review;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// A name without an address, which would get one from a wildcard if it did not exist.
///
/// A wildcard answers only for names that do not exist, and a name exists as soon as a name below
/// it has a record (RFC 4592, section 2.2.2). So a TXT record at `_acme-challenge.shop` takes the
/// address of `*` from `shop`. Names such as `_tcp` are left out, because no client asks for their
/// address.
///
/// Each search makes a few lookups for each label of the given names, however large the zone is.
///
/// @param cause the name whose records make `name` exist. It is `name` itself if that has records,
///   but no address
public record ShadowedName(DomainName name, DomainName wildcard, DomainName cause) {

  /// The names that would lose their address through a change, each once and in canonical order.
  ///
  /// @param after returns the contents of any endpoint after the change
  public static List<ShadowedName> byChange(
      Zones before, Function<DomainName, Wanted> after, Iterable<DomainName> changed) {
    SortedMap<DomainName, ShadowedName> found = new TreeMap<>();
    for (DomainName owner : changed) {
      NameState old = before.at(owner);
      boolean wasEmpty = old.wanted().isEmpty();
      if (old.zone().isEmpty() || wasEmpty == after.apply(owner).isEmpty()) {
        continue;
      }
      Zone zone = old.zone().get();
      Function<DomainName, Wanted> contents = name -> after.apply(before.nameIn(zone.name(), name));
      // A deleted name does not return to the wildcard while a name below it stays.
      Optional<DomainName> cause =
          wasEmpty
              ? Optional.of(owner.plain())
              : zone.answeringBelow(owner.plain())
                  .filter(it -> !contents.apply(it).isEmpty())
                  .findFirst();
      for (ShadowedName one : cause.map(it -> by(it, zone.name(), contents)).orElse(List.of())) {
        if (answersWithAddress(zone, one.name)) {
          found.putIfAbsent(one.name, one);
        }
      }
    }
    return List.copyOf(found.values());
  }

  private static List<ShadowedName> by(DomainName cause, Zone zone) {
    return by(cause, zone.name(), name -> zone.at(name).wanted());
  }

  /// The names that `cause` shadows in the zone `apex`, the longest first.
  ///
  /// @param contents returns the contents of any name of that zone
  public static List<ShadowedName> by(
      DomainName cause, DomainName apex, Function<DomainName, Wanted> contents) {
    Wanted own = contents.apply(cause);
    if (own.isEmpty()) {
      return List.of();
    }
    List<DomainName> lacking = new ArrayList<>();
    if (!hasAddress(own) && !own.has(RecordType.NS)) {
      lacking.add(cause);
    }
    for (int labels = cause.labelCount() - 1; labels >= apex.labelCount(); labels--) {
      DomainName above = cause.ancestor(labels);
      DomainName wildcard = above.wildcard();
      Wanted answer = wildcard.equals(cause) ? Wanted.NONE : contents.apply(wildcard);
      if (!answer.isEmpty()) {
        return hasAddress(answer) && !isOccluded(wildcard, apex, contents)
            ? lacking.stream()
                .filter(name -> isHost(name, above))
                .map(name -> new ShadowedName(name, wildcard, cause))
                .toList()
            : List.of();
      }
      if (!contents.apply(above).isEmpty()) {
        break;
      }
      lacking.add(above);
    }
    return List.of();
  }

  /// Whether the name still lacks the wildcard's address, for this cause or for another one.
  public boolean holdsIn(Zones zones) {
    return zones
        .enclosing(name)
        .flatMap(zone -> zone.firstAnswering(name).map(first -> by(first.getKey(), zone)))
        .filter(all -> all.stream().anyMatch(it -> it.name.equals(name)))
        .isPresent();
  }

  /// @param format has the [#text] as its one value
  public Warning warning(String format, Predicate<DomainName> isReadable) {
    return new Warning(
        Check.LOST_WILDCARD, name, Optional.empty(), name, format, List.of(text(isReadable)));
  }

  /// The finding and its remedy, without a final full stop.
  ///
  /// @param isReadable whether the reader may learn of the wildcard, and of the cause
  public String text(Predicate<DomainName> isReadable) {
    return "%s gets no address from %s, because %s; give the name an address of its own"
        .formatted(
            name,
            isReadable.test(wildcard) ? "the wildcard " + wildcard : "a wildcard",
            cause.equals(name)
                ? "it has other records"
                : (isReadable.test(cause) ? cause.toString() : "a name below it")
                    + " makes it exist");
  }

  private static boolean hasAddress(Wanted contents) {
    return contents.has(RecordType.A)
        || contents.has(RecordType.AAAA)
        || contents.has(RecordType.CNAME);
  }

  private static boolean answersWithAddress(Zone zone, DomainName name) {
    DomainName encloser = name;
    while (encloser.isBelow(zone.name()) && !zone.exists(encloser)) {
      encloser = encloser.parent().orElseThrow();
    }
    return hasAddress(zone.at(encloser.equals(name) ? name : encloser.wildcard()).wanted());
  }

  /// Whether a delegation or a DNAME keeps all queries from the wildcard.
  private static boolean isOccluded(
      DomainName wildcard, DomainName apex, Function<DomainName, Wanted> contents) {
    for (int labels = apex.labelCount(); labels < wildcard.labelCount(); labels++) {
      Wanted above = contents.apply(wildcard.ancestor(labels));
      if (above.has(RecordType.DNAME) || (labels > apex.labelCount() && above.has(RecordType.NS))) {
        return true;
      }
    }
    return false;
  }

  /// Whether the labels of `name` below `encloser` can be those of a host.
  private static boolean isHost(DomainName name, DomainName encloser) {
    for (int labels = name.labelCount(); labels > encloser.labelCount(); labels--) {
      DomainName part = name.ancestor(labels);
      if (part.beginsWith("_") || part.isWildcard()) {
        return false;
      }
    }
    return true;
  }
}
