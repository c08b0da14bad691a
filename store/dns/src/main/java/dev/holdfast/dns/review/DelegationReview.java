package dev.holdfast.dns.review;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// Finds the name servers of one zone that lack their address, and the records that a delegation or
/// a DNAME keeps from being answered.
///
/// @param <R> the records of one name, in the form that the caller has
public final class DelegationReview<R> {

  private static final int MAX_REACHABLE = 50_000;

  /// Gives access to the caller's records, and receives the findings.
  public interface Subject<R> {
    boolean has(R records, RecordType type);

    List<RecordType> types(R records);

    List<Rdata> nameServers(R records);

    /// Whether the name may have an address that is not among the reviewed records.
    boolean isManagedElsewhere(DomainName server);

    /// Each warning has a type. Its cause is the delegation, DNAME or name server concerned.
    void report(Warning warning);
  }

  private final DomainName apex;
  private final Function<DomainName, R> lookup;
  private final Subject<R> subject;

  /// Addresses below a delegation that do not belong to its own name servers. They may still be
  /// glue for another delegation.
  private final SortedMap<DomainName, Warning> strayAddresses = new TreeMap<>();

  /// The name servers that are known to have an address. Most serve many delegations, and need only
  /// one check.
  private final Set<Rdata> reachable = new HashSet<>();

  /// @param lookup returns the records of a name in the zone, or null
  public DelegationReview(DomainName apex, Function<DomainName, R> lookup, Subject<R> subject) {
    this.apex = apex;
    this.lookup = lookup;
    this.subject = subject;
  }

  /// Reviews the whole zone.
  ///
  /// @param owners in canonical order
  public void run(Map<DomainName, R> owners) {
    Optional<Cut> above = Optional.empty();
    for (Map.Entry<DomainName, R> entry : owners.entrySet()) {
      DomainName owner = entry.getKey();
      above = check(owner, entry.getValue(), above.filter(cut -> owner.isBelow(cut.name())));
    }
    if (!strayAddresses.isEmpty()) {
      for (R records : owners.values()) {
        subject
            .nameServers(records)
            .forEach(it -> strayAddresses.remove(DomainName.fromWire(it.toBytes())));
      }
      strayAddresses.values().forEach(subject::report);
    }
  }

  /// Reviews one name that has records.
  ///
  /// @param isNameServer whether any NS record of the zone points to a name
  void runAt(DomainName owner, Predicate<DomainName> isNameServer) {
    Optional<Cut> above = Optional.empty();
    for (int labels = apex.labelCount(); labels < owner.labelCount() && above.isEmpty(); labels++) {
      DomainName name = owner.ancestor(labels);
      R records = lookup.apply(name);
      above = records == null ? Optional.empty() : cutAt(name, records);
    }
    var _ = check(owner, lookup.apply(owner), above);
    if (strayAddresses.containsKey(owner) && !isNameServer.test(owner)) {
      subject.report(strayAddresses.get(owner));
    }
  }

  /// A delegation or a DNAME, which hides the names below it. A DNAME has no servers.
  private record Cut(DomainName name, List<Rdata> servers) {}

  private Optional<Cut> cutAt(DomainName owner, R records) {
    List<Rdata> servers = owner.equals(apex) ? List.of() : subject.nameServers(records);
    return !servers.isEmpty() || subject.has(records, RecordType.DNAME)
        ? Optional.of(new Cut(owner, servers))
        : Optional.empty();
  }

  /// @param above the highest cut above `owner`
  /// @return the highest cut at or above `owner`
  private Optional<Cut> check(DomainName owner, R records, Optional<Cut> above) {
    if (above.isEmpty()) {
      subject.nameServers(records).forEach(server -> checkAddress(owner, server));
    } else if (above.get().servers().isEmpty() && !subject.types(records).isEmpty()) {
      subject.report(
          Warning.of(
              Check.NEVER_ANSWERED,
              owner,
              subject.types(records).getFirst(),
              above.get().name(),
              "%s is never answered: it lies below the DNAME at %s",
              owner,
              above.get().name()));
    }
    Optional<Cut> cut = above.isPresent() ? above : cutAt(owner, records);
    if (cut.isPresent() && !cut.get().servers().isEmpty()) {
      reportHidden(owner, records, cut.get().name(), cut.get().servers());
    }
    return cut;
  }

  /// At and below a cut, only the delegation itself and its glue are answered.
  private void reportHidden(DomainName owner, R records, DomainName cut, List<Rdata> servers) {
    for (RecordType type : subject.types(records)) {
      if (type.isAddress()) {
        if (!servers.contains(Rdata.of(owner.toWire()))) {
          strayAddresses.putIfAbsent(
              owner,
              Warning.of(
                  Check.NEVER_ANSWERED,
                  owner,
                  type,
                  cut,
                  "the address of %s is never answered: it lies below a delegation, and no name server has this name",
                  owner));
        }
      } else if (!owner.equals(cut) || !belongsAtCut(type)) {
        subject.report(
            Warning.of(
                Check.NEVER_ANSWERED,
                owner,
                type,
                cut,
                "%s of %s is never answered: the name servers of %s answer for it",
                type,
                owner,
                cut));
      }
    }
  }

  private static boolean belongsAtCut(RecordType type) {
    return type.equals(RecordType.NS)
        || type.equals(RecordType.DS)
        || type.equals(RecordType.NSEC)
        || type.equals(RecordType.RRSIG);
  }

  private void checkAddress(DomainName zone, Rdata value) {
    if (reachable.contains(value)) {
      return;
    }
    DomainName server = DomainName.fromWire(value.toBytes());
    if (!server.isWithin(apex) || hasAddress(server) || subject.isManagedElsewhere(server)) {
      if (reachable.size() < MAX_REACHABLE) {
        reachable.add(value);
      }
    } else if (has(server, RecordType.CNAME)) {
      subject.report(
          Warning.of(
              Check.TARGET_IS_CNAME,
              zone,
              RecordType.NS,
              server,
              "the name server %s of %s is a CNAME; an NS record must point to a name with A or AAAA records",
              server,
              zone));
    } else if (!isBelowOtherCut(server, zone) && !hasWildcardAddress(server)) {
      subject.report(
          Warning.of(
              Check.TARGET_WITHOUT_ADDRESS,
              zone,
              RecordType.NS,
              server,
              "the name server %s of %s has no address; add its A or AAAA record"
                  + (server.isWithin(zone) && !zone.equals(apex) ? " as glue" : ""),
              server,
              zone));
    }
  }

  /// Whether `server` is below a delegation other than that of `zone`, so that its addresses are
  /// found elsewhere.
  private boolean isBelowOtherCut(DomainName server, DomainName zone) {
    for (int labels = server.labelCount(); labels > apex.labelCount(); labels--) {
      DomainName above = server.ancestor(labels);
      if (has(above, RecordType.NS)) {
        return !above.equals(zone) && !zone.equals(apex);
      }
    }
    return false;
  }

  private boolean hasWildcardAddress(DomainName server) {
    for (int labels = server.labelCount();
        labels > apex.labelCount() && !hasRecords(server.ancestor(labels));
        labels--) {
      DomainName wildcard = server.ancestor(labels - 1).wildcard();
      if (hasRecords(wildcard)) {
        return hasAddress(wildcard);
      }
    }
    return false;
  }

  private boolean hasRecords(DomainName name) {
    R records = lookup.apply(name);
    return records != null && !subject.types(records).isEmpty();
  }

  private boolean hasAddress(DomainName name) {
    return has(name, RecordType.A) || has(name, RecordType.AAAA);
  }

  private boolean has(DomainName name, RecordType type) {
    R records = lookup.apply(name);
    return records != null && subject.has(records, type);
  }
}
