package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Soa;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;

/// Checks the signatures of a zone that was signed elsewhere before it goes live, because resolvers
/// reject records that do not match their signatures (RFC 4035, section 5.3). [SignatureEnd] checks
/// whether the signatures have expired.
///
/// Every record set must have a signature that names one of the zone's keys. Verifying a signature
/// takes a tenth of a millisecond or more, so in a large zone only a sample is verified.
public final class FileSignatures {

  private static final RecordType DNSKEY = new RecordType(Type.DNSKEY);

  /// How many signatures are verified. In a larger zone, the sample is spread evenly.
  private static final int MAX_COMPARED = 20_000;

  /// The sample is smaller at a node, which has other work and a caller that waits.
  private static final int MAX_COMPARED_BY_NODE = 2_000;

  private final List<DNSKEYRecord> keys;

  private FileSignatures(List<DNSKEYRecord> keys) {
    this.keys = keys;
  }

  /// A record set with all contents of its name.
  private record Signed(DomainName owner, RecordSet set, RecordSets contents) {}

  /// Why resolvers would reject the zone; empty if it is valid or has no signatures.
  public static Optional<String> problem(ZoneFile zone) {
    return problem(zone, MAX_COMPARED, true);
  }

  /// Like [#problem(ZoneFile)], but with one thread and a smaller sample.
  public static Optional<String> problemForNode(ZoneFile zone) {
    return problem(zone, MAX_COMPARED_BY_NODE, false);
  }

  private static Optional<String> problem(ZoneFile zone, int mostCompared, boolean parallel) {
    RecordSets apex = zone.endpoints().getOrDefault(zone.apex(), RecordSets.NONE);
    if (!apex.has(RecordType.RRSIG)) {
      return Optional.empty();
    }
    List<DNSKEYRecord> keys =
        records(zone.apex(), apex.find(DNSKEY)).stream().map(DNSKEYRecord.class::cast).toList();
    if (keys.isEmpty()) {
      return Optional.of(zone.apex() + " has signatures, but no DNSKEY records");
    }
    FileSignatures signatures = new FileSignatures(keys);
    List<Signed> sets = sets(zone, apex);
    int step = Math.max(1, Math.ceilDiv(sets.size(), mostCompared));
    IntStream indexes = IntStream.range(0, sets.size());
    return (parallel ? indexes.parallel() : indexes)
        .filter(i -> !signatures.fit(sets.get(i), i % step == 0))
        .mapToObj(sets::get)
        .findFirst()
        .map(set ->
            "%s %s has no signature that fits it"
                .formatted(set.owner(), Type.string(set.set().type().code())));
  }

  /// The record sets that need a signature, beginning with the SOA. At a delegation only DS and
  /// NSEC records are signed, and below it nothing is.
  private static List<Signed> sets(ZoneFile zone, RecordSets apex) {
    List<Signed> sets = new ArrayList<>();
    sets.add(new Signed(zone.apex(), soa(zone), apex));
    Optional<DomainName> cut = Optional.empty();
    for (Map.Entry<DomainName, RecordSets> entry : zone.endpoints().entrySet()) {
      DomainName owner = entry.getKey();
      RecordSets contents = entry.getValue();
      if (cut.isPresent() && owner.isBelow(cut.get())) {
        continue;
      }
      boolean delegates = contents.has(RecordType.NS) && !owner.equals(zone.apex());
      cut = delegates ? Optional.of(owner) : Optional.empty();
      for (RecordSet set : contents) {
        boolean isSigned =
            !set.type().equals(RecordType.RRSIG)
                && (!delegates
                    || set.type().equals(RecordType.DS)
                    || set.type().equals(RecordType.NSEC));
        if (isSigned) {
          sets.add(new Signed(owner, set, contents));
        }
      }
    }
    return sets;
  }

  private static RecordSet soa(ZoneFile zone) {
    Soa soa = zone.soa();
    Record record =
        new SOARecord(
            DnsjavaRecords.name(zone.apex()),
            DClass.IN,
            soa.ttlSeconds(),
            DnsjavaRecords.name(soa.primary()),
            DnsjavaRecords.name(soa.mailbox()),
            zone.serial(),
            soa.refreshSeconds(),
            soa.retrySeconds(),
            soa.expireSeconds(),
            soa.minimumSeconds());
    return RecordSet.of(
        RecordType.SOA, soa.ttlSeconds(), DnsjavaRecords.rdata(RecordType.SOA, record));
  }

  private static List<Record> records(DomainName owner, Optional<RecordSet> set) {
    return set.map(found -> DnsjavaRecords.records(owner, found)).orElse(List.of());
  }

  /// Whether one of the zone's keys has signed `set`.
  ///
  /// @param compared whether to verify the signature too, and not only to check that it names a key
  private boolean fit(Signed set, boolean compared) {
    List<Record> records = DnsjavaRecords.records(set.owner(), set.set());
    RRset signed = new RRset();
    records.forEach(signed::addRR);
    boolean comparable = compared && isCanonical(records);
    return records(set.owner(), set.contents().find(RecordType.RRSIG)).stream()
        .map(RRSIGRecord.class::cast)
        .filter(signature -> signature.getTypeCovered() == set.set().type().code())
        .anyMatch(signature ->
            keys.stream()
                .filter(key -> isBy(key, signature))
                .anyMatch(key -> !comparable || fits(signed, signature, key)));
  }

  /// Dnsjava converts the names in all types of records to lower case before it verifies. So it can
  /// only verify records that this does not change.
  private static boolean isCanonical(List<Record> records) {
    return records.stream()
        .allMatch(record ->
            DnsjavaRecords.rdata(RecordType.of(record.getType()), record)
                .equals(Rdata.of(record.rdataToWireCanonical())));
  }

  private static boolean isBy(DNSKEYRecord key, RRSIGRecord signature) {
    return signature.getFootprint() == key.getFootprint()
        && signature.getAlgorithm() == key.getAlgorithm()
        && signature.getSigner().equals(key.getName());
  }

  /// Verifies a signature. One of an algorithm that dnsjava lacks is assumed to be valid.
  private static boolean fits(RRset records, RRSIGRecord signature, DNSKEYRecord key) {
    try {
      DNSSEC.verify(records, signature, key, signature.getTimeSigned());
      return true;
    } catch (DNSSEC.UnsupportedAlgorithmException _) {
      return true;
    } catch (DNSSEC.DNSSECException _) {
      return false;
    }
  }
}
