package dev.holdfast.dns.zonefile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.signing.Signing;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The content of a zone file. Two instances are equal if their zones are, whatever their remarks.
/// Weights are lost when the zone is written, because zone files cannot express them.
///
/// @param apex the owner of its SOA
/// @param serial the SOA's serial as written, 0 to 4294967295
/// @param endpoints everything but the SOA, by owner name in canonical order; none is empty
/// @param remarks what reading the file dropped or changed, and what looks wrong in it, in the
///   order of its lines
public record ZoneFile(
    DomainName apex,
    Soa soa,
    long serial,
    SortedMap<DomainName, RecordSets> endpoints,
    List<Problem> remarks) {

  public ZoneFile {
    endpoints = Collections.unmodifiableSortedMap(endpoints);
    remarks = List.copyOf(remarks);
  }

  /// A zone without remarks.
  public ZoneFile(
      DomainName apex, Soa soa, long serial, SortedMap<DomainName, RecordSets> endpoints) {
    this(apex, soa, serial, endpoints, List.of());
  }

  /// The current contents of `zone`, without its retired endpoints.
  public static ZoneFile of(Zone zone) {
    SortedMap<DomainName, RecordSets> endpoints = new TreeMap<>();
    zone.endpoints()
        .forEach((owner, endpoint) -> {
          if (!endpoint.isRetired()) {
            endpoints.put(owner, endpoint.live().contents());
          }
        });
    return new ZoneFile(zone.name(), zone.soa(), zone.serial().value(), endpoints);
  }

  /// This file with a remark on the whole zone, which comes before those on its lines.
  public ZoneFile with(Problem remark) {
    return new ZoneFile(
        apex, soa, serial, endpoints, Stream.concat(Stream.of(remark), remarks.stream()).toList());
  }

  /// How many record sets the file holds, the SOA not counted.
  public long recordSets() {
    return endpoints.values().stream().mapToLong(RecordSets::size).sum();
  }

  /// Whether the file has signatures or proofs of absence. An import must bring all names of such a
  /// file, because it replaces all signatures of the zone, and the node verifies them together.
  public boolean hasSignatures() {
    return endpoints.values().stream().anyMatch(it -> Signatures.without(it).size() < it.size());
  }

  /// The record sets that a file cannot hold as they are, because they are weighted.
  public List<RecordSet> weighted() {
    return endpoints.values().stream()
        .flatMap(contents -> contents.asList().stream())
        .filter(RecordSet::isWeighted)
        .toList();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ZoneFile that
        && apex.equals(that.apex)
        && soa.equals(that.soa)
        && serial == that.serial
        && endpoints.equals(that.endpoints);
  }

  @Override
  public int hashCode() {
    return Objects.hash(apex, soa, serial, endpoints);
  }

  /// This file without the records that the nodes make for a zone which they sign, and without its
  /// digest, which they do not compute.
  public ZoneFile unsigned() {
    SortedMap<DomainName, RecordSets> rest = new TreeMap<>();
    endpoints.forEach((owner, contents) -> {
      RecordSets unsigned = Signatures.unsigned(contents, owner.equals(apex));
      unsigned = owner.equals(apex) ? unsigned.without(Signing.ZONEMD) : unsigned;
      if (!unsigned.isEmpty()) {
        rest.put(owner, unsigned);
      }
    });
    return new ZoneFile(apex, soa, serial, rest, remarks);
  }
}
