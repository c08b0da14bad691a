package dev.holdfast.dns.transfer;

import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.signer.ZoneSigner;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.signing.SignatureTimes;
import dev.holdfast.signing.Signing;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/// The records of transfers of zones that the nodes sign. All but the first are made when they are
/// read, on the signer's threads.
final class SignedTransfers {

  /// Names that are signed side by side.
  private static final int BATCH = 64;

  private final Signer signer;

  /// Of the version that was transferred last.
  private final Map<DomainName, ProofChain> chains = new ConcurrentHashMap<>();

  SignedTransfers(Signer signer) {
    this.signer = signer;
  }

  /// Drops the chains of zones that are no longer signed, before that of a new one is made.
  void makeRoom(Zones zones, Zone zone) {
    if (!chains.containsKey(zone.name())) {
      chains.keySet().removeIf(apex -> zones.find(apex).flatMap(Zone::signing).isEmpty());
    }
  }

  Iterator<OwnedSet> whole(Zone zone) {
    return betweenSoas(
        zone,
        () -> {
          SignedCopy copy = copy(zone);
          return List.of(
              each(zone.endpoints().keySet(), copy::data),
              each(copy.chain().names().keySet(), copy::proof));
        });
  }

  /// Whether a secondary with `earlier` keeps most of its signatures.
  boolean canSendChanges(Zone earlier, Zone zone) {
    Signing now = zone.signing().orElseThrow();
    return earlier
        .signing()
        .filter(then -> then.zsk().active().dnskey().equals(now.zsk().active().dnskey()))
        .filter(then -> then.policy().nsec3() == now.policy().nsec3())
        .filter(then -> then.policy().validity().equals(now.policy().validity()))
        .filter(then -> then.keys().stream().allMatch(signer::canUse))
        .filter(_ -> signer(earlier).denialTtlSeconds() == signer(zone).denialTtlSeconds())
        .isPresent();
  }

  /// The difference between two versions, as IXFR has it (RFC 1995).
  Iterator<OwnedSet> changes(Zone earlier, Zone zone) {
    return betweenSoas(
        zone,
        () -> {
          SignedCopy now = copy(zone);
          SignedCopy then = new SignedCopy(signer(earlier), now.chain().at(earlier));
          SortedSet<DomainName> names = now.chain().affected(earlier);
          names.add(zone.name());
          SortedSet<DomainName> places = new TreeSet<>();
          for (DomainName name : names) {
            DomainName place = ProofChain.place(zone, name);
            places.addAll(List.of(place, then.chain().before(place), now.chain().before(place)));
          }
          addRenewed(earlier, zone, zone.endpoints().keySet(), names);
          addRenewed(earlier, zone, now.chain().names().keySet(), places);
          return List.of(
              List.of(SignedCopy.soa(then.signer())).iterator(),
              each(names, name -> missing(then.data(name), now.data(name))),
              each(places, place -> missing(then.proof(place), now.proof(place))),
              List.of(SignedCopy.soa(now.signer())).iterator(),
              each(names, name -> missing(now.data(name), then.data(name))),
              each(places, place -> missing(now.proof(place), then.proof(place))));
        });
  }

  private static void addRenewed(
      Zone earlier, Zone zone, Collection<DomainName> all, Set<DomainName> renewed) {
    SignatureTimes then = earlier.signing().orElseThrow().times();
    SignatureTimes now = zone.signing().orElseThrow().times();
    if (!then.equals(now)) {
      all.stream().filter(name -> then.renewal(name) != now.renewal(name)).forEach(renewed::add);
    }
  }

  /// What `one` has and `other` lacks. A record with another TTL is another record.
  private static List<OwnedSet> missing(List<OwnedSet> one, List<OwnedSet> other) {
    List<OwnedSet> missing = new ArrayList<>();
    for (OwnedSet owned : one) {
      Set<Rdata> kept = new HashSet<>();
      other.stream()
          .filter(it -> it.set().type().equals(owned.set().type()))
          .filter(it -> it.set().ttlSeconds() == owned.set().ttlSeconds())
          .forEach(it -> kept.addAll(it.rdata()));
      List<Rdata> values = owned.rdata().stream().filter(it -> !kept.contains(it)).toList();
      if (!values.isEmpty()) {
        missing.add(new OwnedSet(owned.owner(), owned.set(), values));
      }
    }
    return missing;
  }

  private ZoneSigner signer(Zone zone) {
    return new ZoneSigner(signer, zone, true);
  }

  private SignedCopy copy(Zone zone) {
    ProofChain chain =
        Optional.ofNullable(chains.get(zone.name()))
            .map(last -> last.at(zone))
            .orElseGet(() -> ProofChain.of(zone));
    chains.put(zone.name(), chain);
    return new SignedCopy(signer(zone), chain);
  }

  private Iterator<OwnedSet> betweenSoas(Zone zone, Supplier<List<Iterator<OwnedSet>>> parts) {
    List<OwnedSet> soa = List.of(SignedCopy.soa(signer(zone)));
    List<Supplier<Iterator<OwnedSet>>> all =
        List.of(
            soa::iterator, () -> new Flattened<>(parts.get().iterator(), it -> it), soa::iterator);
    return new Flattened<>(all.iterator(), Supplier::get);
  }

  private static Iterator<OwnedSet> each(
      Collection<DomainName> names, Function<DomainName, List<OwnedSet>> records) {
    return new Flattened<>(
        names.stream().gather(Gatherers.windowFixed(BATCH)).iterator(),
        batch -> batch.parallelStream().map(records).flatMap(List::stream).toList().iterator());
  }
}
