package dev.holdfast.dns.review;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.write.NameReferences;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Reference.Kind;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the mistakes that a change of live zones causes.
///
/// The review checks each changed name with the change, and once more without it if there is a
/// warning. Only a warning that is new is reported, so an old mistake does not come up at every
/// later edit.
///
/// A change can also break names that it leaves alone. If `mail` is deleted, the mistake is in the
/// MX record that points to it. If `dev` is delegated, the mistake is at the names below it. The
/// review finds those names in the store's indexes, and checks them in the same way. It never scans
/// a zone, so its cost follows the change.
public final class ChangeReview {

  /// How many references and names below new delegations one review follows. A popular target can
  /// have as many references as the store has names, and the first ones show the mistake.
  private static final int MAX_AFFECTED = 10_000;

  /// The search for the references of a wildcard passes over all targets below its parent.
  private static final int MAX_EXAMINED = 10 * MAX_AFFECTED;

  private final Zones zones;
  private final SortedTable<DomainName, ?> changed;
  private final LiveNames before;
  private final LiveNames after;
  private final Predicate<DomainName> isReadable;
  private final Predicate<DomainName> isPrivateZone;

  private final SortedSet<DomainName> affected = new TreeSet<>();
  private final Map<DomainName, Optional<DoubledZoneName>> doubled = new HashMap<>();
  private int followed;
  private int examined;

  /// @param zones before the change
  /// @param changed the names that the change writes; the values mean nothing
  /// @param contents returns what the change makes of a name in `changed`
  /// @param isReadable whether the caller may learn about the records of a name
  /// @param isPrivateZone whether only some networks see the zone with this apex
  public ChangeReview(
      Zones zones,
      SortedTable<DomainName, ?> changed,
      Function<DomainName, Wanted> contents,
      Predicate<DomainName> isReadable,
      Predicate<DomainName> isPrivateZone) {
    this.zones = zones;
    this.changed = changed;
    this.before = new LiveNames(zones, SortedTable.empty(), contents, isReadable);
    this.after = new LiveNames(zones, changed, contents, isReadable);
    this.isReadable = isReadable;
    this.isPrivateZone = isPrivateZone;
  }

  public void run(Consumer<Warning> warnings) {
    Consumer<Warning> disclosed =
        warning -> {
          if (isReadable.test(warning.owner())
              && !(warning.cause() instanceof DomainName cause && !isReadable.test(cause))) {
            warnings.accept(warning);
          }
        };
    List<DomainName> addedOrDeleted = new ArrayList<>();
    List<DomainName> aliases = new ArrayList<>();
    for (DomainName owner : changed.keySet()) {
      NameState name = zones.at(owner);
      Wanted old = name.wanted();
      Wanted next = after.at(owner);
      if (name.zone().isEmpty() || swapsValues(owner, old, next) || next.isSameAs(old)) {
        continue;
      }
      if (old.isEmpty() != next.isEmpty()) {
        addedOrDeleted.add(owner);
      }
      if (next.has(RecordType.CNAME)) {
        aliases.add(owner);
      }
      compare(name, next, disclosed);
      checkLastMx(name, next, disclosed);
      checkLastNs(name, next, disclosed);
      follow(name, next);
    }
    for (DomainName owner : affected) {
      NameState name = zones.at(owner);
      if (after.at(owner).isSameAs(name.wanted())) {
        compare(name, name.wanted(), disclosed);
      }
    }
    checkLoops(aliases, disclosed);
    for (ShadowedName found : ShadowedName.byChange(zones, after::at, addedOrDeleted)) {
      warnings.accept(found.warning("with this change, %s", isReadable));
    }
  }

  /// Whether the change only replaces the values of plain A and AAAA records, or those of TXT
  /// records by faultless ones. Those are the most frequent writes, and no other check depends on
  /// such values.
  private static boolean swapsValues(DomainName owner, Wanted old, Wanted next) {
    if (!old.definition().isEmpty()
        || !next.definition().isEmpty()
        || !old.contents().hasSameTypesAs(next.contents())) {
      return false;
    }
    for (RecordSet set : next.contents()) {
      boolean isHarmless =
          set.type().isAddress()
              || (set.type().equals(RecordType.TXT) && TextChecks.pass(owner, set))
              || set.equals(old.contents().find(set.type()).orElseThrow());
      if (!isHarmless || set.hasVariants()) {
        return false;
      }
    }
    return true;
  }

  /// Reports the warnings that the name has with the change, and does not have without it.
  private void compare(NameState name, Wanted next, Consumer<Warning> warnings) {
    DomainName apex = name.zone().orElseThrow().name();
    List<Warning> found = new ArrayList<>();
    check(after, apex, name.owner().plain(), next, found::add);
    if (!found.isEmpty()) {
      Set<Object> old = new HashSet<>();
      check(before, apex, name.owner().plain(), name.wanted(), it -> old.add(it.identity()));
      found.stream().filter(it -> !old.contains(it.identity())).forEach(warnings);
    }
  }

  private void check(
      LiveNames names,
      DomainName apex,
      DomainName owner,
      Wanted wanted,
      Consumer<Warning> warnings) {
    if (wanted.isEmpty()) {
      return;
    }
    new RecordReview(apex, names, warnings).check(owner, wanted);
    names.checkDelegation(
        apex,
        owner,
        warning -> {
          // Clients outside the networks of a private zone do get the parent's records below its
          // cut.
          if (!(warning.check() == Check.NEVER_ANSWERED
              && warning.cause() instanceof DomainName cut
              && isPrivateZone.test(cut))) {
            warnings.accept(warning);
          }
        });
    if (owner.labelCount() >= 2 * apex.labelCount()) {
      doubled(apex).flatMap(it -> it.inOwner(owner)).ifPresent(warnings);
    }
    for (RecordSet set : wanted.contents()) {
      if (!set.type().isAddress()) {
        doubled(apex)
            .ifPresent(twice ->
                set.rdata()
                    .forEach(value ->
                        twice
                            .inTarget(owner, set.type(), value, names::mentions)
                            .ifPresent(warnings)));
      }
    }
    if (wanted.has(RecordType.PTR) && !isPrivateZone.test(apex)) {
      targets(wanted, RecordType.PTR)
          .filter(host -> zones.enclosing(host).map(Zone::name).filter(isPrivateZone).isPresent())
          .map(host ->
              Warning.of(
                  Check.PRIVATE_NAME_IN_PTR,
                  owner,
                  RecordType.PTR,
                  host,
                  "the PTR of %s shows every client the name %s, which is in a private zone; add %s to dns.private_zones, or leave the record out",
                  owner,
                  host,
                  apex))
          .forEach(warnings);
    }
  }

  private Optional<DoubledZoneName> doubled(DomainName apex) {
    return doubled.computeIfAbsent(apex, DoubledZoneName::of);
  }

  private static Stream<DomainName> targets(Wanted wanted, RecordType type) {
    return wanted.contents().find(type).stream()
        .flatMap(set -> set.rdata().stream())
        .flatMap(value -> Targets.of(type, value).stream());
  }

  /// The MX of the apex always counts, because no other name's MX receives its mail. Below the
  /// apex, the zone keeps an MX if the apex has one, or another name has one for the same servers.
  /// Finding MX records for other servers would take a scan of the zone.
  private void checkLastMx(NameState name, Wanted next, Consumer<Warning> warnings) {
    if (!name.contents().has(RecordType.MX) || next.has(RecordType.MX)) {
      return;
    }
    DomainName owner = name.owner();
    DomainName apex = name.zone().orElseThrow().name();
    List<DomainName> servers =
        targets(name.wanted(), RecordType.MX).filter(it -> !it.isRoot()).toList();
    boolean isLast =
        owner.equals(apex)
            || (isReadable.test(apex)
                && !after.at(apex).has(RecordType.MX)
                && servers.stream()
                    .flatMap(it -> after.liveReferences(it, RecordType.MX))
                    .takeWhile(_ -> followed++ < MAX_AFFECTED)
                    .noneMatch(
                        it -> it.zone().equals(apex) && after.at(it.owner()).has(RecordType.MX)));
    if (isLast && !servers.isEmpty() && !owner.isOuterSide()) {
      warnings.accept(
          Warning.of(
              Check.LAST_MX_REMOVED,
              owner,
              RecordType.MX,
              "",
              "%s loses its last MX record, so its mail no longer reaches its mail servers; if it receives no mail, put the null MX '0 .'",
              owner));
    }
  }

  /// `never-empty` refuses this too, but one override lifts that guard for every deletion alike.
  private static void checkLastNs(NameState name, Wanted next, Consumer<Warning> warnings) {
    DomainName apex = name.zone().orElseThrow().name();
    if (name.owner().equals(apex)
        && name.contents().has(RecordType.NS)
        && !next.has(RecordType.NS)) {
      warnings.accept(
          Warning.of(
              Check.LAST_NS_REMOVED,
              apex,
              RecordType.NS,
              "",
              "the zone %s loses its last NS record, so secondaries reject the zone and resolvers may fail for all its names; replace the name servers instead",
              apex));
    }
  }

  /// Notes the other names that the change of `name` may break.
  private void follow(NameState name, Wanted next) {
    Wanted old = name.wanted();
    Zone zone = name.zone().orElseThrow();
    boolean changesCut =
        !old.isSameAt(RecordType.DNAME, next)
            || (!old.isSameAt(RecordType.NS, next) && !name.owner().equals(zone.name()));
    if (changesCut) {
      note(zone.answeringBelow(name.owner().plain()).map(it -> zones.nameIn(zone.name(), it)));
    }
    if (changesCut || mayFailAsTarget(old, next)) {
      // With its records, an apex or a delegation would stand for all targets below it.
      NameState target =
          new NameState(name.owner().plain(), name.zone(), name.endpoint().filter(_ -> changesCut));
      // Any records satisfy an alias, and many aliases must not use up the limit before one MX.
      Set<Kind> kinds = changesCut || next.isEmpty() ? Kind.DEPENDENT : Set.of(Kind.HOST);
      note(
          NameReferences.to(target, zones, kinds, () -> examined++ < MAX_EXAMINED)
              .map(it -> zones.nameIn(it.zone(), it.owner())));
    }
  }

  /// Whether a record that points to the name can get a warning that it did not have.
  private static boolean mayFailAsTarget(Wanted old, Wanted next) {
    return !RecordReview.hasAddress(next)
        && (RecordReview.hasAddress(old)
            || old.isEmpty() != next.isEmpty()
            || old.has(RecordType.CNAME) != next.has(RecordType.CNAME));
  }

  private void note(Stream<DomainName> names) {
    names.takeWhile(_ -> followed++ < MAX_AFFECTED).forEach(affected::add);
  }

  private void checkLoops(List<DomainName> aliases, Consumer<Warning> warnings) {
    if (aliases.isEmpty()) {
      return;
    }
    new TreeMap<>(after.cnameLoops(aliases))
        .forEach((owner, next) -> {
          if (before.cnameLoops(List.of(owner)).isEmpty()) {
            warnings.accept(RecordReview.cnameLoop(owner, next));
          }
        });
  }
}
