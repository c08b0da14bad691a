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

    void report(Finding finding);
  }

  /// A fault of the record set of `type` at `owner`.
  ///
  /// @param cause the delegation, DNAME or name server that the fault is about
  /// @param format the same for all findings of one kind
  public record Finding(
      DomainName owner, RecordType type, DomainName cause, String format, List<Object> values) {}

  private final DomainName apex;
  private final Map<DomainName, R> owners;
  private final Subject<R> subject;

  /// Addresses below a delegation that do not belong to its own name servers. They may still be
  /// glue for another delegation.
  private final SortedMap<DomainName, Finding> strayAddresses = new TreeMap<>();

  /// The name servers that are known to have an address. Most serve many delegations, and need only
  /// one check.
  private final Set<Rdata> reachable = new HashSet<>();

  /// @param owners in canonical order
  public DelegationReview(DomainName apex, Map<DomainName, R> owners, Subject<R> subject) {
    this.apex = apex;
    this.owners = owners;
    this.subject = subject;
  }

  public void run() {
    // The delegation or DNAME that hides the following names. A DNAME has no servers.
    Optional<DomainName> above = Optional.empty();
    List<Rdata> servers = List.of();
    for (Map.Entry<DomainName, R> entry : owners.entrySet()) {
      DomainName owner = entry.getKey();
      R records = entry.getValue();
      if (above.isEmpty() || !owner.isBelow(above.get())) {
        List<Rdata> own = subject.nameServers(records);
        own.forEach(server -> checkAddress(owner, server));
        servers = owner.equals(apex) ? List.of() : own;
        boolean hides = !servers.isEmpty() || subject.has(records, RecordType.DNAME);
        above = hides ? Optional.of(owner) : Optional.empty();
      } else if (servers.isEmpty() && !subject.types(records).isEmpty()) {
        subject.report(
            new Finding(
                owner,
                subject.types(records).getFirst(),
                above.get(),
                "%s is never answered: it lies below the DNAME at %s",
                List.of(owner, above.get())));
      }
      if (!servers.isEmpty()) {
        reportHidden(owner, records, above.orElseThrow(), servers);
      }
    }
    reportStrayAddresses();
  }

  /// At and below a cut, only the delegation itself and its glue are answered.
  private void reportHidden(DomainName owner, R records, DomainName cut, List<Rdata> servers) {
    for (RecordType type : subject.types(records)) {
      if (type.isAddress()) {
        if (!servers.contains(Rdata.of(owner.toWire()))) {
          strayAddresses.putIfAbsent(
              owner,
              new Finding(
                  owner,
                  type,
                  cut,
                  "the address of %s is never answered: it lies below a delegation, and no name server has this name",
                  List.of(owner)));
        }
      } else if (!owner.equals(cut) || !belongsAtCut(type)) {
        subject.report(
            new Finding(
                owner,
                type,
                cut,
                "%s of %s is never answered: the name servers of %s answer for it",
                List.of(type, owner, cut)));
      }
    }
  }

  private static boolean belongsAtCut(RecordType type) {
    return type.equals(RecordType.NS)
        || type.equals(RecordType.DS)
        || type.equals(RecordType.NSEC)
        || type.equals(RecordType.RRSIG);
  }

  private void reportStrayAddresses() {
    if (strayAddresses.isEmpty()) {
      return;
    }
    for (R records : owners.values()) {
      subject
          .nameServers(records)
          .forEach(it -> strayAddresses.remove(DomainName.fromWire(it.toBytes())));
    }
    strayAddresses.values().forEach(subject::report);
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
          new Finding(
              zone,
              RecordType.NS,
              server,
              "the name server %s of %s is a CNAME; an NS record must point to a name with A or AAAA records",
              List.of(server, zone)));
    } else if (!isBelowOtherCut(server, zone) && !hasWildcardAddress(server)) {
      subject.report(
          new Finding(
              zone,
              RecordType.NS,
              server,
              "the name server %s of %s has no address; add its A or AAAA record"
                  + (server.isWithin(zone) && !zone.equals(apex) ? " as glue" : ""),
              List.of(server, zone)));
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
    R records = owners.get(name);
    return records != null && !subject.types(records).isEmpty();
  }

  private boolean hasAddress(DomainName name) {
    return has(name, RecordType.A) || has(name, RecordType.AAAA);
  }

  private boolean has(DomainName name, RecordType type) {
    R records = owners.get(name);
    return records != null && subject.has(records, type);
  }
}
