package dev.holdfast.dns.transfer;

import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.lookup.SoaSet;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.signer.ZoneSigner;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.SignatureTimes;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Produces the records for transfers of zones that the nodes sign. All records after the first SOA
/// are made lazily, on the signer's threads.
final class SignedTransfers {

  /// How many names are signed in parallel.
  private static final int BATCH = 64;

  private final Signer signer;

  /// For each zone, the chain of the version that was transferred last.
  private final Map<DomainName, ProofChain> chains = new ConcurrentHashMap<>();

  SignedTransfers(Signer signer) {
    this.signer = signer;
  }

  /// Before a zone gets its first chain, drops the chains of zones that are no longer signed.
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

  /// Whether an incremental transfer is possible: a secondary that has `earlier` can keep most of
  /// its signatures.
  boolean canSendChanges(Zone earlier, Zone zone) {
    Signing now = zone.signing().orElseThrow();
    return earlier
        .signing()
        .filter(then -> recordSigners(then).equals(recordSigners(now)))
        .filter(then -> then.policy().nsec3() == now.policy().nsec3())
        .filter(then -> then.policy().validity().equals(now.policy().validity()))
        .filter(then -> then.keys().stream().allMatch(signer::canUse))
        .filter(_ -> signer(earlier).denialTtlSeconds() == signer(zone).denialTtlSeconds())
        .isPresent();
  }

  private static List<Dnskey> recordSigners(Signing signing) {
    return Stream.concat(
            signing.signers(RecordType.SOA, true).stream().map(SigningKey::dnskey),
            signing.twin().stream())
        .toList();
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
          SortedSet<DomainName> proofOwners = new TreeSet<>();
          for (DomainName name : names) {
            DomainName proofOwner = ProofChain.proofOwner(zone, name);
            proofOwners.addAll(
                List.of(
                    proofOwner, then.chain().before(proofOwner), now.chain().before(proofOwner)));
          }
          addRenewed(earlier, zone, zone.endpoints().keySet(), names);
          addRenewed(earlier, zone, now.chain().names().keySet(), proofOwners);
          return List.of(
              List.of(SignedCopy.soa(then.signer())).iterator(),
              each(names, name -> missing(then.data(name), now.data(name))),
              each(
                  proofOwners,
                  proofOwner -> missing(then.proof(proofOwner), now.proof(proofOwner))),
              List.of(SignedCopy.soa(now.signer())).iterator(),
              each(names, name -> missing(now.data(name), then.data(name))),
              each(
                  proofOwners,
                  proofOwner -> missing(now.proof(proofOwner), then.proof(proofOwner))));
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

  /// The records of `one` that `other` lacks. Records with different TTLs count as different.
  private static List<OwnedSet> missing(List<OwnedSet> one, List<OwnedSet> other) {
    List<OwnedSet> missing = new ArrayList<>();
    for (OwnedSet owned : one) {
      List<Rdata> kept = new ArrayList<>();
      other.stream()
          .filter(it -> it.set().type().equals(owned.set().type()))
          .filter(it -> it.set().ttlSeconds() == owned.set().ttlSeconds())
          .forEach(it -> kept.addAll(it.rdata()));
      List<Rdata> values = TransferRecords.missing(owned.rdata(), kept);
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

  /// One version of a zone that the nodes sign, as a secondary holds it.
  private record SignedCopy(ZoneSigner signer, ProofChain chain) {

    Zone zone() {
      return signer.zone();
    }

    static OwnedSet soa(ZoneSigner signer) {
      return new OwnedSet(signer.zone().name(), signer.capped(SoaSet.of(signer.zone()).set()));
    }

    /// The record sets at `owner` with their signatures. For the SOA, it returns only the
    /// signature.
    List<OwnedSet> data(DomainName owner) {
      Zone zone = zone();
      List<OwnedSet> records = new ArrayList<>();
      if (owner.equals(zone.name())) {
        records.add(signatures(owner, soa(signer).set()));
        signer.signing().recordSets(owner).forEach(set -> addSigned(owner, set, records));
        if (ProofChain.isHashed(zone)) {
          addSigned(
              owner, RecordSet.of(RecordType.NSEC3PARAM, 0, ProofChain.NSEC3_PARAMETERS), records);
        }
      }
      boolean isHidden = ProofChain.isHidden(zone, owner);
      boolean isCut = ProofChain.isCut(zone, owner);
      for (RecordSet set : zone.contents(owner)) {
        if (isHidden || (isCut && !set.type().equals(RecordType.DS))) {
          records.add(new OwnedSet(owner, set.flattened()));
        } else {
          addSigned(owner, signer.capped(set.flattened()), records);
        }
      }
      return records;
    }

    /// The NSEC or NSEC3 record at `proofOwner` with its signature, if there is one.
    List<OwnedSet> proof(DomainName proofOwner) {
      List<OwnedSet> records = new ArrayList<>(2);
      chain
          .record(proofOwner, signer.denialTtlSeconds())
          .ifPresent(set -> addSigned(proofOwner, set, records));
      return records;
    }

    private void addSigned(DomainName owner, RecordSet set, List<OwnedSet> records) {
      records.add(new OwnedSet(owner, set));
      records.add(signatures(owner, set));
    }

    private OwnedSet signatures(DomainName owner, RecordSet set) {
      return new OwnedSet(owner, signer.sign(owner, set, true).orElseThrow());
    }
  }

  /// Concatenates the elements of several parts lazily. The iterator of `Stream.flatMap` would
  /// compute a whole part in advance.
  private static final class Flattened<P, E> implements Iterator<E> {

    private final Iterator<P> parts;
    private final Function<P, Iterator<E>> elements;
    private Iterator<E> current = Collections.emptyIterator();

    Flattened(Iterator<P> parts, Function<P, Iterator<E>> elements) {
      this.parts = parts;
      this.elements = elements;
    }

    @Override
    public boolean hasNext() {
      while (!current.hasNext() && parts.hasNext()) {
        current = elements.apply(parts.next());
      }
      return current.hasNext();
    }

    @Override
    public E next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return current.next();
    }
  }
}
